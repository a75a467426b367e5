package node

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/topics"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/internal/testing/tier"
	"abad/proof"
	"abad/topic"
)

func writerKey(number int) (ed25519.PrivateKey, topic.Key) {
	private := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(number)}, ed25519.SeedSize))
	return private, topic.Key(private.Public().(ed25519.PublicKey))
}

func (c *cluster) signEntry(writer int, e topic.Entry) *topic.Signed {
	private, _ := writerKey(writer)
	if e.Cluster.IsZero() {
		e.Cluster = c.confs[0].Cluster
	}
	signed, err := topic.Sign(private, e)
	if err != nil {
		panic(err)
	}
	return signed
}

func (c *cluster) entry(writer int, name, value string) *topic.Signed {
	return c.signEntry(writer, topic.Entry{Topic: name, Value: []byte(value)})
}

// appendEntry retries while the node's topics are unavailable.
func (c *cluster) appendEntry(node int, e *topic.Signed) api.TopicReceipt {
	c.t.Helper()
	for ctx := within(c.t); ; {
		receipts, err := c.nodes[node].AppendEntries(ctx, []*topic.Signed{e})
		if err == nil {
			return receipts[0]
		} else if !errors.Is(err, topics.ErrUnavailable) {
			c.t.Fatalf("node %d: %v", node, err)
		}
	}
}

