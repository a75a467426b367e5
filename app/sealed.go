package app

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/seal"
)

// A sealed command is [seal.New] of a command's text. Nobody can check it before it is in the log, so it counts against the
// address that sends it.
const (
	// maxSealed is how many a host submits in sealedFor, and how many can be under way. That is less than a node takes from one
	// client, which all users of a host are together. So none waits behind those of others.
	maxSealed = 160
	// maxSealedFrom is the same for one address.
	maxSealedFrom = 16
)

// sealedFor is how long a sealed command keeps its place at least. Tests change it.
var sealedFor = time.Second

// ErrNoOpening means that a sealed value may be a command, and nobody can open it any more.
var ErrNoOpening = errors.New("the node cannot open a sealed value, which may be a command")

// checkOpened returns an error if other hosts may have read what this one cannot.
func (h *Host) checkOpened(e api.Entry) error {
	switch e.Sealed {
	case "", api.SealedOpen, api.SealedExpired, api.SealedForeign, api.SealedMalformed, api.SealedForged, api.SealedGarbled:
		return nil
	}
	if !h.machine.rulesDue(h.machine.written(), e.Block, true) { // then it would not count
		return nil
	}
	return fmt.Errorf("%w: %s: %s; remove %s, and start from the state of another host (restore)", ErrNoOpening, e.Position(), e.Sealed.Reason(), h.options.Dir)
}

// cannotSeal says why sealed commands do not count under these rules of the log and of the application, or returns nil.
func cannotSeal(log bft.Rules, app int) *problem {
	switch {
	case log < 1:
		return &problem{http.StatusNotImplemented, "the cluster does not support sealed values, because its log uses protocol version 0", "its operators activate protocol version 1 with abad member renew"}
	case app < 1:
		return &problem{http.StatusNotImplemented, "sealed commands are ignored, because the application version is 0", rulesHint}
	}
	return nil
}

// carryOutSealed is [Host.carryOut] for a sealed command from an address.
func (h *Host) carryOutSealed(ctx context.Context, payload []byte, from string, after uint64) (Outcome, error) {
	id, _ := seal.ID(payload)
	if _, err := seal.Parse(batch.Value{ID: id, Payload: payload}); errors.Is(err, seal.ErrMalformed) {
		return Outcome{}, shut(api.SealedMalformed)
	} else if err != nil {
		return Outcome{}, shut(api.SealedForged)
	}
	_, logRules := h.keys.get()
	if p := cannotSeal(logRules, h.machine.nextRules(h.machine.written())); p != nil {
		return Outcome{}, fate{problem: *p, outcome: outcomeUnknown} // another host can be in the next era
	}
	ctx, leave, err := h.link.while(ctx)
	if err != nil {
		return Outcome{}, err
	}
	defer leave()
	if !h.sealed.Acquire(from, 1) {
		return Outcome{}, problem{http.StatusTooManyRequests, "too many sealed commands are arriving at this host",
			fmt.Sprintf("it accepts %d per second, and %d from one address", maxSealed, maxSealedFrom)}
	}
	free := time.Now().Add(sealedFor)
	defer func() { time.AfterFunc(time.Until(free), func() { h.sealed.Release(from, 1) }) }()
	text, err := h.place(ctx, id, payload)
	if err != nil {
		return Outcome{}, err
	}
	c, err := h.verify(text, false)
	if err != nil {
		return Outcome{}, err
	}
	done, err := h.machine.recall(c.Command, after)
	return done, h.conflict(c.Command, err)
}

// place puts a sealed value into the log, and returns its text when that block has been applied.
func (h *Host) place(ctx context.Context, id batch.ValueID, payload []byte) ([]byte, error) {
	receipt, err := h.node.SubmitID(ctx, id, payload)
	if hasStatus(err, http.StatusGone) && !errors.As(err, new(*client.Unsettled)) { // so the log does not have it
		return nil, errOldID
	} else if refused, ok := errors.AsType[*client.Error](err); ok && refused.Status == http.StatusTooEarly {
		return nil, fate{problem: problem{refused.Status, refused.Message, sealWithHeight}, code: api.CodeIDEarly, outcome: outcomeUnknown}
	}
	if err := h.await(ctx, receipt, err); err != nil {
		return nil, err
	}
	page, err := h.node.Page(ctx, api.Position{Block: receipt.Block, Index: receipt.Index}, 1)
	if err != nil {
		return nil, err
	}
	if len(page.Values) == 0 {
		return nil, fmt.Errorf("the node has no value at %d.%d", receipt.Block, receipt.Index)
	}
	switch e := page.Values[0]; e.Sealed {
	case api.SealedOpen:
		return e.Text, nil
	case api.SealedExpired, api.SealedForeign, api.SealedGarbled:
		return nil, shut(e.Sealed)
	default:
		return nil, fmt.Errorf("the value at %s is not open: %s", e.Position(), e.Sealed.Reason())
	}
}

const (
	sealAgain      = "if f+1 hosts report this, seal the same command again, with the key in /status and a new id: it is executed only once"
	sealWithHeight = "resend it later, or seal the same command again with the height from /status in its id, which needs no clock: it is executed only once"
)

var errOldID = fate{problem: problem{http.StatusGone, "the id of the sealed value is too old, and the log does not have it", sealAgain}, code: api.CodeIDExpired, outcome: outcomeUnknown}

func shut(why api.Sealed) fate {
	f := fate{problem: problem{http.StatusBadRequest, "the value stays shut: " + why.Reason(), ""}, outcome: outcomeRefused, sealed: why}
	if why == api.SealedExpired { // it may have had a place in time, and so long ago that the log has forgotten its id
		f.status, f.hint, f.outcome = http.StatusGone, sealAgain, outcomeUnknown
	}
	return f
}
