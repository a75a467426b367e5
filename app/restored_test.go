package app

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/testing/statetest"
	"abad/internal/testing/tier"
)

// whims does what it draws from each call, and keeps a hash of all calls in their order.
type whims struct {
	tally
	called func()
}

func (w whims) Apply(tx *Tx, c Command) (any, error) {
	w.called()
	call := bft.Sum(fmt.Appendf(tx.Get("calls"), "%s %d %s %v %d %d %t %x", c.From, c.Number, c.Body, c.At, c.Time.UnixMilli(), c.Rules, c.Sealed, c.Certificate))
	tx.Set("calls", call[:])
	r := rand.New(rand.NewChaCha8(call))
	for range r.IntN(4) {
		switch key, what := fmt.Sprint(r.IntN(8)), r.IntN(40); {
		case what < 8:
			tx.Set(key, call[:r.IntN(3)])
		case what < 12:
			tx.Delete(key)
		case what < 16:
			random := tx.Random()
			tx.Set(key, random[:])
		case what < 28:
			tx.Wake(c.Time.Add(time.Duration(r.IntN(8)-3)*time.Second), call[:r.IntN(2)])
		case what < 32:
			tx.Say(key, call[:])
		case what < 34:
			tx.Reveal("topic", []byte("value"), call[:])
		case what < 38:
			return nil, errors.New(key)
		case what < 39:
			panic(key)
		default:
			runtime.Goexit()
		}
	}
	return call.Short(), nil
}

// twin is the machine of a host, with what the host has said.
type twin struct {
	*Machine
	t     *testing.T
	conf  Config
	calls int // the host stops after so many calls of the application; 0: never
	stop  func()
	first uint64 // how many statements were made before its snapshot
	said  []statement
}

func newTwin(t *testing.T, conf Config) *twin {
	w := &twin{t: t, conf: conf}
	w.reopen()
	t.Cleanup(func() { w.Close() })
	return w
}

func (w *twin) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *twin) reopen() {
	if w.Machine != nil {
		w.check(w.Close())
	}
	var err error
	w.Machine, err = Open(whims{called: func() {
		if w.calls--; w.calls == 0 {
			w.stop()
		}
	}}, w.conf)
	w.check(err)
	w.check(w.bind("cluster"))
}

// follow applies the blocks that it lacks, and reports whether it got to their end.
func (w *twin) follow(log []Block) bool {
	ctx, stop := context.WithCancel(w.t.Context())
	defer stop()
	w.stop = stop
	for _, b := range log {
		if err := w.Apply(ctx, b); errors.Is(err, context.Canceled) {
			return false
		} else {
			w.check(err)
		}
	}
	return true
}

// say takes all statements, and returns those that it has made so far. After a restart some come again.
func (w *twin) say() []statement {
	w.said = w.said[:w.unsaid.said.Load()]
	for {
		list, err := w.statements()
		if w.check(err); len(list) == 0 {
			return w.said
		}
		for _, s := range list {
			w.said = append(w.said, s)
			w.markSaid()
		}
	}
}

// contents returns the entries of the database at a version whose keys begin with one of these letters.
func (w *twin) contents(version uint64, letters string) map[string]string {
	s, entries := newState(w.db.at(version)), map[string]string{}
	defer s.txn.Discard()
	w.check(s.attempt(func() {
		for key, value := range s.scan("", "\x00") {
			if strings.Contains(letters, key[:1]) != strings.HasPrefix(letters, "^") {
				entries[key] = string(value)
			}
		}
	}))
	return entries
}

