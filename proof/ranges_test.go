package proof

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/topictree"
	"abad/internal/testing/tier"
)

const rangesDigest = "5c1d832e1890f5e4c5e02022128e4a36143940b3c3b07d8a10e1e54dcecf5e09"

func frozenRanges(t testing.TB) []vector { return readFrozen(t, "testdata/ranges.json", rangesDigest) }

func rangeVectors(t testing.TB) []vector { return append(frozenRanges(t), splicedHistories()) }

// splicedHistories takes the record before a range from a history that a forced restart has dropped. That hides the
// first entry of the new one.
func splicedHistories() vector {
	key, sign := newSigner()
	pageOf := func(times ...uint64) json.RawMessage { // after the first entry
		page := api.TopicPage{Topic: "a", Count: uint64(len(times)), Offset: 1}
		var list topictree.Frontier
		for i, at := range times {
			page.Entries = append(page.Entries, api.TopicEntry{Number: uint64(i + 1), Block: at, Time: at, Pruned: true})
			list.Append(topictree.Leaf(topictree.RecordOf("a", page.Entries[i]).Encode()), nil)
		}
		id, root := topictree.Entries("a"), list.Root()
		bucket := slices.Concat([]byte{0}, id[:], binary.BigEndian.AppendUint64(nil, page.Count), root[:])
		p := TopicProof{Head: TopicHead{Root: bft.Sum(bucket)}, Nodes: [][]byte{bucket}, Before: topictree.RecordOf("a", page.Entries[0]).Encode()}
		p.Head.Certificate = sign(p.Head.Message())
		page.Entries, page.Proof = page.Entries[1:], p.Encode()
		return must(json.Marshal(page))
	}
	document := audit{Range{Since: fromMillis(10)}, []json.RawMessage{pageOf(5), pageOf(20, 30)}}
	return vector{"an empty page of another history comes first", "range", key.String(), must(json.Marshal(document)), verdict{Step: StepComplete}}
}

// audit is the document of a vector of the kind "range".
type audit struct {
	Range Range             `json:"range,omitzero"`
	Pages []json.RawMessage `json:"pages"`
}

func judgeRange(key *coin.PublicKey, document []byte) (got verdict, err error) {
	a := parsed[audit](document)
	proved, err := CheckRange(key, a.Range, func(yield func(Page, error) bool) {
		for _, data := range a.Pages {
			var page Page
			err := json.Unmarshal(data, &page)
			if err != nil {
				err = StepEncoding.failf("%w", err)
			}
			if !yield(page, err) {
				return
			}
		}
	}, func(page api.TopicPage, _ ProvedTopic) error {
		for _, e := range page.Entries {
			if page.Changes {
				got.Changes++
			} else {
				got.Numbers = append(got.Numbers, e.Number)
			}
		}
		return nil
	})
	got.Complete, got.Count, got.Era, got.Range = proved.Complete, proved.Count, proved.Header.Era, proved.Range
	got.Missing, got.InitialPolicy, got.Policy = proved.Missing, proved.InitialPolicy, proved.Policy
	return got, err
}

// otherRanges returns valid proofs with other wanted or stated ranges, whose bounds are at or beside their items. They
// have the verdicts of Go.
func otherRanges(t *testing.T, n int) (vectors []vector) {
	good := slices.DeleteFunc(frozenRanges(t), func(v vector) bool { return v.Step != "" })
	c := changer{rand.New(rand.NewPCG(tier.Seed(t, 1), 0)), good}
	for len(vectors) < n {
		v := oneOf(c, good...)
		a, items := parsed[audit](v.Document), []api.TopicEntry{{}}
		for _, page := range a.Pages {
			items = append(items, parsed[Page](page).Entries...)
		}
		near := func() (number uint64, at time.Time) {
			e, step := oneOf(c, items...), uint64(c.IntN(2))
			if c.IntN(2) == 0 {
				return e.Number + step, at
			}
			return 0, fromMillis(e.Time + step)
		}
		var r Range
		r.From, r.Since = near()
		if r.To, r.Until = near(); r.Check() != nil {
			continue
		}
		if first := parsed[Page](a.Pages[0]); c.IntN(2) == 0 {
			a.Pages[0] = must(json.Marshal(Page{r, first.TopicPage}))
		} else {
			a.Range = r
		}
		v.Name, v.Document = v.Name+", "+r.String(), must(json.Marshal(a))
		v.verdict = v.judge()
		vectors = append(vectors, v)
	}
	return vectors
}

