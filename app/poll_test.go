package app

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/client"
	"abad/internal/testing/liar"
	"abad/internal/testing/tier"
)

// fourHosts returns the URLs of four hosts, and of their node.
func fourHosts(t *testing.T) (hosts []string, node client.Config) {
	before := turnWait
	turnWait = time.Hour // however busy the machine is, all get their turn
	t.Cleanup(func() { turnWait = before })
	node = client.Config{URL: cluster(t, 1)[0]}
	for range 4 {
		host, _ := startHost(t, tally{}, Options{Node: node})
		hosts = append(hosts, host)
	}
	return hosts, node
}

func lying(t *testing.T, host string, ways ...liar.Way) (string, *liar.Host) {
	honest, err := url.Parse(host)
	if err != nil {
		t.Fatal(err)
	}
	l := liar.New(liar.Proxy(honest), 1, ways...)
	return serve(t, l), l
}

// Of four hosts the first lies. The user gets the truth, and each command counts once.
func TestOneOfFourLies(t *testing.T) {
	hosts, _ := fourHosts(t)
	total := 0
	for _, way := range append(liar.OfCommands, liar.Cluster, liar.WrongAnswer) {
		first, l := lying(t, hosts[0], way)
		key := newKey(t)
		session := func() *Session { return NewSession(key, first, hosts[1], hosts[2], hosts[3]) } // a session learns whom to avoid
		s := session()
		done := do(t, s, add{"Add": 2})
		if total += 2; string(done.Result) != "2" || done.Hosts != 2 || done.Block > 1000 {
			t.Errorf("%s: %+v", way, done)
		}
		if next := s.numbers.next(0, time.Now()); time.Until(time.UnixMilli(int64(next/slots))) > time.Minute {
			t.Errorf("%s: the next number is %d", way, next)
		}
		var sum int
		if err := session().Ask(t.Context(), fmt.Sprint("all?at=", done.Block), &sum); err != nil || sum != total {
			t.Errorf("%s: the sum is %d, want %d: %v", way, sum, total, err)
		}
		_, err := session().Do(t.Context(), add{"Add": -1})
		if refused, ok := errors.AsType[*Refused](err); !ok || refused.Status != http.StatusUnprocessableEntity || refused.Hosts != 2 {
			t.Errorf("%s: %v", way, err)
		}
		if l.Told() == 0 {
			t.Errorf("%s: no lie", way)
		}
	}
}

