package member

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/node/accusation"
	"abad/store"
)

// Options has what is not in a home. The first five are those of abad.Options.
type Options struct {
	Log      *slog.Logger
	Output   io.Writer
	NoAPI    bool
	Profiles bool
	Wrap     func(net.PacketConn) net.PacketConn

	Version, Revision string        // of the program, for the metrics
	Patience          time.Duration // for the last founders; 0: [keygen.DefaultPatience]

	socket      *socket          // of the API, if it stays open between eras
	accusations *accusation.Book // of the node before, if there was one in this process
	torn        func() error     // for tests, see [store.Options].BeforeWrite
}

// logger returns the log of a home, and its level.
func (o Options) logger(conf home.Config) (*slog.Logger, *slog.LevelVar) {
	level := new(slog.LevelVar)
	level.Set(conf.Log.Level)
	out, options := cmp.Or[io.Writer](o.Output, os.Stderr), &slog.HandlerOptions{Level: level}
	out = text.NewMessageScreen(out) // slog lets DEL pass, and in JSON also C1 controls and what turns the direction
	switch {
	case o.Log != nil:
		return o.Log, level
	case conf.Log.Format == "json":
		return slog.New(slog.NewJSONHandler(out, options)), level
	}
	return slog.New(slog.NewTextHandler(out, options)), level
}

// Errors that end a node although nothing is broken.
var (
	ErrNextEra = errors.New("the cluster has entered its next era: the node must be opened again")
	ErrLeft    = home.ErrLeft
	ErrReopen  = node.ErrReopen
)

// Run lives the life of the member in dir until ctx ends, and then returns nil. It calls opened with the node of
// each era. The socket of the API stays open between two eras, so clients wait for a moment and are not refused.
func Run(ctx context.Context, dir string, o Options, opened func(context.Context, *Node)) error {
	o.socket = new(socket)
	defer o.socket.close()
	settings := func() (home.Config, error) { return home.ReadConfig(dir) }
	return reopening(ctx, dir, o, settings, func() error {
		l := &life{dir: dir, options: o, opened: opened}
		s, err := l.load()
		if err == nil {
			err = l.run(ctx, s, func(_, _ state) bool { return false })
		}
		return unlessStopped(ctx, err)
	})
}

// Ready lives until the node of the member in dir can be opened.
func Ready(ctx context.Context, dir string, o Options) error {
	l := &life{dir: dir, options: o}
	s, err := l.load()
	if err != nil || s == running {
		return err
	}
	return l.run(ctx, s, canRun)
}

// Recover gets a new copy of the member's share, whatever the home has.
func Recover(ctx context.Context, dir string) error {
	return (&life{dir: dir, options: Options{NoAPI: true, Output: io.Discard}}).run(ctx, shareless, canRun)
}

func canRun(_, to state) bool { return to == running }

// Run lives for one era. It returns nil when ctx ends, and [ErrNextEra] when the home is in a later era.
func (n *Node) Run(ctx context.Context) error {
	l := &life{dir: n.Home.Dir, options: n.options, node: n}
	if err := l.run(ctx, running, func(from, _ state) bool { return from == entering }); err != nil {
		return unlessStopped(ctx, err)
	}
	return ErrNextEra
}

// unlessStopped returns nil for an error that only says that ctx has ended, or asks for a restart after that.
func unlessStopped(ctx context.Context, err error) error {
	if ctx.Err() != nil && (errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx)) || errors.Is(err, ErrReopen)) {
		return nil
	}
	return err
}

// life does the work of each state on disks and links.
type life struct {
	dir     string
	options Options
	opened  func(context.Context, *Node) // can be nil

	list   *home.Founding // founding, joining, joined: with whom it makes a key
	node   *Node          // running, over
	beside *task          // outlasts a state: the node from running on, the making of the key from joining on
	linked pace.Broadcast // joining, joined: the links for the making of the key have changed
}

