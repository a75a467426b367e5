package app

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/testing/liar"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/seal"
)

// diary writes down how and where it gets each command.
type diary struct{}

func (diary) Apply(tx *Tx, c Command) (any, error) {
	if string(c.Body) == "secret refusal" {
		return nil, errors.New("no")
	}
	tx.Set("all", fmt.Appendf(tx.Get("all"), "%s %s %t;", c.At, c.Body, c.Sealed))
	return c.Sealed, nil
}

func (diary) Ask(v View, _ string, _ url.Values) (any, error) { return string(v.Get("all")), nil }

func doSealed(t *testing.T, s *Session, body string) Done {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	done, err := s.DoSealed(ctx, []byte(body))
	if err != nil {
		t.Fatal(err)
	}
	return done
}

// watching is a host that must not get a secret. It calls before with each command.
func watching(t *testing.T, host string, before func(body []byte)) string {
	honest, err := url.Parse(host)
	if err != nil {
		t.Fatal(err)
	}
	forward := liar.Proxy(honest)
	return serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if bytes.Contains(body, []byte("secret")) {
			t.Errorf("a host gets %q", body)
		}
		if r.Body = io.NopCloser(bytes.NewReader(body)); before != nil && r.Method == http.MethodPost {
			before(body)
		}
		forward.ServeHTTP(w, r)
	}))
}

