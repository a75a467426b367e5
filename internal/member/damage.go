package member

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"abad/internal/node/offline"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/store"
)

// What a member does about a disk that is damaged or full, where its node cannot.

const (
	// The pause before a node is opened again doubles, while it keeps ending within longestReopenPause.
	firstReopenPause   = 10 * time.Millisecond
	longestReopenPause = 5 * time.Second
)

// reopening calls run again and again while it ends for a cause that a new start overcomes. Meanwhile the API says what is lacking.
func reopening(ctx context.Context, dir string, o Options, settings func() (home.Config, error), run func() error) error {
	pauses, told := pace.Backoff{Min: firstReopenPause, Max: longestReopenPause}, ""
	conf, unread := settings()
	for {
		began := time.Now()
		why := run()
		if now, err := settings(); !system.OutOfDescriptors(err) {
			conf, unread = now, err
		}
		again, p := errors.Is(why, node.ErrReopen), shortage(why)
		if !again && p != nil && ctx.Err() != nil && unread == nil { // the stop has come before the wait for room, and is as clean
			log, _ := o.logger(conf)
			log.Error(p.what, "err", why)
			return nil
		}
		if !again && p == nil || ctx.Err() != nil || unread != nil {
			return unlessStopped(ctx, why)
		}
		if time.Since(began) > longestReopenPause {
			pauses.Reset()
			told = ""
		}
		log, _ := o.logger(conf)
		stop := func() {}
		if again {
			log.Warn("restarting", "why", why)
		} else {
			if told != why.Error() {
				log.Error(p.what+"; "+p.hint, "err", why)
			}
			if end, err := p.serve(dir, conf, o); err == nil {
				stop = end
			} else if !system.OutOfDescriptors(err) {
				return err
			}
		}
		told = why.Error()
		err := pauses.Wait(ctx)
		if stop(); err != nil {
			return nil
		}
	}
}

// shortage returns what clients are told if an error is for lack of disk space, inodes or file descriptors, and otherwise nil.
func shortage(err error) *progress {
	switch {
	case node.OutOfSpace(err):
		return &progress{what: "the disk of this node is full or low on inodes", hint: "it resumes automatically when there is free space", full: true}
	case system.OutOfDescriptors(err):
		return &progress{what: "this node is out of file descriptors", hint: "it resumes automatically when it can open files again", full: true}
	}
	return nil
}

// tileRoom knows whether a follower has room for its tiles. They may have a disk of their own, which the store does not watch.
type tileRoom struct{ full atomic.Bool }

// await returns a function that calls publish again and again while the disk is full. The follower serves what it has meanwhile.
func (r *tileRoom) await(log *slog.Logger, publish func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for {
			lasts := time.AfterFunc(longestReopenPause, func() { r.full.Store(false) })
			err := publish(ctx)
			if lasts.Stop(); !node.OutOfSpace(err) {
				return err
			}
			if !r.full.Swap(true) {
				log.Error("the disk is too full for the transparency log; waiting for free space", "err", err)
			}
			if pace.Sleep(ctx, longestReopenPause) != nil {
				return nil
			}
		}
	}
}

// replaceStore sets a damaged store aside once the others can give the node everything.
func (l *life) replaceStore(ctx context.Context, damage error) (news, error) {
	h, err := home.LoadWithoutShare(l.dir)
	if err != nil {
		return news{}, err
	}
	if h.Roster.Quorum().Faulty() == 0 { // the others cannot go on while it is silent
		return news{}, damage
	}
	log, _ := l.options.logger(h.Config)
	p := damageProgress(log, damage)
	stop, err := p.serve(h.Dir, h.Config, l.options)
	if err != nil {
		return news{}, err
	}
	defer stop()
	links := h.Links()
	links.Wrap = l.options.Wrap
	replace := func(ctx context.Context) (news, error) {
		var err error
		if retention(h.Config.Store).All() {
			err = offline.AwaitWholeLog(ctx, links, func() bool { return !store.RoomToSetAside(h.Data()) }, p.waitsForPeers())
		} else {
			err = offline.AwaitReplacement(ctx, links, p.waitsForPeers())
		}
		if err != nil {
			return news{}, err
		}
		return news{event: replaced}, setAside(log, h.Data())
	}
	return l.await(ctx, replace, lookWithoutNode(h).run)
}