// provedTopic returns the entries of a topic at a node, which must prove that they are all.
func (c *cluster) provedTopic(node int, name string) (entries []api.TopicEntry) {
	c.t.Helper()
	checker := proof.TopicChecker{Key: c.key(), Query: api.TopicQuery{Topic: name, Limit: 7}}
	for ctx := within(c.t); ; {
		page, err := c.nodes[node].Topics().Page(ctx, checker.Query, topics.Read{Proof: true, Height: c.nodes[node].Height()})
		if errors.Is(err, topics.ErrUnavailable) || errors.Is(err, topics.ErrUnsigned) {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		if err = errors.Join(err, checker.Check(page)); err != nil {
			c.t.Fatalf("node %d: %v", node, err)
		}
		if entries = append(entries, page.Entries...); page.End() {
			return entries
		}
	}
}

// topicHistory is entries of every outcome, with their receipts.
type topicHistory struct {
	entries  []*topic.Signed
	receipts []api.TopicReceipt
	count    uint64 // of the topic audit
}

// writeTopics makes writer 1 the owner of audit, which 2 may write to, and 3 could.
func (c *cluster) writeTopics() *topicHistory {
	c.t.Helper()
	h := new(topicHistory)
	_, one := writerKey(1)
	_, two := writerKey(2)
	_, three := writerKey(3)
	change := func(by int, version uint64, writers ...topic.Key) *topic.Signed {
		return c.signEntry(by, topic.Entry{Topic: "audit", IfVersion: version, Policy: &topic.Policy{Owner: one, Writers: writers}})
	}
	when := func(writer int, name string, count uint64) *topic.Signed {
		return c.signEntry(writer, topic.Entry{Topic: name, Value: []byte("if"), IfCount: &count})
	}
	for i, step := range []struct {
		entry *topic.Signed
		want  api.Outcome
		count uint64
	}{
		{change(1, 0, three), api.EntryChanged, 0},
		{change(2, 0, two), api.EntryConditionFailed, 0},
		{c.entry(2, "audit", "too early"), api.EntryNotAllowed, 0},
		{when(3, "audit", 2), api.EntryConditionFailed, 0},
		{c.entry(3, "audit", "first"), api.EntryAppended, 1},
		{change(3, 1, two), api.EntryNotAllowed, 1},
		{change(1, 1, two), api.EntryChanged, 1},
		{change(1, 1, three), api.EntryConditionFailed, 1},
		{c.entry(3, "audit", "too late"), api.EntryNotAllowed, 1},
		{when(2, "audit", 1), api.EntryAppended, 2},
		{when(4, "names/x", 1), api.EntryConditionFailed, 0},
		{when(5, "names/x", 0), api.EntryAppended, 1},
		{when(4, "names/x", 0), api.EntryConditionFailed, 1},
		{c.entry(4, "names/x", "mine"), api.EntryNotAllowed, 1},
	} {
		r := c.appendEntry(i%min(3, len(c.nodes)), step.entry)
		if r.Outcome != step.want || r.Count != step.count {
			c.t.Fatalf("step %d: %+v", i, r)
		}
		h.entries, h.receipts = append(h.entries, step.entry), append(h.receipts, r)
	}
	h.count = 2
	return h
}

// keepsTopics checks that nodes answer the history as before, also after a faulty member has logged it again, and go on from there.
func (c *cluster) keepsTopics(h *topicHistory, nodes ...int) {
	c.t.Helper()
	var replay []batch.Value
	for _, e := range h.entries {
		replay = append(replay, batch.Value{ID: c.nodes[nodes[0]].Mempool.NewID(), Payload: e.Encode()})
	}
	ticket, err := c.nodes[nodes[0]].Mempool.Enqueue(time.Now(), replay...)
	if err == nil {
		_, err = ticket.Wait(within(c.t), len(replay)-1)
	}
	if err != nil {
		c.t.Fatal(err)
	}
	for _, node := range nodes {
		h.count++
		if r := c.appendEntry(node, c.entry(2, "audit", "more")); r.Number != h.count {
			c.t.Fatalf("node %d: %+v, want number %d", node, r, h.count)
		}
		for i, e := range h.entries {
			if r := c.appendEntry(node, e); r != h.receipts[i] {
				c.t.Fatalf("node %d, entry %d: %+v, and before %+v", node, i, r, h.receipts[i])
			}
		}
		if r := c.appendEntry(node, c.entry(3, "audit", "still not")); r.Outcome != api.EntryNotAllowed {
			c.t.Fatalf("node %d: %+v", node, r)
		}
		if got := c.provedTopic(node, "audit"); uint64(len(got)) != h.count || got[0].Digest != h.entries[4].Digest() {
			c.t.Fatalf("node %d proves %+v", node, got)
		}
		if got := c.provedTopic(node, "names/y"); len(got) > 0 {
			c.t.Fatalf("node %d proves %+v", node, got)
		}
	}
}

func TestTopics(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		if got := c.provedTopic(0, "audit"); len(got) > 0 {
			t.Fatal(got)
		}
		h := c.writeTopics()
		if sent := c.nodes[3].Mempool.Backlog().Accounts.Members[0].Sent; sent < 5*(1024+512) { // five entries in five batches
			t.Errorf("a peer has charged node 0 only %d bytes", sent)
		}
		c.keepsTopics(h, 0, 3)
		c.killAll()
		c.startAll()
		c.keepsTopics(h, 1)
		c.noFaults(0, 1, 2, 3)
	})
}

// What the door refuses counts nowhere if a member logs it anyway, and does not spoil the true entry.
func TestJunkInTheLogCountsNowhere(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		good := c.signEntry(1, topic.Entry{Topic: "audit", Value: []byte("true"), IfCount: new(uint64)})
		badSignature := slices.Clone(good.Encode())
		badSignature[60] ^= 1
		junk := [][]byte{
			badSignature, good.Encode()[:20], good.Encode()[:len(good.Encode())-1],
			bytes.Replace(good.Encode(), []byte("topic audit"), []byte("topic other"), 1),
			c.signEntry(1, topic.Entry{Cluster: bft.Hash{1}, Topic: "audit", Value: []byte("elsewhere")}).Encode(),
		}
		_, _ = c.nodes[0].Topics().Append(within(t), []*topic.Signed{good}, 0, topics.Log{ // the node remembers its good signature
			NewID: c.nodes[0].Mempool.NewID, Enqueue: func([]batch.Value) (topics.Ticket, error) { return nil, ErrStopped },
		})
		for i, payload := range junk {
			if e, err := topic.Parse(payload); err == nil {
				if _, err := c.nodes[0].AppendEntries(within(t), []*topic.Signed{good, e}); !errors.Is(err, topics.ErrBadEntry) {
					t.Errorf("junk %d at the door: %v", i, err)
				}
			}
			c.submit(3, batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: payload})
		}
		if r := c.appendEntry(0, good); r.Number != 1 {
			t.Fatalf("%+v", r)
		}
		for node := range c.nodes {
			c.appendEntry(node, good)
			if got := c.provedTopic(node, "audit"); len(got) != 1 || string(got[0].Value) != "true" || c.status(node).Topics.Entries != 1 {
				t.Errorf("node %d: %+v", node, got)
			}
		}
	})
}

