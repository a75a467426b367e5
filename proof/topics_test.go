package proof

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha512"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/testing/tier"
	"abad/topic"
)

const topicsDigest = "ae6de8aa20f66be8f82fdda8cd059c40832e66f314bf30fb2d4bcdf16de47e69"

func frozenTopics(t testing.TB) []vector { return readFrozen(t, "testdata/topics.json", topicsDigest) }

// reading is the document of a vector of the kind "pages".
type reading struct {
	Query json.RawMessage   `json:"query"`
	Pages []json.RawMessage `json:"pages"`
}

func parsed[T any](data []byte) (v T) {
	must(0, json.Unmarshal(data, &v))
	return v
}

func parsePage(data []byte) (page api.TopicPage, err error) {
	if err := json.Unmarshal(data, &page); err != nil {
		return page, StepEncoding.failf("%w", err)
	}
	return page, nil
}

func judgeTopic(key *coin.PublicKey, document []byte) (verdict, error) {
	proved, err := CheckTopic(key, func(yield func(api.TopicPage, error) bool) {
		for _, page := range parsed[[]json.RawMessage](document) {
			if !yield(parsePage(page)) {
				return
			}
		}
	}, func(api.TopicPage) error { return nil })
	return verdict{Complete: proved.Complete, Count: proved.Count, Policy: proved.Policy}, err
}

func judgePages(key *coin.PublicKey, document []byte) (got verdict, err error) {
	r := parsed[reading](document)
	c := TopicChecker{Key: key, Query: parsed[api.TopicQuery](r.Query)}
	for _, data := range r.Pages {
		page, err := parsePage(data)
		if err != nil {
			return got, err
		}
		before := c
		if err := c.Check(page); err != nil {
			if !reflect.DeepEqual(c, before) {
				panic("a page that fails has changed the checker")
			}
			return got, err
		}
		got.Count = page.Count
	}
	return got, nil
}

// reading returns the pages of a vector of either kind.
func (v vector) reading() reading {
	if v.Kind == "topic" {
		return reading{Pages: parsed[[]json.RawMessage](v.Document)}
	}
	return parsed[reading](v.Document)
}

func sshStrings(list ...string) (data string) {
	for _, s := range list {
		data += string(binary.BigEndian.AppendUint32(nil, uint32(len(s)))) + s
	}
	return data
}

// signedAs follows docs/proofs.md, so it also makes the entries that package topic refuses to make.
func signedAs(writer topic.Key, header, value string, sign func(data []byte) []byte) api.TopicEntry {
	sum := sha512.Sum512([]byte(header + value))
	signature := sign([]byte("SSHSIG" + sshStrings("abad-entry", "", "sha512", string(sum[:]))))
	blob := "SSHSIG\x00\x00\x00\x01" + sshStrings(sshStrings("ssh-ed25519", string(writer[:])), "abad-entry", "", "sha512", sshStrings("ssh-ed25519", string(signature)))
	lines := slices.Collect(slices.Chunk(base64.StdEncoding.AppendEncode(nil, []byte(blob)), 70))
	return api.TopicEntry{
		Writer: writer, Digest: bft.Sum([]byte(string(writer[:]) + header + value)), Header: header, Value: []byte(value),
		Signature: "-----BEGIN SSH SIGNATURE-----\n" + string(bytes.Join(lines, []byte("\n"))) + "\n-----END SSH SIGNATURE-----\n",
	}
}

var writer = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

func signedByWriter(header, value string) api.TopicEntry {
	return signedAs(must(topic.KeyOf(writer)), header, value, func(data []byte) []byte { return ed25519.Sign(writer, data) })
}

// unproved returns a vector with one page, for a checker without a key. It numbers the entries.
func unproved(what, name string, step Step, entries ...api.TopicEntry) vector {
	page := api.TopicPage{Topic: name, Changes: entries[0].Change, Count: uint64(len(entries)), Entries: slices.Clone(entries)}
	for i := range entries {
		page.Entries[i].Number, page.Entries[i].Index = uint64(i+1), uint64(i)
	}
	query := must(json.Marshal(map[string]any{"topic": name, "changes": page.Changes}))
	v := vector{what, "pages", "", must(json.Marshal(reading{query, []json.RawMessage{must(json.Marshal(page))}})), verdict{Step: step}}
	if step == "" {
		v.Count = page.Count
	}
	return v
}

func headerOf(name, condition string) string {
	return topic.HeaderPrefix(bft.Hash{}, name) + "nonce n\n" + condition + "\n"
}

// smallOrder has all encodings of the points of small order (ZIP 215), but for the sign bit.
var smallOrder = []string{
	"00" + strings.Repeat("00", 31), "01" + strings.Repeat("00", 31),
	"ec" + strings.Repeat("ff", 30) + "7f", "ed" + strings.Repeat("ff", 30) + "7f", "ee" + strings.Repeat("ff", 30) + "7f",
	"c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a", "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
}