// news is an event, with what the next state needs to know.
type news struct {
	event  event
	end    *node.Over        // eraEnded, dismissed; nil: it has not seen the end
	era    home.Introduction // laterEra
	key    *key              // gotShare, laterEra; nil: none is at hand
	damage error             // storeRefused
}

// key is what a member has of a threshold key.
type key struct {
	group  coin.Group
	share  coin.Secret
	holder ed25519.PrivateKey // the member's node key in that list
}

// fits reports whether this is the member's share in an era. The public key does not say so: if it is kept, all
// attempts at a change have the same.
func (k *key) fits(r home.Roster) bool {
	place, _ := r.Index(k.holder.Public().(ed25519.PublicKey))
	return place == k.share.ID() && slices.Equal(k.group.Commitments(), r.Group.Commitments())
}

// load finishes what a crash has interrupted, and returns the state that follows from the files of the home. If they
// are wrong or too few, that is running, and [Open] says why. A member that was joined or over gets there again
// from its journal or its store.
func (l *life) load() (s state, err error) {
	if err := home.FinishEntry(l.dir); err != nil {
		return s, err
	}
	if l.list, err = home.LoadJoining(l.dir); l.list != nil || err != nil {
		return next(carded, invited), err
	}
	if l.list, err = home.LoadFounding(l.dir); l.list != nil || err != nil {
		return next(carded, listed), err
	}
	switch h, err := home.LoadWithoutShare(l.dir); {
	case err != nil:
	case h.HasLeft():
		return left, nil
	// In the first era the key may be a dealer's. Then nobody can help, and an error is better than a wait.
	case len(h.Roster.Former) > 0 && !h.HasShare():
		return shareless, nil
	}
	return running, nil
}

// run goes from state to state, until a transition is the last one.
func (l *life) run(ctx context.Context, s state, last func(from, to state) bool) error {
	for said := (news{}); ; {
		var err error
		if said, err = l.work(ctx, s, said); err != nil {
			return l.end(ctx, err)
		}
		from := s
		if s = next(s, said.event); last(from, s) {
			return nil
		}
	}
}

// end stops what still runs. If the node has failed, that comes first: why may only follow from it.
func (l *life) end(ctx context.Context, why error) error {
	failed := l.stop()
	switch {
	case l.node == nil: // the making of a key has no more to say
	case failed == nil && ctx.Err() != nil:
		l.node.log.Info("node stopped", "height", l.node.Node.Height())
	case ctx.Err() != nil:
		return failed
	case failed != nil && !errors.Is(why, failed):
		return errors.Join(failed, why)
	}
	return why
}

// work does what a state is for, until an event ends it. before has ended the state before.
func (l *life) work(ctx context.Context, s state, before news) (news, error) {
	switch s {
	case founding:
		return l.found(ctx)
	case joining:
		return l.join(ctx)
	case joined:
		return l.awaitEra(ctx, before.key)
	case shareless:
		return l.recover(ctx)
	case running:
		return l.runNode(ctx)
	case damaged:
		return l.replaceStore(ctx, before.damage)
	case over:
		return l.help(ctx, before.end)
	case entering:
		return l.enter(before.era, before.key)
	case left:
		return news{}, l.leave(before.end)
	}
	panic("member: internal error: no work for state " + s)
}

// leave deletes the member's share, and returns why its life ends. A correct member is in a later era by now, so nobody
// needs the share any more. Until then the node must be able to start again: it may have the only last certificate.
func (l *life) leave(end *node.Over) error {
	why := fmt.Errorf("%w: its peers are in a later era and do not know its key", ErrLeft)
	if end != nil {
		why = fmt.Errorf("%w since block %d. Its home has the log up to that block", ErrLeft, end.Last.Height)
	}
	var h *home.Home
	var err error
	if l.node != nil { // whatever has been edited since it started
		h = l.node.Home
	} else if h, err = home.LoadWithoutShare(l.dir); err != nil {
		return errors.Join(why, err)
	}
	if err := h.Leave(); err != nil {
		return fmt.Errorf("%w; make sure that its share of the key is deleted: %w", why, err)
	}
	return why
}

