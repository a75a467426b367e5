package server

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"

	"abad/api"
	"abad/internal/base/system"
	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/log/topics"
	"abad/internal/node"
	"abad/internal/node/mempool"
	"abad/internal/node/transfer"
	"abad/store"
	"abad/topic"
)

// explainer knows what the errors of a node or a follower mean to clients.
type explainer struct {
	source     Source
	whyHalted  func() error // see [Config]
	incomplete func() bool
}

// explain returns the answer for an error of the node, or nil if the error is not for clients.
func (e explainer) explain(err error) *problem {
	if errors.Is(err, node.ErrStopped) {
		err = cmp.Or(e.halted(), err)
	}
	var known *problem
	var over overdraft
	switch {
	case errors.Is(err, node.ErrDiskFull), node.OutOfSpace(err):
		return problemf(http.StatusInsufficientStorage, "the disk of this node is full").
			withHint("a value that was sent may still be decided: send it to another node under the same id, or here once there is free space")
	case system.OutOfDescriptors(err):
		return problemf(http.StatusInsufficientStorage, "this node is out of file descriptors").
			withHint("a value that was sent may still be decided: send it to another node under the same id, or here later")
	case errors.Is(err, node.ErrTwoLogs):
		return problemf(http.StatusServiceUnavailable, "%s", node.ErrTwoLogs).withCode(api.CodeTwoLogs).withHint("ask another node")
	case errors.Is(err, transfer.ErrPruned), errors.Is(err, transfer.ErrUnconfirmed):
		return problemf(http.StatusServiceUnavailable, "this node is getting its state from its peers").
			withHint("ask another node, under the same id if it is a value; abad status shows the progress").withRetry()
	case errors.Is(err, store.ErrDamaged):
		return problemf(http.StatusServiceUnavailable, "%s", damageText(err)).withCode(api.CodeCorrupt).
			withHint("the node is fetching an intact copy from its peers: try again in a moment, or ask another node").withRetry()
	case errors.Is(err, logstore.ErrUnsure):
		return problemf(http.StatusServiceUnavailable, "%s", err).withCode(api.CodeUnsure).
			withHint("try again later under the same id, or ask another node; abad status shows the progress").withRetry()
	case errors.Is(err, mempool.ErrIDTaken):
		return problemf(http.StatusConflict, "%s", err).withCode(api.CodeIDTaken).withHint("use a new id for a new value")
	case errors.Is(err, fresh.ErrUnconfirmed):
		return problemf(http.StatusServiceUnavailable, "%s", short(err.Error())).withCode(api.CodeNotFresh).
			withHint("retry, or ask another node; without fresh, a read returns this node's log, which may be stale").withRetry()
	case errors.As(err, &known):
		return known
	case explainTopics(err) != nil:
		return explainTopics(err)
	case errors.Is(err, mempool.ErrEmpty):
		return problemf(http.StatusUnprocessableEntity, "the value is empty").withHint("a value has at least one byte")
	case errors.Is(err, mempool.ErrTooLarge):
		return problemf(http.StatusRequestEntityTooLarge, "the value is too large")
	case errors.As(err, &over):
		return overBudget(over)
	case errors.Is(err, mempool.ErrLinksFull):
		return busy(linksFull).because(waitingName) // the node does not count these
	case errors.Is(err, mempool.ErrBusy):
		return busy("too many values are waiting on this node")
	case errors.Is(err, mempool.ErrExpired): // the id is too old: Enqueue says so at once, or the ticket after a block has skipped the value
		return problemf(http.StatusGone, "%s", err).withCode(api.CodeIDExpired).
			withHint("an earlier submission of it may be in the log: check with abad proof ID or GET /v1/values/ID; %s", whenNewID)
	case errors.Is(err, mempool.ErrEarly):
		return problemf(http.StatusTooEarly, "%s", err).
			withHint("other nodes have seen the value, so it can still get into the log: send it again later under the same id; " +
				"for new values omit the id, and the node generates one that does not depend on a clock")
	case errors.Is(err, node.ErrStopped), errors.Is(err, store.ErrClosed): // the store may close before the last request ends
		return stopping()
	case errors.Is(err, logstore.ErrPruned):
		if header, is := errors.AsType[*logstore.HeaderError](err); is {
			p := problemf(http.StatusGone, "%s", header).withCode(api.CodePruned).withHint("ask a node that keeps more headers")
			p.first = header.Values.Last + 1
			return p
		}
		return pruned(e.source, err, "the values of this block were").withHint("ask a node that keeps more blocks")
	case errors.Is(err, logstore.ErrUncertified):
		return problemf(http.StatusServiceUnavailable, "too few nodes respond to create a certificate for this block itself").withCode(api.CodeUncertified).
			withHint("it requires the shares of f+1 nodes; a later block's certificate also proves this block")
	case errors.Is(err, logstore.ErrNotFound):
		return problemf(http.StatusNotFound, "no such block")
	}
	return nil
}

// explainTopics returns the answer for an error of package topics, or nil.
func explainTopics(err error) *problem {
	switch {
	case errors.Is(err, topic.ErrOldRules):
		return problemf(http.StatusNotImplemented, "%s", topic.ErrOldRules).withCode(api.CodeNoTopics).
			withHint("upgrade all nodes, and then run abad member renew to activate the newest protocol version")
	case errors.Is(err, topics.ErrBadEntry):
		return problemf(http.StatusUnprocessableEntity, "%s", err).withCode(api.CodeBadEntry).withHint("nothing was submitted; docs/topics.md has the format")
	case errors.Is(err, topics.ErrUnavailable):
		return problemf(http.StatusServiceUnavailable, "%s", short(err.Error())).withRetry().
			withHint("retry, or ask another node; an entry counts once, however often it is sent")
	case errors.Is(err, topics.ErrUnsigned):
		return problemf(http.StatusServiceUnavailable, "%s", err).withCode(api.CodeUncertified).withRetry().withHint("a proof requires the shares of f+1 nodes")
	}
	return nil
}

// damageText names a corrupt record, and no file.
func damageText(err error) string {
	if c, is := store.CorruptionOf(err); is {
		return fmt.Sprintf("this node's copy of %s is corrupt", c)
	}
	return "the store of this node is damaged"
}

func (e explainer) halted() error {
	if e.whyHalted == nil {
		return nil
	}
	return e.whyHalted()
}

// unreadable returns why the log here must not be read, or nil.
func (e explainer) unreadable() error {
	if why := e.halted(); errors.Is(why, node.ErrTwoLogs) {
		return why
	}
	if e.incomplete != nil && e.incomplete() {
		return store.ErrDamaged
	}
	return nil
}