// topicVectors returns the frozen vectors, and those that are too large for them.
func topicVectors(t *testing.T) []vector {
	vectors := frozenTopics(t)
	for past, step := range []Step{"", StepEncoding} {
		name, pruned := strings.Repeat("a", topic.MaxName+past), api.TopicEntry{Pruned: true}
		vectors = append(vectors,
			unproved(fmt.Sprint("a name of length ", len(name)), name, step, signedByWriter(headerOf(name, ""), "x")),
			unproved(fmt.Sprint("a page of length ", api.MaxEntries+past), "a", step, slices.Repeat([]api.TopicEntry{pruned}, api.MaxEntries+past)...))
	}
	for past, step := range []Step{"", StepEntry} {
		policy := &topic.Policy{Owner: topic.Key{1}, Writers: make([]topic.Key, topic.MaxWriters+past)}
		e := signedByWriter(headerOf("a", "if-version 0\n"), string(policy.Encode()))
		e.Change, e.Policy = true, policy
		vectors = append(vectors, unproved(fmt.Sprint(len(policy.Writers), " writers"), "a", step, e))
	}
	var points []topic.Key
	for _, text := range smallOrder {
		p := topic.Key(must(hex.DecodeString(text)))
		points = append(points, p, topic.Key(append(p[:31:31], p[31]|0x80)))
	}
	for _, a := range points[1:] { // the first is no writer's key
		var entries []api.TopicEntry
		for _, r := range points {
			entries = append(entries, signedAs(a, headerOf("a", ""), "x", func([]byte) []byte { return append(r[:], make([]byte, 32)...) }))
		}
		vectors = append(vectors, unproved(fmt.Sprintf("Ed25519, A is %x, and R has small order", a[:]), "a", "", entries...))
	}
	return vectors
}

func TestTopicVectors(t *testing.T) {
	for _, v := range topicVectors(t) {
		if got := v.judge(); got.String() != v.verdict.String() {
			t.Errorf("%s: %v, want %v", v.Name, got, v.verdict)
		}
	}
}

func TestTopicVectorsInJavaScript(t *testing.T) {
	tier.Slow(t)
	bothSay(t, topicVectors(t))
}

func TestFingerprintInJavaScript(t *testing.T) {
	tier.Slow(t)
	needProgram(t, "node")
	key := must(topic.KeyOf(writer))
	script := fmt.Sprintf(`import { fingerprint } from "../js/abad-proof.js"; console.log(fingerprint(%q))`, key.String()+" me@example.org\r\n")
	if out, err := exec.CommandContext(t.Context(), "node", "--input-type=module", "--eval", script).Output(); string(out) != key.Fingerprint()+"\n" {
		t.Errorf("%q, want %q: %v", out, key.Fingerprint(), err)
	}
}

// Nodes cut the entries of a block into batches as they like.
func TestABatchOfSignaturesGetsTheVerdictsOfEach(t *testing.T) {
	var all []*topic.Signed
	var bad []int
	for _, v := range topicVectors(t) {
		if !strings.Contains(v.Name, "Ed25519") || strings.Contains(v.Name, "all zeros") {
			continue
		}
		for _, e := range must(parsePage(v.reading().Pages[0])).Entries {
			s := must(topic.ParseArmored(slices.Concat([]byte(e.Signature), []byte(e.Header), e.Value)))
			if good := v.Step == ""; (s.Verify() == nil) != good || (topic.VerifyAll([]*topic.Signed{s, s}) == nil) != good {
				t.Errorf("%s: the verdict alone or in a batch is not %v", v.Name, good)
			} else if !good {
				bad = append(bad, len(all))
			}
			all = append(all, s)
		}
	}
	if got := topic.VerifyAll(all); len(bad) == 0 || !slices.Equal(got, bad) {
		t.Errorf("of %d signatures, %v are bad, want %v", len(all), got, bad)
	}
}

// One faulty node must not make a reader refuse all correct ones from then on.
func TestAnEmptyPageWithoutAProofDoesNotRaiseTheCount(t *testing.T) {
	c := TopicChecker{Query: api.TopicQuery{Topic: "a", From: 100}}
	for _, count := range []uint64{99, 3} {
		if err := c.Check(api.TopicPage{Topic: "a", Count: count, Offset: count}); err != nil {
			t.Error(err)
		}
	}
}

func FuzzTopicPage(f *testing.F) {
	seed := frozenTopics(f)[0]
	key, good := must(coin.ParsePublicKey(must(hex.DecodeString(seed.Key)))), must(parsePage(seed.reading().Pages[1]))
	f.Add(good.Proof, good.Count, good.Height)
	f.Fuzz(func(t *testing.T, proof []byte, count, height uint64) {
		page, c := good, TopicChecker{Key: key, Query: api.TopicQuery{Topic: good.Topic, Offset: good.Offset}}
		page.Proof, page.Count, page.Height = proof, count, height
		if err := c.Check(page); (err == nil) != reflect.DeepEqual(page, good) || err != nil && StepOf(err) == "" {
			t.Errorf("the verdict is %v", err)
		}
	})
}
