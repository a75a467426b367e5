// Package outcomes runs one-shot votes and agreements. An outcome is final when the log has its record (see package outcome). It
// owns the journals and results of votes, the book of agreements, the stored outcomes, and the records that wait for a block.
//
//	decisions.go   what clients ask about votes; decider.go stores these, on the driver's goroutine
//	newest.go      the names of the newest results, so that a start reads no others
//	agreements.go  proposals, and the reading of the log
//	signatures.go  signs records and certificates; records.go submits the records
//	snapshot.go    what a node that cannot read the whole log gets from its peers; undo.go keeps recent states for that
//	protocol.go    the steps that depend on the protocol version, as they are today
//	legacy*.go     versions 0 and 1, and the upgrade from them; a cluster that began with version 2 runs none of it but the request handlers
//
// [Service.Run] has goroutines that read the log, submit records and ask for certificates. It may call head, peers, spelling, signer,
// mempool and transfer, and reaches the driver and the replica only through its [Config].
package outcomes

import (
	"context"
	"log/slog"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/node/peers"
	"abad/internal/node/signer"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/store"
)

// Config is what a [Service] needs.
type Config struct {
	Peers   peers.Peers
	Head    *head.Head
	Store   *store.Store
	Reader  *logstore.Reader
	Signer  *signer.Signer
	Mempool interface { // see [mempool.Pool]
		EnqueueRecord(batch.Value) (*mempool.Ticket, error)
		IsPlain(bft.Hash) bool
	}
	Cluster bft.Hash
	Key     *coin.Key
	Keys    logstore.Keys
	Log     *slog.Logger
	Keep    int // how many results are listed

	// Retry runs a function again after each repair of a corrupt record, see [repair.Repairer.Retry].
	Retry func(context.Context, func(context.Context) error) error
	// Hopeless is [repair.Repairer.Hopeless].
	Hopeless func(error) bool

	// Do runs a function on the driver's goroutine, and Tell queues an input for the decisions.
	Do   func(context.Context, func()) error
	Tell func(context.Context, decision.In) error
	// These are used only on that goroutine. Flush makes durable and sends what the replica has decided, and Fail stops the node.
	Replica *replica.Replica
	Flush   func() error
	Fail    func(error)
}

// Service has the node's votes and agreements.
type Service struct {
	conf  Config
	peers peers.Peers
	head  *head.Head
	store *store.Store
	keys  logstore.Keys

	protocol protocol
	decider  *Decider
	agreer   *agreer
	records  *recordQueue

	listWanted   chan struct{} // capacity 1: wakes [Service.completeList]
	listComplete chan struct{} // closed when that has ended
}

// New serves [peers.AskOutcome]. It reads nothing yet, see [Service.Open].
func New(c Config) *Service {
	s := &Service{conf: c, peers: c.Peers, head: c.Head, store: c.Store, keys: c.Keys, records: &recordQueue{wake: make(chan struct{}, 1)}}
	s.listWanted, s.listComplete = make(chan struct{}, 1), make(chan struct{})
	s.decider = &Decider{
		peers: c.Peers, replica: c.Replica, store: c.Store, changed: &c.Head.Changed, fail: c.Fail,
		newest:   newest{store: c.Store, archived: c.Store.Archived, keep: c.Keep},
		journals: map[string]uint64{}, next: FirstJournal, awaited: map[string]int{},
	}
	s.agreer = &agreer{store: c.Store, lost: head.ErrStopped, captures: map[*capture]bool{}}
	s.use(current{Service: s})
	peers.AskOutcome.Serve(c.Peers, s.serveOutcome)
	s.serveLegacy()
	return s
}

func (s *Service) use(p protocol) { s.protocol, s.decider.protocol, s.agreer.protocol = p, p, p }

// PrepareChange must return before this node approves a membership change. It sees to it that outcomes which the log lacks,
// because they are from protocol version 0 or 1, do not leave with their members.
func (s *Service) PrepareChange(ctx context.Context) error { return s.protocol.prepareChange(ctx) }

// EndEra must be called when the store leaves an era, before its journals are dropped. It can run again after a crash.
func (s *Service) EndEra(era uint64) error {
	if err := s.protocol.endEra(era); err != nil || era > uint64(len(s.keys.Former)) {
		return err
	}
	return s.store.DropMeta(agreedMeta) // the key has changed, and with it the book
}

// Open reads the agreements, once the store is in the present era. Until then their calls return [head.ErrStopped].
func (s *Service) Open() error {
	a := s.agreer
	a.config = agree.Config{Quorum: s.peers.Quorum, Domain: agree.Domain{Cluster: s.conf.Cluster}, Key: s.conf.Key}
	if keys := len(s.keys.Former); keys > 0 {
		a.config.After = s.keys.Ended[keys-1].Height // when the present key came
	}
	a.book = agree.New(a.config)
	data, err := logstore.RawMeta(s.store, agreedMeta)
	if data != nil {
		a.book, err = agree.Restore(a.config, data)
	}
	if err != nil {
		return err
	}
	height, err := s.protocol.open(data != nil)
	if err == nil {
		a.height, a.undo, a.lost, a.opened = height, s.readUndoLog(height), nil, true
		a.stored.Store(height)
	}
	return err
}

// Run follows the log, and gets outcomes into it and certified, until ctx ends or the store fails.
func (s *Service) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { return s.conf.Retry(ctx, s.ReadLog) })
	tasks.Go(func() error { return s.completeList(ctx) })
	for _, task := range s.protocol.tasks() {
		tasks.Go(func() error { return task(ctx) })
	}
	return tasks.Wait()
}

// ReadLog is the part of [Service.Run] that [Service.Prunable] waits for. It does not need the driver.
func (s *Service) ReadLog(ctx context.Context) error { return s.protocol.readAgreements(ctx) }

// Decider returns what the driver calls.
func (s *Service) Decider() *Decider { return s.decider }

// StartJobs starts the signatures that the replica wants. The driver calls it.
func (s *Service) StartJobs(r *replica.Ready) {
	for _, out := range r.Decided {
		if out.Endorse || s.protocol.certifies() { // otherwise [Service.askForResults] gets the certificate later
			s.signVote(out)
		}
	}
	for _, c := range r.Prove {
		s.combineVote(c)
	}
}

// Examine hears of a batch that may have records.
func (s *Service) Examine(data []byte) { s.records.examine(data) }

// Prunable returns the last block up to a height whose values the agreements no longer need.
func (s *Service) Prunable(height uint64) uint64 { return s.protocol.prunable(height) }

// WaitOutcomes waits until decisions and agreements show all that the log has up to a height. If the log has no outcomes,
// the error is a [fresh.ErrUnconfirmed].
func (s *Service) WaitOutcomes(ctx context.Context, height uint64) error {
	return s.protocol.waitOutcomes(ctx, height)
}
