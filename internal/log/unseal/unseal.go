// Package unseal gets the openings of the sealed values in a log (see package seal), and stores them. Nodes run it, and
// so do followers.
//
// It goes through the durable blocks in order, a run of values at a time. A member signs its shares for the run, and asks
// its peers for theirs. A peer answers with the opening if it has that, or with its share if it has come to the same
// value. f+1 shares make an opening. Followers, and members after a change of the key, can only ask for openings.
//
// Nobody signs on request. So a share exists only for a value that a durable block has taken, whatever peers say.
//
// The member whose run ends first can always finish it: every other correct one has a share or the opening for each of
// its values, or will have. But an old opening may be only at a peer that never answers. The unsealer goes on
// without it, and keeps asking in the background (late.go).
package unseal

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/seal"
	"abad/store"
)

const (
	// MaxRun is how many openings are made, and asked for, at once. They share a pairing and a sync, and their names
	// fit into a URL.
	MaxRun = 64
	// runPause is the least time from one run to the next. More requests would use up what a peer allows for them.
	runPause = 10 * time.Millisecond
	// markStep is after how many blocks without sealed values the progress is stored. A restart looks at these again.
	markStep = 1024
	markMeta = "unsealed"
)

// Config describes a log, and the peers that have it too.
type Config struct {
	Reader *logstore.Reader
	Store  *store.Store
	Keys   logstore.Keys
	Key    *coin.Key // this member's share of the present key; nil for a follower
	Log    *slog.Logger

	Peers []bft.ID
	// LossQuorum is how many peers have to say that an opening by an earlier key is lost. After each change of the key,
	// one correct member has them all.
	LossQuorum int
	// Ask asks a peer for up to [MaxRun] openings. It need not check the answers, and there may be fewer.
	Ask func(ctx context.Context, peer bft.ID, names []logstore.OpeningName) ([]Answer, error)
	// Links leads to the peers. Nil: nothing is known of them, so they are asked in turns, which the answers measure.
	Links retry.Links
	// Lied hears of a peer whose signatures are wrong.
	Lied func(peer bft.ID, why error)

	// Hopeless reports whether an error is about a corrupt record that the peers have pruned. Such a block is left to the
	// background. Nil: every corrupt one is, because nobody waits for shares from here.
	Hopeless func(error) bool
	// Plain reports that a batch is known to have no sealed value, which saves reading it.
	Plain func(digest bft.Hash) bool
	// Passed hears of a new [Unsealer.Height], and how many openings were stored since the last call. The height is 0 if they
	// are of blocks that were passed earlier. Such a call can overlap with another one.
	Passed func(ctx context.Context, height uint64, opened int)
}

// Unsealer follows one log. It is safe for concurrent use. Only one call of Run may be under way.
type Unsealer struct {
	conf   Config
	passed atomic.Uint64
	opened atomic.Uint64
	late   *late
	// background marks the unsealer within a [late].
	background bool

	progress sync.Mutex // held while passed and these change
	marked   uint64
	restart  context.CancelCauseFunc // ends what Run is doing; nil: it does not run

	// Only Run uses these.
	best     int                  // in Peers: whom to ask first
	took     time.Duration        // how long a good answer takes
	distrust map[bft.ID]time.Time // until when

	mu      sync.Mutex
	shares  map[logstore.OpeningName][]byte // own ones, for the present run
	changed pace.Broadcast                  // there are new shares
}

// New continues where the store says.
func New(conf Config) (*Unsealer, error) {
	marked, err := logstore.ReadHeight(conf.Store, markMeta)
	if err != nil {
		return nil, err
	}
	u := newUnsealer(conf)
	u.marked = marked
	u.passed.Store(marked)
	u.late, err = newLate(conf)
	return u, err
}

func newUnsealer(conf Config) *Unsealer {
	return &Unsealer{conf: conf, distrust: map[bft.ID]time.Time{}}
}

// Height returns the last block up to which all openings are durable, or left to the background: see [Unsealer.Complete].
func (u *Unsealer) Height() uint64 { return u.passed.Load() }

// Opened returns how many openings this process has stored.
func (u *Unsealer) Opened() uint64 { return u.opened.Load() + u.late.u.opened.Load() }

// due is a value that the cluster opens.
type due struct {
	height uint64
	name   logstore.OpeningName
}

// Run follows the log until ctx ends or the log stops. An error is about the store.
func (u *Unsealer) Run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return u.late.run(ctx) })
	err := u.keepFollowing(ctx)
	stop()
	return errors.Join(err, parts.Wait())
}

func (u *Unsealer) keepFollowing(ctx context.Context) error {
	for {
		pass, end := context.WithCancelCause(ctx)
		u.setRestart(end)
		err := u.follow(pass)
		u.setRestart(nil)
		if end(nil); err != nil || context.Cause(pass) != errRewound {
			return err
		}
	}
}

var errRewound = errors.New("the unsealer was rewound")

func (u *Unsealer) setRestart(restart context.CancelCauseFunc) {
	u.progress.Lock()
	defer u.progress.Unlock()
	u.restart = restart
}

