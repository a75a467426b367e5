package app

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad"
	"abad/client"
	"abad/internal/base/release"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// tally counts, by user.
type tally struct{}

var counts = Table[int]("count")

func (tally) Apply(tx *Tx, c Command) (any, error) {
	var add struct {
		Add   int
		Later bool
		Roll  bool
	}
	if err := c.Decode(&add); err != nil {
		return nil, err
	}
	switch {
	case add.Add < 0:
		return nil, &Refused{Code: "negative", Text: "only up"}
	case add.Later:
		tx.Wake(c.Time, map[string]int{"Add": add.Add})
		return nil, nil
	case add.Roll:
		return tx.Random()[0], nil
	}
	n, _ := counts.Get(tx, c.From)
	counts.Put(tx, c.From, n+add.Add)
	return n + add.Add, nil
}

func (tally) Ask(v View, path string, _ url.Values) (any, error) {
	if path != "all" {
		return nil, errors.New("only all")
	}
	sum := 0
	for _, n := range counts.All(v) {
		sum += n
	}
	return sum, nil
}

// cluster runs nodes in this process.
func cluster(t testing.TB, nodes int) (urls []string) { return newRenewable(t, nodes).urls }

// runNode runs the node of a home, in all its eras, until the test ends. It returns the URL.
func runNode(t testing.TB, dir string) string {
	first := make(chan string, 1)
	testnet.Go(t, func(ctx context.Context) error {
		defer close(first)
		return abad.Run(ctx, dir, 0, abad.Options{Output: io.Discard}, func(_ context.Context, n *abad.Node) {
			select {
			case first <- n.URL():
			default:
			}
		})
	})
	return <-first
}

// running is a host under way.
type running struct {
	cancel func()
	wait   func() error // returns what Run did
}

// startHost runs a host until the test ends.
func startHost(t testing.TB, a App, o Options) (url string, r running) {
	t.Helper()
	o.Name = "tally"
	o.Log = slog.New(slog.NewTextHandler(t.Output(), nil))
	h, err := NewHost(a, o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	served := httptest.NewServer(h)
	ended := make(chan error, 1)
	go func() { ended <- h.Run(ctx) }()
	r = running{cancel, sync.OnceValue(func() error { return <-ended })}
	t.Cleanup(func() {
		cancel()
		if err := r.wait(); err != nil && !errors.Is(err, ErrDiffers) && !errors.Is(err, ErrDropped) && !errors.Is(err, ErrNoBeacon) && !errors.Is(err, ErrNoOpening) {
			t.Error(err)
		}
		served.CloseClientConnections()
		served.Close()
	})
	reached, give := context.WithTimeout(t.Context(), time.Minute)
	defer give()
	if _, err := NewSession(nil, served.URL).prepare(reached); err != nil { // returns when the host has reached its node
		t.Fatal(err)
	}
	return served.URL, r
}

func newKey(t testing.TB) ed25519.PrivateKey {
	t.Helper()
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// get returns what a host answers, with the status.
func get(t *testing.T, url string) string {
	t.Helper()
	return patiently(t, func() (*http.Response, error) { return http.Get(url) })
}

// patiently asks again while a host does not reach its node, which can be busy.
func patiently(t *testing.T, ask func() (*http.Response, error)) (text string) {
	t.Helper()
	testnet.Eventually(t, "the host reaches its node", func() bool {
		text = answer(t)(ask())
		return !strings.HasPrefix(text, "503 ")
	})
	return text
}

func answer(t *testing.T) func(*http.Response, error) string {
	return func(resp *http.Response, err error) string {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(resp.StatusCode, " ", string(text))
	}
}

// do carries out a command, which must succeed.
func do(t *testing.T, s *Session, body any) Done {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	done, err := s.Do(ctx, body)
	if err != nil {
		t.Fatal(err)
	}
	return done
}

type add = map[string]any

// A host whose node is gone sends its users to others.
func TestHostWithoutNode(t *testing.T) {
	node, err := url.Parse(cluster(t, 1)[0])
	if err != nil {
		t.Fatal(err)
	}
	between := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }})
	host, _ := startHost(t, tally{}, Options{Dir: t.TempDir(), Node: client.Config{URL: between.URL}})
	alice := NewSession(newKey(t), host)
	do(t, alice, add{"Add": 1})
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, host+"/ask/all", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Accept", "text/event-stream")
	live, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer live.Body.Close()
	between.Listener.Close()
	between.CloseClientConnections()
	if text, err := io.ReadAll(live.Body); err != nil || !strings.Contains(string(text), "data: 1") { // until the host ends it
		t.Errorf("%q %v", text, err)
	}
	testnet.Eventually(t, "the host refuses questions", func() bool { return strings.HasPrefix(answer(t)(http.Get(host+"/ask/all")), "503 ") })
	command := Sign(alice.key, alice.target.cluster, "tally", alice.numbers.next(0, time.Now()), []byte(`{"Add":1}`))
	if got := answer(t)(http.Post(host+"/commands", "", bytes.NewReader(command))); !strings.HasPrefix(got, "503 ") {
		t.Error(got)
	}
	if got := get(t, host+"/status"); !strings.HasPrefix(got, "200 ") {
		t.Error(got)
	}
}

