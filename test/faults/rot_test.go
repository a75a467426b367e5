package faults

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	mathrand "math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/proof"
)

// victim is a daemon whose disk rots, with the right answers to some requests.
type victim struct {
	*cluster // of which it is daemon 0
	nodes    *cluster
	right    map[string]string // by path
}

// scrubOften makes a daemon scrub its store every second.
func scrubOften(t *testing.T, dir string) { setStore(t, dir, `scrub = "1s"`) }

// setStore adds a line to the settings of a store.
func setStore(t *testing.T, dir, line string) { addSetting(t, dir, "store", line) }

func addSetting(t *testing.T, dir, table, line string) {
	table = "[" + table + "]\n"
	t.Helper()
	path := filepath.Join(dir, home.ConfigFile)
	data, err := os.ReadFile(path)
	if !bytes.Contains(data, []byte(table)) {
		data = append(data, table...)
	}
	if err := errors.Join(err, os.WriteFile(path, bytes.Replace(data, []byte(table), []byte(table+line+"\n"), 1), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func noise(size int) string {
	data := make([]byte, size)
	rand.Read(data)
	return string(data)
}

// newVictim starts a cluster with values for each kind of file. The victim is node 0, or a follower.
func newVictim(t *testing.T, follower bool) *victim {
	c := newCluster(t, 4)
	v := &victim{cluster: c, nodes: c, right: map[string]string{}}
	if follower {
		port := nettest.FreePorts(t, 1)
		v.cluster = clusterIn(t, t.TempDir(), 1, port)
		d := v.cluster.nodes[0]
		if _, err := home.NewFollower(d.home, port); err != nil {
			t.Fatal(err)
		}
		d.host = []string{program, "follow", "--home", d.home, "--key", filepath.Join(c.nodes[0].home, home.ClusterFile), "--api", c.nodes[1].url + "," + c.nodes[2].url}
	}
	scrubOften(t, v.daemon().home)
	c.startAll()
	if c.ready(c.all()...); follower {
		v.start(0)
	}
	sealed, err := c.nodes[1].client.SubmitSealed(within(t), []byte("sealed"))
	if err != nil {
		t.Fatal(err)
	}
	paths := []string{"/v1/values/" + sealed.ID.String()}
	for i, size := range []int{20, 3000, 100_000, 20, 3000, 100_000, 20, 20} {
		r := c.submit(i%4, noise(size))
		paths = append(paths, fmt.Sprint("/v1/blocks/", r.Block, "?certificate=false"), fmt.Sprint("/v1/blocks/", r.Block, "/certificate"), "/v1/values/"+r.ID.String(), "/v1/values/"+r.ID.String()+"/proof")
	}
	c.poll("certificates", func() error {
		if s := c.status(1); s.Certified < s.Height || v.status(0).Certified < s.Height {
			return errors.New("there are none yet")
		}
		return nil
	})
	for _, path := range paths {
		v.poll(path, func() error {
			status, body := get(v.daemon().url + path)
			if v.right[path] = body; status != http.StatusOK {
				return fmt.Errorf("%d %s", status, body)
			}
			return nil
		})
	}
	v.stop(0) // so that it has segments
	v.start(0)
	v.whole("at first")
	return v
}

func (v *victim) daemon() *daemon { return v.cluster.nodes[0] }

// get returns status 0 if there is no whole answer.
func get(url string) (status int, body string) {
	req := must(http.NewRequest(http.MethodGet, url, nil))
	req.Header.Set("Authorization", "Bearer "+string(operatorToken))
	resp, err := (&http.Client{Timeout: patience}).Do(req)
	if err != nil {
		return 0, err.Error()
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return 0, err.Error()
	}
	return resp.StatusCode, string(data)
}

// whole waits until the victim is ready, has scrubbed its store from now on, and gives all answers. None may be wrong meanwhile.
func (v *victim) whole(what string) {
	v.t.Helper()
	scrubs, last := 0, time.Now()
	v.poll("a whole store, "+what, func() (missing error) {
		if pace.Closed(v.daemon().proc.Ended) {
			v.t.Fatalf("%s: the daemon has ended: %v", what, v.daemon().proc.Wait())
		}
		var s api.Status
		if status, body := get(v.daemon().url + "/v1/status"); status != http.StatusOK || json.Unmarshal([]byte(body), &s) != nil {
			missing = errors.New(body)
		} else if s.Integrity.Scrubbed.After(last) {
			scrubs, last = scrubs+1, s.Integrity.Scrubbed
		}
		for path, right := range v.right {
			switch status, body := get(v.daemon().url + path); {
			case status == 0 || status >= http.StatusInternalServerError:
				missing = fmt.Errorf("%s: %d %s", path, status, body)
			case body != right && v.provesByHeaders(body, right):
				missing = fmt.Errorf("%s: the block has no certificate of its own yet", path)
			case body != right:
				v.t.Fatalf("%s: %s gives %d %.300s\nin place of %.300s", what, path, status, body, right)
			}
		}
		if missing == nil && (!s.Ready || s.Integrity.Corrupt > 0 || scrubs < 2) { // the first one may have begun before
			missing = fmt.Errorf("%d scrubs, %v, %+v", scrubs, s.Unready, s.Integrity)
		}
		if missing != nil {
			<-time.After(100 * time.Millisecond) // these are many requests
		}
		return missing
	})
}

// provesByHeaders reports whether an answer is a valid proof with headers, of the same value as the right one. A daemon gives it
// while it lacks both the block's certificate and its peers.
func (v *victim) provesByHeaders(body, right string) bool {
	var got, want api.Proof
	roster, err := home.ReadRoster(filepath.Join(v.nodes.nodes[1].home, home.ClusterFile))
	if errors.Join(err, json.Unmarshal([]byte(body), &got), json.Unmarshal([]byte(right), &want)) != nil {
		return false
	}
	want.Proof = got.Proof
	p, err := proof.Decode(got.Proof)
	return err == nil && len(p.Headers) > 0 && reflect.DeepEqual(got, want) && proof.CheckValue(roster.Group.PublicKey(), got) == nil
}

// filesByKind returns the files of a store that have something in them, and how many bytes of each are in use.
func filesByKind(t *testing.T, dir string) map[string]map[string]int {
	kinds := map[string]map[string]int{}
	_ = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		f, broken := os.Open(path)
		if err != nil || broken != nil {
			return nil // it has just been deleted
		}
		defer f.Close()
		data, _ := io.ReadAll(io.LimitReader(f, 8<<20))
		name, _ := filepath.Rel(dir, path)
		kind, _, _ := strings.Cut(filepath.ToSlash(name), "/")
		if strings.HasPrefix(kind, "records-") {
			kind = "records"
		}
		if used := len(bytes.TrimRight(data, "\x00")); used > 0 {
			if kinds[kind] == nil {
				kinds[kind] = map[string]int{}
			}
			kinds[kind][path] = used
		}
		return nil
	})
	return kinds
}

func changeByte(path string, at int64, by byte) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	b := []byte{0}
	if _, err = f.ReadAt(b, at); err == nil {
		_, err = f.WriteAt([]byte{b[0] ^ by}, at)
	}
	return errors.Join(err, f.Close())
}