func TestTopicsBeginWithTheirProtocolVersion(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.setRules(topic.Rules - 1)
		c.startAll()
		early := c.entry(9, "audit", "a plain value")
		if _, err := c.nodes[0].AppendEntries(within(t), []*topic.Signed{early}); !errors.Is(err, topic.ErrOldRules) {
			t.Fatal(err)
		}
		c.submit(0, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: early.Encode()})
		c.killAll()
		c.renew()
		c.setRules(topic.Rules)
		c.startAll()
		c.keepsTopics(c.writeTopics(), 3)
	})
}

// agedTopics returns a cluster that has pruned the blocks of a history.
func agedTopics(t *testing.T, nodes int) (*cluster, *topicHistory) {
	c := newCluster(t, nodes)
	for i, old := range oldCluster(t, 0, 1, 2, 3).confs[:nodes] {
		c.confs[i].Epochs, c.confs[i].hooks.limits, c.confs[i].Retain, c.confs[i].PruneAnyway = old.Epochs, old.hooks.limits, old.Retain, true
	}
	c.startAll()
	h := c.writeTopics()
	last := c.nodes[0].Height()
	c.makeBlocks(2*retained, 0)
	for _, n := range c.nodes {
		eventually(t, "pruning", func() bool { return n.First() > last })
	}
	if first := c.provedTopic(0, "audit")[0]; !first.Pruned || first.Value != nil {
		t.Fatalf("%+v", first)
	}
	return c, h
}