// A host stops if the log was reopened and has dropped what the host has applied. It would go on
// from a state that no log leads to.
func TestHostBeyondReopenedLog(t *testing.T) {
	node, err := url.Parse(cluster(t, 1)[0])
	if err != nil {
		t.Fatal(err)
	}
	var reopened atomic.Bool
	between := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node); r.Out.Header.Del("Accept-Encoding") },
		ModifyResponse: func(r *http.Response) error {
			if !reopened.Load() || r.Request.URL.Path != "/v1/status" {
				return nil
			}
			text, err := io.ReadAll(r.Body)
			text = bytes.Replace(text, []byte(`"ended":[]`), fmt.Appendf(nil, `"ended":["1:%s"]`, strings.Repeat("5f", 32)), 1)
			r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
			r.Header.Del("Content-Length")
			return err
		},
	})
	t.Cleanup(between.Close)
	dir := t.TempDir()
	conf := client.Config{URL: between.URL}
	host, r := startHost(t, tally{}, Options{Dir: dir, Node: conf})
	alice := NewSession(newKey(t), host)
	for do(t, alice, add{"Add": 1}).Block < 2 {
	}
	reopened.Store(true)
	if err := r.wait(); !errors.Is(err, ErrDropped) {
		t.Errorf("while it runs: %v", err)
	}
	h, err := NewHost(tally{}, Options{Name: "tally", Dir: dir, Node: conf})
	if err != nil {
		t.Fatal(err)
	}
	if err := h.Run(t.Context()); !errors.Is(err, ErrDropped) { // there is no attested state yet
		t.Errorf("when it starts: %v", err)
	}
}

// A node of an older release refuses to send summaries of blocks. The host asks for each header.
func TestHostOfAnOlderNode(t *testing.T) {
	node, err := url.Parse(cluster(t, 1)[0])
	if err != nil {
		t.Fatal(err)
	}
	var refused, headers atomic.Int32
	forward := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }}
	between := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("blocks") {
			refused.Add(1)
			http.Error(w, `{"error":"there is no parameter \"blocks\" here"}`, http.StatusBadRequest)
			return
		}
		if strings.HasPrefix(r.URL.Path, "/v1/blocks/") {
			headers.Add(1)
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(between.Close)
	host, _ := startHost(t, tally{}, Options{Dir: t.TempDir(), Node: client.Config{URL: between.URL}})
	if done := do(t, NewSession(newKey(t), host), add{"Add": 3}); string(done.Result) != "3" {
		t.Errorf("%+v", done)
	}
	if refused.Load() == 0 || headers.Load() == 0 {
		t.Errorf("%d streams were refused, %d headers asked for", refused.Load(), headers.Load())
	}
}