// kindsOfFiles has those with records more often. Their number is no multiple of 3, so that each meets every state of a daemon.
var kindsOfFiles = []string{
	"blocks", "values", "REDO", "records", "batches", "names", "HEAD", "notes", "digests", "blocks", "format", "values", "records",
}

// someByte returns an offset in a file. Most are of bytes that are not zero, because a short segment is mostly an empty table.
func someByte(r *mathrand.Rand, path string, used int) int {
	var set []int
	for at, b := range readStart(path, used) {
		if b != 0 {
			set = append(set, at)
		}
	}
	if len(set) == 0 || r.IntN(8) == 0 {
		return r.IntN(used)
	}
	return oneOf(r, set...)
}

// rot changes one byte in a file of some kind, or of another if there is no such file now.
func (v *victim) rot(r *mathrand.Rand, kind string) (what string) {
	data := filepath.Join(v.daemon().home, home.DataDir)
	for ; ; kind = oneOf(r, kindsOfFiles...) {
		files := filesByKind(v.t, data)[kind]
		if files == nil {
			continue
		}
		path := oneOf(r, slices.Sorted(maps.Keys(files))...)
		if at := someByte(r, path, files[path]); changeByte(path, int64(at), byte(1+r.IntN(255))) == nil { // otherwise the file is gone
			return fmt.Sprintf("byte %d of %s", at, path[len(data)+1:])
		}
	}
}

