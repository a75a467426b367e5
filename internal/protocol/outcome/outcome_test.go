package outcome

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/ledger"
)

var cluster = bft.Sum([]byte("test"))

func keys(era uint64) []coin.Signer { return cointest.Signers(4, 2, era) }

// reader is the driver of a node in era 2.
type reader struct {
	book     *agree.Book
	final    map[Topic]Outcome
	verified int
}

func newReader(t *testing.T) *reader {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	return &reader{book: agree.New(agree.Config{Quorum: q, Domain: agree.Domain{Cluster: cluster}, Key: keys(2)[0]}), final: map[Topic]Outcome{}}
}

// block reads a block of era 2 with these batches.
func (r *reader) block(batches ...[][]byte) []Outcome {
	var payloads []agree.Payload
	for number, b := range batches {
		for _, data := range b {
			payloads = append(payloads, agree.Payload{Index: uint64(len(payloads)), Batch: number, Data: data})
		}
	}
	final := Config{
		Cluster: cluster,
		Key:     func(era uint64) coin.Verifier { r.verified++; return keys(era)[0].(coin.Verifier) },
		Final:   func(t Topic) bool { _, final := r.final[t]; return final },
	}.Read(r.book, ledger.BlockHeader{Era: 2, Epoch: r.book.Height() + 1, Accepted: []bft.ID{0, 1, 2}}, payloads)
	for _, o := range final {
		r.final[o.Topic] = o
	}
	return final
}

func vote(name string, v bool) Outcome { return OfVote(decision.Result{Name: name, Value: v}) }

// record names an era, and is signed with the key of an era.
func record(o Outcome, era, key uint64) []byte {
	k, msg := keys(key), o.Message(cluster, era)
	signature, _ := k[0].Combine(msg, []coin.Share{{From: 0, Sig: k[0].Sign(msg)}, {From: 1, Sig: k[1].Sign(msg)}})
	return Record{o, era, signature}.Encode()
}

func proposals(t *testing.T, r *reader, name, value string) (list [][]byte) {
	for id := range bft.ID(3) {
		p, err := agree.Domain{Cluster: cluster}.Propose(keys(2)[id], id, r.book.Reached(), name, []byte(value))
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, p.Encode())
	}
	return list
}

func TestTheFirstValidRecordCounts(t *testing.T) {
	r, yes, no := newReader(t), vote("x", true), vote("x", false)
	if final := r.block([][]byte{record(yes, 1, 1), record(yes, 3, 3)}, [][]byte{record(yes, 2, 1)}); final != nil {
		t.Errorf("the keys of other eras decide %v", final)
	}
	if final := r.block([][]byte{record(no, 2, 2), record(yes, 2, 2)}); len(final) != 1 || !final[0].Equal(no) {
		t.Errorf("no and yes in one block: %v", final)
	}
	if final := r.block([][]byte{record(yes, 2, 2), record(no, 2, 2)}); final != nil {
		t.Errorf("a later block decides %v", final)
	}
}

// A kept key signs in several eras, and a dealt one may in several clusters.
func TestASignatureIsOfOneEraAndCluster(t *testing.T) {
	o := vote("x", true)
	if msg := o.Message(cluster, 2); bytes.Equal(msg, o.Message(cluster, 1)) || bytes.Equal(msg, o.Message(bft.Hash{}, 2)) {
		t.Errorf("%x is signed elsewhere too", msg)
	}
}

// However many agreements follow, a name has one outcome. Names that are final take no room in the book.
func TestAnAgreementIsFinalForGood(t *testing.T) {
	r := newReader(t)
	for k := range agree.MaxKept + 1 {
		name := fmt.Sprint(k)
		if final := r.block(proposals(t, r, name, "first")); final != nil {
			t.Fatalf("proposals alone make %v final", final)
		}
		if final := r.block([][]byte{record(OfAgreement(r.book.Kept()[0]), 2, 2)}); len(final) != 1 || string(final[0].Value) != "first" {
			t.Fatalf("%q: %v", name, final)
		}
	}
	r.block(proposals(t, r, "0", "second"))
	if st, known := r.book.Lookup("0"); known {
		t.Errorf("the book has %+v", st)
	}
}

// Forgeries cost a bounded time for each block, and cannot keep a record out.
func TestFlood(t *testing.T) {
	r, forged := newReader(t), record(vote("x", false), 2, 1)
	batches := append(slices.Repeat([][][]byte{{forged, forged}}, 40), [][]byte{record(vote("x", true), 2, 2)})
	for len(r.final) == 0 {
		if r.block(batches...); r.verified > 2*minBatches || r.book.Height() > 100 {
			t.Fatalf("block %d costs %d verifications", r.book.Height(), r.verified)
		}
		r.verified = 0
	}
	for k := range 20 { // whatever the hash is
		batches[minBatches-1] = [][]byte{record(vote(fmt.Sprint("early ", k), true), 2, 2)}
		if final := r.block(batches...); len(final) != 1 {
			t.Fatalf("block %d: one of its first batches makes %v final", r.book.Height(), final)
		}
	}
	var many [][]byte
	for k := range MaxPerBlock + 1 {
		many = append(many, record(vote(fmt.Sprint(k), true), 2, 2))
	}
	if first, second := len(r.block(many)), len(r.block(many)); first != MaxPerBlock || second != 1 {
		t.Errorf("%d outcomes, then %d", first, second)
	}
}

func TestDecode(t *testing.T) {
	largest := Outcome{Topic{Agreement, strings.Repeat("n", decision.MaxName)}, make([]byte, agree.MaxValue), slices.Repeat([]bft.ID{255}, bft.MaxNodes), agree.Place{Block: 1 << 63, Index: 1 << 63}}
	if r, err := Decode(record(largest, 1<<63, 1)); err != nil || !r.Outcome.Equal(largest) {
		t.Errorf("the largest record: %v", err)
	}
	for what, o := range map[string]Outcome{
		"no name":        vote("", true),
		"no kind":        {Topic: Topic{3, "x"}, Value: []byte{1}},
		"a third answer": {Topic: Topic{Vote, "x"}, Value: []byte{2}},
		"no value":       {Topic: Topic{Agreement, "x"}},
		"a long value":   {Topic: Topic{Agreement, "x"}, Value: make([]byte, agree.MaxValue+1)},
	} {
		if _, err := Decode(record(o, 1, 1)); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(record(vote("x", true), 1, 1))
	f.Add(record(Outcome{Topic{Agreement, "x"}, []byte("v"), []bft.ID{0, 2}, agree.Place{Block: 3}}, 1, 1))
	f.Fuzz(func(t *testing.T, data []byte) {
		if r, err := Decode(data); err == nil && !bytes.Equal(r.Encode(), data) {
			t.Errorf("%x has a second encoding", data)
		}
	})
}