// Two hosts cannot outvote each other. But one that lies locks nobody out, and gets no false answer through.
func TestOneOfTwoLies(t *testing.T) {
	hosts, node := fourHosts(t)
	for _, way := range []liar.Way{liar.FarNext, liar.Renumber, liar.Forbidden} {
		first, _ := lying(t, hosts[0], way)
		if done := do(t, NewSession(newKey(t), first, hosts[1]), add{"Add": 1}); string(done.Result) != "1" || done.Hosts != 1 {
			t.Errorf("%s: %+v", way, done)
		}
	}
	t.Run("cluster", func(t *testing.T) {
		first, _ := lying(t, hosts[0], liar.Cluster)
		s := NewSession(newKey(t), first, hosts[1])
		for i := range 2 {
			if done := do(t, s, add{"Add": 1}); string(done.Result) != fmt.Sprint(i+1) {
				t.Errorf("%+v", done)
			}
		}
	})
	for _, way := range []liar.Way{liar.MadeUp, liar.Refused, liar.WrongResult} {
		first, _ := lying(t, hosts[0], way)
		key := t.TempDir() + "/key"
		code, _, errs := run(t, "do", "-key", key, "-host", first+","+first+"/,"+hosts[1], `{"Add":1}`) // twice is one voice
		again := regexp.MustCompile(`(?s)error: it is not known whether the command was executed: .*hint: .* -number (\d+)\n`).FindStringSubmatch(errs)
		if code != 1 || again == nil {
			t.Fatalf("%s: %d %s", way, code, errs)
		}
		for range 2 {
			if code, out, errs := run(t, "do", "-key", key, "-host", hosts[2], "-number", again[1], `{"Add":1}`); code != 0 || out != "1\n" {
				t.Errorf("%s: %d %s %s", way, code, out, errs)
			}
		}
	}
	t.Run("without the key", func(t *testing.T) {
		if code, out, errs := run(t, "do", "-key", t.TempDir()+"/key", "-host", hosts[1], "-number", "7", `{"Add":1}`); code != 1 || !strings.Contains(errs, "needs the key") {
			t.Errorf("%d %s %s", code, out, errs)
		}
	})
	t.Run("alone", func(t *testing.T) {
		code, out, errs := run(t, "do", "-key", t.TempDir()+"/key", "-host", "127.0.0.1:1,"+hosts[1], `{"Add":1}`)
		if code != 0 || out != "1\n" || !strings.Contains(errs, "only one host") {
			t.Errorf("%d %s %s", code, out, errs)
		}
	})
	t.Run("id", func(t *testing.T) { // the liar gives the id of a command to another value
		c, err := client.New(node)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		s := NewSession(newKey(t), hosts[1])
		to, _ := s.prepare(t.Context())
		command := &Unknown{Number: 1, Body: []byte(`{"Add":1}`)}
		if _, err := c.SubmitID(t.Context(), valueID(Sign(s.key, to.cluster, to.app, 1, command.Body)), []byte("first")); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		done, err := s.Redo(ctx, command)
		if err != nil || string(done.Result) != "1" {
			t.Fatalf("%+v %v", done, err)
		}
		page, err := c.Page(ctx, client.Position{Block: done.Block, Index: done.Index}, 1)
		if err != nil || page.Values[0].ID != valueID(page.Values[0].Value) {
			t.Errorf("it has got a second id, so another host would put it into the log again: %+v %v", page, err)
		}
	})
	t.Run("preview", func(t *testing.T) { // the liar passes it on as a command
		behind, _ := url.Parse(hosts[0])
		var passed atomic.Value
		first := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			text, _ := io.ReadAll(r.Body)
			if r.Body = io.NopCloser(bytes.NewReader(text)); r.Method == http.MethodPost {
				passed.Store(string(text))
			}
			liar.Proxy(behind).ServeHTTP(w, r)
		}))
		s := NewSession(newKey(t), first)
		if got, err := s.Preview(t.Context(), add{"Add": 7}); err != nil || string(got) != "7" {
			t.Fatalf("%s %v", got, err)
		}
		text := passed.Load().(string)
		for _, text := range []string{text, strings.Replace(text, previewFormat, commandFormat, 1)} {
			if got := answer(t)(http.Post(hosts[1]+"/commands", "", strings.NewReader(text))); !strings.Contains(got, `"outcome":"refused"`) {
				t.Error(got)
			}
		}
	})
}

func run(t *testing.T, args ...string) (code int, out, errs string) {
	var stdout, stderr bytes.Buffer
	p := program{name: "tally", out: &stdout, errs: &stderr}
	return p.main(t.Context(), args), stdout.String(), stderr.String()
}

// Many more commands than slots, from two sessions of a user: each is done, and has a result of its own.
func TestManyCommandsAtOnce(t *testing.T) {
	tier.Slow(t)
	hosts, _ := fourHosts(t)
	key := newKey(t)
	var results sync.Map
	var busy sync.WaitGroup
	for _, s := range []*Session{NewSession(key, hosts[:2]...), NewSession(key, hosts[2:]...)} {
		for range 200 {
			busy.Go(func() {
				done, err := s.Do(t.Context(), add{"Add": 1})
				if _, twice := results.Swap(string(done.Result), true); err != nil || twice {
					t.Errorf("%s %v", done.Result, err)
				}
			})
		}
	}
	busy.Wait()
	if done := do(t, NewSession(key, hosts...), add{"Add": 0}); string(done.Result) != "400" {
		t.Errorf("the sum is %s", done.Result)
	}
}

// offline is a network without sockets, for the time of synctest. A host that is not in it cannot be reached.
type offline map[string]http.HandlerFunc

