package node

import (
	"crypto/rand"
	"encoding/binary"
	"os"
	"strconv"
	"sync"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node/rollback"
	"abad/ledger"
	"abad/store"
)

// forged is a long log made without votes, with the keys of all nodes. With three nodes f is 0, so
// each share is a complete signature.
type forged struct {
	blocks []*ledger.Block
	certs  []ledger.Certificate
	data   [][]byte // one batch per block
	names  [][]byte
}

// forge makes a log with this many blocks, each with one value of size bytes.
func (c *cluster) forge(blocks, size int) *forged {
	c.t.Helper()
	f := &forged{
		blocks: make([]*ledger.Block, blocks), certs: make([]ledger.Certificate, blocks),
		data: make([][]byte, blocks), names: make([][]byte, blocks),
	}
	for i := range blocks {
		var salt [16]byte
		binary.BigEndian.PutUint64(salt[:], uint64(i)+1)
		builder := batch.NewBuilder(salt)
		v := value(i)
		v.Payload = make([]byte, size)
		rand.Read(v.Payload)
		builder.Add(v)
		f.data[i], f.names[i] = builder.Bytes(), logstore.JoinNames([]batch.Name{v.Name()})
		digest := batch.Digest(f.data[i])
		f.blocks[i] = &ledger.Block{
			Header: ledger.BlockHeader{
				Version: ledger.BlockVersion, Cluster: c.confs[0].Cluster, Era: c.confs[0].Ended.Era(), Roster: c.confs[0].Roster,
				Epoch: uint64(i) + 1, Time: uint64(i) + 1, Accepted: []bft.ID{0, 1}, // node 2 is away
				Root: ledger.MerkleRoot([]bft.Hash{digest}), Values: 1,
			},
			Batches: []ledger.Taken{{Digest: digest, Total: 1}},
		}
	}
	c.chain(f)
	return f
}

// chain links the blocks of a forged log, and certifies them. After a change of a header it does so again.
func (c *cluster) chain(f *forged) {
	c.t.Helper()
	var previous bft.Hash
	for _, b := range f.blocks {
		b.Header.Previous = previous
		previous = b.Hash()
	}
	key := c.confs[0].CoinKey
	if key.Threshold() != 1 {
		c.t.Fatal("a log can be forged in a cluster of up to three nodes")
	}
	each(len(f.blocks), 4, func(i int) {
		f.certs[i] = ledger.Certificate{
			Block:  key.Sign(coin.BlockMessage(f.blocks[i].Hash())),
			Beacon: key.Sign(coin.BeaconMessage(uint64(i) + 1)),
		}
	})
}

// proofEvery is the distance between the certificates that [cluster.give] writes.
const proofEvery = 9

// give writes the log to the store of a stopped node, with certificates for some blocks and the
// last one.
func (c *cluster) give(i int, f *forged) {
	c.t.Helper()
	s, err := store.Open(c.confs[i].Dir, store.Options{Identity: c.confs[i].identity(c.confs[i].Self), Log: c.confs[i].Log})
	if err != nil {
		c.t.Fatal(err)
	}
	must := func(err error) {
		if err != nil {
			c.t.Error(err)
		}
	}
	must(rollback.Past{}.Write(s))
	each(len(f.blocks), 64, func(k int) { must(s.PutBatch(f.blocks[k].Batches[0].Digest, 0, f.data[k])) })
	for k, b := range f.blocks {
		must(s.Commit([]store.Block{{Height: uint64(k) + 1, Record: b.Encode(), Names: f.names[k], Taken: []bft.Hash{b.Batches[0].Digest}}}, nil))
	}
	each(len(f.blocks), 64, func(k int) {
		if h := k + 1; !f.certs[k].IsZero() && (h%proofEvery == 0 || h == len(f.blocks)) {
			must(s.PutCertificate(uint64(h), f.certs[k].Encode()))
		}
	})
	must(s.Close())
	if c.t.Failed() {
		c.t.FailNow()
	}
}

// each calls fn for 0 to n-1, from several goroutines.
func each(n, workers int, fn func(i int)) {
	var wg sync.WaitGroup
	for w := range workers {
		wg.Go(func() {
			for i := w; i < n; i += workers {
				fn(i)
			}
		})
	}
	wg.Wait()
}

// sizeFromEnv lets a benchmark be run with another size.
func sizeFromEnv(t testing.TB, name string, size int) int {
	if text := os.Getenv(name); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	return size
}
