package clients

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"abad/api"
	"abad/internal/testing/testnet"
)

// These cases check docs/topics.md, "What a reader accepts".

// recorder is a node that shows true answers of the past, once it replays.
type recorder struct {
	replays atomic.Bool
	answers sync.Map // by question
}

func (rec *recorder) fault(w http.ResponseWriter, r *http.Request, node http.Handler) {
	query := r.URL.Query()
	for _, name := range []string{"height", "wait", "fresh", "after"} {
		query.Del(name)
	}
	question := r.URL.Path + "?" + query.Encode()
	old, known := rec.answers.Load(question)
	if !known || !rec.replays.Load() {
		answer := truth(r, node)
		if w.Header().Set("Content-Type", "application/json"); answer.Code == http.StatusOK && !known {
			rec.answers.Store(question, answer.Body.Bytes())
		}
		w.WriteHeader(answer.Code)
		w.Write(answer.Body.Bytes())
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Write(old.([]byte))
}

// level waits until all nodes have a block, so that f+1 of any three report it.
func (c *cluster) level(t *testing.T, block uint64) {
	t.Helper()
	c.await(t, "the block at all nodes", func(s api.Status) bool { return s.Ready && s.Height >= block })
}

// fill adds at least so many blocks.
func (c *cluster) fill(t *testing.T, blocks int) {
	reference := c.reference(t, 0)
	for range blocks {
		_, err := reference.Submit(t.Context(), []byte("filler"))
		must(t, err)
	}
}

// newInstance returns a client that has no history, and begins with its first address.
func newInstance(client object) object {
	return with(client, "timeout", patience.Seconds()-float64(instances.Add(1))/1000)
}

var instances atomic.Int64

func replayingNode(t *testing.T, c *cluster, d *driver) {
	name, owner, rec := ownTopic(t), newWriter(t, ""), new(recorder)
	replayer, topic, prefix := c.faulty(t, 0, only("GET /v1/topics", rec.fault)), object{"topic": name}, object{"prefix": name}
	for op, args := range map[string]object{"entries": topic, "last": topic, "policy": topic, "topics": prefix} {
		d.call(with(at(replayer), "key", c.key), op, args).is(t)
	}
	rec.replays.Store(true)
	c.level(t, d.call(c.all(), "append", object{"topic": name, "value": []byte("one"), "signer": owner.private}).ok(t).Block)
	d.call(with(at(replayer), "key", c.key), "last", topic).is(t) // the proof of absence is a true one

	for _, key := range []string{"", c.key} {
		reader := func() object {
			if key == "" {
				return newInstance(c.after(replayer))
			}
			return newInstance(with(c.after(replayer), "key", key))
		}
		d.call(reader(), "entries", topic).is(t, "one")
		d.call(reader(), "entries", object{"topic": name, "follow": true, "take": 1}).is(t, "one")
		d.call(reader(), "last", topic).is(t, "one")
		if policy := d.call(reader(), "policy", topic).ok(t); policy.Version != 1 {
			t.Errorf("the policy is %+v", policy)
		}
		if list := d.call(reader(), "topics", prefix); list.err != nil || len(list.items) != 1 {
			t.Errorf("the list is %+v, %+v", list.items, list.err)
		}
	}
}

// clientHistory has nodes whose plain statuses are of the past, so that only the client knows better.
func clientHistory(t *testing.T, c *cluster, d *driver) {
	name, owner, rec := ownTopic(t), newWriter(t, ""), new(recorder)
	topic := object{"topic": name}
	write := func(client object, value string) result {
		return d.call(client, "append", object{"topic": name, "value": []byte(value), "signer": owner.private}).ok(t)
	}
	past := write(c.all(), "old").Block
	c.level(t, past)
	lagging := func(node int, pages fault) string {
		return c.faulty(t, node, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
			if r.URL.Path == "/v1/status" && !r.URL.Query().Has("fresh") {
				edits(func(s object) { s["height"] = past })(w, r, node)
			} else {
				only("GET /v1/topics/", pages)(w, r, node)
			}
		})
	}
	honest := func(w http.ResponseWriter, r *http.Request, node http.Handler) { node.ServeHTTP(w, r) }
	urls := []string{lagging(0, rec.fault), lagging(1, honest), lagging(2, honest), lagging(3, honest)}
	reader, writer := newInstance(with(at(urls...), "key", c.key)), newInstance(with(at(urls...), "key", c.key))
	d.call(with(at(urls[0]), "key", c.key), "last", topic).is(t, "old")

	c.level(t, write(writer, "new").Block)
	d.call(reader, "last", topic).is(t, "new")
	rec.replays.Store(true)
	d.call(reader, "last", topic).is(t, "new") // it has seen that page
	d.call(writer, "last", topic).is(t, "new") // it has that receipt

	// The search for a pruned value does not go back to an earlier entry.
	prunes := edits(func(page object) {
		for _, e := range page["entries"].([]any) {
			e.(object)["pruned"], e.(object)["header"], e.(object)["value"], e.(object)["signature"] = true, nil, nil, nil
		}
	})
	searcher := with(at(lagging(1, prunes), lagging(2, prunes), lagging(3, prunes), urls[0]), "key", c.key)
	if e := d.call(searcher, "last", topic).ok(t); !e.Pruned || e.Number != 2 || e.Value != nil {
		t.Errorf("the last entry is %+v", e)
	}
}

