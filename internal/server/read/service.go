package read

import (
	"context"
	"io"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/httpio"
	"abad/internal/log/health"
	"abad/internal/log/logstore"
	"abad/internal/log/topics"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
)

// Source is what the API needs to serve a log. Nodes have it, and so do followers (package follow).
type Source interface {
	// Height is the last block. First is the block from which all values are here.
	Height() uint64
	First() uint64
	// WaitHeight waits until Height is at least height.
	WaitHeight(ctx context.Context, height uint64) error
	// Fresh waits until the source has every block that any correct node had at the time of the call, and returns
	// Height. It waits as long as ctx allows. The errors are [fresh.ErrUnconfirmed] and [Config].Stopped.
	Fresh(ctx context.Context) (uint64, error)
	// Block, Values and Certificate return [logstore.ErrNotFound] for what is not here. Values returns
	// the values of a block in order; callers must not change them. Certificate may ask other
	// nodes, and can return [logstore.ErrUncertified].
	Block(height uint64) (*ledger.Block, error)
	Values(height uint64) ([]batch.Value, error)
	Certificate(ctx context.Context, height uint64) (ledger.Certificate, error)
	// These are about beacons, see [logstore.Reader].
	Beacon(ctx context.Context, height uint64) ([]byte, error)
	StoredBeacon(height uint64) (beacon []byte, known bool)
	WaitBeacon(ctx context.Context, height uint64) error
	ResignBeacons(ctx context.Context, from, to uint64) map[uint64][]byte
	// Round returns the number that the beacon of a block signs, and HeightOf the block of a round.
	Round(height uint64) uint64
	HeightOf(round uint64) (height uint64, known bool)

	// These are about sealed values, see [logstore.Reader].
	Sealed(height uint64, key seal.KeyID, flaw error) api.Sealed
	TryUnseal(height uint64, v batch.Value) (logstore.Unsealed, error)
	Opening(name logstore.OpeningName) (logstore.Opening, error)
	WaitOpening(ctx context.Context, name logstore.OpeningName) error

	// Find returns where a value is in the log, see [logstore.Reader.Find]. Prove returns
	// the value at a position with its proof. While no certificate proves the block, the errors are
	// those of Certificate.
	Find(ctx context.Context, id batch.ValueID) (logstore.Receipt, error)
	Prove(ctx context.Context, height, index uint64) (batch.Value, *proof.Proof, error)
	// Endorsement proves a block without other nodes, or returns nil.
	Endorsement(height uint64) (*proof.Endorsement, error)
	// ProveIndex returns the proof of the indexes in a block, or nil if it has none.
	ProveIndex(height uint64) ([]byte, error)
	// WaitCertificate waits until a certificate proves the blocks up to height.
	WaitCertificate(ctx context.Context, height uint64) error
	// Cluster is the id of the cluster.
	Cluster() bft.Hash
	// PublicKey is the public key of the cluster, 96 bytes.
	PublicKey() []byte
	// Send writes blocks for a follower, see [logstore.Reader.Send].
	Send(w io.Writer, from, values uint64) error

	Topics() *topics.Service

	Status(ctx context.Context) (health.Status, error)
}

// Config is what a [Service] needs.
type Config struct {
	Source Source
	// Stopped is the error of a source that has stopped.
	Stopped error
	// Explain returns the answer for an error of the source, or nil if the error is not for clients.
	Explain func(error) *httpio.Problem
	// Submitted looks, without waiting, at a value that was submitted here lately. known says whether there is one. While
	// it is in no block, the error is [context.Canceled].
	Submitted func(ctx context.Context, id batch.ValueID) (_ logstore.Receipt, known bool, _ error)
	// Readers is how many pages and streams one client may be sent at a time.
	Readers int
	// Memory is how many bytes the process may use. The cache and the followers each get a part.
	Memory uint64
	// Watchers has the places of requests that wait, and Answers the bytes of long pages. Other parts use them too.
	Watchers, Answers *httpio.Quota
}

// Service serves values, blocks, proofs and topics.
type Service struct {
	source    Source
	stopped   error
	explain   func(error) *httpio.Problem
	submitted func(context.Context, batch.ValueID) (logstore.Receipt, bool, error)
	reader    *logReader

	readers   *httpio.Quota // pages and streams
	followers *httpio.Quota // that are being sent blocks, and backups
	watchers  *httpio.Quota
	answers   *httpio.Quota // bytes
}

// New starts nothing.
func New(conf Config) *Service {
	s := &Service{
		source: conf.Source, stopped: conf.Stopped, explain: conf.Explain, submitted: conf.Submitted,
		readers: httpio.NewQuota("readers", 2*int64(conf.Readers)), followers: httpio.NewQuota("followers", maxFollowers(conf.Memory)),
		watchers: conf.Watchers, answers: conf.Answers,
	}
	s.reader = newLogReader(conf.Source, conf.Memory, s.crowded)
	return s
}

// Readers returns the quota of pages and streams, for metrics.
func (s *Service) Readers() *httpio.Quota { return s.readers }

// Cached returns the number of blocks in the cache, and their bytes.
func (s *Service) Cached() (count, size int) {
	s.reader.mu.Lock()
	defer s.reader.mu.Unlock()
	for _, k := range s.reader.kept {
		size += k.size
	}
	return len(s.reader.kept), size
}

// DropCache empties the cache, as enough readers of other blocks would.
func (s *Service) DropCache() {
	s.reader.mu.Lock()
	defer s.reader.mu.Unlock()
	clear(s.reader.kept)
	s.reader.size = 0
}