// repairEras replaces damaged proofs of earlier eras by those of f+1 peers. The node reads them when it opens.
func (n *Node) repairEras(ctx context.Context) error {
	h := n.Home
	_, damage := h.Introduction()
	if damage == nil {
		return nil
	}
	n.log.Warn("cannot read the proofs of earlier eras; the other nodes supply them", "err", damage)
	same := inquiry{check: func(i home.Introduction) (bool, bool) { return i.Roster.Hash() == h.Roster.Hash(), false }}
	for pause := (pace.Backoff{Min: firstLookPause, Max: lastLinksPause}); pause.Wait(ctx) == nil; {
		if theirs := askAfter(ctx, h, same, bft.IDSet{}).era; theirs != nil && h.WriteFollowed(*theirs) == nil {
			if _, err := h.Introduction(); err == nil {
				return fmt.Errorf("%w: the proofs of earlier eras are repaired", ErrReopen)
			}
		}
	}
	return nil
}

// lookWithoutNode looks whether the others have gone on to a later era.
func lookWithoutNode(h *home.Home) *lookout {
	return &lookout{pause: pace.Backoff{Min: 10 * firstLookPause, Max: lookPause}, look: func(ctx context.Context) news {
		said := askAfter(ctx, h, inquiry{}, bft.IDSet{})
		if said.era != nil {
			return later(said.era)
		}
		return said.dismissal(h.Roster.Quorum(), nil)
	}}
}

func damageProgress(log *slog.Logger, damage error) *progress {
	log.Error("the store is damaged and will be replaced when peers can supply the log: check the disk", "err", damage)
	return &progress{log: log, what: "the store of this node is damaged", hint: "see \"Disk corruption\" in docs/recovery.md"}
}

// waitsForPeers returns a function that tells clients why a damaged store stays, and the log too if that lasts.
func (p *progress) waitsForPeers() func(why string) {
	var lines pace.Throttle[string]
	lines.Period = time.Hour
	began := time.Now()
	return func(why string) {
		text := p.what + ", and cannot be replaced yet: " + why
		if p.now.Store(&text); time.Since(began) > longUnready {
			if due, _ := lines.Allow(why, time.Now()); due {
				p.log.Error("the damaged store cannot be replaced yet", "why", why)
			}
		}
	}
}

func setAside(log *slog.Logger, dir string) error {
	if err := logstore.DropIndex(dir); err != nil {
		return err
	}
	aside, err := store.SetAside(dir)
	if err == nil && aside == "" {
		log.Warn("starting with an empty store; the damaged one is deleted, because the disk has no space for both")
	} else if err == nil {
		log.Warn("starting with an empty store; the damaged one is kept until the node is ready", "dir", aside)
	}
	return err
}

// replacement is a store that may be taking the place of a damaged one.
type replacement struct {
	dir string
	is  atomic.Bool
}

func newReplacement(dir string) *replacement {
	r := &replacement{dir: dir}
	r.is.Store(store.Replacing(dir))
	return r
}

// finish deletes the damaged store once the new one has caught up, unless that lacks values which the node keeps.
func (r *replacement) finish(ctx context.Context, log *slog.Logger, keepsAll bool, status func(context.Context) (node.Status, error)) {
	for r.is.Load() && pace.Sleep(ctx, readyPoll) == nil {
		s, err := status(ctx)
		if err != nil || !s.Ready {
			continue
		}
		r.is.Store(false)
		log.Info("the store was replaced")
		if keepsAll && s.First > 1 {
			log.Warn("the damaged store is kept as damaged-*, because it may be the only copy of values that the peers have pruned", "dir", r.dir)
			err = store.KeepSetAside(r.dir)
		} else {
			err = store.DropSetAside(r.dir)
		}
		if err != nil {
			log.Warn("the damaged store cannot be put away", "err", err)
		}
	}
}