func TestTopicsOfAnOldCluster(t *testing.T) {
	tier.Slow(t)
	index := func(c *cluster, node int) string { return filepath.Join(c.confs[node].Dir, "topics") }
	lying := func(lie func(*topics.Answer)) func(*cluster) {
		return func(c *cluster) {
			c.killAll()
			for _, liar := range []int{0, 1} { // one good copy is enough
				c.confs[liar].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
					data, err := honest()
					var a topics.Answer
					if kind != wire.AskTopics || codec.Unmarshal(data, &a) != nil || len(a.Records) < 3 {
						return data, err
					}
					lie(&a)
					return codec.Marshal(a), nil
				}
			}
			os.RemoveAll(index(c, 3))
			c.startAll()
		}
	}
	for name, harm := range map[string]func(*cluster){
		"a lost store": func(c *cluster) {
			c.kill(3)
			c.lose(3, nil)
			c.start(3)
			c.transferred(3)
		},
		"a peer turns a refusal into an entry": lying(func(a *topics.Answer) { a.Records[2][96] = 0 }),
		"a peer leaves out a record":           lying(func(a *topics.Answer) { a.Records = slices.Delete(a.Records, 2, 3) }),
		"a peer has no records, and a root that fits": lying(func(a *topics.Answer) {
			*a = topics.Answer{Proof: proof.TopicProof{Head: a.Proof.Head}}
			a.Proof.Head.Root = bft.Hash{}
		}),
		"changed bytes in the index": func(c *cluster) {
			c.kill(3)
			c.start(3) // moves LevelDB's journal into a table
			c.provedTopic(3, "audit")
			c.kill(3)
			tables, _ := filepath.Glob(filepath.Join(index(c, 3), "*.ldb"))
			data, _ := os.ReadFile(tables[0])
			for at := 0; at < len(data)/2; at += 100 {
				data[at] ^= 1
			}
			os.WriteFile(tables[0], data, 0o600)
			c.start(3)
		},
		"a new key": func(c *cluster) {
			c.killAll()
			c.renew()
			os.RemoveAll(index(c, 3))
			c.startAll()
		},
		"a confirmed backup": func(c *cluster) {
			backup := c.backup(3)
			c.kill(3)
			c.lose(3, backup)
			c.start(3)
			c.transferred(3)
		},
		"a backup whose peers keep no values": func(c *cluster) {
			backup := c.backup(3)
			c.killAll()
			for i := range 3 {
				c.confs[i].PruneCurrentValues = true
			}
			c.lose(3, backup)
			c.startAll()
			c.transferred(3)
		},
		"a forced restart from a backup": func(c *cluster) {
			backups := [][]byte{c.backup(0), c.backup(1), c.backup(2), c.backup(3)}
			c.appendEntry(0, c.entry(2, "audit", "dropped"))
			c.killAll()
			for i, backup := range backups {
				c.lose(i, backup)
			}
			c.acceptBackups()
			c.reopen()
			c.startAll()
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c, h := agedTopics(t, 4)
				harm(c)
				eventually(t, "node 3 is ready", func() bool { return c.status(3).Ready })
				if got := c.provedTopic(3, "audit"); len(got) != 2 || string(got[1].Value) != "if" {
					t.Errorf("the current value is gone: %+v", got)
				}
				c.keepsTopics(h, 3, 2)
				eventually(t, "nothing is left aside", func() bool {
					c.makeBlocks(1, 3)
					_, err := os.Stat(index(c, 3) + ".damaged")
					return err != nil
				})
			})
		})
	}
}

// All nodes prune the blocks of a registry. Then each is replaced as soon as the one before it is ready: two lose their stores, and
// two join with empty ones under a new key.
func TestARegistryKeepsItsValues(t *testing.T) {
	tier.Slow(t)
	const names = 10_000
	inBubble(t, func(t *testing.T) {
		c, _ := agedTopics(t, 4)
		entries := make([]*topic.Signed, names)
		for i := range entries {
			entries[i] = c.entry(1, fmt.Sprint("registry/", i), fmt.Sprint("value ", i))
		}
		for some := range slices.Chunk(entries, api.MaxEntries) {
			if _, err := c.nodes[0].AppendEntries(within(t), some); err != nil {
				t.Fatal(err)
			}
		}
		last := c.nodes[0].Height()
		c.makeBlocks(2*retained, 0)
		for _, n := range c.nodes {
			eventually(t, "pruning", func() bool { return n.First() > last })
		}
		for node := range c.nodes {
			if node == 2 {
				c.killAll()
				c.renew()
				c.lose(node, nil)
				c.startAll()
			} else {
				c.kill(node)
				c.lose(node, nil)
				c.start(node)
			}
			c.transferred(node)
			eventually(t, "a ready node", func() bool { return c.status(node).Ready })
		}
		// The last one has them from nodes that have all been replaced too.
		for _, e := range entries {
			page, err := c.nodes[3].Topics().Page(t.Context(), api.TopicQuery{Topic: e.Topic}, topics.Read{})
			if err != nil || page.Count != 1 || !bytes.Equal(page.Entries[0].Value, e.Value) || c.nodes[3].First() <= page.Entries[0].Block {
				t.Fatalf("%+v: %v", page, err)
			}
		}
	})
}