// runNode runs the node. If it has no links to its peers, they may be in a later era.
func (l *life) runNode(ctx context.Context) (_ news, err error) {
	if l.node == nil {
		if l.node, err = Open(l.dir, l.options); errors.Is(err, store.ErrDamaged) {
			return news{event: storeRefused, damage: err}, nil
		} else if err != nil {
			return news{}, err
		}
	}
	l.options.accusations = l.node.options.accusations
	l.beside = newTask(ctx)
	if l.opened != nil {
		l.opened(l.beside.ctx, l.node)
	}
	l.beside.start(l.node.runParts)
	return l.await(ctx, l.node.awaitEnd, l.node.whileRunning().run)
}

// help keeps the node running after the end of its era, unless it can prove the next one by itself.
func (l *life) help(ctx context.Context, end *node.Over) (news, error) {
	if own := l.node.ownNext(end); own.event != "" {
		return own, nil
	}
	l.node.log.Info("this node does not enter the next era alone; waiting for its peers to enter it first")
	return l.await(ctx, l.node.afterEnd(end, l.node.Node.Transport().LinksChanged).run)
}

// enter moves the home to a later era. If the process ends before that, the member stays in the old one, and its next
// start comes here again.
func (l *life) enter(to home.Introduction, made *key) (news, error) {
	n := l.node
	if err := l.stop(); err != nil && n != nil { // the making of a key ends only with an error
		n.log.Warn("the node of the old era did not shut down cleanly", "err", err)
	}
	l.node = nil
	if made == nil && n != nil {
		made = n.madeKey(func(_ home.Change, k *key) bool { return k.fits(to.Roster) })
	}
	var share *coin.Secret
	if made != nil && made.fits(to.Roster) {
		share = &made.share
	}
	if err := home.Enter(l.dir, to, share); err != nil {
		return news{}, err
	}
	if !(&home.Home{Dir: l.dir}).HasShare() {
		return news{event: enteredShareless}, nil
	}
	return news{event: entered}, nil
}

// job is a part of the work of a state. It returns no event if it has ended without one.
type job func(context.Context) (news, error)

// await runs jobs until one has an event or an error, or the task beside them ends. No job outlives it.
func (l *life) await(ctx context.Context, jobs ...job) (news, error) {
	work, cancel := context.WithCancel(ctx)
	var working sync.WaitGroup
	defer working.Wait()
	defer cancel()
	type result struct {
		news
		err error
	}
	results := make(chan result, len(jobs))
	for _, j := range jobs {
		working.Go(func() {
			if said, err := j(work); said.event != "" || err != nil {
				results <- result{said, err}
			}
		})
	}
	var ended <-chan struct{}
	if l.beside != nil {
		ended = l.beside.ended
	}
	select {
	case r := <-results:
		return r.news, r.err
	case <-ended:
		return news{}, cmp.Or(l.beside.err, context.Cause(ctx), node.ErrStopped)
	case <-ctx.Done():
		return news{}, context.Cause(ctx)
	}
}

// stop ends the task that runs beside the states, and returns its error.
func (l *life) stop() error {
	t := l.beside
	if t == nil {
		return nil
	}
	l.beside = nil
	t.cancel()
	<-t.ended
	return t.err
}

// task is a goroutine that runs until its context ends, or it fails.
type task struct {
	ctx    context.Context
	cancel context.CancelFunc
	ended  chan struct{}
	err    error
}

func newTask(ctx context.Context) *task {
	ctx, cancel := context.WithCancel(ctx)
	return &task{ctx: ctx, cancel: cancel, ended: make(chan struct{})}
}

func (t *task) start(run func(context.Context) error) {
	go func() {
		defer close(t.ended)
		t.err = run(t.ctx)
	}()
}