func TestHosts(t *testing.T) {
	tier.Slow(t)
	nodes := cluster(t, 4)
	var hosts []string
	for _, node := range nodes[:3] {
		url, _ := startHost(t, tally{}, Options{Dir: t.TempDir(), Node: client.Config{URL: node}})
		hosts = append(hosts, url)
	}
	alice := NewSession(newKey(t), hosts[0])
	if done := do(t, alice, add{"Add": 3}); string(done.Result) != "3" {
		t.Fatalf("%+v", done)
	}
	var refused *Refused
	if _, err := alice.Do(t.Context(), add{"Add": -3}); !errors.As(err, &refused) || refused.Text != "only up" {
		t.Fatal(err)
	}
	t.Run("random", func(t *testing.T) { // as the comment of Random says
		done := do(t, alice, add{"Roll": true})
		var c struct{ Randomness string }
		text := get(t, fmt.Sprint(nodes[0], "/v1/blocks/", done.Block, "/certificate"))
		if err := json.Unmarshal([]byte(strings.TrimPrefix(text, "200 ")), &c); err != nil {
			t.Fatal(err)
		}
		want := sha256.Sum256(fmt.Appendf(nil, "%s %d.%d 0", c.Randomness, done.Block, done.Index))
		if string(done.Result) != fmt.Sprint(want[0]) {
			t.Errorf("%s, want %d", done.Result, want[0])
		}
	})
	t.Run("wake-up", func(t *testing.T) { // nobody else makes a block
		done := do(t, alice, add{"Later": true, "Add": 4})
		node, err := client.New(client.Config{URL: nodes[0], Records: true})
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		for next, err := range node.Stream(t.Context(), client.Position{Block: done.Block + 1}) { // an empty block can come before
			if err != nil {
				t.Fatal(err)
			}
			for _, host := range hosts {
				if got := get(t, fmt.Sprint(host, "/ask/all?at=", next.Block)); got != "200 7\n" {
					t.Errorf("%q", got)
				}
			}
			break
		}
	})
	t.Run("requests", func(t *testing.T) { testRequests(t, hosts) })
	t.Run("at once", func(t *testing.T) { testAtOnce(t, hosts) })
	t.Run("live", func(t *testing.T) { testLive(t, hosts[1]) })
	t.Run("state", func(t *testing.T) { testStates(t, nodes[3], hosts[0]) })
}

