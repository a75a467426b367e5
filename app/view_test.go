package app

import (
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// doing is an application that does the same for commands and questions.
type doing func(v View, what string) (any, error)

func (d doing) Apply(tx *Tx, c Command) (any, error) { return d(tx, string(c.Body)) }

func (d doing) Ask(v View, path string, _ url.Values) (any, error) { return d(v, path) }

// Whatever the application does, the call ends, and the next one works.
func TestTheRuntimeOutlivesTheApplication(t *testing.T) {
	var kept func() (string, []byte, bool)
	m := open(t, doing(func(v View, what string) (any, error) {
		switch what {
		case "fill":
			for i := range 3 * firstPage {
				v.(*Tx).Set(fmt.Sprint(i), nil)
			}
		case "pull":
			kept, _ = iter.Pull2(v.Range("", ""))
			kept()
		case "pull on":
			kept()
		case "exit":
			runtime.Goexit()
		case "panic in a loop":
			for range v.Range("", "") {
				panic(nil)
			}
		}
		return "done", nil
	}), Config{Dir: t.TempDir()})
	applyOne(t, m, 1, "alice", "fill")
	for i, c := range []struct {
		what string
		want error
	}{{"pull", nil}, {"pull on", errPanic}, {"exit", errPanic}, {"panic in a loop", errPanic}, {"pull", nil}} {
		command := applyOne(t, m, uint64(2+i), "alice", c.what)
		if done, err := m.Outcome(command); err != nil || (done.Refused == errPanic.Error()) != (c.want != nil) {
			t.Errorf("%s: %+v %v", c.what, done, err)
		}
		if c.what == "pull on" {
			continue
		}
		_, previewed := m.Preview(command)
		if _, _, asked := m.Ask(c.what, nil); !errors.Is(asked, c.want) || !errors.Is(previewed, c.want) || readers(m) > 0 {
			t.Errorf("%s: %v, %v, %d readers", c.what, asked, previewed, readers(m))
		}
	}
	if err := m.Close(); err != nil {
		t.Error(err)
	}
}

// A loop sees each key once and in order, whichever page has it, and whether it is written yet or not.
func TestRangeOverPages(t *testing.T) {
	model, random := map[string]string{}, rand.New(rand.NewPCG(5, 6))
	m := open(t, doing(func(v View, _ string) (any, error) {
		tx := v.(*Tx)
		for range 200 {
			key := fmt.Sprint("k", random.IntN(3000))
			if value := strings.Repeat("x", random.IntN(2)*random.IntN(2000)); random.IntN(3) > 0 {
				tx.Set(key, []byte(value))
				model[key] = value
			} else {
				tx.Delete(key)
				delete(model, key)
			}
		}
		from := fmt.Sprint(random.IntN(20))
		want := slices.DeleteFunc(slices.Sorted(maps.Keys(model)), func(key string) bool { return key < "k"+from })
		for key, value := range tx.Range("k", from) {
			if len(want) == 0 || key != want[0] || string(value) != model[key] {
				return nil, fmt.Errorf("%s is out of place", key)
			}
			want = want[1:]
		}
		return len(want), nil
	}), Config{})
	for height := range uint64(40) {
		if done, err := m.Outcome(applyOne(t, m, height+1, "alice", "")); err != nil || string(done.Result) != "0" {
			t.Fatalf("%+v %v", done, err)
		}
	}
}

func TestLimitsOfQuestions(t *testing.T) {
	before := maxRead
	maxRead = 10 * entryCost
	defer func() { maxRead = before }()
	m := open(t, doing(func(v View, what string) (any, error) {
		var reads, size int
		fmt.Sscan(what, &reads, &size)
		for range reads {
			v.Get("")
		}
		return strings.Repeat("x", size), nil
	}), Config{})
	for what, want := range map[string]string{
		"10": "<nil>", "11": "a question reads at most", fmt.Sprint("0 ", MaxAnswer-2): "<nil>", fmt.Sprint("0 ", MaxAnswer-1): "an answer has at most 8 MiB",
	} {
		if _, _, err := m.Ask(what, nil); !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", what, err, want)
		}
	}
	if _, err := m.Preview(Command{Body: []byte("11")}); err == nil {
		t.Error("a preview can read more")
	}
	if done, err := m.Outcome(applyOne(t, m, 1, "alice", "11")); err != nil || done.Refused != "" {
		t.Errorf("a command has the limit too, which would change the rules: %+v %v", done, err)
	}
}

// Answers that readers do not take have a limit together.
func TestAnswersOnTheirWay(t *testing.T) {
	h := aloneHost(t)
	ask := func() int {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ask/all", nil))
		return w.Code
	}
	h.sending.Acquire("others", maxSending-1)
	if got := ask(); got != http.StatusOK || h.sending.Used() != maxSending-1 {
		t.Errorf("with room for its one byte: %d", got)
	}
	h.sending.Acquire("another", 1)
	if got := ask(); got != http.StatusTooManyRequests {
		t.Errorf("without: %d", got)
	}
}

func TestKeysOfSeveralParts(t *testing.T) {
	parts := []string{"", "a", "a/", "/", "a/b", "a%2Fb", "a%", "b", "a\x00"}
	m := open(t, doing(func(v View, _ string) (any, error) {
		table := Table[[2]string]("pair")
		for _, owner := range parts {
			for _, id := range parts {
				table.In(owner).Put(v.(*Tx), id, [2]string{owner, id})
			}
		}
		for _, owner := range parts {
			own := maps.Collect(table.In(owner).All(v))
			for _, id := range parts {
				if own[id] != [2]string{owner, id} || len(own) != len(parts) {
					return nil, fmt.Errorf("%q of %q is %q, and there are %d", id, owner, own[id], len(own))
				}
			}
		}
		return json.RawMessage(v.Get("pair/a/a/b")), nil // as if they were joined, so stored keys stay
	}), Config{})
	if done, err := m.Outcome(applyOne(t, m, 1, "alice", "")); err != nil || string(done.Result) != `["a","a/b"]` {
		t.Errorf("%s %s %v", done.Result, done.Refused, err)
	}
}
