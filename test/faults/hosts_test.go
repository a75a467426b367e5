package faults

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"abad/app"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/testing/liar"
	"abad/internal/testing/tier"
	"abad/net/nettest"
)

// hosts is the counter of examples/counter beside each node.
type hosts struct {
	*cluster
	urls    []string
	checked uint64 // up to this block, all have had the same state
}

func (c *cluster) hosts() *hosts {
	first := nettest.FreePorts(c.t, len(c.nodes))
	h := &hosts{cluster: &cluster{t: c.t}}
	for i, node := range c.nodes {
		h.add(counterBeside(program), node.url, first+i, node.home+"-host")
	}
	c.t.Cleanup(func() {
		if h.end(); c.t.Failed() {
			c.tellStatus()
		}
	})
	return h
}

// counterBeside returns the counter that was built with a daemon.
func counterBeside(daemon string) string { return filepath.Join(filepath.Dir(daemon), "counter") }

// add adds a host, and does not start it.
func (h *hosts) add(counter, api string, port int, dir string) {
	listen := fmt.Sprint("127.0.0.1:", port)
	h.urls = append(h.urls, "http://"+listen)
	h.nodes = append(h.nodes, &daemon{log: dir + ".log", host: []string{counter, "--api", api, "--listen", listen, "--dir", dir}})
}

func (h *hosts) end() {
	if h.kill(h.all()...); h.t.Failed() {
		h.tellLogs()
	}
}

// does sends a command to a host with the counter beside a daemon, and checks the total.
func (h *hosts) does(daemon string, i int, key, body string, total int) {
	h.t.Helper()
	out, err := exec.Command(counterBeside(daemon), "do", "--host", h.urls[i], "--key", key, body).CombinedOutput()
	if err != nil || string(out) != fmt.Sprintln(total) {
		h.t.Fatalf("%s at host %d: %q, and the total must be %d: %v", body, i, out, total, err)
	}
}

// refuses does so for a command that must fail.
func (h *hosts) refuses(daemon string, i int, key, body, why string) {
	h.t.Helper()
	out, err := exec.Command(counterBeside(daemon), "do", "--host", h.urls[i], "--key", key, body).CombinedOutput()
	if err == nil || !bytes.Contains(out, []byte(why)) {
		h.t.Fatalf("%s at host %d: %q, and not %q: %v", body, i, out, why, err)
	}
}

// last returns the last block that a host has applied.
func (h *hosts) last(i int) uint64 {
	h.t.Helper()
	var status app.HostStatus
	h.get(i, "/status", &status)
	return status.Block
}

// get gets a document from a host, or returns false if it does not have it.
func (h *hosts) get(i int, path string, document any) (found bool) {
	h.t.Helper()
	h.poll(fmt.Sprintf("%s of host %d", path, i), func() error {
		resp, err := http.Get(h.urls[i] + path)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		data, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode == http.StatusNotFound {
			return err
		}
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("%s: %s", resp.Status, data)
		}
		found = true
		return json.Unmarshal(data, document)
	})
	return found
}

// oneState waits until all hosts have applied a block, and compares their states after each
// block since the last call.
func (h *hosts) oneState(height uint64) {
	h.t.Helper()
	for i := range h.nodes {
		var total int
		h.get(i, fmt.Sprint("/ask/total?at=", height), &total)
	}
	for ; h.checked <= height; h.checked++ {
		var first, other app.BlockState
		known := h.get(0, fmt.Sprint("/blocks/", h.checked), &first)
		for i := 1; i < len(h.nodes); i++ {
			if h.get(i, fmt.Sprint("/blocks/", h.checked), &other) != known || known && first != other {
				h.t.Fatalf("hosts 0 and %d differ after block %d: %+v and %+v", i, h.checked, first, other)
			}
		}
	}
}

// lie puts a liar in front of host 0, and returns its address. The host behind it stays right.
func (h *hosts) lie(seed uint64) (*liar.Host, string) {
	behind, err := url.Parse(h.urls[0])
	if err != nil {
		h.t.Fatal(err)
	}
	host := liar.New(liar.Proxy(behind), seed)
	server := httptest.NewUnstartedServer(host)
	server.Config.IdleTimeout = time.Second // sessions that are over leave their connections open
	server.Start()
	h.t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	return host, server.URL
}

