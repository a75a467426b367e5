package app

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"abad/internal/pace"
	"abad/internal/system"
)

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
