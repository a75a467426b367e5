package faults

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/protocol/topictree"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/topic"
)

// namesAndTokens checks what members have had since c2a98e9. Node 3 requires tokens, and node 0 has issued them.
func (s *stored) namesAndTokens() {
	s.t.Helper()
	if names := s.m.status(2).Names; !slices.Equal(names, []string{"alice", "bob", "carol", "dave"}) {
		s.t.Errorf("the members are named %q", names)
	}
	read := func(file string) error {
		c, err := client.New(client.Config{URL: s.url(3), Token: strings.TrimSpace(string(s.read(file)))})
		s.must(err)
		defer c.Close()
		_, err = c.Topic(within(s.t), "audit")
		return err
	}
	s.m.poll("a read with a member token", func() error { return read("member-token") })
	if err := read("revoked-token"); !hasHTTPStatus(err, http.StatusUnauthorized) || !strings.Contains(err.Error(), "revoked") {
		s.t.Errorf("a revoked token gets %v", err)
	}
}

func hasHTTPStatus(err error, status int) bool {
	refused, ok := errors.AsType[*client.Error](err)
	return ok && refused.Status == status
}

// topicGoesOn checks the saved proofs of a topic with an entry from each era. It adds one, and has all nodes prove them.
func (s *stored) topicGoesOn() {
	s.t.Helper()
	for era := 1; era <= s.eras; era++ {
		command(s.t, "verify", "--topic", "audit", "--key", filepath.Join(s.said, "cluster1.toml"), "--proof", filepath.Join(s.said, fmt.Sprintf("topic%d.json", era)))
	}
	command(s.t, "submit", "--api", s.url(0), "--topic", "audit", "--sign", filepath.Join(s.dir, "writer"), fmt.Sprint("entry ", s.eras+1))
	for i := range s.m.nodes {
		conf := client.Config{URL: s.url(i), Key: s.key(1)}
		if i == 3 {
			conf.Token = s.token()
		}
		c, err := client.New(conf)
		s.must(err)
		entries := s.entries(c, "audit", s.eras+1)
		if c.Close(); entries[0].Pruned != (i == 3) {
			s.t.Errorf("only node 3 prunes, and node %d has %+v", i, entries[0])
		}
		for _, e := range entries {
			if !e.Pruned && string(e.Value) != fmt.Sprint("entry ", e.Number) {
				s.t.Errorf("node %d has %q as entry %d", i, e.Value, e.Number)
			}
		}
	}
}

// entries waits until a node has exactly so many entries of a topic.
func (s *stored) entries(c *client.Client, name string, count int) []api.TopicEntry {
	s.t.Helper()
	var page api.TopicPage
	s.m.poll("the topic "+name, func() (err error) {
		if page, err = c.TopicPage(within(s.t), api.TopicQuery{Topic: name}); err == nil && len(page.Entries) != count {
			err = fmt.Errorf("it has %d entries, not %d", len(page.Entries), count)
		}
		return err
	})
	if len(page.Proof) == 0 {
		s.t.Errorf("the topic %s has no proof", name)
	}
	return page.Entries
}

// Release 0.4.0 has destroyed the index of topics at all nodes of a cluster that prunes. The upgrade alone brings every topic
// back, if one node has the records. scripts/golden-c2a98e9 makes the files, and describes their stages.
func TestTopicsThatAReleaseLost(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, c := range []struct {
		name, stage string
		running     int // the first so many nodes
		emptied     int // the first so many have no records
	}{
		{"damaged and in use", "damaged", 4, 0},
		{"set aside", "aside", 4, 0},
		{"one node never starts", "aside", 3, 0},
		{"one node has the records", "aside", 4, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			l := unpackLost(t, c.stage)
			for _, d := range l.m.nodes[:c.emptied] {
				l.must(os.RemoveAll(filepath.Join(d.home, home.DataDir, asideDir)))
			}
			l.m.nodes = l.m.nodes[:c.running]
			l.m.startAll()
			l.m.ready(l.m.all()...)
			if c.stage != "damaged" { // there a read would warn one node, before an entry meets the damage at all of them
				l.provesTopics(0)
			}
			l.appendsToAll()
			l.keepsReceipts()
			for i := range l.m.nodes {
				l.provesTopics(i)
			}
			if c.stage == "damaged" {
				l.followerGoesOn()
			}
			l.m.noFaults()
		})
	}
}

