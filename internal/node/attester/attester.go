// Package attester certifies what f+1 nodes say on a topic, outside of the log (see package attest). It owns the stored topics, and
// those that clients wait for. [Attester.Run] has a goroutine for each peer. It may call head, peers, spelling, signer and
// rollback, and says nothing until that allows it. It needs no driver.
package attester

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/node/signer"
	"abad/internal/node/spelling"
	"abad/internal/protocol/attest"
	"abad/store"
)

// A peer gets one request in attestCost, and attestBurst at once, however many clients ask. More would use up what it
// allows for all requests of this node.
const (
	RequestCost  = 50 * time.Millisecond
	RequestBurst = 20
)

// Config is what an [Attester] needs.
type Config struct {
	Peers    peers.Peers
	Head     *head.Head
	Store    *store.Store
	Rollback *rollback.Guard
	Signer   *signer.Signer
	Key      *coin.Key
	Former   int // how many keys the cluster had before this one
	Log      *slog.Logger
}

// Attester asks peers for what they say on the topics that somebody waits for, and makes
// certificates. Each peer has a goroutine of its own, so one that never answers delays nobody else.
type Attester struct {
	conf    Config
	peers   peers.Peers
	spell   func(name string) string // see package spelling
	topics  *topics
	wake    []chan struct{} // by peer: there is a new topic
	changed pace.Broadcast

	hearing sync.Mutex // held while a statement is taken in, so that a tally sees one after the other

	mu      sync.Mutex
	awaited map[string]*awaitedTopic
	held    map[chan string][]string // the topics of each request of a peer that waits for a statement
}

// awaitedTopic is a topic that somebody waits for.
type awaitedTopic struct {
	clients int
	asked   bft.IDSet // the peers that have answered
	tally   attest.Tally
	shares  map[string]*signer.Collector // by value; guarded by hearing
}

// New reads the stored topics, and serves [peers.AskAttested] and [peers.AwaitAttested].
func New(c Config) (*Attester, error) {
	t, err := newTopics(c.Store)
	a := &Attester{conf: c, peers: c.Peers, spell: spelling.Normal, topics: t, awaited: map[string]*awaitedTopic{}, held: map[chan string][]string{}}
	for range c.Peers.Quorum.IDs() {
		a.wake = append(a.wake, make(chan struct{}, 1))
	}
	peers.AskAttested.Serve(c.Peers, a.serve)
	peers.AwaitAttested.Serve(c.Peers, a.hold)
	return a, err
}

// unsure reports whether the store may be old; or the log may be forged, and so may what a program has concluded from it.
func (a *Attester) unsure() bool {
	return !a.conf.Rollback.MayAttest() || a.conf.Signer.RestsOnRetiredKey(a.conf.Store.Height())
}

// Run asks the peers until ctx ends.
func (a *Attester) Run(ctx context.Context) {
	var asking sync.WaitGroup
	for id := range a.peers.Others() {
		asking.Go(func() { a.keepAsking(ctx, id) })
	}
	if a.conf.Head.Await(ctx, a.conf.Rollback.Cleared()) == nil {
		a.refreshAwaited()
	}
	asking.Wait()
}

// keepAsking asks a peer as long as there are topics on which it has said nothing. It begins anew with each new topic.
func (a *Attester) keepAsking(ctx context.Context, id bft.ID) {
	var used pace.Bucket
	for ctx.Err() == nil {
		same, renew := context.WithCancel(ctx)
		var asking sync.WaitGroup
		asking.Go(func() {
			holds := true // release 34f4a9c does not
			retry.Ask(same, a.peers, id, func() retry.Result {
				if pace.Sleep(same, used.Delay(RequestBurst*RequestCost, time.Now())) != nil {
					return retry.Done
				}
				names, fresh := a.unansweredTopics(id)
				if len(names) == 0 {
					return retry.Done
				}
				if a.peers.Answers(id) {
					used.Add(RequestCost, time.Now())
				}
				var news bool
				var err error
				if fresh || !holds {
					news, _ = a.ask(ctx, id, peers.AskAttested, names) // new topics must not keep all answers from arriving
				} else if news, err = a.ask(same, id, peers.AwaitAttested, names); peers.Refused(err) {
					holds = false
				}
				if news {
					return retry.Progress
				}
				return retry.InVain
			})
		})
		select {
		case <-a.wake[id]:
		case <-ctx.Done():
		}
		renew()
		asking.Wait()
	}
}

// refresh takes in what this node itself has said on a topic, and tells the peers that wait for it.
func (a *Attester) refresh(name string) {
	said, err := a.ownStatement(name)
	if err != nil || said.Empty() {
		return
	}
	a.mu.Lock()
	for request, names := range a.held {
		if slices.Contains(names, name) {
			request <- name
			delete(a.held, request)
		}
	}
	a.mu.Unlock()
	a.addStatement(a.peers.Self, name, said)
}

// refreshAwaited is refresh for all topics that somebody waits for.
func (a *Attester) refreshAwaited() {
	a.mu.Lock()
	names := slices.Collect(maps.Keys(a.awaited))
	a.mu.Unlock()
	for _, name := range names {
		a.refresh(name)
	}
}

// ask asks a peer once, and reports whether it has said anything new, if only that it has no statement.
func (a *Attester) ask(ctx context.Context, id bft.ID, request peers.Request[[]byte, []byte], names []string) (news bool, err error) {
	data, err := request.Ask(ctx, a.peers, id, attest.EncodeRequest(names))
	if err != nil && !peers.Refused(err) {
		return false, err
	}
	var said []attest.Statement
	if err == nil {
		if said, err = attest.DecodeAnswer(data, len(names)); err != nil {
			a.peers.Faults.Record(bft.Fault{Peer: id, Why: err})
		}
	}
	for i, s := range said {
		a.addStatement(id, names[i], s)
		news = news || !s.Empty()
	}
	return a.markAsked(id, names) || news, err
}

