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
	"abad/bft"
	"abad/client"
	"abad/internal/pace"
	"abad/internal/system"
)

// follow applies the log, block after block.
func (h *Host) follow(ctx context.Context) error {
	for {
		err := h.applyStream(ctx)
		if !notYet(err) {
			return err
		}
		h.options.Log.Warn("the node lacks blocks that this host has applied; waiting for them", "block", h.machine.Next(), "err", err)
		if err := pace.Sleep(ctx, time.Second); err != nil {
			return err
		}
	}
}

func notYet(err error) bool {
	var refused *client.Error
	return errors.As(err, &refused) && refused.Status == http.StatusNotFound
}

func (h *Host) applyStream(ctx context.Context) error {
	var b incoming
	for e, err := range h.node.Stream(ctx, api.Position{Block: h.machine.Next()}) {
		var refused *client.Error
		if errors.As(err, &refused) && refused.Status == http.StatusGone {
			return fmt.Errorf("the node no longer has block %d; remove %s, and begin with the state of another host (restore): %w", h.machine.Next(), h.options.Dir, err)
		}
		if err != nil {
			return err
		}
		if e.Index == 0 {
			if b, err = h.beginBlock(ctx, e); err != nil {
				return err
			}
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
	height, of := first.Block, first.Of
	if of == nil { // the node is of an older release
		err = h.patiently(ctx, func() error {
			header, err := h.node.Header(ctx, height)
			of = &api.Summary{Height: height, Era: header.Era, Time: header.Time, Values: header.Values}
			return err
		})
	}
	b.Block = Block{Height: height, Era: of.Era, Time: time.UnixMilli(int64(of.Time)).UTC(), Values: of.Values}
	if err == nil && b.Era != h.machine.written().Era {
		var status api.Status
		err = h.patiently(ctx, func() (err error) {
			status, err = h.node.Status(ctx)
			return err
		})
		err = errors.Join(err, h.checkEra(status.Ended))
	}
	b.Beacon = func(ctx context.Context) ([32]byte, error) { return h.beacon(ctx, height) }
	return b, err
}

// ErrNoBeacon means that a command needs the randomness of a block, and nobody made that before
// the key of the cluster changed.
var ErrNoBeacon = errors.New("the randomness of this block was lost when the cluster got a new key")

// beacon returns the randomness of a block, which f+1 nodes make soon after it.
func (h *Host) beacon(ctx context.Context, height uint64) (random [32]byte, err error) {
	for {
		var c api.Certified
		err := h.patiently(ctx, func() (err error) {
			c, err = h.node.Certificate(ctx, height)
			return err
		})
		if err == nil {
			data, err := hex.DecodeString(c.Randomness)
			if copy(random[:], data) < len(random) || err != nil {
				return random, fmt.Errorf("%w; remove %s, and begin with the state of another host (restore)", ErrNoBeacon, h.options.Dir)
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

// beaconPause is how often to ask for a beacon that is not there yet.
const beaconPause = 5 * time.Millisecond

// ErrDropped means that the log was reopened, and no longer has what this host has applied.
var ErrDropped = errors.New("the log was reopened, and has dropped blocks that are in this state")

// checkEra checks that the last block of this state is still in the log, whose earlier eras have
// ended there. If it was dropped, a later era has its height.
func (h *Host) checkEra(ended bft.Ended) error {
	at := h.machine.written()
	if at.Last == 0 || at.Era >= ended.Of(at.Last) {
		return nil
	}
	return fmt.Errorf("%w, such as block %d; start the host again, and it goes back", ErrDropped, at.Last)
}

// nodeLink says whether the host reaches its node. If it does not, users are better off at
// another host: this one takes no commands, and its state grows old.
type nodeLink struct {
	mu   sync.Mutex
	up   context.Context // ends when the node stops answering; nil: it does not answer
	down context.CancelCauseFunc
}

var (
	errNoNode   = errors.New("the host does not reach its node")
	errNotReady = errors.New("the host is not ready: it waits for its node, or gets the state of another host")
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

// minFree is enough for what the host writes until it looks again. The database writes to memory
// that the disk backs, so a full disk would end the process in the middle of something. Tests
// change it.
var minFree uint64 = 64 << 20

// ErrFull means that the disk is nearly full.
var ErrFull = errors.New("the disk is nearly full; nothing is lost: start the host when there is room")

func (h *Host) checkFreeSpace() error {
	if h.options.Dir == "" {
		return nil
	}
	free, err := system.FreeSpace(h.options.Dir)
	if err == nil && free < minFree {
		err = fmt.Errorf("%w: %s has %d MiB, and needs %d", ErrFull, h.options.Dir, free>>20, minFree>>20)
	}
	return err
}

// watchNode watches the node and the disk.
func (h *Host) watchNode(ctx context.Context) error {
	for {
		if err := h.checkFreeSpace(); err != nil {
			return err
		}
		ask, cancel := context.WithTimeout(ctx, lookWait)
		status, err := h.node.Status(ask)
		cancel()
		h.link.set(err == nil)
		if err := h.checkEra(status.Ended); err != nil {
			return err
		}
		if err := pace.Sleep(ctx, lookEvery); err != nil {
			return err
		}
	}
}