// adders are users who add one after the other. Each call returns another total, if every
// command counts once.
type adders struct {
	stopping context.Context
	stop     func()
	done     sync.WaitGroup
	news     chan struct{} // capacity 1: signals a result

	mu     sync.Mutex
	totals map[int]added
	last   uint64 // block
}

// added says who got a total, and where the command is said to be.
type added struct {
	user string
	at   client.Position
}

// perSession is the most commands that a user sends before he begins a new session, which does not know who has lied.
const perSession = 8

// adders starts so many users. hostsOf returns the hosts of one, in his order.
func (h *hosts) adders(count int, seed uint64, hostsOf func(user int) []string) *adders {
	a := &adders{totals: map[int]added{}, news: make(chan struct{}, 1)}
	a.stopping, a.stop = context.WithCancel(context.Background())
	work, abandon := context.WithCancel(context.Background())
	h.t.Cleanup(func() { a.stop(); abandon(); a.done.Wait() })
	for i := range count {
		_, key, err := ed25519.GenerateKey(nil)
		if err != nil {
			h.t.Fatal(err)
		}
		r := rand.New(rand.NewPCG(seed, uint64(i)))
		a.done.Go(func() {
			var user *app.Session
			for left := 0; a.stopping.Err() == nil; left-- {
				if left == 0 {
					user, left = app.NewSession(key, hostsOf(i)...), 1+r.IntN(perSession)
				}
				if err := a.add(work, user); err != nil && work.Err() == nil {
					h.t.Errorf("user %d: %v", i, err)
					a.stop()
				}
			}
		})
	}
	return a
}

// add adds one. Enough honest hosts come back, so there is no reason for a refusal, nor for doubt.
func (a *adders) add(ctx context.Context, user *app.Session) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	done, err := user.Do(ctx, map[string]int{"add": 1})
	if err != nil {
		return fmt.Errorf("%T: %w", err, err)
	}
	total, err := strconv.Atoi(string(done.Result))
	if err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	now := added{user.User(), client.Position{Block: done.Block, Index: done.Index}}
	if before, twice := a.totals[total]; twice {
		return fmt.Errorf("the total is %d at %s, and at %s", total, before.at, now.at)
	}
	a.totals[total], a.last = now, max(a.last, done.Block)
	pace.Wake(a.news)
	return nil
}

// reach waits until there were so many commands, or until the deadline.
func (a *adders) reach(commands int, deadline time.Time) {
	ctx, cancel := context.WithDeadline(a.stopping, deadline)
	defer cancel()
	for now, _ := a.count(); now < commands && ctx.Err() == nil; now, _ = a.count() {
		select {
		case <-a.news:
		case <-ctx.Done():
		}
	}
}

func (a *adders) count() (commands int, last uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.totals), a.last
}

// check compares what users were told with the log: each command of theirs is in it, and counts where it is first.
func (a *adders) check(t *testing.T, log []client.Entry) {
	t.Helper()
	seen := map[string]bool{}
	for _, e := range log {
		if seen[string(e.Value)] {
			continue
		}
		seen[string(e.Value)] = true
		told := a.totals[len(seen)]
		if told.at != e.Position() || !bytes.Contains(e.Value, []byte(told.user)) {
			t.Fatalf("command %d of the log is at %s, and the user with that total was told %+v:\n%s", len(seen), e.Position(), told, e.Value)
		}
	}
	if len(seen) != len(a.totals) {
		t.Errorf("the log has %d commands, and users were told of %d", len(seen), len(a.totals))
	}
}

// repeat puts some commands of a block into the log again, under other ids, as anybody can who
// reads the log. It returns how many, and the block of the last one.
func (c *cluster) repeat(block uint64, patience time.Duration) (count int, last uint64) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	page, err := c.nodes[0].client.Page(ctx, client.Position{Block: block}, 3)
	if err != nil {
		return 0, 0 // the node was killed
	}
	for _, e := range page.Values {
		if r, err := c.nodes[0].client.Submit(ctx, e.Value); err == nil {
			count, last = count+1, r.Block
		}
	}
	return count, last
}

