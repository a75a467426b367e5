package node

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/attest"
	"abad/internal/pace"
	"abad/internal/wire"
)

// Peers are asked again after a pause that doubles from the first to the last of these, as long as
// somebody waits. Clients cannot have them asked more often.
const (
	firstAttestPause = 50 * time.Millisecond
	lastAttestPause  = time.Second
)

// attester asks peers for what they say on the topics that somebody waits for, and makes
// certificates. Each peer has a goroutine of its own, so one that never answers delays nobody else.
type attester struct {
	peers     peers
	certifier *certifier
	keys      int         // how many the cluster had before the present one
	unsure    func() bool // the log may be forged, and so may what a program has concluded from it
	faults    *faults
	log       *slog.Logger
	topics    *topics
	wake      []chan struct{} // by peer
	patience  time.Duration   // how long a peer has to answer; tests raise it
	changed   pace.Broadcast

	hearing sync.Mutex // held while a statement is taken in, so that a tally sees one after the other

	mu      sync.Mutex
	awaited map[string]*awaitedTopic
}

// awaitedTopic is a topic that somebody waits for.
type awaitedTopic struct {
	clients int
	asked   bft.IDSet // the peers that were asked, and have answered or failed to
	tally   attest.Tally
}

func (n *Node) newAttester() (*attester, error) {
	t, err := newTopics(n.store)
	a := &attester{
		peers: n.peers, certifier: n.driver.certifier, keys: len(n.config.Former), faults: n.driver.faults, log: n.config.Log,
		topics: t, patience: sharesTimeout, awaited: map[string]*awaitedTopic{},
		unsure: func() bool { return n.onRetiredKeyAlone(n.store.Height()) },
	}
	for range n.quorum.IDs() {
		a.wake = append(a.wake, make(chan struct{}, 1))
	}
	return a, err
}

func (a *attester) run(ctx context.Context) {
	var asking sync.WaitGroup
	for id := range a.peers.others() {
		asking.Go(func() { a.keepAsking(ctx, id) })
	}
	asking.Wait()
}

func (a *attester) keepAsking(ctx context.Context, id bft.ID) {
	backoff := pace.Backoff{Min: firstAttestPause, Max: lastAttestPause}
	for {
		var again <-chan time.Time
		if open := a.unansweredTopics(id); len(open) > 0 {
			a.ask(ctx, id, open)
			again = time.After(backoff.Next())
		}
		if pace.Sleep(ctx, firstAttestPause) != nil {
			return
		}
		select {
		case <-a.wake[id]:
			backoff.Reset()
		case <-again:
		case <-ctx.Done():
			return
		}
	}
}

// refresh has all peers asked soon, and takes in what this node itself has said on a topic.
func (a *attester) refresh(name string) {
	if said, err := a.ownStatement(name); err == nil {
		a.addStatement(a.peers.self, name, said)
	}
	for _, wake := range a.wake {
		pace.Wake(wake)
	}
}

// ask asks a peer once.
func (a *attester) ask(ctx context.Context, id bft.ID, names []string) {
	ctx, cancel := context.WithTimeout(ctx, a.patience)
	defer cancel()
	said, _ := a.askPeer(ctx, id, names)
	for i, s := range said {
		a.addStatement(id, names[i], s)
	}
	complete := false
	a.mu.Lock()
	for _, name := range names {
		if t := a.awaited[name]; t != nil && t.asked.Add(id) {
			complete = complete || a.askedAll(t)
		}
	}
	a.mu.Unlock()
	if complete {
		a.changed.Signal()
	}
}

// askedAll reports whether all peers were asked about a topic.
func (a *attester) askedAll(t *awaitedTopic) bool { return t.asked.Len() >= a.peers.quorum.All()-1 }

func (a *attester) askPeer(ctx context.Context, id bft.ID, names []string) ([]attest.Statement, error) {
	data, err := a.peers.transport.Request(ctx, id, wire.AskAttested, attest.EncodeRequest(names), attest.MaxAnswer, nil)
	if err != nil {
		return nil, err
	}
	said, err := attest.DecodeAnswer(data, len(names))
	if err != nil {
		a.faults.record(bft.Fault{Peer: id, Why: err})
	}
	return said, err
}

// addStatement takes in what a node says. If f+1 nodes now say the same, it makes their certificate.
func (a *attester) addStatement(from bft.ID, name string, s attest.Statement) {
	a.hearing.Lock()
	defer a.hearing.Unlock()
	var shares []coin.Share
	a.mu.Lock()
	t := a.awaited[name]
	if t != nil {
		shares = t.tally.Add(from, s, a.certifier.key.Threshold())
	}
	a.mu.Unlock()
	if shares == nil {
		return
	}
	sigs, bad := a.certifier.combineShares([][]byte{coin.AttestedMessage(name, s.Value)}, shares)
	if sigs == nil {
		for _, id := range bad {
			a.faults.record(bft.Fault{Peer: id, Why: coin.ErrBadShare})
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
		a.log.Error("certificate not stored", "topic", name, "err", err)
	}
	a.changed.Signal()
}

// ownStatement returns what this node has said on a topic. If the cluster has a new key, it signs that again.
// While the node is unsure of its log, it says nothing yet.
func (a *attester) ownStatement(name string) (attest.Statement, error) {
	if a.unsure() {
		return attest.Statement{}, nil
	}
	t, err := a.topics.get(name)
	if err == nil && !t.Said.Empty() && t.Keys != a.keys {
		err = a.topics.change(name, func(now *topic) error {
			now.Said, err = attest.Say(a.certifier.key, name, now.Said.Value)
			now.Keys, t = a.keys, *now
			return err
		})
	}
	return t.Said, err
}

// serve tells a peer what this node has said. The shares are in the store, because to sign takes a
// millisecond.
func (a *attester) serve(request []byte) ([]byte, error) {
	names, err := attest.DecodeRequest(request)
	if err != nil {
		return nil, err
	}
	said := make([]attest.Statement, len(names))
	for i, name := range names {
		if said[i], err = a.ownStatement(name); err != nil {
			return nil, err
		}
	}
	return attest.EncodeAnswer(said), nil
}

// await records that somebody waits for a topic, until done is called.
func (a *attester) await(name string) (done func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.awaited[name] == nil {
		a.awaited[name] = &awaitedTopic{}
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
func (a *attester) unansweredTopics(id bft.ID) []string {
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
	names := append(fresh, asked...)
	return names[:min(len(names), attest.MaxTopics)]
}

// lookup returns what is known about a topic, and whether all peers have been asked once.
func (a *attester) lookup(name string) (st Attestation, asked bool, err error) {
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
		if s.Node != a.peers.self {
			st.Others = append(st.Others, s)
		}
	}
	return st, a.askedAll(awaited), nil
}
