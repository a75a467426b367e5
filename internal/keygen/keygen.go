package keygen

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	stdnet "net"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/dkg"
	"abad/internal/wire"
	"abad/net"
	"abad/store"
)

const (
	// DefaultPatience is how long to wait for the last members, once the others have dealt. Nobody
	// votes against a member before that.
	DefaultPatience = 10 * time.Minute
	// linger is how long a member stays for the others after the end. If it left at once, some of
	// them would have to ask for what is still on its way.
	linger = time.Second
	// holdFor limits how much of a processor a member can take with messages that are no news: it then
	// waits so many times as long as they took, up to maxHold. News are limited anyway.
	holdFor = 20
	maxHold = 100 * time.Millisecond
	// topic is the name of the messages in the outbox.
	topic = "founding"
)

// Config describes a member.
type Config struct {
	Self     bft.ID
	Key      ed25519.PrivateKey
	Peers    []net.Peer // all members in order
	Cluster  bft.Hash
	Rules    bft.Rules // of the new log, because others may run its nodes already
	Listen   string
	Dir      string        // of the journal
	Patience time.Duration // 0: [DefaultPatience]
	Keep *dkg.Keep // nil: the key is new

	// Name and Beside are those of the links, see [net.Config]. The members of a running cluster make
	// a new key beside it.
	Name   string
	Beside *net.Transport
	// Ready gets the result, if it is not nil. From then on Run only helps the others, until ctx ends.
	// Without Enough it gets the result as soon as this node has its share. Otherwise so many members
	// must have theirs that they need no other ones, and Enough must say that these will do.
	Ready  func(coin.Group, coin.Secret)
	Enough func([]Member) bool

	// Changed gets the state of all members whenever it has changed. Default: nil.
	Changed func([]Member)
	Log     *slog.Logger // nil: discard
	// Wrap wraps the UDP socket, for tests.
	Wrap func(stdnet.PacketConn) stdnet.PacketConn

	disk store.Options
}

// BeforeWrite sets what is called before each write to the disk, see [store.Options]. It is for tests.
func (c *Config) BeforeWrite(call func() error) { c.disk.BeforeWrite = call }

// Member is how far the founding is with one member, as this node sees it.
type Member struct {
	dkg.Member
	Up    bool      // there is a link
	Error string    // why there is none
	Rules bft.Rules // the newest rules of the log that its program knows, see [net.PeerStats]
}

// founding is a running member. Only [founding.run] uses it.
type founding struct {
	conf      Config
	machine   *dkg.Machine
	journal   *journal
	transport *net.Transport
	own       []dkg.Msg // to this node itself
	out       []net.Outgoing
	key       *dkg.Key
	patience  <-chan time.Time // runs when only the last members are missing
	waits     bool             // the log says so
	leave     <-chan time.Time // runs after the end
	members   []Member
	given     bool      // to Ready
	blamed    bft.IDSet // by this node, in the log
}

// Run takes part until the others can do without this member. It returns the public part of the
// cluster's key, and this node's share. After an error or a crash, Run goes on where it was.
func Run(ctx context.Context, conf Config) (group coin.Group, secret coin.Secret, err error) {
	f, calls, err := open(conf)
	if err != nil {
		return group, secret, err
	}
	err = f.journal.store.Guard(func() error {
		return errors.Join(f.takePart(ctx, calls), f.journal.store.Close())
	})
	if err != nil {
		return group, secret, err
	}
	return f.result()
}

// takePart goes on after these calls, until the others can do without this member.
func (f *founding) takePart(ctx context.Context, calls []call) (err error) {
	conf := f.conf
	f.transport, err = net.New(net.Config{
		Self: conf.Self, Key: conf.Key, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules,
		Listen: conf.Listen, Wrap: conf.Wrap, Log: conf.Log, Name: conf.Name, Beside: conf.Beside,
	})
	if err == nil {
		err = f.replay(calls)
	}
	if err == nil {
		err = f.run(ctx)
	}
	return err
}

// Result returns what an earlier [Run] has come to. ok is false if this member has no share yet.
func Result(conf Config) (group coin.Group, secret coin.Secret, ok bool, err error) {
	f, calls, err := open(conf)
	if err != nil {
		return group, secret, false, err
	}
	defer func() { err = errors.Join(err, f.journal.store.Close()) }()
	if err = f.replay(calls); err != nil || f.key == nil {
		return group, secret, false, err
	}
	group, secret, err = f.result()
	return group, secret, err == nil, err
}

// open opens the journal, and returns its calls. The caller closes it.
func open(conf Config) (*founding, []call, error) {
	q, err := bft.NewQuorum(len(conf.Peers))
	if err != nil {
		return nil, nil, err
	}
	if conf.Patience == 0 {
		conf.Patience = DefaultPatience
	}
	if conf.Log == nil {
		conf.Log = slog.New(slog.DiscardHandler)
	}
	conf.disk.Log = conf.Log
	conf.disk.Identity = codec.Marshal([]any{"founding", conf.Cluster[:], int(conf.Self)})
	s, err := store.Open(conf.Dir, conf.disk)
	if err != nil {
		return nil, nil, err
	}
	f := &founding{conf: conf, journal: &journal{store: s}}
	seed, calls, err := f.journal.read()
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("journal of the founding: %w", err), s.Close())
	}
	f.machine = dkg.New(dkg.Config{Quorum: q, Self: conf.Self, Seed: seed, Sharing: coin.NewSharing(q.Amplify()), Keep: conf.Keep})
	return f, calls, nil
}

