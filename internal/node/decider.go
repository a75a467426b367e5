package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/internal/retry"
	"abad/internal/wire"
	"abad/store"
)

const (
	// firstTopic is the first journal number for decisions. Smaller numbers are epochs.
	firstTopic = uint64(1) << 63
	// decidedMeta is the prefix of stored results.
	decidedMeta = "decided/"
	// closedMeta is the prefix of names whose results were pruned.
	closedMeta = "closed/"
	// unaskedTrips is for how many round trips a node waits for the shares of a certificate before it asks. Usually
	// they come unasked.
	unaskedTrips = 4
	// resultCost limits how often a peer is asked for results. Many decisions can stay open for ever, and must not use up
	// what it allows for all requests of this node.
	resultCost = 15 * time.Millisecond
)

// decider stores decisions for the driver. Everything but the asking of peers runs on the driver's goroutine.
type decider struct {
	peers   peers
	replica *replica.Replica
	store   *store.Store
	keys    logstore.Keys
	faults  *faults
	changed *pace.Broadcast // signals new results
	fail    func(error)     // stops the node
	log     *slog.Logger

	cluster  bft.Hash
	journals map[string]uint64 // the journal of each open decision
	next     uint64            // the next free journal
	keep     int               // how many results are in memory
	last     uint64            // number of the last result

	mu      sync.Mutex     // guards the fields below
	pending []string       // names without a result here
	awaited map[string]int // names that clients wait for, and how many clients
	more    pace.Broadcast // signals that other names are wanted
}

// input gives the decisions an input. An error is the caller's mistake.
func (d *decider) input(in decision.In) error { return d.replica.Decide(time.Now(), in) }

func (d *decider) handle(from bft.ID, raw []byte) (news bool) {
	msg, err := decision.Decode(raw)
	if err != nil {
		d.faults.record(bft.Fault{Peer: from, Why: err})
		return false
	}
	return d.replica.HandleDecision(time.Now(), from, msg)
}

// journal returns the journal number of a decision.
func (d *decider) journal(name string) uint64 {
	topic, open := d.journals[name]
	if !open {
		topic = d.next
		d.next++
		d.journals[name] = topic
	}
	return topic
}

// storedResult returns a result from the store. It has no certificate if only the log has it.
func (d *decider) storedResult(name string) (decision.Result, bool) {
	r, known := d.ownResult(name)
	if d.keys.Rules < outcome.Rules {
		return r, known
	}
	o, logged, err := readOutcome(d.store, outcome.Topic{Kind: outcome.Vote, Name: name})
	if err != nil {
		d.fail(err)
		return decision.Result{Name: name, Pruned: true}, true // so that it stays closed
	}
	return outcome.Prevailing(r, known, o, logged)
}

// ownResult returns a result that this node has stored with its certificate, or has pruned.
func (d *decider) ownResult(name string) (decision.Result, bool) {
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

// persist stores results and deletes the votes behind them.
func (d *decider) persist(results []decision.Result) error {
	for _, r := range results {
		if err := d.storeResult(r); err != nil {
			return fmt.Errorf("decision %q: %w", r.Name, err)
		}
		if err := d.dropJournal(r.Name); err != nil {
			return err
		}
		d.peers.transport.ReleaseTopic(r.Name)
	}
	if len(results) > 0 {
		d.changed.Signal()
	}
	return nil
}

func (d *decider) storeResult(r decision.Result) error {
	if r.Pruned { // the log says so, and that is stored
		return nil
	}
	d.last++
	if d.keys.Rules >= 1 { // until then, a node can go back to release 112e69c, which refuses results with a number
		r.Number = d.last
	}
	record := store.Meta{Name: decidedMeta + r.Name, Data: codec.Marshal(r)}
	if topic, open := d.journals[r.Name]; open {
		delete(d.journals, r.Name)
		return d.store.DropFor(topic, record)
	}
	return d.store.SetMeta(record.Name, record.Data)
}

// dropJournal deletes the journal of a decision.
func (d *decider) dropJournal(name string) error {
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

// newestResults returns the names of the newest results in the store, the oldest first. Those without a
// number are older than all others.
func (d *decider) newestResults() ([]string, error) {
	type numbered struct {
		number uint64
		name   string
	}
	var list []numbered
	cut := func() {
		slices.SortStableFunc(list, func(a, b numbered) int { return cmp.Compare(a.number, b.number) })
		list = slices.Delete(list, 0, max(0, len(list)-d.keep))
	}
	err := d.store.Metas(decidedMeta, func(name string, data []byte) error {
		var r decision.Result
		if err := codec.Unmarshal(data, &r); err != nil {
			return fmt.Errorf("stored result %q: %w", name, err)
		}
		d.last = max(d.last, r.Number)
		list = append(list, numbered{r.Number, r.Name})
		if len(list) > 2*d.keep {
			cut()
		}
		return nil
	})
	cut()
	names := make([]string, len(list))
	for i, n := range list {
		names[i] = n.name
	}
	return names, err
}

// finishPruning deletes the results that a crash has left after their names were closed.
func (d *decider) finishPruning() error {
	var left []string
	err := d.store.Metas(closedMeta, func(meta string, _ []byte) error {
		result := decidedMeta + strings.TrimPrefix(meta, closedMeta)
		data, err := logstore.RawMeta(d.store, result)
		if data != nil {
			left = append(left, result)
		}
		return err
	})
	for _, result := range left {
		err = errors.Join(err, d.store.DropMeta(result))
	}
	return err
}

// restore restores the decisions: first the newest results, then the journals of open ones.
func (d *decider) restore() error {
	if err := d.finishPruning(); err != nil {
		return err
	}
	if d.keys.Rules >= outcome.Rules {
		_ = d.input(decision.UseLog{}) // cannot fail
	}
	names, err := d.newestResults()
	if err != nil {
		return err
	}
	for _, name := range names {
		r, _ := d.storedResult(name)
		if len(r.Certificate) == 0 { // the log has overruled it; or it cannot be read, and the node fails
			continue
		}
		if err := d.input(decision.Known{Result: r}); err != nil {
			return err
		}
	}
	for _, topic := range d.store.Epochs() {
		if topic < firstTopic {
			continue
		}
		d.next = max(d.next, topic+1)
		err := d.store.Journal(topic, func(data []byte) error {
			e, err := decision.DecodeEntry(d.peers.quorum, data)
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
		if r, _ := d.storedResult(name); r.Closed() {
			if err := d.dropJournal(name); err != nil {
				return err
			}
		}
	}
	return nil
}

// updatePending tells [Node.askForResults] what to ask for.
func (d *decider) updatePending() {
	names := d.replica.Decisions().Unfinished()
	d.mu.Lock()
	defer d.mu.Unlock()
	if !slices.Equal(d.pending, names) {
		d.pending = names
		d.more.Signal()
	}
}

// awaitWanted waits until names are wanted, and their shares have had the time to come unasked.
func (d *decider) awaitWanted(ctx context.Context, wanted func() []string) ([]string, error) {
	var names []string
	if err := d.more.Wait(ctx, func() bool { names = wanted(); return len(names) > 0 }); err != nil {
		return nil, err
	}
	if err := pace.Sleep(ctx, d.peers.trips(unaskedTrips)); err != nil {
		return nil, err
	}
	still := wanted()
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(still, name) }), nil
}

// keepAsking asks a peer for the results of open decisions, under rules 0 or 1. Peers that have a certificate have
// deleted the votes, so votes may never come. It calls known with each result.
func (d *decider) keepAsking(ctx context.Context, id bft.ID, known func(decision.Result)) {
	for {
		if _, err := d.awaitWanted(ctx, d.wanted); err != nil {
			return
		}
		retry.Ask(ctx, d.peers.transport, id, func() retry.Result {
			names := d.wanted()
			if len(names) == 0 {
				return retry.Done
			}
			for _, name := range names {
				r, err := d.askResult(ctx, id, name)
				if err == nil {
					known(r)
					continue
				}
				d.log.Debug("outcome of a decision", "peer", id, "name", name, "err", err)
				if ctx.Err() != nil || !d.peers.transport.Answers(id) {
					break
				}
			}
			_ = pace.Sleep(ctx, time.Duration(len(names)-1)*resultCost)
			return retry.InVain
		})
	}
}

// unfinished returns the names without a result here.
func (d *decider) unfinished() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.pending
}

// wanted returns the names to ask for. It includes names that clients wait for, because this node
// may never hear of those otherwise.
func (d *decider) wanted() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	names := d.pending
	for name := range d.awaited {
		if !slices.Contains(d.pending, name) {
			names = append(names[:len(names):len(names)], name)
		}
	}
	return names
}

