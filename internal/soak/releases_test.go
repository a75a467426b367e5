package soak

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"abad/api"
	"abad/app"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/home"
	"abad/net/nettest"
	"abad/proof"
	old "abad/testdata/releases/112e69c"
)

// What users stored with a release opens whole in every later one: the homes of a cluster, also of a node that
// was killed and of one that has pruned its log, a backup, a follower, and the state of an application. It
// says what it said, and goes on. .ci/golden makes what is in testdata/releases.
func TestWhatReleasesStored(t *testing.T) {
	archives, err := filepath.Glob("../../testdata/releases/*/homes.tar.zst")
	if err != nil || len(archives) == 0 {
		t.Fatalf("there are no releases: %v", err)
	}
	for _, archive := range archives {
		release := filepath.Base(filepath.Dir(archive))
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			t.Cleanup(func() {
				if t.Failed() {
					t.Logf("BROKEN PROMISE: what users stored with release %s opens whole, and goes on", release)
				}
			})
			if err := lookAtSources(); err != nil {
				t.Fatal(err)
			}
			s := &stored{t: t, said: filepath.Dir(archive), dir: t.TempDir(), first: nettest.FreePorts(t, 6)}
			s.unpack(archive)
			s.m = &members{cluster: clusterIn(t, s.dir, 4, s.first)}
			s.proofs()
			s.backup()
			s.nodes()
			s.goesOn()
		})
	}
}

// stored is what users of a release stored.
type stored struct {
	t     *testing.T
	said  string // directory with what the program of the release said
	dir   string // of the homes
	first int    // port of node 0; the follower and the application's hosts have the fifth and the sixth
	m     *members
}

func (s *stored) read(name string) []byte {
	s.t.Helper()
	data, err := os.ReadFile(filepath.Join(s.said, name))
	if err != nil {
		s.t.Fatal(err)
	}
	return data
}

// unpack unpacks the homes, and gives them other ports.
func (s *stored) unpack(archive string) {
	s.t.Helper()
	const first = 27400 // as in .ci/golden
	var ports []string
	for i := range 6 {
		ports = append(ports, fmt.Sprint("127.0.0.1:", first+i), fmt.Sprint("127.0.0.1:", s.first+i))
	}
	fail := func(err error) {
		if err != nil {
			s.t.Fatalf("%s: %v", archive, err)
		}
	}
	f, err := os.Open(archive)
	fail(err)
	defer f.Close()
	packed, err := zstd.NewReader(f)
	fail(err)
	defer packed.Close()
	for in := tar.NewReader(packed); ; {
		h, err := in.Next()
		if err == io.EOF {
			return
		}
		fail(err)
		path := filepath.Join(s.dir, h.Name)
		if h.FileInfo().IsDir() {
			fail(os.MkdirAll(path, 0o700))
			continue
		}
		out, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
		fail(err)
		piece, zeros := make([]byte, 64<<10), make([]byte, 64<<10)
		for at := int64(0); at < h.Size; at += int64(len(piece)) {
			n, err := io.ReadFull(in, piece[:min(int64(len(piece)), h.Size-at)])
			fail(err)
			data := piece[:n]
			if filepath.Ext(path) == ".toml" {
				data = []byte(strings.NewReplacer(ports...).Replace(string(data)))
			}
			if !bytes.Equal(data, zeros[:n]) { // badger makes large files beforehand
				_, err = out.WriteAt(data, at)
				fail(err)
			}
		}
		fail(out.Truncate(h.Size))
		fail(out.Close())
	}
}

// key returns the public key of an era.
func (s *stored) key(era int) *coin.PublicKey {
	s.t.Helper()
	name := fmt.Sprintf("cluster%d.toml", era)
	r, err := home.ParseRoster(name, s.read(name))
	if err != nil {
		s.t.Fatal(err)
	}
	return r.Group.PublicKey()
}