func (o offline) RoundTrip(r *http.Request) (*http.Response, error) {
	host, ok := o[r.URL.Host]
	if !ok {
		return nil, &net.OpError{Op: "dial", Err: errors.New("refused")}
	}
	w := httptest.NewRecorder()
	switch {
	case r.URL.Path != "/status":
		host(w, r)
	case r.URL.Host == "liar":
		fmt.Fprintf(w, `{"app":"tally","cluster":"%064d"}`, 1)
	default:
		time.Sleep(time.Microsecond) // after the liar
		fmt.Fprintf(w, `{"app":"tally","cluster":"%064d"}`, 0)
	}
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func (o offline) session(t *testing.T, hosts ...string) *Session {
	s := NewSession(newKey(t), hosts...)
	s.panel.http.Transport = o
	return s
}

func saying(status int, text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status); io.WriteString(w, text) }
}

func frozen(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

// Which answers of hosts make which of the three.
func TestThreeAnswers(t *testing.T) {
	says := map[string]http.HandlerFunc{
		"done":      saying(200, `{"block":1,"index":0,"result":1}`),
		"other":     saying(200, `{"block":1,"index":0,"result":2}`),
		"long":      saying(200, `{"block":1,"index":0,"result":1}`+strings.Repeat(" ", maxBrief)),
		"no":        saying(422, `{"error":"no","outcome":"refused"}`),
		"nay":       saying(422, `{"error":"nay"}`),
		"forgotten": saying(409, `{"error":"x","outcome":"unknown","next":5}`),
		"old":       saying(409, `{"error":"x"}`),
		"forbidden": saying(403, `{"error":"x","outcome":"refused"}`),
		"proxy":     saying(404, `<html>`),
		"busy":      saying(503, `{"error":"x"}`),
		"renumber":  saying(409, `{"error":"x","outcome":"refused","next":5}`),
		"frozen":    frozen,
	}
	for hosts, want := range map[string]string{
		"done":                             "done by 1",
		"no":                               "refused by 1",
		"forbidden":                        "refused by 1",
		"proxy":                            "refused by 1",
		"forgotten":                        "unknown",
		"old":                              "unknown",
		"busy":                             "unknown",
		"frozen":                           "unknown",
		"long":                             "unknown",
		"gone":                             "not sent",
		"":                                 "refused by 0",
		"done done":                        "done by 2",
		"frozen done":                      "done by 1",
		"busy no":                          "refused by 1",
		"gone forbidden":                   "refused by 1",
		"busy forbidden":                   "unknown",
		"no done":                          "unknown",
		"other done done":                  "done by 2",
		"other done gone":                  "unknown",
		"no nay done done":                 "refused by 2",
		"frozen other done done":           "done by 2",
		"other busy frozen done":           "unknown",
		"no busy busy busy":                "unknown",
		"done gone gone gone":              "not sent",
		"forgotten forgotten done done":    "done by 2",
		"forgotten forgotten gone frozen":  "unknown",
		"gone renumber":                    "unknown",
		"forgotten renumber renumber busy": "refused by 2",
		"no forgotten forgotten done":      "unknown",
		"busy proxy proxy proxy":           "unknown",
		"no no done done done busy busy":   "done by 3",
	} {
		synctest.Test(t, func(t *testing.T) {
			network, names := offline{}, strings.Fields(hosts)
			for i, kind := range names {
				if names[i] = fmt.Sprint("host", i); kind != "gone" {
					network[names[i]] = func(w http.ResponseWriter, r *http.Request) {
						time.Sleep(time.Duration(i) * time.Millisecond) // in order
						says[kind](w, r)
					}
				}
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			done, err := network.session(t, names...).Do(ctx, "x")
			got := fmt.Sprint("done by ", done.Hosts)
			if refused, ok := errors.AsType[*Refused](err); ok {
				got = fmt.Sprint("refused by ", refused.Hosts)
			} else if _, ok := errors.AsType[*Unknown](err); ok {
				got = "unknown"
			} else if err != nil {
				got = strings.TrimPrefix(strings.Split(err.Error(), ":")[0], "the command was ")
			}
			if got != want {
				t.Errorf("%s: %s, want %s: %v", hosts, got, want, err)
			}
		})
	}
}

// Hosts that refuse a number can name free ones of different minutes, since one has seen a command more, or lies.
// The command is refused all the same, and its next number is one that enough of them call free.
func TestFreeNumbersDiffer(t *testing.T) {
	for _, c := range []struct {
		free []uint64 // milliseconds from a full minute
		want uint64
	}{
		{[]uint64{59_999, 60_000}, 59_999},
		{[]uint64{9e9, 60_000}, 60_000},
		{[]uint64{0, 9e9, 60_000, 59_999 + 120_000}, 59_999 + 120_000},
	} {
		synctest.Test(t, func(t *testing.T) {
			soon := uint64(time.Now().AddDate(90, 0, 0).UnixMilli()) // beyond the numbers that other tests have used
			network, names := offline{}, []string{}
			for i, free := range c.free {
				names = append(names, fmt.Sprint("host", i))
				network[names[i]] = func(w http.ResponseWriter, r *http.Request) {
					text, _ := io.ReadAll(r.Body)
					if command, _ := parse(text); command.Number >= (soon+c.want)*slots {
						fmt.Fprintf(w, `{"block":1,"index":0,"result":%d}`, command.Number/slots-soon)
					} else {
						saying(409, fmt.Sprintf(`{"error":"x","outcome":"refused","next":%d}`, (soon+free)*slots))(w, r)
					}
				}
			}
			if done, err := network.session(t, names...).Do(t.Context(), "x"); err != nil || string(done.Result) != fmt.Sprint(c.want) {
				t.Errorf("%v: %s %v, want %d", c.free, done.Result, err, c.want)
			}
		})
	}
}

// A host that is frozen costs one turn, and not one for each command. With Needed, one voice never does.
func TestFrozenHost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := offline{"a": frozen, "b": saying(200, `{"block":1,"index":0,"result":1}`)}
		s, began := network.session(t, "a", "b"), time.Now()
		for range 10 {
			do(t, s, "x")
		}
		if took := time.Since(began); took > turnWait+maxPause {
			t.Errorf("ten commands took %v", took)
		}
		s = network.session(t, "a", "b")
		s.Needed = 2
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if _, err := s.Do(ctx, "x"); !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
		if err := s.Ask(ctx, "all", new(any)); !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
	})
}

