package repair

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// peers answer from memory. One that has no block is down.
type peers struct {
	blocks  map[bft.ID]logsync.RawBlock
	batches map[bft.Hash][]byte
	lied    bft.IDSet
}

func (p *peers) Block(_ context.Context, peer bft.ID, _ uint64) (logsync.RawBlock, error) {
	if b, up := p.blocks[peer]; up {
		return b, nil
	}
	return logsync.RawBlock{}, errors.New("it is down")
}

func (p *peers) Batch(_ context.Context, _ bft.ID, of store.Corruption) ([]byte, error) {
	if data, has := p.batches[of.Digest]; has {
		return data, nil
	}
	return nil, store.ErrNotFound
}

func (p *peers) Lied(peer bft.ID, _ error) { p.lied.Add(peer) }

// scene is node 0 of four, in the second era of a log. Its only block has two batches of two values, and is corrupt.
type scene struct {
	*Repairer
	*peers
	t     *testing.T
	key   *coin.Key
	right *ledger.Block
}

var firstBlock = store.Corruption{Kind: store.KindBlock, Height: 1}

// newScene lets shape change the block before it is certified.
func newScene(t *testing.T, shape func(*ledger.Block)) scene {
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	must(t, err)
	key, err := coin.NewKey(group, secrets[0])
	must(t, err)
	quorum, err := bft.NewQuorum(4)
	must(t, err)
	disk, err := store.Open(t.TempDir(), store.Options{})
	must(t, err)
	t.Cleanup(func() { disk.Close() })
	ended := bft.Ended{{}}
	s := scene{t: t, key: key, peers: &peers{blocks: map[bft.ID]logsync.RawBlock{}, batches: map[bft.Hash][]byte{}}}
	s.right = &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Era: ended.Era(), Epoch: 1}}
	for i := range byte(2) {
		b := batch.NewBuilder([16]byte{i})
		for k := range byte(2) {
			b.Add(batch.Value{ID: batch.ValueID{i, k}, Payload: []byte("value")})
		}
		data := b.Bytes()
		digest := batch.Digest(data)
		s.batches[digest], s.right.Batches = data, append(s.right.Batches, ledger.Taken{Digest: digest, Total: 2})
		must(t, disk.PutBatch(digest, 0, data))
	}
	shape(s.right)
	s.right.Header.Root, s.right.Header.Values = ledger.MerkleRoot(s.right.Leaves()), uint64(s.right.Batches[0].Kept()+s.right.Batches[1].Kept())
	must(t, disk.Commit([]store.Block{{Height: 1, Record: []byte("rotten"), Taken: logstore.Digests(s.right)}}, nil))
	s.Repairer, err = New(Config{
		Store: disk, Keys: logstore.Keys{Present: group.PublicKey(), Ended: ended, Rules: bft.NewestRules},
		Rules: ledger.Config{Ended: ended}, Quorum: quorum, Peers: []bft.ID{1, 2, 3}, Source: s.peers, Log: slog.New(slog.DiscardHandler),
	})
	must(t, err)
	return s
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func plain(*ledger.Block) {}

// gives lets a peer answer with a changed copy of the block, and a good certificate.
func (s scene) gives(peer bft.ID, change func(*ledger.Block)) {
	b := *s.right
	b.Batches = slices.Clone(b.Batches)
	change(&b)
	msgs := s.conf.Keys.Messages(1, b.Hash())
	s.blocks[peer] = logsync.RawBlock{Block: b.Encode(), Certificate: ledger.Certificate{Block: s.key.Sign(msgs[0]), Beacon: s.key.Sign(msgs[1])}}
}

// repairs tries once, and checks the result.
func (s scene) repairs(want bool) {
	s.t.Helper()
	written, err := s.repair(s.t.Context(), firstBlock)
	if got, _ := s.conf.Store.Block(1); written && !bytes.Equal(got, s.right.Encode()) {
		s.t.Fatal("the store has a wrong block")
	}
	if written != want {
		s.t.Fatalf("repaired: %v, want %v: %v", written, want, err)
	}
}

func (s scene) prune() {
	must(s.t, logstore.SetPruned(s.conf.Store, 1))
	for digest := range s.batches {
		must(s.t, s.conf.Store.DropBatch(digest))
	}
	clear(s.batches)
}

