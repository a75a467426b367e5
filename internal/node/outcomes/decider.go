package outcomes

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/store"
)

const (
	// FirstJournal is the first journal number for decisions. Smaller numbers are epochs.
	FirstJournal = uint64(1) << 63
	// decidedMeta is the prefix of stored results.
	decidedMeta = "decided/"
	// closedMeta is the prefix of names whose results were pruned.
	closedMeta = "closed/"
	// unaskedTrips is for how many round trips a node waits for the shares of a certificate before it asks. Usually
	// they come unasked.
	unaskedTrips = 4
	// warmResults is how many results a start reads. Peers may still speak of these.
	warmResults = decision.MaxNames
)

// Decider stores decisions for the driver. Everything but the asking of peers runs on the driver's goroutine.
type Decider struct {
	protocol protocol
	peers    peers.Peers
	replica  *replica.Replica
	store    *store.Store
	changed  *pace.Broadcast // signals new results
	fail     func(error)     // stops the node

	journals map[string]uint64 // the journal of each open decision
	next     uint64            // the next free journal
	newest   newest

	mu      sync.Mutex     // guards the fields below
	pending []string       // names without a result here
	awaited map[string]int // names that clients wait for, and how many clients
	more    pace.Broadcast // signals that other names are wanted
}

// Input gives the decisions an input. An error is the caller's mistake.
func (d *Decider) Input(in decision.In) error { return d.replica.Decide(time.Now(), in) }

// Handle handles a peer's message, and reports whether it was news.
func (d *Decider) Handle(from bft.ID, raw []byte) (news bool) {
	msg, err := decision.Decode(raw)
	if err != nil {
		d.peers.Faults.Record(bft.Fault{Peer: from, Why: err})
		return false
	}
	return d.replica.HandleDecision(time.Now(), from, msg)
}

// Journal returns the journal number of a decision.
func (d *Decider) Journal(name string) uint64 {
	topic, open := d.journals[name]
	if !open {
		topic = d.next
		d.next++
		d.journals[name] = topic
	}
	return topic
}

// StoredResult returns a result from the store, for [replica.Config].Archive.
func (d *Decider) StoredResult(name string) (decision.Result, bool) { return d.protocol.result(name) }

// Inform gives the decisions an input that is always valid.
func (d *Decider) Inform(in decision.In) {
	if err := d.Input(in); err != nil {
		d.fail(fmt.Errorf("%T: %w", in, err))
	}
}

// ownResult returns a result that this node has stored with its certificate, or has pruned.
func (d *Decider) ownResult(name string) (decision.Result, bool) {
	r, known, err := readResult(d.store, name)
	if err != nil {
		d.fail(fmt.Errorf("decision %q: %w", name, err))
		return decision.Result{Name: name, Pruned: true}, true // so that it stays closed
	}
	return r, known
}

func readResult(s *store.Store, name string) (r decision.Result, known bool, err error) {
	if closed, err := logstore.RawMeta(s, closedMeta+name); closed != nil || err != nil {
		return decision.Result{Name: name, Pruned: true}, err == nil, err
	}
	known, err = logstore.ReadMeta(s, decidedMeta+name, &r)
	return r, known, err
}

// Persist stores results and deletes the votes behind them.
func (d *Decider) Persist(results []decision.Result) error {
	if d.newest.due() {
		if err := d.newest.save(); err != nil {
			return fmt.Errorf("list of decisions: %w", err)
		}
	}
	for _, r := range results {
		if err := d.storeResult(r); err != nil {
			return fmt.Errorf("decision %q: %w", r.Name, err)
		}
		if err := d.dropJournal(r.Name); err != nil {
			return err
		}
		d.peers.ReleaseTopic(r.Name)
	}
	if len(results) > 0 {
		d.changed.Signal()
	}
	return nil
}

func (d *Decider) storeResult(r decision.Result) error {
	if r.Pruned { // the log says so, and that is stored
		return nil
	}
	overruled, err := logstore.RawMeta(d.store, decidedMeta+r.Name)
	if err != nil {
		return err
	}
	if overruled != nil {
		d.newest.remove(r.Name)
	}
	r.Number = d.newest.number(r.Name)
	record := store.Meta{Name: decidedMeta + r.Name, Data: d.protocol.encode(r)}
	if topic, open := d.journals[r.Name]; open && !d.newest.due() {
		delete(d.journals, r.Name)
		return d.store.DropFor(topic, record)
	}
	return d.newest.save(record)
}