func someKey(t *testing.T) *coin.PublicKey {
	t.Helper()
	group, _, err := coin.Deal(1, 1, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return group.PublicKey()
}

func TestSealedCommands(t *testing.T) {
	tier.Slow(t)
	before := turnWait
	turnWait = time.Hour // however busy the machine is, all get their turn
	t.Cleanup(func() { turnWait = before })
	c := newRenewable(t, 4)
	var hosts []string
	for _, node := range c.urls {
		host, _ := startHost(t, diary{}, Options{Node: client.Config{URL: node}})
		hosts = append(hosts, host)
	}
	watched := func(before func([]byte)) *Session {
		return NewSession(newKey(t), watching(t, hosts[0], before), watching(t, hosts[1], before), watching(t, hosts[2], before), watching(t, hosts[3], before))
	}
	var want string
	var last Done
	note := func(done Done, body string, sealed bool) {
		t.Helper()
		if last, want = done, want+fmt.Sprintf("%d.%d %s %t;", done.Block, done.Index, body, sealed); string(done.Result) != fmt.Sprint(sealed) {
			t.Errorf("%s: %+v", body, done)
		}
	}

	alice := watched(nil)
	note(doSealed(t, alice, "secret 1"), "secret 1", true) // the first of all, so it brings rules 1
	note(do(t, alice, []byte("plain")), "plain", false)
	_, err := alice.DoSealed(t.Context(), []byte("secret refusal"))
	if refused, ok := errors.AsType[*Refused](err); !ok || refused.Text != "no" || refused.Hosts != 2 {
		t.Error(err)
	}
	again := &Unknown{Number: 1, Body: []byte("secret 2"), Sealed: true}
	bob := watched(nil)
	first, err := bob.Redo(t.Context(), again)
	second, wrong := bob.Redo(t.Context(), again)
	if note(first, "secret 2", true); err != nil || wrong != nil || second.Block != first.Block {
		t.Error(first, err, second, wrong)
	}

	for _, way := range []liar.Way{liar.MadeUp, liar.Refused, liar.Renumber, liar.WrongResult, liar.Cluster} {
		first, _ := lying(t, hosts[0], way)
		note(doSealed(t, NewSession(newKey(t), watching(t, first, nil), hosts[1], hosts[2], hosts[3]), "secret "+string(way)), "secret "+string(way), true)
	}

	// The first host gives away the id of all that it sees, and is faster than the others.
	squatted := make(chan struct{})
	release := sync.OnceFunc(func() { close(squatted) })
	squatter := watching(t, hosts[0], func(body []byte) {
		id, _ := seal.ID(body)
		c.client.SubmitID(t.Context(), id, []byte("first"))
		release()
	})
	slow := func(host string) string { return watching(t, host, func([]byte) { <-squatted }) }
	note(doSealed(t, NewSession(newKey(t), squatter, slow(hosts[1]), slow(hosts[2]), slow(hosts[3])), "secret id"), "secret id", true)

	// The key changes when the command is on its way.
	sent, renewed := make(chan struct{}), make(chan struct{})
	signal := sync.OnceFunc(func() { close(sent) })
	carol := watched(func([]byte) { signal(); <-renewed })
	var sending sync.WaitGroup
	var done Done
	sending.Go(func() { done, err = carol.DoSealed(t.Context(), []byte("secret late")) })
	<-sent
	c.renew(t)
	close(renewed)
	if sending.Wait(); err != nil {
		t.Fatal(err)
	}
	note(done, "secret late", true)

	late, _ := startHost(t, diary{}, Options{Node: client.Config{URL: c.urls[3]}})
	for _, host := range append(hosts, late) {
		if got := get(t, fmt.Sprint(host, "/ask/all?at=", last.Block)); got != fmt.Sprintf("200 %q\n", want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
	expired := false // only now: the first node may have been behind
	for e, err := range c.client.Log(t.Context(), api.Position{Block: 1}) {
		if expired = expired || e.Sealed == api.SealedExpired; err != nil {
			t.Fatal(err)
		}
	}
	if !expired {
		t.Error("no value has expired")
	}
}

func TestSealedRequests(t *testing.T) {
	tier.Slow(t)
	c := newRenewable(t, 1)
	host, _ := startHost(t, diary{}, Options{Node: client.Config{URL: c.urls[0]}})
	old := c.key(t)
	c.renew(t)
	key, user := c.key(t), newKey(t)
	s := NewSession(user, host)
	to, err := s.prepare(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	command := func(number uint64, body string) []byte { return Sign(user, to.cluster, "tally", number, []byte(body)) }
	sealed := func(key *coin.PublicKey, text []byte) []byte { return seal.New(key, client.NewID(), text) }
	send := func(query string, body []byte) string {
		return patiently(t, func() (*http.Response, error) { return http.Post(host+"/commands"+query, "", bytes.NewReader(body)) })
	}
	good := sealed(key, command(1, "one"))
	forged := bytes.Clone(good)
	forged[len(forged)-1] ^= 1
	id, _ := seal.ID(good)
	for _, try := range []struct {
		body         []byte
		status, want string
	}{
		{good[:len(good)-1], "400", `"outcome":"refused","sealed":"malformed"`},
		{forged, "400", `"outcome":"refused","sealed":"forged"`},
		{good, "200", `"result":true`},
		{good, "200", `"result":true`},
		{seal.New(key, id, command(2, "two")), "200", `"result":true`}, // another value, so nobody can use up an id
		{sealed(key, command(1, "another")), "409", `"outcome":"refused"`},
		{sealed(old, command(3, "three")), "410", `"outcome":"unknown","sealed":"expired"`},
		{seal.New(key, batch.NewIDAfter(1<<20, [16]byte{}), command(3, "three")), "425", `"code":"id_early"`},
		{seal.New(key, batch.NewID(uint64(time.Now().Add(8*time.Hour).UnixMilli()), [16]byte{}), command(3, "three")), "425", "the clock that generated the id is fast"},
		{sealed(someKey(t), command(4, "four")), "400", `"outcome":"refused","sealed":"foreign"`},
		{sealed(key, []byte("no command")), "400", "not a command"},
		{sealed(key, Sign(user, "another", "tally", 5, nil)), "403", "signature"},
		{sealed(key, sign(previewFormat, user, to.cluster, "tally", 6, nil)), "400", "not a command"},
		{sealed(key, make([]byte, 2*MaxBody)), "413", "at most"},
	} {
		if got := send("", try.body); !strings.HasPrefix(got, try.status) || !strings.Contains(got, try.want) {
			t.Errorf("%s, want %s and %s", got, try.status, try.want)
		}
	}
	if got := send("?preview=true", sealed(key, command(7, "seven"))); !strings.HasPrefix(got, "400 ") {
		t.Error(got)
	}
	if got := get(t, host+"/ask/all"); strings.Count(got, ";") != 2 {
		t.Error(got)
	}

	t.Run("number", func(t *testing.T) { // another session of the user has taken all slots
		for slot := range uint64(slots) {
			send("", command(uint64(time.Now().Add(time.Hour).UnixMilli())*slots+slot, "ahead"))
		}
		before := get(t, host+"/ask/all")
		if _, err := s.DoSealed(t.Context(), []byte("read by now")); err == nil || get(t, host+"/ask/all") != before {
			t.Error("it has got another number", err)
		}
		doSealed(t, s, strings.Repeat("x", MaxBody))
	})
	t.Run("command line", func(t *testing.T) {
		args := []string{"do", "-key", t.TempDir() + "/key", "-host", watching(t, host, nil), "-sealed"}
		for _, more := range [][]string{{"secret"}, {"-number", "9007199254740991", "secret"}} {
			if code, out, errs := run(t, append(args, more...)...); code != 0 || out != "true\n" {
				t.Error(code, out, errs)
			}
		}
		if code, _, errs := run(t, append(args, "-preview", "secret")...); code != 2 || !strings.Contains(errs, "cannot be combined with") {
			t.Error(code, errs)
		}
	})
}

// One address cannot make a host submit more than its share, also if it has its answers, or does not wait for them.
func TestSealedLimits(t *testing.T) {
	tier.Slow(t)
	before := sealedFor
	sealedFor = time.Hour
	t.Cleanup(func() { sealedFor = before })
	c := newRenewable(t, 1)
	h, err := NewHost(diary{}, Options{Name: "tally", Node: client.Config{URL: c.urls[0]}})
	if err != nil {
		t.Fatal(err)
	}
	testnet.Go(t, h.Run)
	junk := seal.New(c.key(t), client.NewID(), nil)
	send := func(address int) (status int) {
		testnet.Eventually(t, "the host reaches its node", func() bool {
			r, w := httptest.NewRequest(http.MethodPost, "/commands", bytes.NewReader(junk)), httptest.NewRecorder()
			r.RemoteAddr = fmt.Sprintf("192.0.2.%d:1", address)
			h.ServeHTTP(w, r)
			status = w.Code
			return status != http.StatusServiceUnavailable
		})
		return status
	}
	for address := range maxSealed / maxSealedFrom {
		for i := range maxSealedFrom + 1 {
			if got := send(address); (got == http.StatusTooManyRequests) != (i == maxSealedFrom) {
				t.Fatalf("address %d, command %d: %d", address, i, got)
			}
		}
	}
	if got := send(200); got != http.StatusTooManyRequests {
		t.Error(got)
	}
}

// Hosts of release 112e69c do not see sealed commands.
func TestSealedUnderRules0(t *testing.T) {
	c := newRenewable(t, 1)
	status, err := c.client.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	user := newKey(t)
	command := func(number uint64) []byte { return Sign(user, status.Cluster.String(), "tally", number, []byte("x")) }
	id := client.NewID()
	_, err = c.client.Submit(t.Context(), command(1)) // without the mark
	last, wrong := c.client.SubmitID(t.Context(), id, seal.New(c.key(t), id, command(2)))
	if err := errors.Join(err, wrong); err != nil {
		t.Fatal(err)
	}
	host, _ := startHost(t, diary{}, Options{Node: client.Config{URL: losing(t, c.urls[0])}})
	other, _ := startHost(t, diary{}, Options{Node: client.Config{URL: c.urls[0]}})
	for _, host := range []string{host, other} {
		if got := get(t, fmt.Sprint(host, "/ask/all?at=", last.Block)); !strings.HasSuffix(got, " x false;\"\n") || strings.Count(got, ";") != 1 {
			t.Error(got)
		}
	}
	got := answer(t)(http.Post(host+"/commands", "", bytes.NewReader(seal.New(c.key(t), client.NewID(), command(3)))))
	if !strings.HasPrefix(got, "501 ") || !strings.Contains(got, "the application version is 0") {
		t.Error(got)
	}
	_, err = NewSession(user, watching(t, host, func([]byte) { t.Error("it is sent") })).DoSealed(t.Context(), []byte("secret"))
	if refused, ok := errors.AsType[*Refused](err); !ok || !strings.Contains(refused.Text, "the application version is 0") {
		t.Error(err)
	}
}

// losing is a node that has lost all openings.
func losing(t *testing.T, node string) string {
	to, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	between := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(to); r.Out.Header.Del("Accept-Encoding") },
		ModifyResponse: func(r *http.Response) error {
			r.Body = &replaced{ReadCloser: r.Body, lines: bufio.NewReader(r.Body)}
			return nil
		},
	})
	t.Cleanup(func() { between.CloseClientConnections(); between.Close() })
	return between.URL
}

type replaced struct {
	io.ReadCloser
	lines *bufio.Reader
	rest  []byte
}

func (r *replaced) Read(into []byte) (n int, err error) {
	if len(r.rest) == 0 {
		if r.rest, err = r.lines.ReadBytes('\n'); len(r.rest) == 0 {
			return 0, err
		}
		r.rest = bytes.ReplaceAll(bytes.ReplaceAll(r.rest, []byte(`"sealed":"open"`), []byte(`"sealed":"lost"`)), []byte(`"text":`), []byte(`"none":`))
	}
	n = copy(into, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}

func TestLostOpeningStopsAHost(t *testing.T) {
	c := newRenewable(t, 1)
	_, r := startHost(t, diary{}, Options{Node: client.Config{URL: losing(t, c.urls[0])}})
	host, _ := startHost(t, diary{}, Options{Node: client.Config{URL: c.urls[0]}})
	doSealed(t, NewSession(newKey(t), host), "secret")
	if err := r.wait(); !errors.Is(err, ErrNoOpening) || !strings.Contains(err.Error(), "restore") {
		t.Error(err)
	}
}

// direct is [offline] for hosts that have a status of their own.
type direct map[string]http.HandlerFunc

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	d[r.URL.Host](w, r)
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func (d direct) session(t *testing.T, hosts ...string) *Session {
	s := NewSession(newKey(t), hosts...)
	s.panel.http.Transport = d
	return s
}

// A session seals to no key that too few hosts name.
func TestKeyOfHosts(t *testing.T) {
	right, wrong := someKey(t).String(), someKey(t).String()
	naming := func(key string, rules int) http.HandlerFunc {
		return saying(200, fmt.Sprintf(`{"app":"tally","cluster":"%064d","key":%q,"rules":1,"log_rules":%d}`, 1, key, rules))
	}
	synctest.Test(t, func(t *testing.T) {
		var asked atomic.Int32
		hosts := direct{
			"a": naming(right, 1), "b": naming(right, 1), "liar": naming(wrong, 1), "frozen": frozen, "frozen2": frozen, "old": naming("", 0), "rules0": naming(right, 0),
			"once": func(w http.ResponseWriter, r *http.Request) {
				if asked.Add(1) > 1 {
					frozen(w, r)
				} else {
					naming(right, 1)(w, r)
				}
			},
		}
		for list, want := range map[string]string{
			"liar a frozen b": right, "a": right, "frozen a": right,
			"liar a frozen frozen2": "not known", "liar a": "not known", "liar once": "not known", "old": "names no key",
		} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			if key, err := hosts.session(t, strings.Fields(list)...).Key(ctx); err != nil && !strings.Contains(err.Error(), want) || err == nil && key.String() != want {
				t.Errorf("%s: %v %v", list, key, err)
			}
			cancel()
		}
		_, err := hosts.session(t, "rules0").DoSealed(t.Context(), []byte("secret"))
		if refused, ok := errors.AsType[*Refused](err); !ok || !strings.Contains(refused.Text, "not sent: the cluster does not support sealed values, because its log uses protocol version 0") {
			t.Error(err)
		}
	})
}

// Sealing again has an end.
func TestSealingAgain(t *testing.T) {
	status := saying(200, fmt.Sprintf(`{"app":"tally","cluster":"%064d","key":%q,"rules":1,"log_rules":1}`, 1, someKey(t)))
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		values := map[string]bool{}
		host := func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				status(w, r)
				return
			}
			body, _ := io.ReadAll(r.Body)
			mu.Lock()
			defer mu.Unlock()
			values[string(body)] = true
			saying(http.StatusGone, `{"error":"expired","outcome":"unknown"}`)(w, r)
		}
		_, err := direct{"a": host, "b": host}.session(t, "a", "b").DoSealed(t.Context(), []byte("secret"))
		if unknown, ok := errors.AsType[*Unknown](err); !ok || !unknown.Sealed || len(values) != maxSealings {
			t.Error(len(values), err)
		}
	})
}