// savedProofs returns a proof in the forms of files, and some that are damaged. The libraries take their bytes.
func savedProofs(t *testing.T) (vectors []vector) {
	v := frozenRanges(t)[0]
	pages := parsed[audit](v.Document).Pages
	var lines, pretty []byte
	for _, page := range pages {
		lines = slices.Concat(lines, page, []byte("\n"))
		pretty = slices.Concat(pretty, must(json.MarshalIndent(page, "", "  ")), []byte("\n\n"))
	}
	windows := bytes.ReplaceAll(lines, []byte("\n"), []byte("\r\n"))
	little, big := []byte{0xff, 0xfe}, []byte{0xfe, 0xff}
	for _, b := range windows {
		little, big = append(little, b, 0), append(big, 0, b)
	}
	for name, file := range map[string][]byte{
		"lines": lines, "indented pages": pretty, "an array": must(json.Marshal(pages)), "an indented array": must(json.MarshalIndent(pages, "", "\t")),
		"BOM and CRLF": append([]byte("\ufeff"), windows...), "UTF-16LE": little, "UTF-16BE": big,
	} {
		vectors = append(vectors, vector{name, "file", v.Key, must(json.Marshal(file)), v.verdict})
	}
	for name, file := range map[string][]byte{"cut off": lines[:len(lines)-9], "empty": {}, "a path": []byte("audit.proof"), "numbers": []byte("[1]")} {
		vectors = append(vectors, vector{name, "file", v.Key, must(json.Marshal(file)), verdict{Step: StepEncoding}})
	}
	return vectors
}

func TestRangeVectors(t *testing.T) {
	for _, v := range rangeVectors(t) {
		if got := v.judge(); got.String() != v.verdict.String() {
			t.Errorf("%s: %v, want %v", v.Name, got, v.verdict)
		}
	}
}

func TestRangeVectorsInJavaScript(t *testing.T) {
	tier.Slow(t)
	vectors := slices.Concat(rangeVectors(t), otherRanges(t, 200), savedProofs(t))
	verdicts, _ := inJavaScript(t, vectors)()
	for i, v := range vectors {
		if verdicts[i].String() != v.verdict.String() {
			t.Errorf("%s: %v in JavaScript, want %v", v.Name, verdicts[i], v.verdict)
		}
	}
}

func TestTimesOfARangeAreRoundedUp(t *testing.T) {
	r := Range{Since: time.Unix(-5, 0), Until: time.UnixMilli(7).Add(time.Nanosecond)}
	if got := string(must(json.Marshal(r))); got != `{"since":1,"until":8}` {
		t.Error(got)
	}
}

func TestABadWantedRangeIsTheCallersError(t *testing.T) {
	v := frozenRanges(t)[0]
	_, err := CheckRange(new(coin.PublicKey), Range{From: 2, To: 1}, func(yield func(Page, error) bool) {
		yield(parsed[Page](parsed[audit](v.Document).Pages[0]), nil)
	}, nil)
	if err == nil || errors.Is(err, ErrInvalid) {
		t.Error(err)
	}
}

func FuzzRange(f *testing.F) {
	f.Add(must(json.Marshal(Range{From: 2, Until: time.UnixMilli(maxTime)})))
	f.Fuzz(func(t *testing.T, data []byte) {
		var r Range
		if json.Unmarshal(data, &r) == nil && (r.Check() != nil || parsed[Range](must(json.Marshal(r))) != r) {
			t.Errorf("%s is decoded as %v", data, r)
		}
	})
}