// prune closes a name, and deletes its result. If a crash leaves that, [readResult] hides it.
func (d *Decider) prune(name string) error {
	d.newest.remove(name)
	if err := d.newest.save(store.Meta{Name: closedMeta + name, Data: []byte{1}}); err != nil {
		return err
	}
	if err := d.store.DropMeta(decidedMeta + name); err != nil {
		return err
	}
	return d.Input(decision.Prune{Name: name})
}

// dropJournal deletes the journal of a decision.
func (d *Decider) dropJournal(name string) error {
	topic, open := d.journals[name]
	if !open {
		return nil
	}
	delete(d.journals, name)
	if err := d.store.Drop(topic); err != nil {
		return fmt.Errorf("decision %q: %w", name, err)
	}
	return nil
}

// NewestResults returns the names of the newest results in the store, the oldest first.
func (d *Decider) NewestResults() []string { return d.newest.names() }

// Restore restores the decisions: first the newest results, then the journals of open ones.
func (d *Decider) Restore() error {
	if err := d.newest.load(); err != nil {
		return err
	}
	names := d.NewestResults()
	cold := max(0, len(names)-warmResults)
	d.Inform(decision.Listed{Names: names[:cold]})
	for _, name := range names[cold:] {
		r, _ := d.StoredResult(name)
		if len(r.Certificate) == 0 { // the log has overruled it; or it cannot be read, and the node fails
			continue
		}
		if err := d.Input(decision.Known{Result: r}); err != nil {
			return err
		}
	}
	for _, topic := range d.store.Epochs() {
		if topic < FirstJournal {
			continue
		}
		d.next = max(d.next, topic+1)
		err := d.store.Journal(topic, func(data []byte) error {
			e, err := decision.DecodeEntry(d.peers.Quorum, data)
			if err != nil {
				return err
			}
			d.journals[e.Name] = topic
			return d.replica.ReplayVote(time.Now(), e)
		})
		if err != nil {
			return fmt.Errorf("journal of a decision: %w", err)
		}
	}
	// After a crash, a result and its votes may both be here.
	for name := range d.journals {
		if r, _ := d.StoredResult(name); r.Closed() {
			if err := d.dropJournal(name); err != nil {
				return err
			}
		}
	}
	return nil
}

// UpdatePending tells [Service.askForResults] what to ask for.
func (d *Decider) UpdatePending() {
	names := d.replica.Decisions().Unfinished()
	d.mu.Lock()
	defer d.mu.Unlock()
	if !slices.Equal(d.pending, names) {
		d.pending = names
		d.more.Signal()
	}
}

// awaitWanted waits until names are wanted, and their shares have had the time to come unasked.
func (d *Decider) awaitWanted(ctx context.Context, wanted func() []string) ([]string, error) {
	var names []string
	if err := d.more.Wait(ctx, func() bool { names = wanted(); return len(names) > 0 }); err != nil {
		return nil, err
	}
	if err := pace.Sleep(ctx, d.peers.Trips(unaskedTrips)); err != nil {
		return nil, err
	}
	still := wanted()
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(still, name) }), nil
}

// unfinished returns the names without a result here.
func (d *Decider) unfinished() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.pending
}

// await records that a client waits for a name, until done is called.
func (d *Decider) await(name string) (done func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.awaited[name]++
	d.more.Signal()
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.awaited[name]--; d.awaited[name] == 0 {
			delete(d.awaited, name)
		}
	}
}

// askForResults gets the certificates that this node lacks, once it takes part.
func (s *Service) askForResults(ctx context.Context) error {
	if s.head.WaitStarted(ctx) != nil || s.head.Wait(ctx, s.sureOfEarlierEras) != nil {
		return nil
	}
	var asking sync.WaitGroup
	for {
		names, err := s.decider.awaitWanted(ctx, s.decider.unfinished)
		if err != nil {
			return nil
		}
		for some := range slices.Chunk(names, recordsAtOnce) {
			for _, name := range some {
				asking.Go(func() {
					if r, err := s.GatherResult(ctx, name); err == nil {
						s.tellResult(ctx, r)
					}
				})
			}
			asking.Wait()
		}
	}
}

// tellResult gives the decisions a result with its certificate.
func (s *Service) tellResult(ctx context.Context, r decision.Result) {
	_ = s.conf.Do(ctx, func() { _ = s.decider.Input(decision.Known{Result: r}) }) // an error means that the node is stopping
}
