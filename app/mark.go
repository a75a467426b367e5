package app

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
)

// mark is the newest block that the state has something of. A block's hash covers the cluster and all blocks before
// it, so the state follows from exactly those logs that have this one.
type mark struct {
	Height uint64   `cbor:"0,keyasint"`
	Era    uint64   `cbor:"1,keyasint"`
	Time   uint64   `cbor:"2,keyasint"`
	Hash   bft.Hash `cbor:"3,keyasint"` // zero: not known
}

// markKey is where the database has the mark. The hash of the state does not cover it, and release 112e69c ignores it.
const markKey = "l"

// setMark is for the goroutine that calls Apply.
func (m *Machine) setMark(to mark) error {
	whole := m.at.Whole == m.at.Version
	return m.write(func() (string, []byte) {
		if whole { // it still is
			m.at.Whole = m.at.Version
		}
		return markKey, codec.Marshal(to)
	})
}

// mark returns the mark. It has no hash if the last block came from a snapshot, or was applied by release 112e69c.
func (m *Machine) mark() (stored mark, err error) {
	err = m.readAt(func(at progress) uint64 { return at.Version }, func(s *state, at progress) {
		data := s.stored(markKey)
		if data != nil {
			if err := codec.Unmarshal(data, &stored); err != nil {
				s.fail(err)
			}
		}
		if data == nil || stored.Height < at.Last {
			stored = mark{Height: at.Last, Era: at.Era}
		}
	})
	return stored, err
}

// adoptLast gives a mark without a hash that of the node's block. There is nothing else to go by.
func (h *Host) adoptLast(ctx context.Context) error {
	last, err := h.machine.mark()
	if err != nil || last.Height == 0 || !last.Hash.IsZero() {
		return err
	}
	b, err := h.node.Header(ctx, last.Height)
	switch {
	case notYet(err), hasStatus(err, http.StatusGone):
		return nil // the stream says what follows from that
	case err != nil:
		return err
	case last.Era != 0 && b.Era != last.Era:
		return fmt.Errorf("%w: its block %d is of era %d, and this host has applied one of era %d", client.ErrOtherLog, b.Height, b.Era, last.Era)
	}
	return h.machine.setMark(mark{b.Height, b.Era, b.Time, b.Hash})
}

// ErrDropped means that a forced restart of the log has dropped blocks that this host had applied.
var ErrDropped = errors.New("a forced restart dropped blocks that are in this state")

// checkEra checks that the last block of this state is still in the log, whose earlier eras have
// ended there. If it was dropped, a later era has its height. Era 0 is not known.
func (h *Host) checkEra(ended bft.Ended) error {
	last, err := h.machine.mark()
	if err != nil || last.Era == 0 || last.Era >= ended.Of(last.Height) {
		return err
	}
	return fmt.Errorf("%w, such as block %d; restart the host to roll it back", ErrDropped, last.Height)
}

// replacedBy is the error if the node has another block in the place of this one.
func (m mark) replacedBy(hash bft.Hash) error {
	return fmt.Errorf("%w: its block %d is %s, and this host has read %s", client.ErrOtherLog, m.Height, hash.Short(), m.Hash.Short())
}

// checkLog checks that the node's log has the mark. If the log is shorter, the error is [notYet].
func (h *Host) checkLog(ctx context.Context) error {
	last, err := h.machine.mark()
	if err != nil || last.Height == 0 {
		return err
	}
	b, err := h.node.Header(ctx, last.Height)
	switch {
	case hasStatus(err, http.StatusGone): // pruned: nobody can tell
		return nil
	case err == nil && !last.Hash.IsZero() && b.Hash != last.Hash:
		return last.replacedBy(b.Hash)
	}
	return err
}

// checkFollows checks that a block continues the state. Only after blocks without values, which
// the host does not hear of, does the node have to be asked.
func (h *Host) checkFollows(ctx context.Context, b *api.Summary) error {
	last, err := h.machine.mark()
	if err != nil || last.Hash.IsZero() || b.Previous == last.Hash {
		return err
	}
	if b.Height == last.Height+1 {
		return last.replacedBy(b.Previous)
	}
	return h.checkLog(ctx)
}

// checkStatus checks a node's log against the mark, however long it is.
func (h *Host) checkStatus(ctx context.Context, status api.Status) error {
	if err := h.checkEra(status.Ended); err != nil {
		return err
	}
	last, err := h.machine.mark()
	if err != nil || last.Hash.IsZero() || status.Hash == last.Hash || status.Height == 0 {
		return err
	}
	if status.Height >= last.Height {
		return h.checkLog(ctx)
	}
	// The log's time never goes back, so a node that is merely behind has no block that is newer than the mark.
	b, err := h.node.Header(ctx, status.Height)
	if err == nil && b.Era == last.Era && b.Time > last.Time {
		return fmt.Errorf("%w: its block %d is newer than block %d, which this host has read", client.ErrOtherLog, b.Height, last.Height)
	}
	return err
}

// estranged reports whether the state does not follow from the node's log.
func estranged(err error) bool {
	return errors.Is(err, client.ErrOtherLog) || errors.Is(err, ErrDropped)
}

// ownLogPause is how often to look whether a node has caught up with this host.
const ownLogPause = 200 * time.Millisecond

// inOwnLog is [Host.patiently] for what only a node with this state's log may be told. One that is behind has to catch up
// first: its log can still turn out to be another one, and then [Host.watchNode] ends the host.
func (h *Host) inOwnLog(ctx context.Context, tell func() error) error {
	for {
		behind := false
		err := h.patiently(ctx, func() error {
			err := h.checkLog(ctx)
			if behind = notYet(err); err != nil {
				return err
			}
			return tell()
		})
		if !behind && !estranged(err) {
			return err
		}
		if err := pace.Sleep(ctx, ownLogPause); err != nil {
			return err
		}
	}
}

// explain adds the cause and the way out to an error that says that the node has another log.
func (h *Host) explain(ctx context.Context, err error) error {
	if !errors.Is(err, client.ErrOtherLog) {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, lookWait)
	defer cancel()
	status, failed := h.node.Status(ctx)
	if errors.Is(failed, client.ErrOtherLog) {
		err = failed
	} else if dropped := h.checkEra(status.Ended); dropped != nil {
		return dropped
	}
	if refused, ok := errors.AsType[*client.Error](err); ok {
		return fmt.Errorf("%w: %s; give the host a node of its cluster, or remove %s to start over in the new one",
			client.ErrOtherLog, refused.Message, h.options.Dir)
	}
	return fmt.Errorf("the node no longer has the blocks that this state was computed from: %w; the data of the nodes was removed, or restored from an old copy: restore the newest data, or remove %s and restart the host",
		err, h.options.Dir)
}