// proofs checks the proofs of both eras, with the key of their time.
func (s *stored) proofs() {
	s.t.Helper()
	for era := 1; era <= 2; era++ {
		key, count := s.key(era), 0
		for line := range bytes.Lines(s.read(fmt.Sprintf("proofs%d.json", era))) {
			var p api.Proof
			if err := json.Unmarshal(line, &p); err != nil {
				s.t.Fatal(err)
			}
			if err := proof.CheckValue(key, p); err != nil {
				s.t.Errorf("the proof of %q in era %d: %v", p.Value, era, err)
			}
			if err := old.Check(key, line); err != nil {
				s.t.Errorf("the old reader and the proof of %q in era %d: %v", p.Value, era, err)
			}
			count++
		}
		var a api.Attestation
		err := json.Unmarshal(s.read(fmt.Sprintf("attestation%d.json", era)), &a)
		if err == nil {
			err = proof.CheckAttestation(key, a)
		}
		if err != nil || count < 2 {
			s.t.Errorf("era %d has %d proofs, and an attestation: %v", era, count, err)
		}
	}
}

func (s *stored) url(i int) string { return fmt.Sprint("http://127.0.0.1:", s.first+i) }

// says checks what a node prints. In JSON, later releases may add fields.
func (s *stored) says(i int, file string, args ...string) {
	s.t.Helper()
	var got []byte
	args = append(args, "--api", s.url(i))
	if i == 3 {
		args = append(args, "--token", s.token())
	}
	s.m.poll("an answer of "+s.url(i), func() (err error) { // it may have just been started
		got, err = exec.Command(program, args...).Output()
		return err
	})
	want := s.read(file)
	same := bytes.Equal(got, want)
	if filepath.Ext(file) == ".json" {
		same = holds(documents(s.t, want), documents(s.t, got))
	}
	if !same {
		s.t.Errorf("abad %s printed:\n%s\nand now:\n%s", strings.Join(args, " "), want, got)
	}
}

func (s *stored) token() string { return strings.TrimSpace(string(s.read("token"))) }

func documents(t *testing.T, data []byte) (list []any) {
	t.Helper()
	for line := range bytes.Lines(data) {
		var document any
		if err := json.Unmarshal(line, &document); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		list = append(list, document)
	}
	return list
}

// holds reports whether a document has everything that an older one had.
func holds(old, now any) bool {
	switch old := old.(type) {
	case map[string]any:
		fields, ok := now.(map[string]any)
		for name, value := range old {
			ok = ok && holds(value, fields[name])
		}
		return ok
	case []any:
		list, ok := now.([]any)
		return ok && slices.EqualFunc(old, list, holds)
	}
	return old == now
}

// backup restores the backup of node 1 in its place, for a while.
func (s *stored) backup() {
	s.t.Helper()
	node := s.m.nodes[1].home
	data, own := filepath.Join(node, home.DataDir), filepath.Join(node, "own")
	fail := func(err error) {
		if err != nil {
			s.t.Fatal(err)
		}
	}
	fail(os.Rename(data, own))
	command(s.t, "restore", "--home", node, filepath.Join(s.dir, "node1.backup"))
	command(s.t, "inspect", "--home", node)
	s.m.start(1)
	s.says(1, "log", "log", "--records")
	s.m.kill(1)
	fail(os.RemoveAll(data))
	fail(os.Rename(own, data))
}

// nodes starts all nodes, and a follower.
func (s *stored) nodes() {
	s.t.Helper()
	var err error
	if s.m.nodes[3].client, err = client.New(client.Config{URL: s.url(3), Token: s.token()}); err != nil {
		s.t.Fatal(err)
	}
	s.m.startAll()
	s.m.ready(s.m.all()...)
	if s.m.status(3).First == 1 {
		s.t.Error("node 3 has pruned nothing")
	}
	skipped := 0
	for h := s.m.height(0); h > 0; h-- {
		b, err := s.m.nodes[0].client.Block(within(s.t), h)
		if err != nil {
			s.t.Fatal(err)
		}
		for _, some := range b.Batches {
			skipped += int(some.Total) - some.Values
		}
	}
	if skipped == 0 {
		s.t.Error("no block has skipped a repeated value")
	}
	for i := range 3 {
		s.says(i, "log", "log", "--records")
	}
	s.says(0, "decisions.json", "decisions", "--json")
	s.says(0, "agreement.json", "agree", "--json", "capital of era 2")
	s.says(0, "attestation2.json", "attest", "--json", "release/2")
}