// boastingNode shows that one node cannot make a client demand a block that does not exist.
func boastingNode(t *testing.T, c *cluster, d *driver) {
	block := regexp.MustCompile(`"block":\d+`)
	boaster := c.faulty(t, 0, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if r.Method == http.MethodPost {
			w.Header().Set("Content-Type", "application/json")
			w.Write(block.ReplaceAll(truth(r, node).Body.Bytes(), []byte(`"block":1000000000`)))
		} else {
			node.ServeHTTP(w, r)
		}
	})
	c.fill(t, 1)
	client, topic := c.after(boaster), object{"topic": ownTopic(t)}
	if r := d.call(client, "append", object{"topic": ownTopic(t), "value": []byte("one")}).ok(t); r.Block != 1000000000 {
		t.Logf("the first node was passed over: %+v", r)
	}
	last := d.call(client, "last", topic)
	last.is(t, "one")
	c.level(t, last.ok(t).Block) // the next clients have no receipt

	for _, lie := range []object{{"height": 1000000000}, {"era": 2, "ended": []string{"1:" + strings.Repeat("ab", 32)}}} {
		liar := c.faulty(t, 0, only("/v1/status", edits(func(s object) {
			for name, value := range lie {
				s[name] = value
			}
		})))
		d.call(at(liar, c.urls[1], c.urls[2], dead(t)), "last", topic).is(t, "one") // it cannot do without the liar's status
	}
}

func ownersAndNames(t *testing.T, c *cluster, d *driver) {
	name, owner, guest, heir := ownTopic(t), newWriter(t, ""), newWriter(t, ""), newWriter(t, "")
	d.call(c.all(), "policy", object{"topic": name}).is(t)
	d.call(c.all(), "set_writers", object{"topic": name, "signer": owner.private, "writers": []string{guest.public}}).ok(t)
	d.call(c.all(), "transfer", object{"topic": name, "signer": guest.private, "owner": guest.public}).fails(t, "Refused not_allowed")
	d.call(c.all(), "transfer", object{"topic": name, "signer": owner.private, "owner": heir.public}).ok(t)
	p := d.call(c.all(), "policy", object{"topic": name}).ok(t)
	if p.Version != 2 || !strings.HasPrefix(heir.public, p.Owner+" ") || len(p.Writers) != 1 || !strings.HasPrefix(guest.public, p.Writers[0]+" ") {
		t.Errorf("after the transfer the policy is %+v", p)
	}
	d.call(c.all(), "append", object{"topic": name, "value": []byte("late"), "signer": owner.private}).fails(t, "Refused not_allowed")
	for _, more := range []string{"/b", "/a", "0"} {
		d.call(c.all(), "append", object{"topic": name + more, "value": []byte("one")}).ok(t)
	}
	list := d.call(c.all(), "topics", object{"prefix": name + "/"})
	if list.ok(t); len(list.items) != 2 || list.items[0].Name != name+"/a" || list.items[1].Name != name+"/b" || list.items[1].Count != 1 {
		t.Errorf("the names are %+v", list.items)
	}
}