// While a command is under way, no other one gets its slot.
func TestASlotIsHeld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		numbers, release := make(chan uint64, 1), make(chan struct{})
		s := offline{"a": func(w http.ResponseWriter, r *http.Request) {
			text, _ := io.ReadAll(r.Body)
			c, _ := parse(text)
			if numbers <- c.Number; string(c.Body) == `"slow"` {
				<-release
			}
			io.WriteString(w, `{"block":1,"index":0,"result":1}`)
		}}.session(t, "a")
		defer close(release)
		go s.Do(t.Context(), "slow")
		held := <-numbers
		for range 3 * slots {
			do(t, s, "x")
			if number := <-numbers; number%slots == held%slots {
				t.Errorf("%d takes the slot of %d", number, held)
			}
		}
	})
}

// A host says "overtaken" only if it would remember that the command has counted.
func TestRecall(t *testing.T) {
	before := maxDisplaced
	maxDisplaced = 2 * (result{Result: []byte("1")}).cost()
	defer func() { maxDisplaced = before }()
	conf := Config{Dir: t.TempDir()}
	m := open(t, tally{}, conf)
	var counted []Command
	for i := range uint64(4) {
		counted = append(counted, applyOne(t, m, (2+2*i)*slots, "alice", `{"Add":1}`))
	}
	never := Command{From: "alice", Number: 3 * slots}
	check := func(c Command, after uint64, want error) {
		t.Helper()
		if done, err := m.recall(c, after); err != want || err == nil && done.At != c.At {
			t.Errorf("%d after block %d: %+v %v, want %v", c.Number, after, done, err, want)
		}
	}
	check(counted[0], 0, ErrForgotten)
	check(counted[1], 0, nil)
	check(Command{From: "alice", Number: counted[1].Number}, 0, ErrNumber)
	check(never, counted[0].At.Block-1, ErrForgotten)
	check(never, counted[0].At.Block, errOvertaken)
	m.Close()
	m = open(t, tally{}, conf)
	check(counted[2], counted[2].At.Block-1, ErrForgotten)
	check(never, m.Height(), errOvertaken)
}