func testRequests(t *testing.T, hosts []string) {
	key := newKey(t)
	cluster := NewSession(key, hosts[0])
	if _, err := cluster.prepare(t.Context()); err != nil {
		t.Fatal(err)
	}
	sign := func(number uint64, body string) string {
		return string(Sign(key, cluster.target.cluster, "tally", number, []byte(body)))
	}
	post := func(host int, text string) string {
		t.Helper()
		return patiently(t, func() (*http.Response, error) {
			return http.Post(hosts[host]+"/commands", "text/plain", strings.NewReader(text))
		})
	}
	one := sign(7, `{"Add":1}`)
	first := post(0, one)
	var done Done
	if err := json.Unmarshal([]byte(strings.TrimPrefix(first, "200 ")), &done); err != nil || done.Block == 0 {
		t.Fatal(first, err)
	}
	for host := range hosts {
		if got := post(host, one); got != first {
			t.Errorf("again: %s, and first %s", got, first)
		}
	}
	lines := strings.Split(one, "\n")
	change := func(line int, text string) string {
		other := slices.Clone(lines)
		other[line] = text
		return strings.Join(other, "\n")
	}
	for text, want := range map[string]string{
		sign(7, `{"Add":2}`):                     "409 ",
		sign(8, `{"Add":-2}`):                    `422 {"error":"only up","code":"negative"`,
		change(5, `{"Add":9}`):                   "403 ",
		change(3, "9"):                           "403 ",
		change(3, "07"):                          "400 ",
		change(3, "0"):                           "400 ",
		change(3, "9007199254740992"):            "400 ",
		change(2, strings.ToUpper(lines[2])):     "400 ",
		change(1, "shop"):                        "404 ",
		change(1, "Tally"):                       "400 ",
		change(0, "abad/command/v2"):             "400 ",
		"":                                       "400 ",
		sign(9, strings.Repeat("x", MaxBody)):    "422 ",
		sign(10, strings.Repeat("x", MaxBody+1)): "400 ",
		sign(11, strings.Repeat("x", MaxBody+maxCommand)):       "413 ",
		string(Sign(key, "another", "tally", 12, []byte("{}"))): "403 ",
	} {
		if got := post(0, text); !strings.HasPrefix(got, want) {
			t.Errorf("%.200q: %s, want %s", text, got, want)
		}
	}
	preview := func(text string) string {
		return answer(t)(http.Post(hosts[0]+"/commands?preview=true", "", strings.NewReader(text)))
	}
	if got := preview(sign(20, `{"Add":5}`)); !strings.HasSuffix(got, `"result":6}`+"\n") {
		t.Error(got)
	}
	for word, want := range map[string]string{"True": "200 ", "1": "400 "} { // neither is carried out
		if got := answer(t)(http.Post(hosts[0]+"/commands?preview="+word, "", strings.NewReader(sign(20, `{"Add":7}`)))); !strings.HasPrefix(got, want) {
			t.Error(word, got)
		}
	}
	if got := preview(sign(20, `{"Roll":true}`)); !strings.HasPrefix(got, "422 ") || !strings.Contains(got, "chance") {
		t.Error(got)
	}
	if got := post(0, sign(20, `{"Add":5}`)); !strings.HasSuffix(got, `"result":6}`+"\n") {
		t.Error("after a preview:", got)
	}
	for path, want := range map[string]string{
		"/ask/none": "422 ", "/ask/all?at=x": "400 ", "/blocks/x": "400 ", fmt.Sprint("/blocks/", done.Block): fmt.Sprintf(`200 {"block":%d,`, done.Block), "/blocks/999999": "404 ", "/nothing": "404 ",
	} {
		if got := get(t, hosts[0]+path); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", path, got, want)
		}
	}
}

// Commands that a user sends at once from several processes all count, the first ones too, which
// make the key.
func testAtOnce(t *testing.T, hosts []string) {
	key := t.TempDir() + "/key"
	var out lines
	var sending sync.WaitGroup
	const count = 12
	for i := range count {
		p := program{name: "tally", app: tally{}, out: &out, errs: t.Output()}
		sending.Go(func() {
			if code := p.main(t.Context(), []string{"do", "-key", key, "-host", hosts[i%len(hosts)], `{"Add":1}`}); code != 0 {
				t.Errorf("exit status %d", code)
			}
		})
	}
	sending.Wait()
	if !slices.Contains(out.list, fmt.Sprintln(count)) {
		t.Errorf("%d commands: %q", count, out.list)
	}
}

func TestKeyOfANewerRelease(t *testing.T) {
	file := t.TempDir() + "/key"
	if err := os.WriteFile(file, []byte("format = 9\nx\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := userKey(file)
	if newer, ok := errors.AsType[*release.NewerError](err); !ok || newer.What != file {
		t.Error(err)
	}
}

// lines collects what is written.
type lines struct {
	mu   sync.Mutex
	list []string
}

func (l *lines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list = append(l.list, string(p))
	return len(p), nil
}

// A reader of events gets an answer whenever it changes.
func testLive(t *testing.T, host string) {
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, host+"/ask/all", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Accept", "text/event-stream")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	next := func() (n int) {
		t.Helper()
		for lines.Scan() {
			if data, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
				if _, err := fmt.Sscan(data, &n); err != nil {
					t.Fatal(err)
				}
				return n
			}
		}
		t.Fatal("the stream has ended")
		return 0
	}
	next()
	done := do(t, NewSession(newKey(t), host), add{"Add": 1})
	want := get(t, fmt.Sprint(host, "/ask/all?at=", done.Block))
	for fmt.Sprintf("200 %d\n", next()) != want { // until the test's time is over
	}
}

