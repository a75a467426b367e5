package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/httpio"
)

// Options configures a [Host].
type Options struct {
	// Name is the application's name: 1 to 32 lower-case letters, digits and dashes.
	Name string
	// Dir is the directory of the state. If it is lost or damaged, the host reads the log again.
	Dir string
	// Node says how to reach the node beside the host. The host trusts that node, so it must be your own. The token needs
	// the role app.
	Node client.Config
	// Restore is the address of another host, or several separated by commas. If there is no state in Dir, the host starts
	// from the first of their snapshots that the cluster attests. Without Restore, it replays the log from the first
	// block.
	Restore string
	// RulesFrom must be 0, unless the application began under abad 0.1.1. For such an application it is the first block
	// with application version 1 (see [Command].Rules), and 0 keeps version 0. All hosts must get the same value before
	// that block, and keep it forever. See docs/upgrading.md.
	RulesFrom uint64
	// Inspect keeps a host running after it has diverged from the attested state, so that you can find out where it
	// diverged. Do not let such a host serve users.
	Inspect bool
	// Log gets warnings and errors. Default: slog.Default().
	Log *slog.Logger
}

// Host runs an application beside a node. It reads the log from the node, and serves users
// over HTTP. See docs/users.md for the requests.
type Host struct {
	options  Options
	machine  *Machine
	node     *client.Client
	moved    pace.Broadcast // after each block
	routes   http.Handler
	begun    atomic.Bool // before that, nobody may read the state: it can be that of another host soon
	waiting  *pace.Quota
	sealed   *pace.Quota
	live     *pace.Quota
	late     *pace.Quota
	copying  *pace.Quota
	sending  *pace.Quota   // bytes of answers
	thinking chan struct{} // has an element for each question or preview that the application works on
	empty    atomic.Uint64 // the log has no values from [Machine.Next] up to this block, if that is later
	height   atomic.Uint64 // of the log, when the node was last asked
	asking   sync.Mutex    // held while somebody asks for that
	compared compared
	keys     eraKeys
	self     bft.ID // its node
	latest   atomic.Pointer[latest]
	now      func() time.Time // tests change it
	link     nodeLink
	damage   error // for which the state was set aside
}

// NewHost opens the state. The caller must call [Host.Run] next.
func NewHost(a App, o Options) (*Host, error) {
	if o.Log == nil {
		o.Log = slog.Default()
	}
	o.Log = o.Log.With("app", o.Name)
	o.Node.Records = true // without gaps, a block ends at its last value
	o.Node.Blocks, o.Node.OwnIDs = true, true
	if o.Node.Notify == nil && len(o.Node.Others) > 0 {
		o.Node.Notify = func(n client.Notice) { o.Log.Warn("trouble with a node", "what", n.String()) }
	}
	node, err := client.New(o.Node)
	if err != nil {
		return nil, err
	}
	conf := Config{Name: o.Name, Dir: o.Dir, RulesFrom: o.RulesFrom, Log: o.Log}
	m, err := Open(a, conf)
	var damage error
	if errors.Is(err, ErrDamaged) {
		damage = err
		o.Log.Error("the host is restarting", "because", err, "kept_in", filepath.Join(o.Dir, damagedDir))
		if err = setAside(o.Dir); err == nil {
			m, err = Open(a, conf)
		}
	}
	if err != nil {
		return nil, err
	}
	h := &Host{options: o, machine: m, node: node, damage: damage, now: time.Now}
	h.waiting, h.live = httpio.NewPlaces(maxWaiting, maxOfUser), httpio.NewPlaces(maxLive, maxLive/2)
	h.late, h.copying = httpio.NewPlaces(maxLate, maxLate/2), httpio.NewPlaces(maxCopying, maxCopying/2)
	h.sending, h.thinking = httpio.NewPlaces(maxSending, maxSending/2), make(chan struct{}, maxThinking)
	h.sealed = httpio.NewPlaces(maxSealed, maxSealedFrom)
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
	err := checkFreeSpace(h.options.Dir, 0)
	if err == nil {
		err = h.begin(ctx)
	}
	if err == nil {
		parts, ctx := errgroup.WithContext(ctx)
		for _, part := range []func(context.Context) error{h.watchNode, h.follow, h.attest, h.saySizes, h.compare, h.compareLast, h.rouse, h.certify, h.watchDatabase} {
			parts.Go(func() error { return part(ctx) })
		}
		err = parts.Wait()
	}
	if ctx.Err() != nil {
		err = nil
	}
	if err != nil && h.damage != nil && h.machine.Height() == 0 {
		err = fmt.Errorf("%w; it had to begin anew, and keeps the old files in %s: %v", err, filepath.Join(h.options.Dir, damagedDir), h.damage)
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
	if own := h.options.Node; len(own.Others) > 0 { // the status may be another node's, while ours catches up
		own.Others = nil
		if node, err := client.New(own); err == nil {
			if s, err := node.Status(ctx); err == nil {
				h.self = s.Node
			}
			node.Close()
		}
	}
	if err := h.machine.bind(status.Cluster.String()); err != nil {
		return err
	}
	h.node.Bind(status.Cluster)
	h.noteEra(ctx, status)
	h.height.Store(status.Height + status.Behind)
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
			return fmt.Errorf("%w; remove %s, and restart the host", ErrDropped, h.options.Dir)
		}
		h.options.Log.Warn("a forced restart dropped blocks that were in this state: rolling back", "block", h.machine.Height())
	}
	if at := h.machine.written(); at.RulesFrom == 0 && h.options.RulesFrom == 0 && !at.empty() {
		h.options.Log.Warn("the application runs application version 0 (from abad 0.1.1), under which one command can make hosts diverge", "hint", rulesHint)
	}
	if err := h.patiently(ctx, func() error { return h.checkLog(ctx) }); err != nil && !notYet(err) {
		return h.explain(ctx, err)
	}
	h.link.set(true)
	h.begun.Store(true)
	return nil
}

// topic returns what the nodes call something that the application says.
func (h *Host) topic(name string) string { return h.options.Name + "/" + name }

// patiently repeats a request until the node answers. It returns errors that will stay.
func (h *Host) patiently(ctx context.Context, ask func() error) error {
	pause := pace.Backoff{Min: 5 * time.Millisecond, Max: time.Second}
	for {
		if err := ask(); !away(err) {
			return err
		}
		if err := pause.Wait(ctx); err != nil {
			return err
		}
	}
}

// submit puts a value into the log. All hosts give it the same id, which no other value can use up.
func (h *Host) submit(ctx context.Context, value []byte) (client.Receipt, error) {
	return h.node.SubmitID(ctx, valueID(value), value)
}

// submitAfter is submit for a wake-up or a certificate, which is of use only after this block. A host that lies can
// have put it into the log before. Then submit has added nothing, and this host brings a value of its own.
func (h *Host) submitAfter(ctx context.Context, value []byte, after uint64) (client.Receipt, error) {
	receipt, err := h.submit(ctx, value)
	if err == nil && receipt.Block <= after {
		return h.node.Submit(ctx, value)
	}
	return receipt, err
}
