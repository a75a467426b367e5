package unseal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"testing"
	"testing/cryptotest"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/testing/statetest"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/seal"
	"abad/store"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// stock has values that are sealed to a former key and to the present one, and what peers say about them.
type stock struct {
	former, present *coin.PublicKey
	key             *coin.Key // of member 0
	values          [2][]batch.Value
	names           []logstore.OpeningName
	openings        map[logstore.OpeningName][]byte // nil: lost
	shares          map[logstore.OpeningName][]byte // of member 1
}

func newStock() *stock {
	s := &stock{openings: map[logstore.OpeningName][]byte{}, shares: map[logstore.OpeningName][]byte{}}
	for era, count := range []int{6, MaxRun + 6} {
		group, secrets, err := coin.Deal(4, 2, rand.NewChaCha8([32]byte{byte(era)}))
		if err != nil {
			panic(err)
		}
		s.former, s.present, s.key = s.present, group.PublicKey(), must(coin.NewKey(group, secrets[0]))
		other := must(coin.NewKey(group, secrets[1]))
		var names []logstore.OpeningName
		var messages [][]byte
		var shares [][]coin.Share
		for i := range count {
			id := batch.ValueID{byte(era), byte(i)}
			v := batch.Value{ID: id, Payload: seal.New(s.present, id, []byte("text"))}
			name := logstore.NameOf(must(seal.Parse(v)))
			s.values[era], s.shares[name] = append(s.values[era], v), other.Sign(name.Message())
			names, messages = append(names, name), append(messages, name.Message())
			shares = append(shares, []coin.Share{{From: 0, Sig: s.key.Sign(name.Message())}, {From: 1, Sig: s.shares[name]}})
		}
		for i, opening := range must(s.key.CombineAll(messages, shares)) {
			if era == 1 || i%2 == 0 {
				s.openings[names[i]] = opening
			}
		}
		s.names = append(s.names, names...)
	}
	return s
}

// ask has member 1 give shares, member 2 openings, and member 3 wrong shares. An answer is for half of a long run.
func (s *stock) ask(_ context.Context, peer bft.ID, names []logstore.OpeningName) (answers []Answer, _ error) {
	for _, name := range names[:min(len(names), MaxRun/2)] {
		switch {
		case s.openings[name] == nil:
			answers = append(answers, Answer{Lost: true})
		case peer == 2 || name.Key() != seal.IDOf(s.present):
			answers = append(answers, Answer{Opening: s.openings[name]})
		case peer == 1:
			answers = append(answers, Answer{Share: s.shares[name]})
		default:
			answers = append(answers, Answer{Share: s.shares[s.names[0]]})
		}
	}
	return answers, nil
}

var errIdle = errors.New("there is no further block")

// config returns that of an unsealer with an empty store. It calls idle when it has all blocks.
func (s *stock) config(t *testing.T, keys logstore.Keys, key *coin.Key, idle func() error) Config {
	disk := must(store.Open(t.TempDir(), store.Options{}))
	t.Cleanup(func() { disk.Close() })
	wait := func(_ context.Context, holds func() bool) (err error) {
		for err == nil && !holds() {
			err = idle()
		}
		return err
	}
	return Config{
		Reader: logstore.NewReader(logstore.ReaderConfig{Store: disk, Keys: keys, Height: disk.Height, Wait: wait}),
		Store:  disk, Keys: keys, Key: key, Log: slog.New(slog.DiscardHandler), Peers: []bft.ID{1, 2, 3}, LossQuorum: 3, Ask: s.ask,
		Lied: func(bft.ID, error) {}, Plain: func(bft.Hash) bool { return false }, Passed: func(context.Context, uint64, int) {},
	}
}

// grow adds a block with these values to a store, and then empty ones.
func grow(t *testing.T, s *store.Store, values []batch.Value, empty int) {
	b := batch.NewBuilder([16]byte{})
	for _, v := range values {
		b.Add(v)
	}
	data := b.Bytes()
	var blocks []store.Block
	for i := range uint64(1 + empty) {
		block := &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: s.Height() + 1 + i}}
		if i == 0 {
			block.Header.Values, block.Batches = uint64(len(values)), []ledger.Taken{{Digest: batch.Digest(data), Total: uint32(len(values))}}
		}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		blocks = append(blocks, store.Block{Height: block.Header.Epoch, Record: block.Encode(), Taken: logstore.Digests(block)})
	}
	if err := errors.Join(s.PutBatch(batch.Digest(data), 0, data), s.Commit(blocks, nil)); err != nil {
		t.Fatal(err)
	}
}