func busyProxy(t *testing.T, c *cluster, d *driver) {
	page := func(w http.ResponseWriter, r *http.Request, status int) {
		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Connection", "close") // the body is not read
		w.WriteHeader(status)
		fmt.Fprint(w, "<html>sorry</html>")
	}
	topic := object{"topic": ownTopic(t)}
	c.level(t, d.call(c.all(), "append", object{"topic": ownTopic(t), "value": []byte("one")}).ok(t).Block)
	for _, status := range []int{429, 502, 503, 504} {
		busyOnce := func() object {
			var refused sync.Map
			return at(c.faulty(t, 1, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
				if _, before := refused.LoadOrStore(r.Method+r.URL.Path, true); before {
					node.ServeHTTP(w, r)
				} else {
					page(w, r, status)
				}
			}))
		}
		d.call(busyOnce(), "last", topic).is(t, "one")
		d.call(busyOnce(), "entries", object{"topic": ownTopic(t), "follow": true, "take": 1}).is(t, "one")
		d.call(busyOnce(), "append", object{"topic": fmt.Sprint(ownTopic(t), status), "value": []byte("one")}).ok(t)
	}
	for _, status := range []int{403, 502} {
		proxy := c.faulty(t, 1, func(w http.ResponseWriter, r *http.Request, _ http.Handler) { page(w, r, status) })
		if o := d.call(brief(at(proxy)), "last", topic); o.err == nil || !strings.Contains(o.err.Message, "proxy") {
			t.Errorf("the status %d is reported as %+v", status, o.err)
		}
	}
}

// following is readers of one topic: in each library, for each way to name the cluster.
type following struct {
	topic   string
	owner   writer
	writer  *driver
	closed  atomic.Bool // the gate
	replied []func() int
	ends    map[string]func() outcome
}

// startReaders writes the first entry of a topic, and follows it for three.
func startReaders(t *testing.T, c *cluster, drivers []*driver, topic string) *following {
	f := &following{topic: topic, owner: newWriter(t, ""), writer: drivers[0], ends: map[string]func() outcome{}}
	f.write(t, c, "kept")
	// Behind the gate, readers miss the time in which the topic is shorter than they know it.
	gate := func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if f.closed.Load() {
			panic(http.ErrAbortHandler)
		}
		node.ServeHTTP(w, r)
	}
	gated := c.allFaulty(t, gate)
	older := c.faulty(t, 1, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		gate(w, r, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			only("GET /v1/topics/", edits(func(page object) { delete(page, "era") }))(w, r, node) // as in release 0.4.0
		}))
	})
	f.follow(t, drivers, map[string]object{
		"cluster.toml": c.all(), "one address": at(c.urls[1]), "gates": at(gated...), "one gate": at(gated[1]),
		"one gate and the key": with(at(gated[1]), "key", c.key), "an older node": at(older),
	})
	return f
}

func (f *following) follow(t *testing.T, drivers []*driver, clients map[string]object) {
	for _, d := range drivers {
		for name, client := range clients {
			replied, end := d.watch(client, "entries", object{"topic": f.topic, "follow": true, "take": 3})
			f.replied, f.ends[d.name+" with "+name] = append(f.replied, replied), end
		}
	}
	f.await(t, 1)
}

func (f *following) write(t *testing.T, c *cluster, value string) result {
	t.Helper()
	return f.writer.call(c.all(), "append", object{"topic": f.topic, "value": []byte(value), "signer": f.owner.private}).ok(t)
}

