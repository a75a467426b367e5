package app

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/codec"
	"abad/internal/testing/liar"
	"abad/internal/testing/tier"
)

func serve(t *testing.T, handler http.Handler) string {
	server := httptest.NewServer(handler)
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	return server.URL
}

// endless sends a head, and then entries for as long as somebody takes them.
func endless(head string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		_, err := io.WriteString(w, head)
		for i := uint64(0); err == nil && i < 1000; i++ {
			key := numbered(ofApp, i)
			entry := binary.AppendUvarint(append([]byte{byte(len(key))}, key...), MaxWrites)
			_, err = w.Write(append(entry, make([]byte, MaxWrites)...))
		}
	}
}

// A new host takes no more than the cluster attests, and nothing else from the head of a snapshot than its height.
func TestRestoreFromALiar(t *testing.T) {
	tier.Slow(t)
	conf := client.Config{URL: cluster(t, 1)[0]}
	honest, _ := startHost(t, tally{}, Options{Node: conf})
	alice := NewSession(newKey(t), honest)
	for do(t, alice, add{"Add": 1}).Block < attestEvery {
	}
	snapshot := strings.TrimPrefix(get(t, honest+"/snapshot"), "200 ")
	head := snapshot[:strings.Index(snapshot, "}\n")+2]
	sending := func(text string) string {
		return serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, text) }))
	}
	restore := func(name, from string) (*Machine, error) {
		h, err := NewHost(tally{}, Options{Name: name, Dir: t.TempDir(), Node: conf, Restore: from, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { h.node.Close(); h.machine.Close() })
		return h.machine, h.begin(t.Context())
	}
	for from, want := range map[string]string{
		serve(t, endless(head)): "larger than the",
		serve(t, endless(head[:strings.Index(head, `"hash"`)]+`"x":0}`+"\n")): "the cluster attests the state",
		sending(strings.Replace(snapshot, "acount/", "acounT/", 1)):           "the cluster attests the state",
		sending(snapshot[:len(snapshot)-1]):                                   "unexpected EOF",
		serve(t, http.RedirectHandler(honest+"/snapshot", http.StatusFound)):  "redirects",
	} {
		if m, err := restore("tally", from); err == nil || !strings.Contains(err.Error(), want) || m.Height() > 0 || m.size > 0 {
			t.Errorf("%v, want %s", err, want)
		}
	}
	m, err := restore("tally", serve(t, endless(head))+", "+sending(strings.Replace(snapshot, `"era":1`, `"era":77`, 1)))
	if at := m.written(); err != nil || at.Last != attestEvery || at.Era != 1 {
		t.Errorf("the second of two: block %d of era %d: %v", at.Last, at.Era, err)
	}

	t.Run("a true one that is too old", func(t *testing.T) {
		node, _ := url.Parse(conf.URL)
		before := conf
		defer func() { conf = before }()
		conf.URL = serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/log" {
				http.Error(w, `{"error":"pruned"}`, http.StatusGone)
			} else {
				liar.Proxy(node).ServeHTTP(w, r)
			}
		}))
		if m, err := restore("tally", honest); err == nil || !strings.Contains(err.Error(), "no longer has the next") || m.Height() > 0 {
			t.Error(err)
		}
	})
	t.Run("hosts of the last release attest no size", func(t *testing.T) {
		node, err := client.New(conf)
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		hash, _ := m.Hash(attestEvery)
		if _, err := node.Attest(t.Context(), "older/"+stateTopic(1, attestEvery), []byte(hash.String())); err != nil {
			t.Fatal(err)
		}
		renamed := strings.NewReplacer(`"app":"tally"`, `"app":"older"`)
		if _, err := restore("older", sending(renamed.Replace(snapshot))); err != nil {
			t.Error(err)
		}
		before, free := freeSpace, 5*minFree
		defer func() { freeSpace = before }()
		freeSpace = func(string) (uint64, error) { free -= minFree / 2; return free, nil }
		if _, err := restore("older", serve(t, endless(renamed.Replace(head)))); !errors.Is(err, ErrFull) {
			t.Errorf("the disk fills: %v", err)
		}
	})
}

// A release that keeps no size may have gone on with the state. Then it is counted again.
func TestSizeIsCountedAgain(t *testing.T) {
	conf := Config{Dir: t.TempDir()}
	m := open(t, tally{}, conf)
	history(t, m, 1, 70)
	want := m.size
	u := m.db.atomically(m.at.Version)
	if err := errors.Join(u.set(sizeKey, m.state.stored(sizeKey), codec.Marshal(storedSize{1, 7})), u.finish(m.at), m.Close()); err != nil {
		t.Fatal(err)
	}
	if m = open(t, tally{}, conf); m.size != want || want == 0 {
		t.Errorf("%d, want %d", m.size, want)
	}
}

// dripping is a host that sends so many bytes a second, and ends after ten pieces.
type dripping struct {
	rate, sent int
	done       <-chan struct{}
}

func (d *dripping) Read(into []byte) (int, error) {
	select {
	case <-d.done:
		return 0, io.ErrClosedPipe
	case <-time.After(time.Second):
	}
	if d.sent >= 10*piece {
		return 0, io.EOF
	}
	n := copy(into, bytes.Repeat([]byte{0}, d.rate))
	d.sent += n
	return n, nil
}

func TestSlowSnapshots(t *testing.T) {
	for rate, want := range map[int]error{0: errSlow, 1: errSlow, piece / 16: errSlow, piece / 13: nil} {
		synctest.Test(t, func(t *testing.T) {
			p := newPaced(t.Context())
			p.body = io.NopCloser(&dripping{rate: rate, done: p.ctx.Done()})
			defer p.Close()
			time.Sleep(time.Hour) // the new host's own time does not count
			if _, err := io.Copy(io.Discard, p); err != want {
				t.Error(fmt.Sprint(rate, " bytes a second: ", err))
			}
		})
	}
}

// overtaken is a reader of a snapshot, during each of whose pieces the machine goes on.
type overtaken struct {
	bytes.Buffer
	meanwhile func()
}

func (o *overtaken) Write(piece []byte) (int, error) {
	o.meanwhile()
	return o.Buffer.Write(piece)
}

// A snapshot is the state that its hash is of, even if commands overwrite all of it while it is read.
func TestSnapshotWhileCommandsArrive(t *testing.T) {
	m, height := open(t, tally{}, Config{Dir: t.TempDir()}), uint64(0)
	overwrite := func() {
		height += attestEvery
		b := Block{Height: height, Values: 3000}
		for i := range b.Values {
			b.Commands = append(b.Commands, Command{From: fmt.Sprint("user", i), Number: height, Body: []byte(`{"Add":1}`), At: api.Position{Block: height, Index: i}})
		}
		if err := m.Apply(t.Context(), b); err != nil {
			t.Fatal(err)
		}
	}
	overwrite()
	want, _ := m.Hash(height)
	snapshot := &overtaken{meanwhile: overwrite}
	if err := m.Snapshot(snapshot); err != nil || height < 4*attestEvery {
		t.Fatalf("at block %d: %v", height, err)
	}
	err := open(t, tally{}, Config{}).Restore(snapshot, func(block uint64, hash bft.Hash) error {
		if block != attestEvery || hash != want {
			return fmt.Errorf("%s after block %d", hash, block)
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}