// diffTwins compares two machines that have applied the same blocks.
func diffTwins(ran, restored *twin, way string) string {
	ignore := []string{
		// Each has its own database, and counts its writes. What they have written is compared below.
		"app.Machine.db", "app.Machine.broken", "app.Config.Dir", "app.state.txn",
		"app.progress.Version", "app.progress.Whole", "app.point.Version",
		// Of this process: log lines, a way to call the application, and a hint that Reveals has news.
		"app.Machine.app", "app.Machine.complaints", "app.Machine.exits", "app.Machine.revealed",
		// Each block sets these before it uses them.
		"app.Machine.era", "app.Machine.key",
		// Where a search begins. firstWake has its result.
		"app.Machine.agenda",
		// A cache, see [twin.recalls].
		"app.Machine.displaced",
		// Stored only with the next write. What is said is compared by itself.
		"app.unsaid.said", "app.progress.Said",
	}
	letters := "^" + progressKey + totalKey + sizeKey + ofStatements
	if way == "snapshot" { // it has only what is hashed, and nothing of earlier blocks
		letters += ofReasons + ofHashes + markKey
		ignore = append(ignore, "app.progress.Stated")
	}
	if way != "disk" && restored.at.Points[1].Block == 0 { // it has begun with the newer one
		ignore = append(ignore, "app.progress.Points")
	}
	all := func(w *twin) []any {
		var snapshot bytes.Buffer
		err := w.Snapshot(&snapshot)
		at, size, failed := w.snapshotSize()
		hash, _ := w.Hash(w.Height())
		return []any{w.Machine, w.contents(w.at.Whole, letters), snapshot.String(), err, at, size, failed, hash, w.at.Whole == w.at.Version}
	}
	return statetest.Diff(all(ran), all(restored), ignore...)
}

// recalls checks that a host tells users what the other one does, or that it does not know.
func (w *twin) recalls(ran *twin, b Block, signed map[numberOf]uint64) {
	for _, c := range b.Commands {
		after := signed[numberOf{c.From, c.Number}]
		want, wantErr := ran.recall(c, after)
		got, err := w.recall(c, after)
		if got.Refused == noReason {
			got.Refused = want.Refused
		}
		if diff := statetest.Diff([]any{want, wantErr}, []any{got, err}); diff != "" && err != ErrForgotten && wantErr != ErrForgotten {
			w.t.Fatalf("the outcome of %v:\n%s", c.At, diff)
		}
	}
}

// Two hosts apply the same log. One of them begins again and again: with its database, also in the middle of a block;
// with the other's snapshot; or with an earlier state of its own.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	defer func(commit, displaced int) { commitAfter, maxDisplaced = commit, displaced }(commitAfter, maxDisplaced)
	var keys []*coin.Key // by era
	for era := range byte(3) {
		group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{era}))
		if err != nil {
			t.Fatal(err)
		}
		key, err := coin.NewKey(group, secrets[0])
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, key)
	}
	reached := map[string]bool{}
	for seed := range uint64(9) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { restoreHost(t, keys, seed, reached) })
	}
	for _, way := range []string{"disk", "snapshot", "rollback"} {
		for _, want := range []string{"rules 0", "rules 1", "rules that have changed", "a wake-up", "a reveal"} {
			if !reached[way+want] {
				t.Errorf("%s: no restart with %s", way, want)
			}
		}
	}
	for _, want := range []string{"a part of a block", "a part of its wake-ups", "a wake-up that is late"} {
		if !reached["disk"+want] {
			t.Errorf("no restart with %s", want)
		}
	}
}

// drawBlock returns the block after last. Some numbers are used again, and some certificates are false or early.
func drawBlock(r *rand.Rand, last Block, keys []*coin.Key, waiting []Reveal) Block {
	b := Block{
		Height: last.Height + 1 + uint64(r.IntN(2)*r.IntN(attestEvery/2)), Era: min(2, last.Era+uint64(r.IntN(20)/19)),
		Time: last.Time.Add(time.Duration(r.IntN(3)) * time.Second), Values: uint64(1 + r.IntN(6)),
		Key: func(_ context.Context, era uint64) (*coin.PublicKey, error) {
			return keys[era].Group().PublicKey(), nil
		},
	}
	b.mark = mark{b.Height, b.Era, uint64(b.Time.UnixMilli()), bft.Sum(last.mark.Hash[:])}
	b.Beacon = func(context.Context) ([32]byte, error) { return b.mark.Hash, nil }
	for i := range b.Values {
		at := api.Position{Block: b.Height, Index: i}
		if len(waiting) > 0 && r.IntN(12) == 0 {
			w := waiting[r.IntN(len(waiting))]
			c := Certificate{At: at, For: w.ID, Era: uint64(1 + r.IntN(2)), Signature: keys[b.Era].Sign(w.Statement.Message())}
			if r.IntN(4) == 0 {
				c.For = RevealID{By: api.Position{Block: b.Height, Index: i + 1}}
			}
			b.Certificates = append(b.Certificates, c)
			continue
		}
		b.Commands = append(b.Commands, Command{
			From: []string{"alice", "alice", "bob", nobodysKey}[r.IntN(4)], Number: slots*(b.Height/8+uint64(r.IntN(4))) + uint64(r.IntN(4)),
			Body: []byte{byte(r.IntN(2))}, At: at, Sealed: r.IntN(5) == 0,
		})
	}
	return b
}