// Release 0.4.0 went on pruning without its topics, so an entry is in no block and has no record. The nodes do not guess what
// those blocks had. They say so, keep their records, and take plain values.
func TestTopicsThatAReleasePrunedPast(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	l := unpackLost(t, "pruned")
	l.m.startAll()
	l.m.ready(l.m.all()...)
	l.m.submit(0, "a plain value")
	if page, err := l.m.nodes[0].client.TopicPage(within(t), api.TopicQuery{Topic: "audit"}); !hasHTTPStatus(err, http.StatusServiceUnavailable) {
		t.Errorf("a read gets %+v, %v", page, err)
	}
	for i := range l.m.nodes {
		l.m.poll("a status that gives the cause", func() error {
			if trouble := l.m.status(i).Topics.Trouble; !strings.Contains(trouble, "cannot be fetched") {
				return fmt.Errorf("node %d says %q", i, trouble)
			}
			return nil
		})
	}
	l.m.kill(l.m.all()...)
	for _, d := range l.m.nodes {
		l.lacksLiveNode(filepath.Join(d.home, home.DataDir, asideDir)) // so it is still there
	}
}

// asideDir is where release 0.4.0 has put an index that it found damaged.
const asideDir = "topics.damaged"

// lost is a cluster whose topics release 0.4.0 has damaged.
type lost struct {
	*stored
	sent     []*topic.Signed
	receipts []api.TopicReceipt    // that the release gave them
	topics   map[string][]bft.Hash // the digests of their entries
}

func unpackLost(t *testing.T, stage string) *lost {
	t.Helper()
	s := &stored{t: t, said: "../../testdata/releases/c2a98e9", dir: t.TempDir(), first: nettest.FreePorts(t, storedPorts)}
	s.must(lookAtSources())
	s.unpack(filepath.Join(s.said, "lost-topics.tar.zst"))
	s.m = &members{cluster: clusterIn(t, filepath.Join(s.dir, stage), 4, s.first)}
	l := &lost{stored: s, topics: map[string][]bft.Hash{}}
	for line := range bytes.Lines(s.read("lost-entries.json")) {
		var was struct {
			Entry   []byte
			Receipt api.TopicReceipt
		}
		s.must(json.Unmarshal(line, &was))
		e, err := topic.Parse(was.Entry)
		s.must(err)
		// The pending entry has met the damage. Only in one stage does the log have it.
		pending := was.Receipt.Outcome == api.EntryPending
		if was.Receipt.Outcome == api.EntryAppended || pending && stage == "aside" {
			l.topics[e.Topic] = append(l.topics[e.Topic], e.Digest())
		}
		if !pending {
			l.sent, l.receipts = append(l.sent, e), append(l.receipts, was.Receipt)
		}
	}
	for _, d := range s.m.nodes {
		index, absent := asideDir, topicsDir
		if stage == "damaged" {
			index, absent = absent, index
		}
		if _, err := os.Stat(filepath.Join(d.home, home.DataDir, absent)); !errors.Is(err, fs.ErrNotExist) {
			t.Fatalf("%s has %s: %v", d.home, absent, err)
		}
		l.lacksLiveNode(filepath.Join(d.home, home.DataDir, index))
	}
	return l
}