// Hosts and nodes are killed at random moments while users send commands to all hosts, and
// somebody repeats old commands. No command is lost, none counts twice, and all hosts have the
// same state after every block.
func TestHostsAreKilled(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	h := c.hosts()
	killHosts(c, h, seed(t), func(user int) []string { return rotated(h.urls, user) })
}

// So it is if the host that all users ask first lies whenever it can.
func TestHostsAreKilledAndOneLies(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c, seed := newCluster(t, 4), seed(t)
	h := c.hosts()
	lying, first := h.lie(seed)
	killHosts(c, h, seed, func(user int) []string { return append([]string{first}, rotated(h.urls[1:], user)...) })
	if t.Logf("%d lies", lying.Told()); lying.Told() == 0 {
		t.Error("nobody has asked the liar")
	}
}

func rotated(list []string, by int) []string {
	by %= len(list)
	return slices.Concat(list[by:], list[:by])
}

func killHosts(c *cluster, h *hosts, seed uint64, hostsOf func(user int) []string) {
	t := c.t
	c.startAll()
	h.startAll()
	users := h.adders(6, seed, hostsOf)
	users.reach(1, time.Now().Add(patience))
	r := rand.New(rand.NewPCG(2, seed))
	kills, repeated := [2]int{}, 0
	for deadline := time.Now().Add(length(t, 5*time.Second)); time.Now().Before(deadline) && !t.Failed(); {
		of := r.IntN(2)
		daemons, victims := []*cluster{c, h.cluster}[of], r.Perm(4)[:1+r.IntN(2)]
		daemons.kill(victims...)
		if commands, _ := users.count(); len(victims) == 1 { // the others are enough
			users.reach(commands+r.IntN(30), deadline)
		}
		for _, i := range victims {
			daemons.start(i)
		}
		kills[of] += len(victims)
		commands, last := users.count()
		again, _ := c.repeat(last, time.Second)
		repeated += again
		users.reach(commands+r.IntN(60), deadline)
		if r.IntN(4) == 0 || last > h.checked+1000 { // hosts keep the hashes of 4,096 blocks
			h.oneState(last)
		}
	}
	users.stop()
	if users.done.Wait(); t.Failed() {
		return
	}
	commands, last := users.count()
	h.oneState(last) // so node 0 has the block
	again, last := c.repeat(last, patience)
	h.oneState(last)
	for i := range h.nodes {
		var total int
		if h.get(i, "/ask/total", &total); total != commands || commands == 0 || again == 0 {
			t.Errorf("host %d has the total %d after %d commands, of which %d were repeated", i, total, commands, repeated+again)
		}
	}
	users.check(t, c.logUpTo(0, last))
	t.Logf("%d kills of nodes and %d of hosts; %d commands in %d blocks, %d repeated", kills[0], kills[1], commands, last, repeated+again)
}

// A host is moved to a node that is far behind, and alone. It keeps its state, and goes on when the node has caught up.
func TestHostOfANodeThatIsBehind(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	h := c.hosts()
	c.startAll()
	h.start(0)
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	user, total := app.NewSession(key, h.urls[0]), 0
	add := func() {
		t.Helper()
		total++
		if done, err := user.Do(within(t), map[string]int{"add": 1}); err != nil || string(done.Result) != fmt.Sprint(total) {
			t.Fatalf("command %d: %s, %v", total, done.Result, err)
		}
	}
	add()
	c.logUpTo(3, 1)
	c.kill(3)
	for range 20 {
		add()
	}
	h.stop(0)
	c.kill(0, 1, 2)
	c.start(3)
	args := h.nodes[0].host
	args[slices.Index(args, "--api")+1] = c.nodes[3].url
	h.start(0)
	h.said(0, "the node lacks blocks that this host has applied")
	var has int
	if h.get(0, "/ask/total", &has); has != total {
		t.Errorf("beside that node the total is %d, and it was %d", has, total)
	}
	for i := range 3 {
		c.start(i)
	}
	add()
}