// markAsked records that a peer has answered on some topics, and reports whether that is the first time for one.
func (a *Attester) markAsked(id bft.ID, names []string) (first bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, name := range names {
		if t := a.awaited[name]; t != nil && t.asked.Add(id) {
			first = true
		}
	}
	if first {
		a.changed.Signal()
	}
	return first
}

// addStatement takes in what a node says. If f+1 nodes now say the same, it makes their certificate.
func (a *Attester) addStatement(from bft.ID, name string, s attest.Statement) {
	a.hearing.Lock()
	defer a.hearing.Unlock()
	a.mu.Lock()
	t := a.awaited[name]
	counts := t != nil && t.tally.Add(from, s)
	a.mu.Unlock()
	if !counts {
		return
	}
	if t.shares[string(s.Value)] == nil {
		t.shares[string(s.Value)] = signer.NewCollector(a.conf.Key, coin.AttestedMessage(name, s.Value))
	}
	sigs, bad := t.shares[string(s.Value)].Add(from, s.Share)
	if sigs == nil {
		for _, id := range bad {
			a.peers.Faults.Record(bft.Fault{Peer: id, Why: coin.ErrBadShare})
		}
		a.mu.Lock()
		t.tally.Drop(bad)
		a.mu.Unlock()
		return
	}
	err := a.topics.change(name, func(t *topic) error {
		if t.Certificate == nil { // if correct nodes differ, a second value can get one too
			t.Value, t.Certificate = s.Value, sigs[0]
		}
		return nil
	})
	if err != nil {
		a.conf.Log.Error("block certificate not stored", "topic", name, "err", err)
	}
	a.changed.Signal()
}

// ownStatement returns what this node has said on a topic. If the cluster has a new key, it signs that again.
// While the node is unsure of its store or its log, it says nothing yet.
func (a *Attester) ownStatement(name string) (attest.Statement, error) {
	if a.unsure() {
		return attest.Statement{}, nil
	}
	t, err := a.topics.get(name)
	if err == nil && !t.Said.Empty() && t.Keys != a.conf.Former {
		err = a.topics.change(name, func(now *topic) error {
			now.Said, err = attest.Say(a.conf.Key, name, now.Said.Value)
			now.Keys, t = a.conf.Former, *now
			return err
		})
	}
	return t.Said, err
}

// serve tells a peer what this node has said.
func (a *Attester) serve(_ context.Context, _ bft.ID, request []byte) ([]byte, error) {
	names, err := attest.DecodeRequest(request)
	if err != nil {
		return nil, err
	}
	said, err := a.ownStatements(names)
	return attest.EncodeAnswer(said), err
}

// hold is serve, but waits until this node has said something on one of the topics.
func (a *Attester) hold(ctx context.Context, _ bft.ID, request []byte) ([]byte, error) {
	names, err := attest.DecodeRequest(request)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, retry.Hold)
	defer cancel()
	_ = a.conf.Head.Wait(ctx, func() bool { return !a.unsure() })
	news := make(chan string, 1)
	a.mu.Lock()
	a.held[news] = names
	a.mu.Unlock()
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.held, news)
	}()
	said, err := a.ownStatements(names)
	if err == nil && !slices.ContainsFunc(said, func(s attest.Statement) bool { return !s.Empty() }) {
		select {
		case name := <-news:
			said[slices.Index(names, name)], err = a.ownStatement(name)
		case <-ctx.Done():
		}
	}
	return attest.EncodeAnswer(said), err
}

// ownStatements returns what this node has said on some topics. The shares are in the store, because to sign takes a
// millisecond.
func (a *Attester) ownStatements(names []string) (said []attest.Statement, err error) {
	said = make([]attest.Statement, len(names))
	for i, name := range names {
		if said[i], err = a.ownStatement(name); err != nil {
			return nil, err
		}
	}
	return said, nil
}

// await records that somebody waits for a topic, until done is called.
func (a *Attester) await(name string) (done func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.awaited[name] == nil {
		a.awaited[name] = &awaitedTopic{shares: map[string]*signer.Collector{}}
		for _, wake := range a.wake {
			pace.Wake(wake)
		}
	}
	a.awaited[name].clients++
	return func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		if a.awaited[name].clients--; a.awaited[name].clients == 0 {
			delete(a.awaited, name)
		}
	}
}

// unansweredTopics returns awaited topics on which a peer has said nothing yet, as many as fit a request. New
// ones come first, so clients cannot delay each other by waiting for many.
func (a *Attester) unansweredTopics(id bft.ID) (names []string, someNew bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	var fresh, asked []string
	for name, t := range a.awaited {
		switch {
		case t.tally.Heard(id):
		case t.asked.Has(id):
			asked = append(asked, name)
		default:
			fresh = append(fresh, name)
		}
	}
	names = append(fresh, asked...)
	return names[:min(len(names), attest.MaxTopics)], len(fresh) > 0
}

// lookup returns what is known about a topic, and whether all peers that can have answered once.
func (a *Attester) lookup(name string) (st Attestation, asked bool, err error) {
	t, err := a.topics.get(name)
	st = Attestation{Topic: name, Said: t.Said.Value, Value: t.Value, Certificate: t.Certificate}
	if err != nil || st.Certificate != nil {
		return st, true, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	awaited := a.awaited[name]
	if awaited == nil {
		return st, false, nil
	}
	for _, s := range awaited.tally.Said() {
		if s.Node != a.peers.Self {
			st.Others = append(st.Others, s)
		}
	}
	return st, a.peers.HeardAll(awaited.asked), nil
}