// Rewind is for a store that has lost an opening. The unsealer goes back to the first block that has its values, also if it is
// restarted. It drops the present run, for which peers may give no shares until they have the same opening again.
func (u *Unsealer) Rewind() error {
	u.progress.Lock()
	defer u.progress.Unlock()
	lacking, err := logstore.Lacking(u.conf.Store)
	if err != nil {
		return err
	}
	pruned := min(lacking.Next(1)-1, u.conf.Store.Height())
	if u.marked > pruned {
		if err := u.conf.Store.SetMeta(markMeta, binary.BigEndian.AppendUint64(nil, pruned)); err != nil {
			return err
		}
		u.marked = pruned
	}
	if u.passed.Store(min(u.Height(), pruned)); u.restart != nil {
		u.restart(errRewound)
	}
	return nil
}

func (u *Unsealer) follow(ctx context.Context) error {
	var queue []due
	read := u.Height()
	u.conf.Passed(ctx, read, 0)
	for len(queue) > 0 || u.conf.Reader.WaitHeight(ctx, read+1) == nil {
		began := time.Now()
		height := u.conf.Reader.Height()
		if read+1 < height && len(queue) == 0 { // most steps have one block, and need not look
			read = min(u.conf.Reader.Lacking().Next(read+1)-1, height)
		}
		for last := min(height, read+markStep); read < last && len(queue) < MaxRun; read++ {
			if len(queue) > 0 && u.conf.Reader.Lacks(read+1) { // no run spans a gap, see [gathering.givesUp]
				break
			}
			found, err := u.find(read + 1)
			if errors.Is(err, store.ErrCorrupt) && (u.conf.Hopeless == nil || u.conf.Hopeless(err)) {
				err = u.late.finish(nil, logstore.Ranges{{First: read + 1, Last: read + 1}})
			}
			if err != nil {
				return fmt.Errorf("block %d: %w", read+1, err)
			}
			queue = append(queue, found...)
		}
		if len(queue) > 0 { // pruning need not wait for the peers
			u.passed.Store(max(u.Height(), queue[0].height-1))
		}
		run := firstRun(queue)
		queue = queue[len(run):]
		records, unopened := sortOut(run, u.gather(ctx, run))
		if ctx.Err() != nil {
			return nil
		}
		if err := u.late.postpone(unopened); err != nil {
			return err
		}
		passed := read
		if len(queue) > 0 {
			passed = queue[0].height - 1
		}
		if err := u.save(ctx, records, passed); err != nil || context.Cause(ctx) == errRewound {
			return err
		}
		u.conf.Passed(ctx, passed, len(records))
		if len(run) > 0 && pace.Sleep(ctx, runPause-time.Since(began)) != nil {
			return nil
		}
	}
	return nil
}

// firstRun returns the first values that are sealed to the same key.
func firstRun(queue []due) []due {
	queue = queue[:min(len(queue), MaxRun)]
	if other := slices.IndexFunc(queue, func(d due) bool { return d.name.Key() != queue[0].name.Key() }); other >= 0 {
		return queue[:other]
	}
	return queue
}

// sortOut returns the records of the openings that a run has got, and the blocks of the other values.
func sortOut(run []due, openings []logstore.Opening) (records []store.Meta, unopened logstore.Ranges) {
	for i, o := range openings {
		if o.Known() {
			records = append(records, o.Record(run[i].name))
		} else {
			unopened = unopened.With(run[i].height, run[i].height)
		}
	}
	if len(unopened) > 1 { // so that they stay in one run
		unopened = logstore.Ranges{around(unopened)}
	}
	return records, unopened
}

// find returns the values of a block that the cluster opens, without those whose openings are known.
func (u *Unsealer) find(height uint64) (found []due, err error) {
	if !u.conf.Keys.Opens(height) || u.conf.Reader.Lacks(height) { // see [Unsealer.Filled]
		return nil, nil
	}
	err = u.conf.Reader.Scan(height, u.conf.Plain, seal.Is, func(_ int, _ uint64, v batch.Value) error {
		s, flaw := seal.Parse(v)
		if u.conf.Keys.Sealed(height, s.Key, flaw) != api.SealedOpen {
			return nil
		}
		o, err := u.conf.Reader.Opening(logstore.NameOf(s))
		if !o.Known() {
			found = append(found, due{height, logstore.NameOf(s)})
		}
		return err
	})
	if errors.Is(err, logstore.ErrPruned) { // it was pruned meanwhile
		return nil, nil
	}
	return found, err
}

// save stores the openings of a run, and how far the log is unsealed with them.
func (u *Unsealer) save(ctx context.Context, openings []store.Meta, passed uint64) error {
	u.progress.Lock()
	defer u.progress.Unlock()
	if context.Cause(ctx) == errRewound {
		return nil
	}
	if len(openings) > 0 || passed >= u.marked+markStep && u.conf.Keys.Opens(passed) {
		mark := store.Meta{Name: markMeta, Data: binary.BigEndian.AppendUint64(nil, passed)}
		if err := u.conf.Store.SetMetas(append(openings, mark)); err != nil {
			return err
		}
		u.marked = passed
		u.opened.Add(uint64(len(openings)))
	}
	u.passed.Store(passed)
	return nil
}