// wrong is an application with a mistake.
type wrong struct{ tally }

func (w wrong) Apply(tx *Tx, c Command) (any, error) {
	tx.Set("wrong", []byte("x"))
	return w.tally.Apply(tx, c)
}

// The cluster attests the state. A new host begins with it, even beside a node that has never
// said anything. A host with another state stops.
func testStates(t *testing.T, node, host string) {
	conf := client.Config{URL: node}
	alice := NewSession(newKey(t), host)
	var last Done
	for last.Block < attestEvery {
		last = do(t, alice, add{"Add": 1})
	}
	fresh, _ := startHost(t, tally{}, Options{Dir: t.TempDir(), Node: conf, Restore: host + "\r"})
	if got, want := get(t, fmt.Sprint(fresh, "/ask/all?at=", last.Block)), get(t, host+"/ask/all"); got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if got := get(t, fresh+"/blocks/1"); !strings.HasPrefix(got, "404 ") {
		t.Errorf("the host did not begin with the snapshot: %s", got)
	}
	_, stop := startHost(t, wrong{}, Options{Dir: t.TempDir(), Node: conf})
	if err := stop.wait(); !errors.Is(err, ErrDiffers) {
		t.Errorf("the host with the mistake: %v", err)
	}
	awaitStatus(t, host, `"certificate":"`)
}

// A host that is far behind gets a command that the log has long had. It reads on, and does not submit it.
func TestAHostThatIsBehindSubmitsNothingTwice(t *testing.T) {
	tier.Slow(t)
	node := cluster(t, 1)[0]
	first, _ := startHost(t, tally{}, Options{Node: client.Config{URL: node}})
	s := NewSession(newKey(t), first)
	command := &Unknown{Number: 1, Body: []byte(`{"Add":1}`)}
	for i := range 2 * heightSlack {
		if _, err := s.Redo(t.Context(), &Unknown{Number: uint64(i + 1), Body: command.Body}); err != nil {
			t.Fatal(err)
		}
	}
	behind, _ := url.Parse(node)
	read, proxy := make(chan struct{}), &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(behind) }}
	proxy.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	between := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/values":
			t.Error("the host submits")
		case "/v1/log/stream":
			select {
			case <-read:
			case <-r.Context().Done():
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(between.Close)
	late, _ := startHost(t, tally{}, Options{Node: client.Config{URL: between.URL}})
	impatient, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	if _, err := NewSession(s.key, late).Redo(impatient, command); !errors.As(err, new(*Unknown)) {
		t.Errorf("before it has read a block: %v", err)
	}
	close(read)
	if done, err := NewSession(s.key, late).Redo(t.Context(), command); err != nil || string(done.Result) != "1" {
		t.Errorf("%+v %v", done, err)
	}
}

// Somebody has submitted a wake-up before it was due. The host's own comes after that.
func TestAWakeUpThatWasSubmittedEarly(t *testing.T) {
	c, err := client.New(client.Config{URL: cluster(t, 1)[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	h, value := &Host{node: c}, []byte("wake up")
	early, err := h.submit(t.Context(), value)
	if err != nil {
		t.Fatal(err)
	}
	for _, after := range []uint64{early.Block - 1, early.Block} {
		if r, err := h.submitAfter(t.Context(), value, after); err != nil || r.Block <= after || after < early.Block && r.Block != early.Block {
			t.Errorf("after block %d it is in %d: %v", after, r.Block, err)
		}
	}
}
