package apptest

import (
	"bytes"
	"cmp"
	"fmt"
	"log/slog"
	"math"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/app"
	"abad/app/internal/probe"
)

// watched is an application with what the runtime has seen of it.
type watched struct {
	app.App
	command app.Command // the last one
	wide    bool        // it has a number that 32 bits cannot hold, in an int
	events  []Event
	reasons map[api.Position]string // of refusals
	woken   bool                    // a wake-up was asked for
	bred    int                     // how many more wake-ups those that have come have asked for than they were
	futile  int                     // wake-ups that have had no effect
	fault   error                   // the first one
}

func watch(a app.App) *watched { return &watched{App: a, reasons: map[api.Position]string{}} }

func (w *watched) Apply(tx *app.Tx, c app.Command) (any, error) {
	w.command, w.wide = c, false
	c.Body = bytes.Clone(c.Body) // the hosts share it
	return w.App.Apply(tx, c)
}

// maxBred is several times as many wake-ups as a test has commands.
const maxBred = 8000

var _ probe.Watcher = (*watched)(nil)

func (w *watched) Decoded(v any) { w.wide = w.wide || wide(reflect.ValueOf(v), 0) }

const leftOpen = "leaves an iterator over the state open, which leaks memory on each host: call the stop function of iter.Pull"

func (w *watched) Asked(path string, unfinished int) {
	if w.fault == nil && unfinished > 0 {
		w.fault = fmt.Errorf("the question %q %s", path, leftOpen)
	}
}

func (w *watched) Watch(call probe.Call) {
	c := w.command
	w.events = append(w.events, Event{Command: c, Result: string(call.Result), Refused: call.Refusal != nil})
	if call.Refusal != nil {
		w.reasons[c.At] = call.Refusal.Error()
	}
	if w.woken = w.woken || call.Wakes > 0; c.From == "" {
		w.bred = max(w.bred+call.Wakes-1, 0)
		if !call.Effect {
			w.futile++
		}
	}
	switch {
	case w.fault != nil:
	case call.Unfinished > 0:
		w.fault = fmt.Errorf("%.200s %s", c.Body, leftOpen)
	case w.bred > maxBred:
		w.fault = fmt.Errorf("wake-ups multiply: they have become %d more by themselves, and %.200s asks for %d", w.bred, c.Body, call.Wakes)
	case call.Refusal == nil && w.wide:
		w.fault = fmt.Errorf("%.200s is executed, but a 32-bit host would refuse it, since a number does not fit into its int: use int64", c.Body)
	}
}

func (w *watched) sound(t testing.TB) bool {
	t.Helper()
	if w.fault != nil {
		t.Errorf("%v", w.fault)
	}
	return w.fault == nil
}

// maxDepth ends the search in a value that leads back to itself.
const maxDepth = 16

// wide reports whether a value has an int or uint that needs more than 32 bits.
func wide(v reflect.Value, depth int) bool {
	var inner []reflect.Value
	switch v.Kind() {
	case reflect.Int:
		return v.Int() != int64(int32(v.Int()))
	case reflect.Uint, reflect.Uintptr:
		return v.Uint() > math.MaxUint32
	case reflect.Pointer, reflect.Interface:
		inner = append(inner, v.Elem())
	case reflect.Struct:
		for f, field := range v.Fields() {
			if f.IsExported() || f.Anonymous {
				inner = append(inner, field)
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			inner = append(inner, v.Index(i))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			inner = append(inner, key, value)
		}
	}
	return depth < maxDepth && slices.ContainsFunc(inner, func(v reflect.Value) bool { return wide(v, depth+1) })
}

// abused returns a new host for commands that the invariant need not expect. The caller must close its machine.
func (c *check) abused() (*Run, *watched) {
	c.t.Helper()
	w, conf := watch(c.newApp()), config(c.t, "")
	conf.Log = slog.New(slog.DiscardHandler)
	m, err := app.Open(w, conf)
	if err != nil {
		c.t.Fatal(err)
	}
	return &Run{t: c.t, log: newLedger(), machine: m}, w
}

// number finds those of JSON, and also some in its strings.
var number = regexp.MustCompile(`(?:^|[:,\[])\s*(-?[0-9]+)\b`)

// withLargeNumbers sends commands as they are, and before that with one number that needs 33 bits.
func (c *check) withLargeNumbers(command func(*rand.Rand) (string, any)) bool {
	c.t.Helper()
	run, w := c.abused()
	defer run.machine.Close()
	for range checkedBlocks {
		from, body := command(c.random)
		plain := run.log.command(c.t, from, body)
		var list []app.Command
		for _, at := range number.FindAllSubmatchIndex(plain.Body, maxCommands) {
			for _, large := range []string{"5000000000", "-5000000000"} {
				if body := slices.Concat(plain.Body[:at[2]], []byte(large), plain.Body[at[3]:]); len(body) <= app.MaxBody {
					list = append(list, run.log.like(c.t, plain, body))
				}
			}
		}
		run.apply(run.log.block(append(list, plain)...))
		run.Ask("", "") // the only question that can be guessed
		if !w.sound(c.t) {
			return false
		}
	}
	return true
}

const (
	cycles  = 60  // of one to three commands of one user
	repeats = 100 // of each
	// longAfter is when every wake-up that matters has come.
	longAfter = 10 * 365 * 24 * time.Hour
)

// withRepeats has a user send the same few commands again and again. If that leaves more and more wake-ups which do nothing
// when they come, one user can make a block as long as they like.
func (c *check) withRepeats(command func(*rand.Rand) (string, any)) {
	c.t.Helper()
	if !c.watched[0].woken {
		return
	}
	run, w := c.abused()
	defer run.machine.Close()
	for range cycles {
		var from string
		var cycle []app.Command
		for range 1 + c.random.IntN(3) {
			user, body := command(c.random)
			from = cmp.Or(from, user)
			cycle = append(cycle, run.log.command(c.t, from, body))
		}
		var list []app.Command
		for range repeats {
			for _, one := range cycle {
				list = append(list, run.log.like(c.t, one, one.Body))
			}
		}
		entries, futile := run.entries(), w.futile
		run.apply(run.log.block(list...))
		grown := max(run.entries()-entries, 0)
		run.Pass(longAfter / cycles)
		if futile = w.futile - futile; w.fault == nil && futile-grown > repeats/2 {
			var bodies []string
			for _, one := range cycle {
				bodies = append(bodies, fmt.Sprintf("%.200s", one.Body))
			}
			w.fault = fmt.Errorf("wake-ups pile up: %d times %s leaves %d that do nothing, and all hosts stand still while such are due. "+
				"Keep one for each thing that waits, and let it ask for the next", repeats, strings.Join(bodies, " and "), futile)
		}
		if !w.sound(c.t) {
			return
		}
	}
}

// like makes a command that has another body.
func (l *ledger) like(t testing.TB, c app.Command, body []byte) app.Command {
	t.Helper()
	other := l.command(t, c.From, body)
	other.Sealed = c.Sealed
	return other
}

// entries counts those of the application.
func (r *Run) entries() (n int) {
	r.t.Helper()
	r.Read(func(v app.View) {
		for range v.Range("", "") {
			n++
		}
	})
	return n
}