// lacksLiveNode checks that some topic cannot be reached from the last root of an index. It reads a copy, in the format of 0.4.0.
func (l *lost) lacksLiveNode(index string) {
	l.t.Helper()
	dir := l.t.TempDir()
	l.must(os.CopyFS(dir, os.DirFS(index)))
	db, err := leveldb.OpenFile(dir, nil)
	l.must(err)
	defer db.Close()
	versions := db.NewIterator(util.BytesPrefix([]byte("v")), nil)
	defer versions.Release()
	if !versions.Last() {
		l.t.Fatalf("%s is empty", index)
	}
	root, missing := bft.Hash(versions.Value()[16:]), 0 // after the block and the number of records
	for name := range l.topics {
		_, err := topictree.Lookup(root, topictree.Entries(name), func(hash bft.Hash) ([]byte, error) {
			return db.Get(append([]byte("m"), hash[:]...), nil)
		})
		if errors.Is(err, leveldb.ErrNotFound) {
			missing++
		}
	}
	if missing == 0 || missing == len(l.topics) {
		l.t.Fatalf("%s lacks %d of %d topics", index, missing, len(l.topics))
	}
}

// verifying returns a client that checks proofs.
func (l *lost) verifying(port int) *client.Client {
	l.t.Helper()
	c, err := client.New(client.Config{URL: l.url(port), Key: l.m.roster(0).Group.PublicKey()})
	l.must(err)
	l.t.Cleanup(func() { c.Close() })
	return c
}

// provesTopics reads all topics at a daemon. Each begins with a pruned entry, so none can have come from the blocks.
func (l *lost) provesTopics(port int) {
	l.t.Helper()
	c := l.verifying(port)
	for name, want := range l.topics {
		got := l.entries(c, name, len(want))
		if !got[0].Pruned || !slices.EqualFunc(got, want, func(e api.TopicEntry, digest bft.Hash) bool { return e.Digest == digest }) {
			l.t.Errorf("daemon %d has %+v in %s, and the digests were %v", port, got, name, want)
		}
	}
	var names []string
	for listed, err := range c.Topics(within(l.t), "") {
		l.must(err)
		names = append(names, listed.Name)
	}
	if !slices.Equal(names, slices.Sorted(maps.Keys(l.topics))) {
		l.t.Errorf("daemon %d lists %q", port, names)
	}
}

// keepsReceipts repeats the release's entries. One was refused, and its writer has been allowed since.
func (l *lost) keepsReceipts() {
	l.t.Helper()
	got, err := l.verifying(0).AppendSigned(within(l.t), l.sent...)
	if err != nil || !slices.Equal(got, l.receipts) {
		l.t.Errorf("the receipts were %+v, and are %+v: %v", l.receipts, got, err)
	}
}

// appendsToAll gives each topic a new entry.
func (l *lost) appendsToAll() {
	l.t.Helper()
	owner, cluster := ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%32d", 0)), l.m.roster(0).Cluster // as in the script
	var entries []*topic.Signed
	for name, digests := range l.topics {
		e, err := topic.Sign(owner, topic.Entry{Cluster: cluster, Topic: name, Value: []byte("upgraded"), IfCount: new(uint64(len(digests)))})
		l.must(err)
		entries, l.topics[name] = append(entries, e), append(digests, e.Digest())
	}
	var receipts []api.TopicReceipt
	c := l.verifying(0)
	l.m.poll("receipts for new entries", func() (err error) {
		receipts, err = c.AppendSigned(within(l.t), entries...)
		return err
	})
	for _, r := range receipts {
		l.must(r.Err())
	}
}

// followerGoesOn starts the follower that has pruned headers. It has missed the names, and gets them from a node.
func (l *lost) followerGoesOn() {
	l.t.Helper()
	d := l.follower("copy", copyPort, 0)
	d.host[slices.Index(d.host, "--key")+1] = filepath.Join(l.m.nodes[0].home, home.ClusterFile)
	c := l.beside(d)
	c.start(0)
	c.ready(0)
	if _, err := d.client.Block(within(l.t), 2); !hasHTTPStatus(err, http.StatusGone) || len(c.status(0).HeaderGaps) == 0 {
		l.t.Errorf("the follower has pruned no header: %v", err)
	}
	l.provesTopics(copyPort)
}
