package node

import (
	"context"
	"log/slog"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/agree"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/replica"
	"abad/store"
)

// serviceConfig is what a [Service] needs.
type serviceConfig struct {
	Peers   peers
	Head    *head
	Store   *store.Store
	Reader  *logstore.Reader
	Signer  *certifier
	Mempool interface { // see [Pool]
		EnqueueRecord(batch.Value) (*Ticket, error)
		IsPlain(bft.Hash) bool
	}
	Cluster bft.Hash
	Key     *coin.Key
	Keys    logstore.Keys
	Log     *slog.Logger
	Keep    int // how many results are in memory

	// Retry runs a function again after each repair of a corrupt record, see [repair.Repairer.Retry].
	Retry func(context.Context, func(context.Context) error) error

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
	conf  serviceConfig
	peers peers
	head  *head
	store *store.Store
	keys  logstore.Keys

	protocol protocol
	decider  *decider
	agreer   *agreer
	records  *recordQueue
}

// newService serves [AskOutcome]. It reads nothing yet, see [Service.Open].
func newService(c serviceConfig) *Service {
	s := &Service{conf: c, peers: c.Peers, head: c.Head, store: c.Store, keys: c.Keys, records: &recordQueue{wake: make(chan struct{}, 1)}}
	s.decider = &decider{
		peers: c.Peers, replica: c.Replica, store: c.Store, changed: &c.Head.Changed, fail: c.Fail,
		keep: c.Keep, journals: map[string]uint64{}, next: firstTopic, awaited: map[string]int{},
	}
	s.agreer = &agreer{store: c.Store, lost: ErrStopped}
	s.use(current{Service: s})
	AskOutcome.Serve(c.Peers, s.serveOutcome)
	s.serveLegacy()
	return s
}

func (s *Service) use(p protocol) { s.protocol, s.decider.protocol, s.agreer.protocol = p, p, p }

// EndEra must be called when the store leaves an era, before its journals are dropped. It can run again after a crash.
func (s *Service) EndEra(era uint64) error {
	if err := s.protocol.endEra(era); err != nil || era > uint64(len(s.keys.Former)) {
		return err
	}
	return s.store.DropMeta(agreedMeta) // the key has changed, and with it the book
}

// Open reads the agreements, once the store is in the present era. Until then their calls return [ErrStopped].
func (s *Service) Open() error {
	a := s.agreer
	a.config = agree.Config{Quorum: s.peers.quorum, Domain: agree.Domain{Cluster: s.conf.Cluster}, Key: s.conf.Key}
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
		a.height, a.lost = height, nil
		a.stored.Store(height)
	}
	return err
}

// Run follows the log, and gets outcomes into it and certified, until ctx ends or the store fails.
func (s *Service) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { return s.conf.Retry(ctx, s.protocol.readAgreements) })
	for _, task := range s.protocol.tasks() {
		tasks.Go(func() error { return task(ctx) })
	}
	return tasks.Wait()
}

// Decider returns what the driver calls.
func (s *Service) Decider() *decider { return s.decider }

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
