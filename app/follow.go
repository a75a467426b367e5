package app

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/badgerdir"
	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// follow applies the log, block after block.
func (h *Host) follow(ctx context.Context) error {
	for {
		err := h.patiently(ctx, func() error { return h.adoptLast(ctx) })
		if err == nil {
			err = h.applyStream(ctx)
		}
		switch {
		case notYet(err):
			h.options.Log.Warn("the node lacks blocks that this host has applied; waiting for them", "block", h.machine.Next(), "err", err)
			err = pace.Sleep(ctx, time.Second)
		case errors.Is(err, errAway):
			err = pace.Sleep(ctx, awayPause)
		}
		if err != nil {
			return h.explain(ctx, err)
		}
	}
}

// errAway ends a stream whose node does not answer a question about it. The node that answers next can have another
// log than what is left of the stream.
var errAway = errors.New("the node is unreachable")

// awayPause is short, because the new stream waits for the node by itself.
const awayPause = 50 * time.Millisecond

func hasStatus(err error, status int) bool {
	refused, ok := errors.AsType[*client.Error](err)
	return ok && refused.Status == status
}

func notYet(err error) bool { return hasStatus(err, http.StatusNotFound) }

// away reports whether the node is down or busy.
func away(err error) bool {
	refused, ok := errors.AsType[*client.Error](err)
	return ok && refused.Passing() || errors.Is(err, client.ErrUnreachable)
}

func (h *Host) applyStream(ctx context.Context) error {
	var b incoming
	for e, err := range h.node.Stream(ctx, api.Position{Block: h.machine.Next()}) {
		if hasStatus(err, http.StatusGone) {
			return fmt.Errorf("the node does not have block %d; use a node or follower that has it, or remove %s and start from the state of another host (restore): %w", h.machine.Next(), h.options.Dir, err)
		}
		if err != nil {
			return err
		}
		if e.Index == 0 {
			if b, err = h.beginBlock(ctx, e); away(err) {
				return errAway
			} else if err != nil {
				return err
			}
		}
		if err := h.checkOpened(e); err != nil {
			return err
		}
		b.add(e, h.options.Name)
		if e.Index+1 < b.Values {
			continue
		}
		b.keepGenuine(h.machine.cluster())
		h.latest.Store(&latest{b.Time, time.Now()})
		if err := h.machine.Apply(ctx, b.Block); err != nil {
			return err
		}
		h.moved.Signal()
	}
	return nil
}

// beginBlock begins a block with its first value.
func (h *Host) beginBlock(ctx context.Context, first api.Entry) (b incoming, err error) {
	of := first.Of
	if of == nil || of.Hash.IsZero() { // the node is of an older release
		header, err := h.node.Header(ctx, first.Block)
		if err != nil {
			return b, err
		}
		of = &api.Summary{Height: header.Height, Era: header.Era, Time: header.Time, Values: header.Values, Hash: header.Hash, Previous: header.Previous}
	}
	at := mark{of.Height, of.Era, of.Time, of.Hash}
	b.Block = Block{Height: of.Height, Era: of.Era, Time: time.UnixMilli(int64(of.Time)).UTC(), Values: of.Values, Key: h.keyOf, mark: at}
	b.Beacon = func(ctx context.Context) ([32]byte, error) { return h.beacon(ctx, at) }
	if b.Era != h.machine.written().Era {
		status, err := h.node.Status(ctx)
		if err == nil {
			h.noteEra(ctx, status)
			err = h.checkEra(status.Ended)
		}
		if err != nil {
			return b, err
		}
	}
	if b.Reopenings, err = h.reopeningsUntil(ctx, b.Era); err != nil {
		return b, err
	}
	return b, h.checkFollows(ctx, of)
}

// ErrNoBeacon means that a command needs a block's randomness, but an older version of abad retired the cluster's key
// without generating it.
var ErrNoBeacon = errors.New("the randomness of this block was lost when the cluster got a new key")

