package faults

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/proof"
	"abad/seal"
	old "abad/testdata/releases/112e69c"
	"abad/topic"
)

// What users stored with a release opens whole in every later one: the homes of a cluster, also of a node that
// was killed and of one that has pruned its log, a backup, a follower, and the state of an application. It
// says what it said, and goes on. So do sealed values, a kept key, a transparency log and a poker table, which
// releases have since 34f4a9c, and checksums, an id index and outcomes in the log, which they have since 9eec08b.
// Topics, member names and member tokens came with c2a98e9.
// scripts/golden makes what is in testdata/releases. The store of fb49bce has to be converted, which upgrade.txtar in
// test/cli does.
func TestWhatReleasesStored(t *testing.T) {
	tier.Slow(t)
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
			s := &stored{t: t, said: filepath.Dir(archive), dir: t.TempDir(), first: nettest.FreePorts(t, storedPorts), eras: 2}
			if s.later = release != "112e69c"; s.later {
				s.eras = 3
			}
			s.unpack(archive)
			s.m = &members{cluster: clusterIn(t, s.dir, 4, s.first)}
			s.proofs()
			s.copies()
			s.backup()
			if s.later && release != "34f4a9c" {
				s.nodesOfVersion2()
			} else {
				s.nodes()
			}
			if releaseOf(t, release).rules >= topic.Rules {
				s.namesAndTokens()
				s.topicGoesOn()
			}
			s.goesOn()
		})
	}
}

// The ports of what scripts/golden runs, counted from that of node 0.
const (
	copyPort    = 4
	counterPort = 5
	witnessPort = 6 // and the next
	pokerPort   = 8 // and the next
	storedPorts = 10
)