// All nodes have set their index aside at once, and one of them is gone for good.
func TestTopicsSurviveAFaultOfAllIndexes(t *testing.T) {
	tier.Slow(t)
	keepOne := func(c *cluster) {
		for _, conf := range c.confs[1:] {
			os.RemoveAll(filepath.Join(conf.Dir, "topics.damaged"))
		}
	}
	for name, harm := range map[string]func(*cluster){
		"all have their records":                   func(*cluster) {},
		"a new key":                                func(c *cluster) { c.renew() },
		"one has its records":                      keepOne,
		"one has its records, under a retired key": func(c *cluster) { keepOne(c); c.renew() },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c, h := agedTopics(t, 4)
				for i := range c.nodes {
					c.provedTopic(i, "audit")
				}
				c.makeBlocks(2*retained, 0) // so that the block of each head is pruned too
				c.killAll()
				for _, conf := range c.confs {
					if err := os.Rename(filepath.Join(conf.Dir, "topics"), filepath.Join(conf.Dir, "topics.damaged")); err != nil {
						t.Fatal(err)
					}
				}
				harm(c)
				for i := range 3 {
					c.start(i)
				}
				for i := range 3 {
					eventually(t, "a ready node", func() bool { return c.status(i).Ready })
				}
				c.keepsTopics(h, 2, 1, 0)
			})
		})
	}
}

// Nobody is left to ask. The node must not begin its topics anew, and must go on with plain values.
func TestLostTopicsAreNotInvented(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c, h := agedTopics(t, 1)
		c.kill(0)
		os.RemoveAll(filepath.Join(c.confs[0].Dir, "topics"))
		c.start(0)
		last := c.makeBlocks(2*retained, 0)
		if _, err := c.nodes[0].AppendEntries(within(t), h.entries[12:13]); !errors.Is(err, topics.ErrUnavailable) {
			t.Error(err)
		}
		if _, err := c.nodes[0].Topics().Page(within(t), api.TopicQuery{Topic: "audit"}, topics.Read{}); !errors.Is(err, topics.ErrUnavailable) {
			t.Error(err)
		}
		if err := c.nodes[0].Backup(new(bytes.Buffer)); !errors.Is(err, topics.ErrUnavailable) {
			t.Error("a backup without the topics: ", err)
		}
		if s := c.status(0); !s.Ready || s.Topics.Trouble == "" {
			t.Errorf("%+v", s.Topics)
		}
		eventually(t, "pruning", func() bool { return c.nodes[0].First() > last-retained-5 })
	})
}

// Operators replace the next node once this one is ready.
func TestReadinessWaitsForTopics(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, h := agedTopics(t, 4)
		c.killAll()
		var served atomic.Bool
		for i := range 3 {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
				switch {
				case kind != wire.AskTopics || i > 0 && served.Load():
					return honest()
				case i == 0:
					return codec.Marshal(topics.Answer{Lacks: true}), nil
				}
				return nil, errors.New("busy")
			}
		}
		c.lose(3, nil)
		c.startAll()
		c.transferred(3)
		c.makeBlocks(retained, 0)
		time.Sleep(time.Minute)
		if s := c.status(3); s.Ready || len(s.Unready) != 1 || !strings.HasPrefix(s.Unready[0], "topics") {
			t.Errorf("without its topics, the node is not ready because of %q", s.Unready)
		}
		if err := c.nodes[3].Backup(new(bytes.Buffer)); !errors.Is(err, topics.ErrUnavailable) {
			t.Error("a backup without the topics: ", err)
		}
		served.Store(true)
		eventually(t, "node 3 is ready", func() bool { return c.status(3).Ready })
		c.keepsTopics(h, 3)

		// If no node has them, there is nothing to wait for.
		c.killAll()
		for _, conf := range c.confs {
			os.RemoveAll(filepath.Join(conf.Dir, "topics"))
		}
		c.startAll()
		for i := range c.nodes {
			eventually(t, "ready for plain values", func() bool { s := c.status(i); return s.Ready && s.Topics.Trouble != "" })
		}
		c.kill(0)
		time.Sleep(time.Minute)
		if s := c.status(3); !s.Ready {
			t.Errorf("it waits for a peer that has said that it lacks the topics: %q", s.Unready)
		}
	})
}

