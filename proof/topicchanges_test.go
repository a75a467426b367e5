package proof

import (
	"encoding/base64"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/internal/base/codec"
	"abad/internal/testing/tier"
	"abad/topic"
)

// changePage makes one change to one page of a good vector.
func (c changer) changePage(v vector) vector {
	r := v.reading()
	i, what := c.IntN(len(r.Pages)), "the proof"
	page, other := members(vector{Document: r.Pages[i]}), members(vector{Document: oneOf(c, oneOf(c, c.good...).reading().Pages...)})
	entries, _ := page["entries"].([]any)
	borrowed, _ := other["entries"].([]any)
	change := func(object, other map[string]any, names ...string) {
		if what = oneOf(c, names...); c.IntN(10) == 0 {
			delete(object, what)
		} else {
			object[what] = c.member(object[what], other[what])
		}
	}
	switch n := c.IntN(10); {
	case n < 3 && v.Key != "":
		data := must(base64.StdEncoding.DecodeString(page["proof"].(string)))
		var item any
		must(0, codec.Unmarshal(data, &item))
		page["proof"] = oneOf(c, codec.Marshal(c.item(item)), c.bytes(slices.Clone(data)))
	case n < 7 && len(entries) > 0 && len(borrowed) > 0:
		e := oneOf(c, entries...).(map[string]any)
		if policy, has := e["policy"].(map[string]any); has && c.IntN(3) == 0 {
			change(policy, map[string]any{"owner": e["writer"], "writers": []any{oneOf(c, e["writer"], nil, "")}}, "owner", "writers", "anybody")
		} else {
			change(e, oneOf(c, borrowed...).(map[string]any), "number", "block", "index", "time", "writer", "digest", "change", "policy", "pruned", "header", "value", "signature")
		}
	case n == 7:
		page["entries"], what = oneOf[any](c, borrowed, slices.Concat(entries, borrowed), entries[:len(entries)/2], entries[len(entries)/2:], []any{nil}, nil, 7), "the entries"
	default:
		change(page, other, "cluster", "topic", "writer", "changes", "height", "count", "offset", "key")
	}
	r.Pages[i] = must(json.Marshal(page))
	changed := vector{Name: v.Name + ", " + what, Kind: v.Kind, Key: v.Key, Document: must(json.Marshal(r))}
	if v.Kind == "topic" {
		changed.Document = must(json.Marshal(r.Pages))
	}
	return changed
}

// changeMessage signs a changed message, so that only the parsers can refuse it.
func (c changer) changeMessage() vector {
	policy := oneOf(c, nil, nil, &topic.Policy{Owner: topic.Key{1}, Anybody: true})
	header, value := headerOf("a", oneOf(c, "", "if-count 0\n")), "x"
	if policy != nil {
		header, value = headerOf("a", "if-version 10\n"), string(policy.Encode())
	}
	i := oneOf(c, c.IntN(len(header)), len(header)-1-c.IntN(24))
	header = header[:i] + oneOf(c, "", "0", "A", "-", "_", "+", " ", "\t", "\r", "\n", "\x00", "é", "\u2028", "\ufeff", "\nif-count 0") + header[i+c.IntN(2):]
	e := signedByWriter(header, value)
	e.Change, e.Policy = policy != nil, policy
	return unproved("the header "+header, "a", "", e)
}

// provedRecords returns what a vector says, without what a node can leave out or spell otherwise.
func (v vector) provedRecords() string {
	var pages []api.TopicPage
	for _, data := range v.reading().Pages {
		page := must(parsePage(data))
		if page.Key, page.Proof = "", nil; page.Count == 0 {
			page = api.TopicPage{Height: page.Height} // one path can prove that several lists are empty
		}
		page.Entries = append([]api.TopicEntry{}, page.Entries...)
		pages = append(pages, page)
	}
	return string(must(json.Marshal(pages)))
}

func TestTopicCheckersAgreeOnChanges(t *testing.T) {
	tier.Slow(t)
	const ofPages, ofMessages = 500, 200
	good := slices.DeleteFunc(frozenTopics(t), func(v vector) bool { return v.Step != "" || strings.Contains(v.Name, "Ed25519") })
	seed := tier.Seed(t, 1)
	c := changer{rand.New(rand.NewPCG(seed, 0)), good}
	var before, after []vector
	for range ofPages {
		v := oneOf(c, good...)
		before, after = append(before, v), append(after, c.changePage(v))
	}
	for range ofMessages {
		after = append(after, c.changeMessage())
	}
	wait, steps := inJavaScript(t, after), map[Step]int{}
	for i := range after {
		v := &after[i]
		v.verdict = v.judge()
		if steps[v.Step]++; v.Step == "" && v.Key != "" && v.provedRecords() != before[i].provedRecords() {
			t.Errorf("seed %d, %s: it holds\n%s", seed, v.Name, v.Document)
		}
	}
	verdicts, _ := wait()
	for i, got := range verdicts {
		if v := after[i]; got.String() != v.verdict.String() {
			t.Errorf("seed %d, %q: %v in Go and %v in JavaScript\n%.4000s", seed, v.Name, v.verdict, got, v.Document)
		}
	}
	t.Log(steps)
	for _, step := range []Step{"", StepEncoding, StepOrder, StepEntry, StepBlock, StepList, StepRange, StepKey, StepCertificate} {
		if steps[step] == 0 {
			t.Errorf("no change ends at the step %q", step)
		}
	}
}