// goesOn goes on with everything.
func (s *stored) goesOn() {
	s.t.Helper()
	c, ctx := s.m.cluster, within(s.t)
	fail := func(err error) {
		if err != nil {
			s.t.Fatal(err)
		}
	}
	// Who repeats an old value gets its old place.
	for line := range strings.Lines(string(s.read("log"))) {
		var block, index uint64
		var id, value string
		fmt.Sscanf(line, "%d %d %s %s", &block, &index, &id, &value)
		if value != "from" {
			continue
		}
		_, value, _ = strings.Cut(strings.TrimSpace(line), id+" ")
		name, err := batch.ParseID(value[len(value)-2:])
		fail(err)
		again, err := c.nodes[1].client.SubmitID(ctx, name, []byte(value))
		if err != nil || again.Block != block || again.Index != index {
			s.t.Errorf("%q is at %d.%d, and submitted again at %d.%d: %v", value, block, index, again.Block, again.Index, err)
		}
	}
	// What had begun comes to its end.
	for i := 1; i < 3; i++ {
		_, err := c.nodes[i].client.Vote(ctx, "still open", true)
		fail(err)
		_, err = c.nodes[i].client.Propose(ctx, "still open", []byte("later"))
		fail(err)
		_, err = c.nodes[i].client.Attest(ctx, "still open", []byte("later"))
		fail(err)
	}
	d, err := c.nodes[3].client.WaitDecision(ctx, "still open")
	if err != nil || d.Value == nil || !*d.Value {
		s.t.Errorf("the open decision: %+v, %v", d, err)
	}
	g, err := c.nodes[3].client.WaitAgreement(ctx, "still open")
	if err != nil || string(g.Value) != "later" {
		s.t.Errorf("the open agreement: %+v, %v", g, err)
	}
	a, err := c.nodes[3].client.WaitAttestation(ctx, "still open")
	if err != nil || string(a.Value) != "later" {
		s.t.Errorf("the open attestation: %+v, %v", a, err)
	}
	s.hosts()
	// The next era has the newest rules. The oldest reader still reads its proofs.
	for _, d := range c.nodes {
		command(s.t, "member", "renew", "--home", d.home)
	}
	s.m.inEra(3)
	c.ready(c.all()...)
	if now := c.status(0); now.Rules != bft.NewestRules {
		s.t.Errorf("era 3 has rules %d", now.Rules)
	}
	for i := range c.nodes {
		r := c.submit(i, fmt.Sprint("era 3, node ", i))
		if err := old.Check(s.key(1), []byte(command(s.t, "proof", "--api", s.url(0), r.ID.String()))); err != nil {
			s.t.Errorf("the old reader and a new proof: %v", err)
		}
	}
	c.kill(3) // it has pruned the log
	follower, err := client.New(client.Config{URL: s.url(4)})
	fail(err)
	c.nodes = append(c.nodes[:3:3], &daemon{log: filepath.Join(s.dir, "copy.log"), client: follower, host: []string{
		program, "follow", "--home", filepath.Join(s.dir, "copy"), "--key", filepath.Join(s.said, "cluster1.toml"), "--api", s.url(0),
	}})
	c.start(3)
	c.oneLog()
}

// hosts runs the application with its stored state, and beside it with none, so that it reads the log again. Both have
// the hashes that the release had, and a user goes on.
func (s *stored) hosts() {
	s.t.Helper()
	h := &hosts{cluster: &cluster{t: s.t}}
	h.add(counterBeside(program), s.url(0), s.first+5, filepath.Join(s.dir, "host"))
	h.add(counterBeside(program), s.url(1), s.first+4, filepath.Join(s.dir, "empty"))
	h.startAll()
	defer h.end()
	for line := range bytes.Lines(s.read("states")) {
		var was app.BlockState
		if err := json.Unmarshal(line, &was); err != nil {
			s.t.Fatal(err)
		}
		for i := range h.nodes {
			var now app.BlockState
			h.get(i, fmt.Sprint("/ask/total?at=", was.Block), new(int))
			if h.get(i, fmt.Sprint("/blocks/", was.Block), &now); now != was {
				s.t.Fatalf("host %d has %+v, and the release had %+v", i, now, was)
			}
		}
	}
	total, err := strconv.Atoi(strings.TrimSpace(string(s.read("total"))))
	if err != nil {
		s.t.Fatal(err)
	}
	key := filepath.Join(s.dir, "user.key")
	for i := range h.nodes {
		h.refuses(program, i, key, `{"add": 11}`, "add 1 to 10")
		total += 3
		h.does(program, i, key, `{"add": 3}`, total)
	}
	h.oneState(h.last(1))
}