// The index cannot be opened for a while, and no peer could make up for a pruned entry.
func TestPruningWaitsForTopics(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c, h := agedTopics(t, 1)
		c.kill(0)
		index := filepath.Join(c.confs[0].Dir, "topics")
		if err := errors.Join(os.Rename(index, index+".away"), os.WriteFile(index, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		c.start(0)
		c.submit(0, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: c.entry(2, "audit", "meanwhile").Encode()})
		height := c.nodes[0].Height()
		c.makeBlocks(2*retained, 0)
		time.Sleep(time.Minute)
		if first := c.nodes[0].First(); first > height {
			t.Fatalf("the log begins with block %d, and the topics need block %d", first, height)
		}
		if err := errors.Join(os.Remove(index), os.Rename(index+".away", index)); err != nil {
			t.Fatal(err)
		}
		h.count++
		c.keepsTopics(h, 0)
		eventually(t, "pruning", func() bool { c.makeBlocks(1, 0); return c.nodes[0].First() > height })
	})
}

func TestTheLastNodeProvesItsTopics(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		h := c.writeTopics()
		eventually(t, "a head", func() bool { return c.status(0).Topics.Signed >= h.receipts[len(h.receipts)-1].Block })
		last := c.makeBlocks(2, 0)
		c.killAll()
		c.start(0)
		checker := proof.TopicChecker{Key: c.key(), Query: api.TopicQuery{Topic: "audit"}}
		page, err := c.nodes[0].Topics().Page(within(t), checker.Query, topics.Read{Proof: true})
		if err = errors.Join(err, checker.Check(page)); err != nil || page.Count != 2 {
			t.Fatal(page, err)
		}
		if _, err := c.nodes[0].Topics().Page(within(t), checker.Query, topics.Read{Proof: true, Height: last}); !errors.Is(err, topics.ErrUnsigned) {
			t.Errorf("a proof up to a block that nobody has signed for: %v", err)
		}
	})
}

// topicCall is a conditional write, or a read if the value is empty. Its output is a [topicState]: what a read has seen, or
// the count in the receipt, with the value if it was appended.
type topicCall struct {
	value   string
	ifCount uint64
}

type topicState struct {
	count uint64
	last  string
}

var compareAndSet = porcupine.Model{
	Init: func() any { return topicState{} },
	Step: func(state, input, output any) (bool, any) {
		switch s, call := state.(topicState), input.(topicCall); {
		case call.value == "":
			return output == s, s
		case call.ifCount != s.count:
			return output == topicState{count: s.count}, s
		default:
			next := topicState{s.count + 1, call.value}
			return output == next, next
		}
	},
}