func (f *following) await(t *testing.T, items int) {
	t.Helper()
	testnet.Eventually(t, "the readers of "+f.topic, func() bool {
		return !slices.ContainsFunc(f.replied, func(replied func() int) bool { return replied() < items })
	})
}

// forcedRestart drops an entry that some readers have, but none of the survivors' topic.
func forcedRestart(t *testing.T, c *cluster, drivers []*driver, survivors *following) {
	losers, dir := startReaders(t, c, drivers, "losers"), t.TempDir()
	c.level(t, losers.writer.call(c.all(), "last", object{"topic": losers.topic}).ok(t).Block)
	for node, url := range c.urls {
		c.run(t, "backup", "--api", url, filepath.Join(dir, fmt.Sprint(node)))
	}
	c.fill(t, 20) // so that the dropped page is of a higher block than the new log
	c.level(t, losers.write(t, c, "dropped").Block)
	losers.await(t, 2)
	rec, topic := new(recorder), object{"topic": losers.topic}
	replayer := c.faulty(t, 0, only("GET /v1/topics/", rec.fault))
	veteran := newInstance(with(at(c.urls...), "key", c.key))
	each(t, drivers, func(t *testing.T, d *driver) {
		d.call(with(at(replayer), "key", c.key), "last", topic).is(t, "dropped")
		d.call(veteran, "last", topic).is(t, "dropped")
	})
	rec.replays.Store(true)

	survivors.follow(t, drivers, map[string]object{"a page of a dropped block": c.all(), "such a page from one address": at(c.urls[1])})

	losers.closed.Store(true)
	c.restartFrom(t, dir)
	check := func(want string) {
		each(t, drivers, func(t *testing.T, d *driver) {
			d.call(veteran, "last", topic).is(t, want)
			for _, fresh := range []bool{false, true} {
				d.call(newInstance(with(c.after(replayer), "key", c.key)), "last", object{"topic": losers.topic, "fresh": fresh}).is(t, want)
			}
		})
	}
	check("kept") // the new era has no block yet
	c.level(t, losers.write(t, c, "second").Block)
	check("second")
	c.fill(t, 30) // so that the next entry seems to follow the dropped one
	c.level(t, losers.write(t, c, "third").Block)
	check("third")
	losers.closed.Store(false)

	survivors.write(t, c, "second")
	survivors.write(t, c, "third")
	for name, end := range survivors.ends {
		t.Run(name+" goes on", func(t *testing.T) { end().is(t, "kept", "second", "third") })
	}
	for name, end := range losers.ends {
		t.Run(name+" stops", func(t *testing.T) {
			o := end()
			if o.err == nil || len(o.items) != 2 {
				t.Fatalf("it has read %d entries, and ends with %+v", len(o.items), o.err)
			}
			o.err.says(t, "forced restart")
		})
	}
}

// restartFrom restores each node from the backup with its number, and reopens the log.
func (c *cluster) restartFrom(t *testing.T, dir string) {
	restart := func(meanwhile func(node int, home string)) {
		for _, p := range c.processes {
			must(t, p.Stop())
		}
		for node, home := range c.homes {
			meanwhile(node, home)
		}
		for node := range c.homes {
			c.start(node)
		}
	}
	restart(func(node int, home string) {
		must(t, os.RemoveAll(filepath.Join(home, "data")))
		c.run(t, "restore", "--home", home, filepath.Join(dir, fmt.Sprint(node)))
	})
	var flags []byte
	testnet.Eventually(t, "the block to go on from", func() bool {
		said, _ := exec.Command(c.program, "reopen", "--cluster", strings.Join(c.urls, ",")).Output()
		flags = regexp.MustCompile(`--after.*`).Find(said)
		return flags != nil
	})
	restart(func(_ int, home string) {
		c.run(t, append([]string{"reopen", "--home", home}, strings.Fields(string(flags))...)...)
	})
	c.await(t, "the reopened log", func(s api.Status) bool { return s.Ready })
}