// await records that a client waits for a name, until done is called.
func (d *decider) await(name string) (done func()) {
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
func (n *Node) askForResults(ctx context.Context) {
	d := n.driver
	if d.waitStarted(ctx) != nil {
		return
	}
	known := func(r decision.Result) {
		_ = d.do(ctx, func() { _ = d.decider.input(decision.Known{Result: r}) }) // an error means that the node is stopping
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	if n.keys.Rules < outcome.Rules {
		for id := range n.peers.others() {
			asking.Go(func() { d.decider.keepAsking(ctx, id, known) })
		}
		return
	}
	if n.head.waitFor(ctx, n.sureOfEarlierEras) != nil {
		return
	}
	for {
		names, err := d.decider.awaitWanted(ctx, d.decider.unfinished)
		if err != nil {
			return
		}
		for some := range slices.Chunk(names, recordsAtOnce) {
			for _, name := range some {
				asking.Go(func() {
					if r, err := n.gatherResult(ctx, name); err == nil {
						known(r)
					}
				})
			}
			asking.Wait()
		}
	}
}

// askResult asks a peer for a result, under rules 0 or 1. Former members can sign anything with their old shares, so a
// result from their time counts only if f+1 present members have it.
func (d *decider) askResult(ctx context.Context, id bft.ID, name string) (decision.Result, error) {
	r, err := d.askCertified(ctx, id, name)
	if err != nil || r.Era > uint64(len(d.keys.Former)) {
		return r, err
	}
	have := 0
	_ = d.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		other, err := d.askCertified(ctx, id, name)
		return func() bool {
			if other.Value == r.Value {
				have++
			}
			return have >= d.peers.quorum.Amplify()
		}, err
	})
	if have < d.peers.quorum.Amplify() {
		return decision.Result{}, fmt.Errorf("only %d members have this outcome of era %d", have, r.Era)
	}
	return r, nil
}

// askCertified asks a peer for a result, and checks its certificate.
func (d *decider) askCertified(ctx context.Context, id bft.ID, name string) (r decision.Result, err error) {
	answer, err := d.peers.transport.Request(ctx, id, wire.AskDecided, []byte(name), 1<<10, nil)
	if err != nil {
		return r, err
	}
	if err := codec.Unmarshal(answer, &r); err != nil {
		return r, err
	}
	return decision.Proved(d.keys.In(r.Era), d.cluster, name, r)
}

func serveDecided(s *store.Store, name string) ([]byte, error) {
	var r decision.Result
	known, err := logstore.ReadMeta(s, decidedMeta+name, &r)
	if err == nil && !known {
		err = fmt.Errorf("decision %q: %w", name, store.ErrNotFound)
	}
	r.Number = 0
	return codec.Marshal(r), err
}