// One byte changes in some file of a node or follower that runs, was stopped or was killed. The daemon does not end, no answer
// is ever wrong, and the store becomes whole without a person.
func TestAChangedByte(t *testing.T) {
	tier.Slow(t)
	const perCluster = 9 // each lost store costs blocks, of which peers make only so many in an hour
	clusters := uint64(max(4, tier.Hunt(t)/(5*time.Second)))
	first := seed(t)
	for seed := first; seed < first+clusters; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			r, v := mathrand.New(mathrand.NewPCG(seed, 0)), newVictim(t, seed%4 == 0)
			for round := range uint64(perCluster) {
				v.nodes.submit(1, noise([]int{20, 3000, 100_000}[r.IntN(3)]))
				state := []string{"running", "stopped", "killed"}[round%3]
				switch state {
				case "stopped":
					v.stop(0)
				case "killed":
					v.kill(0)
				}
				what := v.rot(r, kindsOfFiles[(seed%1000*perCluster+round)%uint64(len(kindsOfFiles))]) + ", " + state
				if t.Log(what); state != "running" {
					v.start(0)
				}
				v.whole(what)
			}
			v.nodes.submit(0, "at last")
			v.nodes.oneLog()
			v.nodes.noFaults()
			if v.stop(0); v.cluster == v.nodes {
				command(t, "inspect", "--home", v.daemon().home)
			}
		})
	}
}

