package transparency

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"abad/internal/transparency/c2sp"
)

// ask returns the status of add-checkpoint, with the size after 409. It checks a cosignature.
func (w *world) ask(m *member, body []byte) string {
	line, err := m.log.Cosign(w.Context(), body)
	refused, ok := errors.AsType[*Refusal](err)
	switch {
	case ok && refused.Status == 409:
		return fmt.Sprint("409 ", refused.Size)
	case ok:
		return strconv.Itoa(refused.Status)
	case err != nil:
		return err.Error()
	}
	c := must(c2sp.Unsigned(must(c2sp.ParseRequest(body)).Note))
	if _, err := c2sp.Open(append([]byte(c.String()+"\n"), line...), m.log.cosigner.self.cosigner.Key); err != nil {
		return err.Error()
	}
	return "200"
}

func evidenceOf(m *member) (count int, files [][]byte) {
	for _, name := range must(filepath.Glob(filepath.Join(m.conf.State, "evidence", "*"))) {
		files = append(files, must(os.ReadFile(name)))
	}
	return int(testutil.ToFloat64(m.log.cosigner.evidence.count)), files
}

func TestAddCheckpoint(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m, other := w.members[0], w.members[1]
		w.start(m)
		try := func(name string, body []byte, want string, lies int) {
			w.Helper()
			before, _ := evidenceOf(m)
			got := w.ask(m, body)
			if after, _ := evidenceOf(m); got != want || after-before != lies {
				w.Errorf("%s: %s and %d lies, and not %s and %d", name, got, after-before, want, lies)
			}
		}
		resigned := func(old int64, values []string, change func(*c2sp.Checkpoint)) []byte {
			s := signed(other, values)
			change(&s.Checkpoint)
			s.Signatures[0] = must(c2sp.NewSigner(origin, c2sp.LogKey, other.conf.LogKey)).Sign(s.Checkpoint)
			return c2sp.Request{Old: old, Note: s.Bytes()}.Bytes()
		}
		try("the empty tree", request(other, 0, nil).Bytes(), "200", 0)
		try("the empty tree with a root", resigned(0, nil, func(c *c2sp.Checkpoint) { c.Hash[0] ^= 1 }), "422", 1)
		needless := request(other, 0, []string{"value 0"})
		needless.Hashes = append(needless.Hashes, treeOf(nil).Hash)
		try("a proof from nothing", needless.Bytes(), "422", 0)

		w.decide(5)
		time.Sleep(longestPause)
		good, forged := request(other, 5, w.values).Bytes(), []string{"a", "b", "c", "d", "e"}
		stranger := &member{conf: Config{LogKey: other.conf.CosignerKey}}
		wrongProof := request(other, 5, append(w.values, "more", "more"))
		wrongProof.Hashes[0][0] ^= 1
		try("the same tree", good, "200", 0)
		try("again", good, "200", 0)
		try("with a stranger's signature too", append(good, c2sp.Line(signed(stranger, w.values).Signatures[0])...), "200", 0)
		try("nothing", nil, "400", 0)
		try("no signature", good[:bytes.Index(good, []byte("—"))], "403", 0)
		try("half a signature", good[:len(good)-9], "400", 0)
		try("extension lines", resigned(5, w.values, func(c *c2sp.Checkpoint) { c.Extension = "pay 100\n" }), "400", 0)
		try("an old size above the new one", request(other, 5, w.values[:4]).Bytes(), "400", 0)
		try("another origin", resigned(5, w.values, func(c *c2sp.Checkpoint) { c.Origin = "other" }), "404", 0)
		try("a stranger", request(stranger, 5, forged).Bytes(), "403", 0)
		try("a changed size", bytes.Replace(good, []byte("\n5\n"), []byte("\n6\n"), 1), "403", 0)
		try("another old size", request(other, 3, w.values).Bytes(), "409 5", 0)
		try("a smaller tree", request(other, 3, w.values[:4]).Bytes(), "409 5", 0)
		try("a wrong proof", wrongProof.Bytes(), "422", 0)
		try("another root", request(other, 5, forged).Bytes(), "422", 1)
		try("another root and old size", request(other, 0, forged[:3]).Bytes(), "409 5", 1)
		try("values that never come", request(other, 5, append(w.values, "more")).Bytes(), "503", 0)
	})
}

// A witness would sign any of these, because each begins with the tree that it knows.
func TestLargerTreesWait(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m, other := w.members[0], w.members[1]
		w.decide(2)
		w.start(m)
		coming := []string{"value 0", "value 1", "value 2", "value 3", "value 4", "value 5"}
		var asking sync.WaitGroup
		for _, tt := range []struct {
			values []string
			want   string
		}{{coming, "503"}, {coming[:5], "200"}, {coming[:3], "200"}, {append(coming[:3:3], "forged"), "422"}} {
			asking.Go(func() {
				if got := w.ask(m, request(other, 2, tt.values).Bytes()); got != tt.want {
					w.Errorf("%v: %s", tt.values, got)
				}
			})
			synctest.Wait()
		}
		w.decide(3)
		asking.Wait()
		if count, _ := evidenceOf(m); count != 1 || len(m.log.cosigner.waiting) > 0 {
			w.Errorf("%d lies, and %d wait", count, len(m.log.cosigner.waiting))
		}
	})
}

func TestEvidence(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m, liar := w.members[0], w.members[3]
		w.decide(1)
		w.start(m)

		// A liar who is always ahead is found when the log has come so far.
		lie := request(liar, 1, []string{"a", "b"}).Bytes()
		w.ask(m, lie)
		w.ask(m, request(liar, 1, []string{"a", "b", "c"}).Bytes())
		w.decide(1)
		time.Sleep(longestPause)
		count, files := evidenceOf(m)
		if count != 1 || len(files) != 1 || !bytes.Equal(files[0], lie) || m.logged("request="+strconv.Quote(string(lie))) != 1 {
			w.Fatalf("%d lies: %q", count, files)
		}

		// Neither who repeats it nor the liar can fill the disk or the log, or crowd out another's lie.
		for range 20 {
			w.ask(m, request(liar, 0, []string{"a", "b"}).Bytes())
		}
		if count, files = evidenceOf(m); count != 21 || len(files) != 1 || m.logged("evidence:") != 1 {
			w.Errorf("%d lies in %d files", count, len(files))
		}
		w.check(w.stop(m))
		if w.start(m); m.log.cosigner.evidence.files() != 1 {
			w.Error("a restart hides the lie")
		}
		for i := range 2 * maxEvidence {
			w.ask(m, request(liar, 0, []string{strconv.Itoa(i)}).Bytes())
		}
		second := request(w.members[2], 0, []string{"a"}).Bytes()
		w.ask(m, second)
		_, files = evidenceOf(m)
		if len(files) != maxEvidence+1 || m.logged("evidence:") != maxEvidence+1 || !slices.ContainsFunc(files, func(f []byte) bool { return bytes.Equal(f, second) }) {
			w.Errorf("%d files, and %d lines", len(files), m.logged("evidence:"))
		}
	})
}