// stored is what users of a release stored.
type stored struct {
	t     *testing.T
	said  string // directory with what the program of the release said
	dir   string // of the homes
	first int    // port of node 0
	later bool   // than 112e69c
	eras  int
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

func (s *stored) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// unpack unpacks the homes, and gives them other ports.
func (s *stored) unpack(archive string) {
	s.t.Helper()
	const first = 27400 // as in scripts/golden
	var ports []string
	for i := range storedPorts {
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
			if filepath.Ext(path) == ".toml" || filepath.Base(path) == "policy" {
				data = []byte(strings.NewReplacer(ports...).Replace(string(data)))
			}
			if filepath.Base(path) == home.ChangeFile { // the checksum of a card covers its port
				data = regexp.MustCompile(`(?m)^(\w+@)?127\.0\.0\.1:.*`).ReplaceAllFunc(data, func(line []byte) []byte {
					card, err := home.ParseCard(string(line))
					fail(err)
					card.Addr = strings.NewReplacer(ports...).Replace(card.Addr)
					return []byte(card.String())
				})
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

// proofs checks the proofs of all eras, with the key of their time.
func (s *stored) proofs() {
	s.t.Helper()
	for era := 1; era <= s.eras; era++ {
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
		if s.later {
			s.verifiesSealed(era, filepath.Join(s.said, fmt.Sprintf("sealed%d.json", era)))
			s.verifiesLeaf(fmt.Sprint("from all nodes, a", era), filepath.Join(s.said, fmt.Sprintf("a%d.tlog-proof", era)))
		}
	}
}

// verifiesSealed checks that the proof of an era's sealed value shows the text to somebody with the first key.
func (s *stored) verifiesSealed(era int, file string) {
	s.t.Helper()
	if got := command(s.t, "verify", "--key", filepath.Join(s.said, "cluster1.toml"), "--proof", file); got != fmt.Sprint("secret of era ", era) {
		s.t.Errorf("%s shows %q", file, got)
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
	if file == "decisions.json" {
		want = s.savedDecisions()
	}
	same := bytes.Equal(got, want)
	if filepath.Ext(file) == ".json" {
		same = holds(documents(s.t, want), documents(s.t, got))
	}
	if !same {
		s.t.Errorf("abad %s printed:\n%s\nand now:\n%s", strings.Join(args, " "), want, got)
	}
}

// savedDecisions checks the decisions that the release has printed. It returns them with the keys of their eras: the release named its
// present one in all.
func (s *stored) savedDecisions() (corrected []byte) {
	s.t.Helper()
	for line := range bytes.Lines(s.read("decisions.json")) {
		var d api.Decision
		if s.must(json.Unmarshal(line, &d)); d.Proof != nil {
			key := s.key(int(d.Proof.Era))
			s.must(proof.CheckDecision(key, d))
			line = bytes.Replace(line, []byte(d.Proof.Key), []byte(key.String()), 1)
		}
		corrected = append(corrected, line...)
	}
	return corrected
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

// follower returns the follower that has this home and port, and reads from a node.
func (s *stored) follower(name string, port, node int, flags ...string) *daemon {
	s.t.Helper()
	c, err := client.New(client.Config{URL: s.url(port)})
	s.must(err)
	dir := filepath.Join(s.dir, name)
	args := []string{program, "follow", "--home", dir, "--key", filepath.Join(s.said, "cluster1.toml"), "--api", s.url(node)}
	return &daemon{home: dir, log: dir + ".log", client: c, host: append(args, flags...)}
}

// beside returns daemons that are no nodes as a cluster, which ends with the test.
func (s *stored) beside(daemons ...*daemon) *cluster {
	c := clusterIn(s.t, s.dir, 0, 0)
	c.nodes = daemons
	return c
}

// copies reads the followers before any node runs, so all that they say is from their own stores.
func (s *stored) copies() {
	s.t.Helper()
	c := s.beside(s.follower("copy", copyPort, 0))
	if s.later {
		c.nodes = append(c.nodes, s.witness(0))
	}
	c.startAll()
	s.says(copyPort, "log", "log", "--records")
	if s.later {
		s.says(witnessPort, "log", "log", "--records")
	}
	c.kill(c.all()...)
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

// backupGoesOn replaces the store of node 1 with its backup for good. The node catches up, and takes values again.
func (s *stored) backupGoesOn() {
	s.t.Helper()
	node := s.m.nodes[1].home
	s.m.kill(1)
	s.must(os.RemoveAll(filepath.Join(node, home.DataDir)))
	command(s.t, "restore", "--home", node, filepath.Join(s.dir, "node1.backup"))
	s.m.start(1)
	s.m.ready(1)
	s.m.submit(1, "after the restore")
}

// nodes starts all nodes.
func (s *stored) nodes() {
	s.t.Helper()
	var err error
	if s.m.nodes[3].client, err = client.New(client.Config{URL: s.url(3), Token: s.token()}); err != nil {
		s.t.Fatal(err)
	}
	s.m.startAll()
	s.m.ready(s.m.all()...)
	for _, d := range s.m.nodes {
		s.m.poll("the end of the conversion", func() error {
			if _, err := os.Stat(filepath.Join(d.home, home.DataDir, "format8")); err == nil {
				return errors.New("the old files are there")
			}
			return nil
		})
	}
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
	s.provesAll()
	s.says(0, "decisions.json", "decisions", "--json")
	s.says(0, "agreement.json", "agree", "--json", fmt.Sprint("capital of era ", s.eras))
	s.says(0, fmt.Sprintf("attestation%d.json", s.eras), "attest", "--json", fmt.Sprint("release/", s.eras))
	for era := 1; s.later && era <= s.eras; era++ {
		file := fmt.Sprintf("sealed%d.json", era)
		var was api.Proof
		s.must(json.Unmarshal(s.read(file), &was))
		now := command(s.t, "proof", "--api", s.url(2), was.ID.String()) // it was killed
		s.verifiesSealed(era, s.save(now))
	}
}

// provesAll finds every value by its id, even if the release had no index, and proves its position.
func (s *stored) provesAll() {
	s.t.Helper()
	c, err := client.New(client.Config{URL: s.url(0), Key: s.key(1)})
	s.must(err)
	defer c.Close()
	page, err := c.Page(within(s.t), client.Position{Block: 1}, 1000)
	if s.must(err); len(page.Values) == 0 {
		s.t.Error("the log is empty")
	}
	for _, want := range page.Values {
		if got, err := c.Get(within(s.t), want.ID); err != nil || got.Position() != want.Position() || !bytes.Equal(got.Value, want.Value) {
			s.t.Errorf("value %s is found at %s: %v", want.Position(), got.Position(), err)
		}
	}
	if left := s.m.status(0).Unindexed; left > 0 {
		s.t.Errorf("%d blocks are not indexed", left)
	}
}

// save returns a file with this text.
func (s *stored) save(text string) string {
	s.t.Helper()
	file := filepath.Join(s.t.TempDir(), "saved")
	s.must(os.WriteFile(file, []byte(text), 0o600))
	return file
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
	era := uint64(s.eras) + 1
	if s.later {
		s.poker()
		s.keepsKey(era)
		era++
	}
	// The next era has the newest rules. The oldest reader still reads its proofs.
	for _, d := range c.nodes {
		command(s.t, "member", "renew", "--home", d.home)
	}
	s.m.inEra(era)
	c.ready(c.all()...)
	if now := c.status(0); now.Rules != bft.NewestRules {
		s.t.Errorf("era %d has rules %d", era, now.Rules)
	}
	for i := range c.nodes {
		r := c.submit(i, fmt.Sprint("the last era, node ", i))
		if err := old.Check(s.key(1), []byte(command(s.t, "proof", "--api", s.url(0), r.ID.String()))); err != nil {
			s.t.Errorf("the old reader and a new proof: %v", err)
		}
	}
	if s.later {
		s.transparency()
	}
	s.backupGoesOn()
	c.kill(3) // it has pruned the log
	c.nodes = append(c.nodes[:3:3], s.follower("copy", copyPort, 0))
	c.start(3)
	c.oneLog()
}

// keepsKey changes the era once more with the key that the release has kept. Node 0 has wanted that since then, and
// the others now want the same. A text that is sealed to this key opens afterwards.
func (s *stored) keepsKey(era uint64) {
	s.t.Helper()
	wish := func(i int) home.Change {
		file := filepath.Join(s.m.nodes[i].home, home.ChangeFile)
		data, err := os.ReadFile(file)
		s.must(err)
		change, err := home.ParseChange(file, data)
		s.must(err)
		return change
	}
	for i := 1; i < 4; i++ {
		command(s.t, "member", "renew", "--home", s.m.nodes[i].home, "--keep-key")
		if i == 1 && wish(0).ID() != wish(1).ID() { // two are too few, so both still wait
			s.t.Fatalf("the release has wanted %+v, and the same command now wants %+v", wish(0), wish(1))
		}
	}
	s.m.inEra(era)
	s.m.ready(s.m.all()...)
	first, kept := s.key(1).String(), s.key(2).String()
	if then, now := s.key(3).String(), s.m.roster(0).Group.PublicKey().String(); first == kept || then != kept || now != kept {
		s.t.Errorf("the keys of the eras are %.8s, %.8s, %.8s and %.8s", first, kept, then, now)
	}
	id := client.NewID()
	_, err := s.m.nodes[2].client.SubmitID(within(s.t), id, seal.New(s.key(2), id, fmt.Append(nil, "secret of era ", era)))
	s.must(err)
	s.verifiesSealed(int(era), s.save(command(s.t, "proof", "--api", s.url(2), id.String())))
}

// hosts runs the application with its stored state, and beside it with none, so that it reads the log again. Both have
// the hashes that the release had, and a user goes on.
func (s *stored) hosts() {
	s.t.Helper()
	h := &hosts{cluster: &cluster{t: s.t}}
	h.add(counterBeside(program), s.url(0), s.first+counterPort, filepath.Join(s.dir, "host"))
	h.add(counterBeside(program), s.url(1), s.first+copyPort, filepath.Join(s.dir, "empty"))
	h.startAll()
	defer h.end()
	s.sameStates(h, "states", "total")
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

// sameStates compares the hashes of hosts with those in a file. Any question will do to wait for a block.
func (s *stored) sameStates(h *hosts, file, question string) {
	s.t.Helper()
	for line := range bytes.Lines(s.read(file)) {
		var was app.BlockState
		if err := json.Unmarshal(line, &was); err != nil {
			s.t.Fatal(err)
		}
		for i := range h.nodes {
			var now app.BlockState
			h.get(i, fmt.Sprint("/ask/", question, "?at=", was.Block), new(any))
			if h.get(i, fmt.Sprint("/blocks/", was.Block), &now); now != was {
				s.t.Fatalf("host %d has %+v, and the release had %+v", i, now, was)
			}
		}
	}
}