// A certificate proves the header of a block. Each of these copies has a good one, and says something else about the values.
func TestForgedBlockWithAGoodCertificate(t *testing.T) {
	for name, c := range map[string]struct{ shape, forge func(*ledger.Block) }{
		"other counts":       {plain, func(b *ledger.Block) { b.Batches[0].Total, b.Batches[1].Total = 1, 3 }},
		"a value is skipped": {plain, func(b *ledger.Block) { b.Batches[0].Total, b.Batches[0].Skip = 3, []byte{1} }},
		"an empty skip list": {plain, func(b *ledger.Block) { b.Batches[0].Skip = []byte{0} }},
		"a leaf as a batch": {
			func(b *ledger.Block) { b.Batches[0].Skip = []byte{1} },
			func(b *ledger.Block) { b.Batches[0] = ledger.Taken{Digest: b.Batches[0].Leaf(), Total: 1} },
		},
		"the horizon as a batch": {
			func(b *ledger.Block) { b.Horizon = 7 },
			func(b *ledger.Block) {
				b.Batches, b.Horizon = append(b.Batches, ledger.Taken{Digest: b.Leaves()[2]}), 0
			},
		},
		"given up when the log was reopened": {plain, func(b *ledger.Block) { b.Header.Era-- }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t, c.shape)
			s.gives(1, c.forge)
			s.repairs(false)
			s.gives(2, plain)
			s.repairs(true)

			s.prune() // without the batches it takes f+1 peers
			must(t, s.conf.Store.Repair(firstBlock, []byte("rotten")))
			s.repairs(false)
			s.gives(3, plain)
			if s.repairs(true); !s.lied.Has(1) || s.lied.Len() > 1 {
				t.Errorf("blamed: %v", s.lied)
			}
		})
	}
}

// One peer is enough for a block whose batch is gone too, and for a follower that has no other.
func TestBlockFromOnePeer(t *testing.T) {
	s := newScene(t, plain)
	must(t, s.conf.Store.DropBatch(s.right.Batches[1].Digest))
	s.gives(1, plain)
	s.repairs(true)

	s.prune()
	must(t, s.conf.Store.Repair(firstBlock, []byte("rotten")))
	s.conf.Peers = []bft.ID{1}
	s.repairs(true)
}

// oldNames is a voter whose memory begins with block first. Peer 1 has the names, peer 2 answers with an error, and peer 3 is down.
type oldNames struct {
	first  uint64
	second error
}

func (v oldNames) FirstRemembered() uint64 { return v.first }
func (oldNames) Started() bool             { return true }

func (v oldNames) Names(_ context.Context, peer bft.ID, _ uint64, _ bool) ([]byte, error) {
	return make([]byte, len(bft.Hash{})), map[bft.ID]error{2: v.second, 3: errors.New("it is down")}[peer]
}

// Names on which no vote depends follow from the batches, if the peers that answer are too few to confirm others.
func TestOldNamesBesideADeadPeer(t *testing.T) {
	s := newScene(t, plain)
	must(t, s.conf.Store.Repair(firstBlock, s.right.Encode()))
	for voter, want := range map[oldNames]bool{{2, store.ErrNotFound}: true, {1, store.ErrNotFound}: false, {2, errors.New("it is down")}: false} {
		s.conf.Voter = voter
		if _, err := s.names(t.Context(), 1); (err == nil) != want {
			t.Errorf("%+v: %v", voter, err)
		}
	}
}

// The store forgets its list at a restart, and the file may have a sound label by then.
func TestARestartBeforeTheRepair(t *testing.T) {
	s := newScene(t, plain)
	scrubsAtOnce := func() bool {
		again, err := New(s.conf)
		must(t, err)
		return len(again.alarm) > 0
	}
	Check(s.conf.Store, s.conf.Keys, 1, nil)
	if s.repairAll(t.Context()); !scrubsAtOnce() {
		t.Error("a corrupt block is forgotten")
	}
	s.gives(1, plain)
	for !s.repairAll(t.Context()).IsZero() {
	}
	if scrubsAtOnce() {
		t.Error("a whole store is scrubbed")
	}
}