func restoreHost(t *testing.T, keys []*coin.Key, seed uint64, reached map[string]bool) {
	r := rand.New(rand.NewPCG(seed, 1))
	commitAfter, maxDisplaced = []int{0, 0, 1000, MaxWrites}[r.IntN(4)], []int{0, 1000, 1 << 20}[r.IntN(3)]
	way, older := []string{"disk", "snapshot", "rollback"}[seed%3], seed/3%3 > 0
	conf := Config{Name: "whims", Log: slog.New(slog.DiscardHandler)}
	if seed/3%3 == 2 {
		conf.RulesFrom = uint64(1 + r.IntN(3*attestEvery))
	}
	ran := newTwin(t, conf)
	if way == "disk" {
		conf.Dir = t.TempDir()
	}
	restored := newTwin(t, conf)
	restore := func() {
		switch at := ran.at.Points[0]; {
		case way == "disk":
			restored.reopen()
		case at.Block == 0:
			return
		case way == "rollback":
			skip := r.IntN(2) == 0 && restored.at.Points[1].Block > 0
			_, err := restored.rollBack(func(p point) bool { return !skip || p != restored.at.Points[0] })
			restored.check(err)
		default:
			var snapshot bytes.Buffer
			ran.check(ran.Snapshot(&snapshot))
			then, err := readProgress(ran.db, at.Version)
			ran.check(err)
			restored.reopen()
			in := bufio.NewReader(&snapshot)
			head, err := restored.readHead(in)
			restored.check(err)
			restored.check(restored.load(in, head, func(uint64, bft.Hash) error { return nil }, func(uint64) error { return nil }))
			restored.first = then.Stated
		}
		at := restored.at
		waiting, err := restored.Reveals()
		restored.check(err)
		for what, is := range map[string]bool{
			"rules 0": at.RulesFrom == 0 && !at.empty(), "rules 1": at.RulesFrom > 0 && !older, "rules that have changed": at.RulesFrom > 0 && older,
			"a wake-up": restored.firstWake != noWake, "a wake-up that is late": len(ran.agenda.late) > 0, "a reveal": len(waiting) > 0,
			"a part of a block": at.Version > at.Whole, "a part of its wake-ups": at.Woken > 0,
		} {
			reached[way+what] = reached[way+what] || is
		}
	}
	var log []Block
	signed := map[numberOf]uint64{} // the block before each number was first used
	compare := func(when string) {
		t.Helper()
		diff := diffTwins(ran, restored, way)
		if r.IntN(3) == 0 {
			diff = cmp.Or(diff, statetest.Diff(ran.say()[restored.first:], restored.say()))
		}
		if diff != "" {
			t.Fatalf("%s, block %d, %s:\n%s", way, ran.Height(), when, diff)
		}
		restored.recalls(ran, log[max(0, len(log)-1-r.IntN(4))], signed)
	}
	for b := (Block{Era: 1, Time: time.Unix(1000, 0)}); len(log) < 40; {
		waiting, err := ran.Reveals()
		ran.check(err)
		b = drawBlock(r, b, keys, waiting)
		b.older = older
		log = append(log, b)
		for _, c := range b.Commands {
			if _, used := signed[numberOf{c.From, c.Number}]; !used {
				signed[numberOf{c.From, c.Number}] = b.Height - 1
			}
		}
		ran.follow(log)
		if way == "disk" && r.IntN(5) == 0 {
			restored.calls = 1 + r.IntN(4)
		}
		for !restored.follow(log) {
			restore()
		}
		compare("going on")
		if r.IntN(8) == 0 {
			restore()
			restored.follow(log)
			compare("restored")
		}
	}
}
