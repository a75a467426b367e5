package app

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/pace"
	"abad/internal/system"
	"abad/internal/text"
)

// Options say what a [Host] needs.
type Options struct {
	// Name is the application's name: 1 to 32 lower-case letters, digits and dashes.
	Name string
	// Dir is the directory of the state. If it is lost, the host reads the log again.
	Dir string
	// Node is the API of the node beside the host. The host believes it, so it must be
	// yours. The token needs the role app.
	Node client.Config
	// Restore is the address of another host. If Dir is empty, the host begins with the
	// state of that one, after it has checked that the cluster attests it. "": the host
	// begins with the first block.
	Restore string
	// Inspect keeps a host running that has another state than the cluster attests, so that somebody
	// can find out since when. Nobody should use it.
	Inspect bool
	// Log gets warnings and errors. Default: slog.Default().
	Log *slog.Logger
}

// Host runs an application beside a node. It reads the log from the node, and serves users
// over HTTP. See docs/applications.md for the requests.
type Host struct {
	options  Options
	machine  *Machine
	node     *client.Client
	moved    pace.Broadcast // after each block
	routes   http.Handler
	begun    atomic.Bool // before that, nobody may read the state: it can be that of another host soon
	waiting  *pace.Quota
	live     *pace.Quota
	late     *pace.Quota
	copying  *pace.Quota
	empty    atomic.Uint64 // the log has no values from [Machine.Next] up to this block, if that is later
	asking   sync.Mutex    // held while somebody asks for that
	compared compared
	self     bft.ID // its node
	latest   atomic.Pointer[latest]
	now      func() time.Time // tests change it
	link     nodeLink
}

// NewHost opens the state. The caller must call [Host.Run] next.
func NewHost(a App, o Options) (*Host, error) {
	if o.Log == nil {
		o.Log = slog.Default()
	}
	o.Log = o.Log.With("app", o.Name)
	o.Node.Records = true // without gaps, a block ends at its last value
	o.Node.Blocks = true
	node, err := client.New(o.Node)
	if err != nil {
		return nil, err
	}
	m, err := Open(a, Config{Name: o.Name, Dir: o.Dir, Log: o.Log})
	if err != nil {
		return nil, err
	}
	h := &Host{options: o, machine: m, node: node, now: time.Now}
	h.waiting, h.live = newQuota(maxWaiting, maxOfUser), newQuota(maxLive, maxLive/2)
	h.late, h.copying = newQuota(maxLate, maxLate/2), newQuota(maxCopying, maxCopying/2)
	h.routes = h.newRoutes(a)
	return h, nil
}

// Run runs the host until ctx ends, and then returns nil. A disk that hangs cannot keep it from
// returning.
func (h *Host) Run(ctx context.Context) error {
	defer h.node.Close()
	return h.machine.guard(func() error { return h.run(ctx) })
}

// watchDatabase returns an error when the database fails.
func (h *Host) watchDatabase(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-h.machine.broken.Done():
		return context.Cause(h.machine.broken)
	}
}

func (h *Host) run(ctx context.Context) error {
	err := h.checkFreeSpace()
	if err == nil {
		err = h.begin(ctx)
	}
	if err == nil {
		parts, ctx := errgroup.WithContext(ctx)
		for _, part := range []func(context.Context) error{h.watchNode, h.follow, h.attest, h.compare, h.compareLast, h.rouse, h.watchDatabase} {
			parts.Go(func() error { return part(ctx) })
		}
		err = parts.Wait()
	}
	if ctx.Err() != nil {
		err = nil
	}
	h.link.set(false) // so that nobody waits for the next block
	return errors.Join(err, h.machine.Close())
}

// begin finds out which cluster this is, and gets a snapshot if there is no state yet.
func (h *Host) begin(ctx context.Context) error {
	var status api.Status
	err := h.patiently(ctx, func() (err error) {
		status, err = h.node.Status(ctx)
		return err
	})
	if err != nil {
		return err
	}
	h.self = status.Node
	if err := h.machine.bind(status.Cluster.String()); err != nil {
		return err
	}
	if h.options.Restore != "" && h.machine.Height() == 0 {
		if err := h.restore(ctx, status.Ended); err != nil {
			return err
		}
	}
	if err := h.checkEra(status.Ended); err != nil {
		back, failed := h.machine.rollBack(func(p point) bool { return p.Era >= bft.Ended(status.Ended).Of(p.Block) })
		if failed != nil {
			return failed
		}
		if !back {
			return fmt.Errorf("%w; remove %s, and let the host begin again", ErrDropped, h.options.Dir)
		}
		h.options.Log.Warn("the log was reopened, and has dropped blocks that were in this state: it goes back", "block", h.machine.Height())
	}
	h.link.set(true)
	h.begun.Store(true)
	return nil
}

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

func (h *Host) restore(ctx context.Context, ended bft.Ended) error {
	from := strings.TrimRight(text.Trim(h.options.Restore), "/") + "/snapshot"
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		reason, _ := io.ReadAll(io.LimitReader(resp.Body, 1000))
		return fmt.Errorf("%s: %s: %s", from, resp.Status, reason)
	}
	return h.machine.Restore(resp.Body, func(block uint64, hash bft.Hash) error {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		a, err := h.node.WaitAttestation(ctx, h.topic(stateTopic(ended.Of(block), block)))
		if err == nil && string(a.Value) != hash.String() {
			err = fmt.Errorf("the cluster attests the state %s after block %d, not %s", a.Value, block, hash)
		}
		return err
	})
}

// topic returns what the nodes call something that the application says.
func (h *Host) topic(name string) string { return h.options.Name + "/" + name }

// patiently repeats a request until the node answers. It returns errors that will stay.
func (h *Host) patiently(ctx context.Context, ask func() error) error {
	pause := pace.Backoff{Min: 5 * time.Millisecond, Max: time.Second}
	for {
		err := ask()
		var refused *client.Error
		if err == nil || errors.As(err, &refused) && !refused.Passing() || errors.Is(err, client.ErrProtocol) {
			return err
		}
		if err := pause.Wait(ctx); err != nil {
			return err
		}
	}
}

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

// incoming is a block while it is being read.
type incoming struct {
	Block
	found []signed
}

// add takes a value of the log in, if it is a command for this application.
func (b *incoming) add(e api.Entry, name string) {
	s, err := parse(e.Value)
	if err != nil || s.app != name {
		return
	}
	s.At = e.Position()
	b.found = append(b.found, s)
}

// keepGenuine keeps the commands that their users have signed. To check one takes 50
// microseconds, as long as most take to carry out, so all processors do it.
func (b *incoming) keepGenuine(cluster string) {
	workers := min(runtime.GOMAXPROCS(0), len(b.found))
	genuine := make([]bool, len(b.found))
	var busy sync.WaitGroup
	for w := range workers {
		busy.Go(func() {
			for i := w; i < len(b.found); i += workers {
				genuine[i] = b.found[i].genuine(cluster)
			}
		})
	}
	busy.Wait()
	b.Commands = slices.Grow(b.Commands, len(b.found))
	for i, s := range b.found {
		if genuine[i] {
			b.Commands = append(b.Commands, s.Command)
		}
	}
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