// beacon returns the randomness of a block, which f+1 nodes make on request.
func (h *Host) beacon(ctx context.Context, of mark) (random [32]byte, err error) {
	for {
		var c api.Certified
		err := h.patiently(ctx, func() (err error) {
			if c, err = h.node.Certificate(ctx, of.Height); away(err) {
				c, err = h.storedBeacon(ctx, of.Height, err)
			}
			return err
		})
		if err == nil && c.Hash != of.Hash {
			return random, of.replacedBy(c.Hash)
		}
		if err == nil {
			data, err := hex.DecodeString(c.Randomness)
			if copy(random[:], data) < len(random) || err != nil {
				return random, fmt.Errorf("%w; remove %s, and start from the state of another host (restore)", ErrNoBeacon, h.options.Dir)
			}
			return random, nil
		}
		if !notYet(err) {
			return random, err
		}
		if err := pace.Sleep(ctx, beaconPause); err != nil {
			return random, err
		}
	}
}

// storedBeacon returns the hash and the randomness of a block from a node that cannot make its certificate, or else why it cannot.
func (h *Host) storedBeacon(ctx context.Context, height uint64, why error) (api.Certified, error) {
	stored, err := h.node.Beacons(ctx, height, height, 0)
	if err != nil || len(stored.Beacons) != 1 {
		return api.Certified{}, why
	}
	block, err := h.node.Header(ctx, height)
	return api.Certified{Hash: block.Hash, Certificate: api.Certificate{Randomness: stored.Beacons[0].Randomness}}, err
}

// beaconPause is how often to ask for a beacon that is not there yet.
const beaconPause = 5 * time.Millisecond

// nodeLink says whether the host reaches its node. If it does not, users are better off at
// another host: this one takes no commands, and its state grows old.
type nodeLink struct {
	mu   sync.Mutex
	up   context.Context // ends when the node stops answering; nil: it does not answer
	down context.CancelCauseFunc
}

var (
	errNoNode   = errors.New("the host cannot reach its node")
	errNotReady = errors.New("the host is not ready: it is waiting for its node, or fetching the state of another host")
)

func (l *nodeLink) set(up bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if up && l.up == nil {
		l.up, l.down = context.WithCancelCause(context.Background())
	} else if !up && l.up != nil {
		l.down(errNoNode)
		l.up = nil
	}
}

// while returns ctx, which also ends when the host no longer reaches its node. Without a
// node, the error is errNoNode.
func (l *nodeLink) while(ctx context.Context) (context.Context, func(), error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.up == nil {
		return nil, nil, errNoNode
	}
	both, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(l.up, func() { cancel(errNoNode) })
	return both, func() { stop(); cancel(nil) }, nil
}

const (
	// lookEvery is how often the host looks whether its node is there.
	lookEvery = time.Second
	// lookWait is how long the node has to answer. A busy one takes long.
	lookWait = 5 * time.Second
)

// minFree is enough for what the host writes until it looks again. It leaves room for the next start, and
// for a node on the same disk. Tests change it.
var minFree uint64 = 64 << 20

// freeSpace is changed by tests.
var freeSpace = system.FreeSpace

// ErrFull means that the disk is nearly out of bytes or inodes, or that a quota is used up.
var ErrFull = errors.New("the disk is nearly full: start the host when there is free space")

// checkFreeSpace looks whether there is room for so many bytes, and minFree besides, and whether there are enough inodes.
func checkFreeSpace(dir string, more uint64) error {
	if dir == "" {
		return nil
	}
	free, err := freeSpace(dir)
	if err == nil && (free < minFree || free-minFree < more) {
		err = fmt.Errorf("%w: %s has %d MiB, and needs %d", ErrFull, dir, free>>20, minFree>>20+more>>20)
	}
	if err != nil {
		return err
	}
	return checkInodes(dir)
}

func checkInodes(dir string) error {
	free, err := system.FreeInodes(dir)
	if err == nil && free < badgerdir.MinInodes {
		err = fmt.Errorf("%w: %s has %d free inodes, and needs %d", ErrFull, dir, free, badgerdir.MinInodes)
	}
	return err
}

// watchNode watches the node and the disk.
func (h *Host) watchNode(ctx context.Context) error {
	for {
		if err := checkFreeSpace(h.options.Dir, 0); err != nil {
			return err
		}
		ask, cancel := context.WithTimeout(ctx, lookWait)
		status, err := h.node.Status(ask)
		up := err == nil
		if up {
			h.noteEra(ask, status)
			h.height.Store(status.Height + status.Behind)
			err = h.checkStatus(ask, status)
		}
		cancel()
		if estranged(err) {
			return h.explain(ctx, err)
		}
		h.link.set(up)
		if err := pace.Sleep(ctx, lookEvery); err != nil {
			return err
		}
	}
}