// topicsUnderPartitions has clients at the three correct nodes while links are cut. The fourth lies about its frontier, signs
// nonsense, and logs forged entries and copies of true ones.
func topicsUnderPartitions(t *testing.T, seed uint64) {
	s := newFreshScene(t, 4)
	var turn atomic.Uint64
	s.lies(3, func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
		switch kind {
		case wire.AskFrontier:
			return codec.Marshal([]replica.Frontier{{}, {}, {}, {Settled: math.MaxUint64}}[turn.Add(1)%4]), nil
		case wire.AskTopicsShare:
			return s.confs[3].CoinKey.Sign([]byte("nonsense")), nil
		}
		return honest()
	})
	var clock atomic.Int64
	var mu sync.Mutex
	histories := map[string][]porcupine.Operation{}
	record := func(kind string, in topicCall, call func() (topicState, error)) (topicState, error) {
		began := clock.Add(1)
		out, err := call()
		if ended := clock.Add(1); err == nil {
			mu.Lock()
			defer mu.Unlock()
			histories[kind] = append(histories[kind], porcupine.Operation{Input: in, Call: began, Output: out, Return: ended})
		}
		return out, err
	}
	running, stop := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	client := func(number, longestPause int, do func()) {
		dice := rand.New(rand.NewPCG(seed, uint64(number)))
		clients.Go(func() {
			for running.Err() == nil {
				do()
				time.Sleep(time.Duration(1+dice.IntN(10*longestPause)) * s.delay / 10)
			}
		})
	}
	for i, n := range s.nodes[:3] {
		seen, sent := uint64(0), 0
		client(3*i, 20, func() {
			sent++
			call := topicCall{fmt.Sprint(i, "/", sent), seen}
			e := s.signEntry(1, topic.Entry{Topic: "register", Value: []byte(call.value), IfCount: &call.ifCount})
			forged := append(slices.Clone(e.Encode()), '!')
			out, _ := record("writes", call, func() (topicState, error) {
				for _, payload := range [][]byte{forged, e.Encode()}[:1+sent%2] {
					_, _ = s.nodes[3].Mempool.Enqueue(time.Now(), batch.Value{ID: s.nodes[3].Mempool.NewID(), Payload: payload})
				}
				r := s.appendEntry(i, e)
				if r.Outcome != api.EntryAppended {
					call.value = ""
				}
				return topicState{r.Count, call.value}, nil
			})
			seen = out.count
		})
		read := func(ctx context.Context, r topics.Read) (topicState, error) {
			page, err := n.Topics().Page(ctx, api.TopicQuery{Topic: "register", Last: 1}, r)
			if len(page.Entries) == 0 {
				return topicState{}, err
			}
			return topicState{page.Count, string(page.Entries[0].Value)}, err
		}
		reads := 0
		client(3*i+1, 3, func() {
			_, _ = record("fresh", topicCall{}, func() (topicState, error) {
				ctx, cancel := context.WithTimeout(running, 30*s.delay)
				defer cancel()
				height, err := n.Fresh(ctx)
				if reads++; err != nil {
					return topicState{}, err
				}
				return read(ctx, topics.Read{Height: height, Proof: reads%8 == 0})
			})
		})
		client(3*i+2, 8, func() {
			_, _ = record("plain", topicCall{}, func() (topicState, error) { return read(running, topics.Read{}) })
		})
	}
	dice := rand.New(rand.NewPCG(seed, math.MaxUint64))
	for range 24 {
		alone := dice.IntN(3)
		s.network.Partition([]func(from, to int) bool{
			nil,
			func(from, to int) bool { return (from == alone) != (to == alone) },
			func(from, to int) bool { return (from == alone) != (to == alone) && from != 3 && to != 3 },
			func(from, to int) bool { return to == alone && from != 3 },
			nil,
		}[dice.IntN(5)])
		time.Sleep(time.Duration(5+dice.IntN(40)) * s.delay)
	}
	s.network.Partition(nil)
	stop()
	clients.Wait()
	s.rest()
	writes, entries := histories["writes"], s.provedTopic(0, "register")
	t.Logf("%d writes, of which %d count, and %d fresh reads", len(writes), len(entries), len(histories["fresh"]))
	if len(entries) < 5 || len(entries) == len(writes) || len(histories["fresh"]) < 50 {
		t.Error("the history shows too little")
	}
	if !porcupine.CheckOperations(compareAndSet, slices.Concat(writes, histories["fresh"])) {
		t.Error("conditional writes and fresh reads are not linearizable")
	}
	if porcupine.CheckOperations(compareAndSet, slices.Concat(writes, histories["plain"])) {
		t.Error("plain reads are linearizable too, so the history shows nothing")
	}
	for node := 1; node < 3; node++ {
		if !reflect.DeepEqual(s.provedTopic(node, "register"), entries) {
			t.Errorf("node %d has other entries", node)
		}
	}
}

func TestTopicsAreLinearizable(t *testing.T) {
	tier.Slow(t)
	first, end := tier.Seed(t, 1), time.Now().Add(tier.Hunt(t))
	for seed := first; !t.Failed() && (seed < first+2 || time.Now().Before(end)); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			inBubble(t, func(t *testing.T) { topicsUnderPartitions(t, seed) })
		})
	}
}