// Two unsealers follow the same log. One is stopped after each block, between two runs, and while it asks its peers.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	cryptotest.SetGlobalRandom(t, 1)
	s, reached := newStock(), map[string]bool{}
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { restoreUnsealer(t, s, seed, reached) })
	}
	for _, want := range []string{"a run that is cut off", "a block that is half open", "a mark without a run", "a lost opening", "rules 0"} {
		if !reached[want] {
			t.Errorf("no restart with %s", want)
		}
	}
}

func restoreUnsealer(t *testing.T, s *stock, seed uint64, reached map[string]bool) {
	r := rand.New(rand.NewPCG(seed, 1))
	// The first era has rules 0, and the third the present key.
	keys := logstore.Keys{
		Present: s.present, Rules: 1, Former: []logstore.Former{{Key: s.former}, {Key: s.former, Rules: 1}},
		Ended: bft.Ended{{Height: 2}, {Height: uint64(5 + r.IntN(4))}},
	}
	key := []*coin.Key{nil, s.key, s.key}[seed%3] // a follower has none
	conf := s.config(t, keys, key, func() error { return errIdle })
	var ran *Unsealer

	// live restores the other one, and stops it at a drawn moment. It reports whether it had all blocks by then.
	live := func() (u *Unsealer, done bool) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		c, asking, runs := conf, r.IntN(4) == 0, r.IntN(2)*r.IntN(3)
		c.Ask = func(ctx context.Context, peer bft.ID, names []logstore.OpeningName) ([]Answer, error) {
			if asking {
				stop()
			}
			return s.ask(ctx, peer, names)
		}
		c.Passed = func(_ context.Context, height uint64, opened int) {
			if half := opened == MaxRun; half || opened > 0 && runs == 1 {
				reached["a block that is half open"] = reached["a block that is half open"] || half && height < conf.Store.Height()
				stop()
			}
			runs--
		}
		u = must(New(c))
		if err := u.Run(ctx); err != nil {
			t.Fatal(err)
		}
		reached["a run that is cut off"] = reached["a run that is cut off"] || asking && ctx.Err() != nil
		if again := must(New(c)); again.marked != u.marked || again.Height() > u.Height() {
			t.Fatalf("it was at %d with the mark %d, and goes on at %d with %d", u.Height(), u.marked, again.Height(), again.marked)
		}
		return u, ctx.Err() == nil
	}
	openings := func(u *Unsealer) (stored []logstore.Opening, answers [][]Answer) {
		for i, name := range s.names {
			stored, answers = append(stored, must(u.conf.Reader.Opening(name))), append(answers, must(u.lookUp(s.names[i:i+1])))
		}
		return stored, answers
	}
	compare := func(restored *Unsealer) {
		storedA, answersA := openings(ran)
		storedB, answersB := openings(restored)
		diff := statetest.Diff([]any{ran, storedA, answersA}, []any{restored, storedB, answersB},
			"unseal.Config.Store", "unseal.Config.Reader", // each has its own
			"unseal.Unsealer.opened", "unseal.Unsealer.changed", "unseal.Unsealer.restart", "unseal.late.changed", // of this process
			"unseal.Unsealer.best", "unseal.Unsealer.took", "unseal.Unsealer.distrust", // only whom it asks first, and how soon the next
			"unseal.Unsealer.shares", // of the last run; the answers show them
			"unseal.Unsealer.marked", // steps are counted from where it began; see below
		)
		height := conf.Store.Height()
		if diff != "" || ran.Height() != height || height-restored.marked >= markStep {
			t.Fatalf("block %d, of which %d are marked:\n%s", height, restored.marked, diff)
		}
		reached["rules 0"] = reached["rules 0"] || height > 0 && !keys.Opens(height)
		reached["a lost opening"] = reached["a lost opening"] || storedA[1].Lost
		reached["a mark without a run"] = reached["a mark without a run"] || restored.marked >= markStep && restored.Opened() == 0
	}
	step, long, idle := 0, 8+r.IntN(3), 8+r.IntN(6)
	ran = must(New(s.config(t, keys, key, func() error {
		restored, done := live()
		for !done {
			restored, done = live()
		}
		compare(restored)
		if step++; step == 16 {
			return errIdle
		}
		// Values can be sealed to the key of another era, be there twice, or have another's id.
		values, empty := []batch.Value{{Payload: []byte("plain")}}, r.IntN(2)*r.IntN(2)
		for range r.IntN(4) {
			v := s.values[r.IntN(2)][r.IntN(6)]
			v.ID[15] = byte(r.IntN(8) / 7)
			values = append(values, v)
		}
		if step == long && seed%3 < 2 {
			values = append(values, s.values[1]...)
		} else if step == idle {
			values, empty = values[:1], markStep-2+r.IntN(4)
		}
		grow(t, ran.conf.Store, values, empty)
		grow(t, conf.Store, values, empty)
		return nil
	})))
	if err := ran.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
}