// What a host says reaches the terminal as text.
func TestHostThatWritesEscapes(t *testing.T) {
	const evil = "\u001b]0;owned\u0007\u009b2J\u202e\u007f\nrm -rf"
	quoted := strings.NewReplacer("\x1b", `\u001b`, "\a", `\u0007`, "\n", `\n`).Replace(evil)
	for status, text := range map[int]string{200: `{"block":1,"result":` + "\r\n" + `"` + quoted + `"}`, 422: `{"error":"` + quoted + `","hint":"` + quoted + `"}`, 409: `{"error":"` + quoted + `"}`} {
		host := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/status" {
				fmt.Fprintf(w, `{"app":"tally","cluster":"%064d"}`, 0)
			} else {
				saying(status, text)(w, r)
			}
		}))
		for _, args := range [][]string{{"do", "-key", t.TempDir() + "/key", "-host", host, "{}"}, {"ask", "-host", host, "all"}} {
			_, out, errs := run(t, args...)
			if all := out + errs; strings.ContainsAny(all, "\x1b\a\u009b\u202e\x7f\r") || strings.Contains(all, "\nrm") || !strings.Contains(all, `\u009b2J`) {
				t.Errorf("%s, %d: %q", args[0], status, all)
			}
		}
	}
}

// Of four hosts one is never enough for an answer, unless the others differ too.
func TestAnswersOfFour(t *testing.T) {
	for _, needed := range []int{0, 2} {
		synctest.Test(t, func(t *testing.T) {
			var asked atomic.Int32
			slow := func(w http.ResponseWriter, r *http.Request) {
				select {
				case <-time.After(8 * time.Second):
					fmt.Fprint(w, min(asked.Add(1), 3)) // the state changes at first
				case <-r.Context().Done():
				}
			}
			s := offline{"a": saying(200, "666"), "b": slow, "c": slow}.session(t, "a", "b", "c", "gone")
			s.Needed = needed
			for range 2 {
				var got int
				if err := s.Ask(t.Context(), "all", &got); err != nil || got != 3 {
					t.Errorf("%d %v", got, err)
				}
			}
		})
	}
}

// A host takes the command, and sends the user on to a port that is closed.
func TestRedirectionHasReachedTheHost(t *testing.T) {
	host := serve(t, http.RedirectHandler("https://127.0.0.1:1/", http.StatusTemporaryRedirect))
	s := NewSession(newKey(t), host)
	if _, err := s.panel.ask(t.Context(), host, s.request(http.MethodPost, "/commands", maxBrief, meaningOfOutcome)); err == nil || unreachable(err) {
		t.Error(err)
	}
}

// Of two hosts the first names another cluster, and takes no commands. That costs one turn.
func TestWrongClusterCostsOneTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := offline{"liar": saying(503, `{"error":"x"}`), "b": func(w http.ResponseWriter, r *http.Request) {
			text, _ := io.ReadAll(r.Body)
			if c, _ := parse(text); c.genuine(fmt.Sprintf("%064d", 0)) {
				io.WriteString(w, `{"block":1,"index":0,"result":1}`)
			} else {
				saying(403, `{"error":"x","outcome":"refused"}`)(w, r)
			}
		}}.session(t, "liar", "b")
		began := time.Now()
		for range 3 {
			do(t, s, "x")
		}
		if took := time.Since(began); took < turnWait || took > turnWait+maxPause {
			t.Errorf("three commands took %v", took)
		}
	})
}