// Many bytes change at all nodes, and they repair each other. A hunt of five minutes or more has a log of 1 GiB,
// and changes bytes in all files.
func TestManyChangedBytes(t *testing.T) {
	tier.Slow(t)
	const size = 256 << 10
	values, changes, kinds := 64, 10, []string{"batches"}
	if tier.Hunt(t) >= 5*time.Minute {
		values, changes, kinds = 4096, 100, slices.Compact(slices.Sorted(slices.Values(kindsOfFiles)))
	}
	c, r := newCluster(t, 4), mathrand.New(mathrand.NewPCG(seed(t), 0))
	c.startAll()
	c.ready(c.all()...)
	mark := func(node int) byte { return 0xa0 + byte(node) } // a node's own values stay good there, so one copy is left
	var submitting sync.WaitGroup
	for i := range c.nodes {
		submitting.Go(func() {
			for range values / len(c.nodes) {
				if _, err := c.nodes[i].client.Submit(within(t), bytes.Repeat([]byte{mark(i)}, size)); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	submitting.Wait()
	for i, d := range c.nodes {
		c.stop(i)
		scrubOften(t, d.home)
		files, total := map[string]int64{}, int64(0)
		for kind, paths := range filesByKind(t, filepath.Join(d.home, home.DataDir)) {
			for path := range paths {
				if info, err := os.Stat(path); err == nil && slices.Contains(kinds, kind) {
					files[path], total = info.Size(), total+info.Size()
				}
			}
		}
		for changed := 0; changed < changes; {
			at := r.Int64N(total)
			for _, path := range slices.Sorted(maps.Keys(files)) {
				if at >= 0 && at < files[path] && byteAt(path, at) != mark(i) && changeByte(path, at, 1) == nil {
					changed++
				}
				at -= files[path]
			}
		}
	}
	began, repaired := time.Now(), uint64(0)
	c.startAll()
	for i := range c.nodes {
		for left := ^uint64(0); left > 0; { // patience is for each step
			c.poll("a scrub that gets on", func() error {
				s := c.status(i).Integrity
				if s.Scrubbed.After(began) && s.Corrupt == 0 {
					left, repaired = 0, repaired+s.Repaired
				} else if s.ScrubLeft == 0 || s.ScrubLeft >= left {
					return fmt.Errorf("node %d: %+v", i, s)
				} else {
					left = s.ScrubLeft
				}
				return nil
			})
		}
	}
	if t.Logf("%d MiB, %d repairs in %v", values*size>>20, repaired, time.Since(began).Round(time.Second/10)); repaired == 0 {
		t.Error("nothing was repaired")
	}
	c.submit(0, "at last")
	c.noFaults()
	for i, d := range c.nodes {
		c.stop(i)
		command(t, "inspect", "--home", d.home)
	}
}

func byteAt(path string, at int64) byte {
	b := []byte{0}
	if f, err := os.Open(path); err == nil {
		f.ReadAt(b, at)
		f.Close()
	}
	return b[0]
}

// spoil changes the last byte of a text wherever a stopped node has it.
func (c *cluster) spoil(i int, text string) {
	c.t.Helper()
	found := false
	for _, files := range filesByKind(c.t, filepath.Join(c.nodes[i].home, home.DataDir)) {
		for path := range files {
			data, _ := os.ReadFile(path)
			if at := bytes.Index(data, []byte(text)); at >= 0 && filepath.Base(path) != "REDO" {
				found = changeByte(path, int64(at+len(text)-1), 1) == nil
			}
		}
	}
	if !found {
		c.t.Fatalf("node %d does not have %q", i, text)
	}
}

// If no node has a good copy, each names the block and serves all others. One copy from a backup heals them all.
func TestNoGoodCopy(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	before, lost, after := c.submit(0, "before"), c.submit(1, "the lost one"+noise(100_000)), c.submit(2, "after")
	c.oneLog()
	backup := filepath.Join(t.TempDir(), "backup")
	command(t, "backup", "--api", c.nodes[3].url, backup)
	for i := range c.nodes {
		c.stop(i)
		c.spoil(i, "the lost one")
	}
	if out, err := exec.Command(program, "inspect", "--home", c.nodes[0].home).CombinedOutput(); err == nil || !bytes.Contains(out, fmt.Appendf(nil, "block %d", lost.Block)) {
		t.Errorf("inspect: %v\n%s", err, out)
	}
	c.startAll()
	c.ready(c.all()...)
	for i, d := range c.nodes {
		for _, r := range []client.Receipt{before, lost, after, c.submit(i, "new")} {
			status, body := get(fmt.Sprint(d.url, "/v1/log?limit=1&from=", r.Block))
			if r.Block == lost.Block != (status == http.StatusServiceUnavailable && strings.Contains(body, `"corrupt"`)) || r.Block != lost.Block && status != http.StatusOK {
				t.Errorf("node %d, block %d: %d %.200s", i, r.Block, status, body)
			}
		}
		if s := c.status(i).Integrity; s.Corrupt != 1 || !slices.Equal(s.Blocks, []uint64{lost.Block}) {
			t.Errorf("node %d: %+v", i, s)
		}
	}
	c.stop(3)
	if err := os.RemoveAll(filepath.Join(c.nodes[3].home, home.DataDir)); err != nil {
		t.Fatal(err)
	}
	command(t, "restore", "--home", c.nodes[3].home, backup)
	c.start(3)
	for i := range 3 {
		c.poll("a repair", func() error {
			if s := c.status(i).Integrity; s.Corrupt > 0 || s.Repaired != 1 {
				return fmt.Errorf("node %d: %+v", i, s)
			}
			return nil
		})
	}
	c.oneLog()
	c.noFaults()
}

// A damaged store stays as it is while one more lost store would be too many.
func TestADamagedStoreWaitsForTheOthers(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	r := c.submit(0, "kept")
	c.stop(0)
	c.stop(3)
	data := filepath.Join(c.nodes[0].home, home.DataDir)
	head := filepath.Join(data, "HEAD")
	if err := errors.Join(changeByte(head, 20, 1), changeByte(head, 4096+20, 1)); err != nil { // both copies
		t.Fatal(err)
	}
	c.start(0)
	c.said(0, "2 other nodes are voting, 3 required")
	if status, body := get(c.nodes[0].url + "/v1/values/" + r.ID.String()); status != http.StatusServiceUnavailable || !strings.Contains(body, "damaged") {
		t.Errorf("%d %s", status, body)
	}
	if filesByKind(t, data)["blocks"] == nil {
		t.Error("the blocks are gone")
	}
	c.start(3)
	c.said(0, "the store was replaced")
	c.submit(0, "again")
	c.oneLog()
	c.noFaults()
	c.poll("the end of the damaged store", func() error {
		if left, _ := filepath.Glob(filepath.Join(data, "replaced-*")); len(left) > 0 {
			return fmt.Errorf("%v is there", left)
		}
		return nil
	})
}