// A host can put a sealed command into the log, and say that it has expired. The others know better, but are slow.
func TestOneHostCannotMakeACommandSealedAgain(t *testing.T) {
	status := saying(200, fmt.Sprintf(`{"app":"tally","cluster":"%064d","key":%q,"rules":1,"log_rules":1}`, 1, someKey(t)))
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		values, ready := map[string]bool{}, time.Now().Add(time.Minute)
		host := func(answer http.HandlerFunc) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodGet {
					status(w, r)
					return
				}
				body, _ := io.ReadAll(r.Body)
				mu.Lock()
				values[string(body)] = true
				mu.Unlock()
				answer(w, r)
			}
		}
		liar, done := host(saying(http.StatusGone, `{"error":"expired","outcome":"unknown"}`)), saying(200, `{"block":1,"result":1}`)
		slow := host(func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(ready) {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			done(w, r)
		})
		_, err := direct{"a": liar, "b": host(done), "c": slow, "d": slow}.session(t, "a", "b", "c", "d").DoSealed(t.Context(), []byte("secret"))
		if err != nil || len(values) != 1 {
			t.Errorf("%d sealings: %v", len(values), err)
		}
	})
}

// The id of a sealed command has the log's height, which a liar cannot move.
func TestHeightOfASealedCommand(t *testing.T) {
	key := someKey(t)
	synctest.Test(t, func(t *testing.T) {
		var last atomic.Value
		host := func(height uint64) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodGet {
					saying(200, fmt.Sprintf(`{"app":"tally","cluster":"%064d","key":%q,"rules":1,"log_rules":2,"height":%d}`, 1, key, height))(w, r)
					return
				}
				body, _ := io.ReadAll(r.Body)
				id, _ := seal.ID(body)
				last.Store(id)
				saying(200, `{"block":1,"result":1}`)(w, r)
			}
		}
		hosts := direct{"a": host(1000), "b": host(1000), "c": host(1000), "low": host(0), "high": host(1 << 30), "frozen": frozen}
		for _, list := range []string{"a", "a b frozen c", "low a b c", "high a b c", "low a frozen b", "high a frozen b"} {
			_, err := hosts.session(t, strings.Fields(list)...).DoSealed(t.Context(), []byte("secret"))
			if height, _ := last.Load().(batch.ValueID).Height(); err != nil || height != 1000 {
				t.Errorf("%s: height %d: %v", list, height, err)
			}
		}
	})
}

// A host asks for a new sealing only if its node knows that the log does not have the value.
func TestAnExpiredIDThatMayBeInTheLog(t *testing.T) {
	for lookUp, again := range map[int]bool{http.StatusNotFound: true, http.StatusServiceUnavailable: false} {
		node := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				saying(http.StatusGone, `{"error":"too old"}`)(w, r)
			} else {
				saying(lookUp, `{"error":"no such value, or no such blocks"}`)(w, r)
			}
		}))
		c, err := client.New(client.Config{URL: node})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		_, err = (&Host{node: c}).place(t.Context(), client.NewID(), []byte("sealed"))
		if f := fateOf(err); (f.status == http.StatusGone) != again || f.outcome != outcomeUnknown {
			t.Errorf("after %d: %+v", lookUp, f)
		}
	}
}
