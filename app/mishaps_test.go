package app

import (
	"bytes"
	"errors"
	"math"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// nobody is an error that is nil, and yet no nil error.
type nobody struct{ name string }

func (n *nobody) Error() string { return n.name }

// careless returns an error whose text cannot be had.
type careless struct{}

func (careless) Apply(*Tx, Command) (any, error) { var n *nobody; return nil, n }

func (careless) Ask(View, string, url.Values) (any, error) { var n *nobody; return nil, n }

func applyOne(t *testing.T, m *Machine, height uint64, from, body string) Command {
	t.Helper()
	c := Command{From: from, Number: height, Body: []byte(body), At: api.Position{Block: height}}
	if err := m.Apply(t.Context(), Block{Height: height, Values: 1, Commands: []Command{c}}); err != nil {
		t.Fatal(err)
	}
	return c
}

// An error that panics is the application's failure, and does not end the host.
func TestErrorThatPanics(t *testing.T) {
	m, err := Open(careless{}, Config{Name: "tally"})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	c := applyOne(t, m, 1, "alice", "{}")
	if done, err := m.Outcome(c); err != nil || done.Refused != errPanic.Error() {
		t.Errorf("%+v %v", done, err)
	}
	if _, err := m.Preview(c); !errors.Is(err, errPanic) {
		t.Error(err)
	}
	if _, _, err := m.Ask("", nil); !errors.Is(err, errPanic) {
		t.Error(err)
	}
}

// A host that dies while it takes over a snapshot, and then begins with the first block, has
// nothing of the snapshot.
func TestCrashWhileRestoring(t *testing.T) {
	from, err := Open(tally{}, Config{Name: "tally"})
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	applyOne(t, from, attestEvery, "bob", `{"Add":5}`)
	var snapshot bytes.Buffer
	if err := from.Snapshot(&snapshot); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	m, err := Open(tally{}, Config{Name: "tally", Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	func() {
		defer func() { recover() }()
		m.Restore(&snapshot, func(uint64, bft.Hash) error { panic("killed") })
	}()
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	if m, err = Open(tally{}, Config{Name: "tally", Dir: dir}); err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	applyOne(t, m, 1, "alice", `{"Add":1}`)
	if got, _, err := m.Ask("all", nil); string(got) != "1" || err != nil {
		t.Errorf("%s %v, want 1", got, err)
	}
}

// A wake-up in a thousand years does not come now.
func TestLateWake(t *testing.T) {
	if wait := lateFrom(time.Now(), time.Now().AddDate(1000, 0, 0)); wait < time.Hour {
		t.Error(wait)
	}
}

// A state that goes back is the one that was attested, also after a restart, and goes on from there.
func TestBack(t *testing.T) {
	dir := t.TempDir()
	open := func() *Machine {
		m, err := Open(tally{}, Config{Name: "tally", Dir: dir})
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	m := open()
	for height := range uint64(3*attestEvery - 1) { // up to 191, so the last points are 64 and 128
		applyOne(t, m, height+1, []string{"alice", "bob", "carol"}[height/attestEvery], `{"Add":1}`)
	}
	want, _ := m.Hash(2 * attestEvery)
	later, _ := m.Hash(2*attestEvery + 1)
	if ok, err := m.rollBack(func(point) bool { return false }); ok || err != nil {
		t.Fatal(ok, err)
	}
	if ok, err := m.rollBack(func(p point) bool { return p.Block < 3*attestEvery }); !ok || err != nil {
		t.Fatal(ok, err)
	}
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	m = open()
	defer m.Close()
	var restored bytes.Buffer
	if err := m.Snapshot(&restored); err != nil || m.Height() != 2*attestEvery {
		t.Fatal(m.Height(), err)
	}
	other, err := Open(tally{}, Config{Name: "tally"})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	if err := other.Restore(&restored, func(_ uint64, hash bft.Hash) error { // computed from all keys
		if hash != want {
			return errors.New("another state")
		}
		return nil
	}); err != nil {
		t.Error(err)
	}
	applyOne(t, m, 2*attestEvery+1, "carol", `{"Add":1}`)
	if got, _ := m.Hash(2*attestEvery + 1); got != later {
		t.Error("it goes on to another state")
	}
}

// A host stops in order before the disk is full.
func TestFullDisk(t *testing.T) {
	before := minFree
	minFree = math.MaxUint64
	defer func() { minFree = before }()
	h, err := NewHost(tally{}, Options{Name: "tally", Dir: t.TempDir(), Node: client.Config{URL: "localhost:1"}})
	if err != nil {
		t.Fatal(err)
	}
	if err := h.Run(t.Context()); !errors.Is(err, ErrFull) {
		t.Error(err)
	}
}

// sleeper wants to be woken some seconds after a command.
type sleeper struct{ tally }

func (s sleeper) Apply(tx *Tx, c Command) (any, error) {
	if c.From != "" {
		tx.Wake(c.Time.Add(4*time.Second), add{"Add": 1})
	}
	return s.tally.Apply(tx, c)
}

// A host whose clock is ahead does not fill the log with attempts to bring a wake-up about.
func TestWakeUpsOfAClockThatIsAhead(t *testing.T) {
	tier.Slow(t)
	node := client.Config{URL: cluster(t, 1)[0], Records: true}
	h, err := NewHost(sleeper{}, Options{Name: "tally", Node: node})
	if err != nil {
		t.Fatal(err)
	}
	h.now = func() time.Time { return time.Now().Add(8 * time.Hour) }
	served := httptest.NewServer(h)
	defer served.Close()
	stop := testnet.Go(t, h.Run)
	do(t, NewSession(newKey(t), served.URL), add{"Add": 1})
	testnet.Eventually(t, "the wake-up", func() bool { return get(t, served.URL+"/ask/all") == "200 2\n" })
	stop()
	c, err := client.New(node)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	page, err := c.Page(t.Context(), api.Position{Block: 1}, 100)
	if err != nil {
		t.Fatal(err)
	}
	if len(page.Values) > 4 { // the command, the first attempt, the right one, and perhaps one that was a little early
		t.Errorf("%d values", len(page.Values))
	}
}