func (f *founding) replay(calls []call) error {
	for _, c := range calls {
		if _, err := f.call(&c); err != nil {
			return err
		}
	}
	return nil
}

func (f *founding) result() (coin.Group, coin.Secret, error) {
	return coin.NewSecret(len(f.conf.Peers), f.conf.Self, f.key.Row, f.key.Commitments)
}

// give calls Ready when it is time.
func (f *founding) give() error {
	f.leave = nil
	if f.given || f.key == nil || f.conf.Enough != nil && !(f.machine.Done() && f.conf.Enough(f.members)) {
		return nil
	}
	f.given = true
	group, secret, err := f.result()
	if err == nil {
		f.conf.Ready(group, secret)
	}
	return err
}

// run takes part until the end.
func (f *founding) run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	var parts sync.WaitGroup
	defer parts.Wait()
	defer cancel()
	broken := make(chan error, 1)
	parts.Go(func() { broken <- f.transport.Run(ctx) })
	answers := make(chan answer)
	for id := range f.conf.Peers {
		if id := bft.ID(id); id != f.conf.Self {
			parts.Go(func() { ask(ctx, f.transport, id, answers) })
		}
	}
	look := time.NewTicker(askPause)
	defer look.Stop()
	for {
		if err := f.finish(); err != nil {
			return err
		}
		f.report()
		if f.conf.Ready != nil {
			if err := f.give(); err != nil {
				return err
			}
		} else if f.machine.Done() && f.everybody() {
			return nil
		}
		var err error
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case err = <-broken:
			if err == nil {
				err = context.Cause(ctx)
			}
		case <-f.leave:
			return nil
		case <-f.patience:
			_, err = f.hear(call{TimedOut: true})
		case a := <-answers:
			if a.err == nil { // otherwise the member is not that far yet
				_, err = f.hear(call{From: a.from, Msg: a.msg})
			}
		case <-f.transport.Inbox().Ready():
			err = f.drain()
		case <-look.C: // links have come or gone
			if f.patience != nil && f.key == nil && !f.waits {
				f.waits = true
				f.conf.Log.Info("enough members are here, and wait for the others", "patience", f.conf.Patience)
			}
		}
		if err != nil {
			return err
		}
	}
}

// drain takes a frame of each member, so that they share a sync. It does not wait for the end of what
// arrives: a faulty member can send for ever.
func (f *founding) drain() error {
	for range f.conf.Peers {
		event, ok := f.transport.Inbox().Take()
		if !ok {
			return nil
		}
		wasted := time.Duration(0)
		for _, raw := range event.Msgs {
			if len(raw) < 2 || raw[0] != wire.FoundingMsg {
				continue // the peer's node runs already
			}
			begun := time.Now()
			news, err := f.hear(call{From: event.From, Msg: raw[1:]})
			if err != nil {
				return err
			}
			if !news {
				wasted += time.Since(begun)
			}
		}
		if wasted > 0 {
			f.transport.Hold(event.From, min(holdFor*wasted, maxHold))
		}
	}
	return nil
}

// hear makes a call that must be in the journal if it changes anything.
func (f *founding) hear(c call) (news bool, err error) {
	if news, err = f.call(&c); news {
		f.journal.add(c)
	}
	return news, err
}

// call makes a call, and those that follow from it at this node.
func (f *founding) call(c *call) (news bool, err error) {
	if c.TimedOut {
		f.patience = nil
	}
	step, err := c.of(f.machine)
	if err != nil {
		return false, err
	}
	f.take(step)
	for len(f.own) > 0 {
		msg := f.own[0]
		f.own = f.own[1:]
		f.take(f.machine.Handle(f.conf.Self, msg))
	}
	return !step.Stale, nil
}

func (f *founding) take(step dkg.Step) {
	for _, fault := range step.Faults {
		if !f.blamed.Add(fault.Peer) {
			continue // one line for each is enough, however much it sends
		}
		f.conf.Log.Warn("a member does what no correct one does", "peer", int(fault.Peer), "err", fault.Why)
	}
	for _, e := range step.Send {
		if e.To == bft.Everyone || e.To == f.conf.Self {
			f.own = append(f.own, e.Msg)
		}
		if e.To != f.conf.Self {
			f.out = append(f.out, net.Outgoing{Topic: topic, To: e.To, Msg: wire.Frame(wire.FoundingMsg, e.Msg.Encode())})
		}
	}
	for _, out := range step.Out {
		switch out := out.(type) {
		case dkg.StartTimeout:
			f.patience = time.After(f.conf.Patience)
		case dkg.Key:
			f.key = &out
		case dkg.End:
			f.leave = time.After(linger)
		}
	}
}

// finish makes everything durable, and then sends.
func (f *founding) finish() error {
	if err := f.journal.sync(); err != nil {
		return err
	}
	f.transport.Send(f.out...)
	f.out = nil
	return nil
}

// everybody reports whether all members have their rows of the key.
func (f *founding) everybody() bool {
	return !slices.ContainsFunc(f.machine.Members(), func(m dkg.Member) bool { return !m.Shared })
}

func (f *founding) report() {
	links, members := f.transport.Stats().Peers, make([]Member, len(f.conf.Peers))
	for i, m := range f.machine.Members() {
		members[i] = Member{Member: m, Up: links[i].Up, Rules: links[i].Rules}
		if bft.ID(i) == f.conf.Self {
			members[i].Up, members[i].Rules = true, bft.NewestRules
		}
		if !members[i].Up {
			members[i].Error = links[i].LastError
		}
	}
	if !slices.Equal(members, f.members) {
		f.members = members
		if f.conf.Changed != nil {
			f.conf.Changed(members)
		}
	}
}
