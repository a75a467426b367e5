package faults

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// programEnv is the path of the daemon, for test processes that a test starts.
const programEnv = "ABAD_SOAK_PROGRAM"

// program is the daemon. It is built once, with an application beside it.
var program string

var built = []string{"../../cmd/abad", "../../examples/counter"}

func TestMain(m *testing.M) {
	if program = os.Getenv(programEnv); program != "" {
		os.Exit(m.Run())
	}
	os.Exit(proctest.Main(func(path string) int { program = path; return m.Run() }, built...))
}

// lookAtSources reads all source files of the daemon, so that the go command does not reuse cached
// results after a change.
var lookAtSources = sync.OnceValue(func() error {
	if os.Getenv(programEnv) != "" { // the go command has not started this process
		return nil
	}
	format := `{{$dir := .Dir}}{{range .GoFiles}}{{$dir}}/{{.}}{{"\n"}}{{end}}`
	out, err := exec.Command("go", append([]string{"list", "-deps", "-f", format}, built...)...).Output()
	if err != nil {
		return fmt.Errorf("sources of the daemon: %w", err)
	}
	for file := range strings.Lines(string(out)) {
		if _, err := os.Stat(strings.TrimSpace(file)); err != nil {
			return err
		}
	}
	return nil
})

// length returns how long a loop lasts.
func length(t *testing.T, usual time.Duration) time.Duration {
	return cmp.Or(tier.Hunt(t), usual)
}

// seed returns the seed for a test's choices.
func seed(t *testing.T) uint64 { return tier.Seed(t, 1) }

// cluster is a set of daemons on this machine.
type cluster struct {
	t     *testing.T
	first int // port of node 0
	nodes []*daemon
}

// daemon is a node that may be running.
type daemon struct {
	home   string
	log    string // file
	flags  []string
	host   []string // the command line, if this is no node but the host of an application
	url    string   // of the API
	client *client.Client
	proc   *proctest.Process // nil: not running
}

// newCluster creates homes with free ports. It starts nothing.
func newCluster(t *testing.T, n int) *cluster {
	t.Helper()
	return newClusterBy(t, program, n)
}

// newClusterBy is newCluster with the program of another release.
func newClusterBy(t *testing.T, program string, n int) *cluster {
	t.Helper()
	if err := lookAtSources(); err != nil {
		t.Fatal(err)
	}
	dir, first := proctest.Init(t, program, n)
	return clusterIn(t, dir, n, first)
}

// clusterIn returns the cluster whose homes are in dir. first is the port of node 0.
func clusterIn(t *testing.T, dir string, n, first int) *cluster {
	t.Helper()
	c := &cluster{t: t, first: first}
	for i := range n {
		url := fmt.Sprint("http://127.0.0.1:", first+i)
		node, err := client.New(client.Config{URL: url})
		if err != nil {
			t.Fatal(err)
		}
		home := filepath.Join(dir, fmt.Sprint("node", i))
		c.nodes = append(c.nodes, &daemon{home: home, log: home + ".log", url: url, client: node})
	}
	t.Cleanup(func() {
		for i := range c.nodes {
			c.kill(i)
		}
		if t.Failed() {
			c.tellLogs()
		}
	})
	return c
}

// command runs the program and returns its standard output.
func command(t *testing.T, args ...string) string {
	t.Helper()
	return proctest.Output(t, exec.Command(program, args...))
}

func (c *cluster) all() []int {
	var list []int
	for i := range c.nodes {
		list = append(list, i)
	}
	return list
}

func (c *cluster) startAll() {
	c.t.Helper()
	for i := range c.nodes {
		c.start(i)
	}
}

// start runs a node. via can be a command that runs it, for instance one that first mounts
// something.
func (c *cluster) start(i int, via ...string) {
	c.t.Helper()
	d := c.nodes[i]
	out, err := os.OpenFile(d.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		c.t.Fatal(err)
	}
	defer out.Close() // the child has its own copy
	args := d.host
	if args == nil {
		args = append(append(slices.Clone(via), program, "start", "--home", d.home), d.flags...)
	}
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdout, cmd.Stderr = out, out
	d.proc = proctest.Start(c.t, cmd)
}

// kill sends SIGKILL and waits until the processes are gone.
func (c *cluster) kill(nodes ...int) {
	for _, i := range nodes {
		if d := c.nodes[i]; d.proc != nil {
			d.proc.Signal(os.Kill) // all at the same moment
		}
	}
	for _, i := range nodes {
		if d := c.nodes[i]; d.proc != nil {
			d.proc.Wait()
			d.proc = nil
		}
	}
}

// stop asks a process to end, and waits until it has.
func (c *cluster) stop(i int) {
	c.t.Helper()
	c.signal(i, syscall.SIGTERM)
	if err := c.nodes[i].proc.Wait(); err != nil {
		c.t.Errorf("daemon %d stopped with %v", i, err)
	}
	c.nodes[i].proc = nil
}

func (c *cluster) signal(i int, s syscall.Signal) {
	c.t.Helper()
	if err := c.nodes[i].proc.Signal(s); err != nil {
		c.t.Fatal(err)
	}
}

// pause sends SIGSTOP and waits until the processes have stopped.
func (c *cluster) pause(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.signal(i, syscall.SIGSTOP)
	}
	for _, i := range nodes {
		c.poll("a stopped process", func() error {
			stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", c.nodes[i].proc.Pid))
			if err != nil {
				return err
			}
			_, rest, _ := strings.Cut(string(stat), ") ")
			if !strings.HasPrefix(rest, "T") {
				return fmt.Errorf("node %d is in state %.1s", i, rest)
			}
			return nil
		})
	}
}

func (c *cluster) resume(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.signal(i, syscall.SIGCONT)
	}
}

// patience is how long a cluster may take for anything that it must do.
const patience = 60 * time.Second

// within returns a context that ends with the test, or after patience.
func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	return ctx
}

// poll repeats a call until it returns no error.
func (c *cluster) poll(what string, ask func() error) {
	c.t.Helper()
	c.pollFor(patience, what, ask)
}

func (c *cluster) pollFor(limit time.Duration, what string, ask func() error) {
	c.t.Helper()
	var err error
	if !testnet.Poll(limit, 20*time.Millisecond, func() bool { err = ask(); return err == nil }) {
		c.tellStatus()
		c.t.Fatalf("wait for %s: %v", what, err)
	}
}

// said waits until a daemon has logged something.
func (c *cluster) said(i int, what string) {
	c.t.Helper()
	c.poll(fmt.Sprintf("%q from daemon %d", what, i), func() error {
		log, err := os.ReadFile(c.nodes[i].log)
		if err == nil && !bytes.Contains(log, []byte(what)) {
			err = errors.New("it does not say so")
		}
		return err
	})
}

// ready waits until these nodes can decide.
func (c *cluster) ready(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.poll("a ready node", func() error { return c.checkReady(i) })
	}
}

func (c *cluster) checkReady(i int) error {
	s, err := c.nodes[i].client.Status(within(c.t))
	if err == nil && !s.Ready {
		err = fmt.Errorf("node %d is not ready: %+v", i, s)
	}
	return err
}

// submit submits a value. The test fails if it does not get into a block.
func (c *cluster) submit(i int, value string) client.Receipt {
	c.t.Helper()
	r, err := c.nodes[i].client.Submit(within(c.t), []byte(value))
	if err != nil {
		c.t.Fatalf("node %d: %v", i, err)
	}
	return r
}

func (c *cluster) height(i int) uint64 {
	c.t.Helper()
	return c.status(i).Height
}

// status asks until the node answers.
func (c *cluster) status(i int) (s api.Status) {
	c.t.Helper()
	c.poll(fmt.Sprintf("status of node %d", i), func() (err error) {
		s, err = c.nodes[i].client.Status(within(c.t))
		return err
	})
	return s
}

// logUpTo waits for a block and returns the log of a node up to it.
func (c *cluster) logUpTo(i int, height uint64) (entries []client.Entry) {
	c.t.Helper()
	c.poll(fmt.Sprintf("block %d at node %d", height, i), func() error {
		s, err := c.nodes[i].client.Status(within(c.t))
		filling := slices.ContainsFunc(s.Unready, func(why string) bool { return strings.Contains(why, "fetching the values") })
		if err == nil && (s.Height < height || filling) {
			err = fmt.Errorf("it is at %d: %+v", s.Height, s)
		}
		return err
	})
	for e, err := range c.nodes[i].client.Log(within(c.t), client.Position{}) {
		if err != nil {
			c.t.Fatalf("node %d: %v", i, err)
		}
		if e.Block > height {
			break
		}
		entries = append(entries, e)
	}
	return entries
}

// oneLog checks that all nodes have the same log without duplicates. It returns the position of
// each value.
func (c *cluster) oneLog() map[batch.ValueID]client.Entry {
	c.t.Helper()
	height := uint64(0)
	for i := range c.nodes {
		height = max(height, c.height(i))
	}
	first := c.logUpTo(0, height)
	for i := 1; i < len(c.nodes); i++ {
		other := c.logUpTo(i, height)
		if !slices.EqualFunc(first, other, sameEntry) {
			c.t.Fatalf("up to block %d node %d has another log (%d values) than node 0 (%d values)", height, i, len(other), len(first))
		}
	}
	places := map[batch.ValueID]client.Entry{}
	for _, e := range first {
		if old, twice := places[e.ID]; twice {
			c.t.Errorf("value %s is at %s and at %s", e.ID, old.Position(), e.Position())
		}
		places[e.ID] = e
	}
	return places
}

func sameEntry(a, b client.Entry) bool {
	return a.Block == b.Block && a.Index == b.Index && a.ID == b.ID && bytes.Equal(a.Value, b.Value)
}

// noFaults checks that no node has seen a faulty message from another one.
func (c *cluster) noFaults() {
	c.t.Helper()
	for i := range c.nodes {
		for _, p := range c.status(i).Peers {
			if p.Faults > 0 {
				c.t.Errorf("node %d finds %d faults in node %d", i, p.Faults, p.Node)
			}
		}
	}
}

// tellStatus logs the state of the nodes.
func (c *cluster) tellStatus() {
	for i, d := range c.nodes {
		if d.client == nil { // it is the host of an application
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		s, err := d.client.Status(ctx)
		cancel()
		c.t.Logf("node %d: %+v, %v", i, s, err)
	}
}

// tellLogs logs the end of each node's log, and everything that looks like a panic.
func (c *cluster) tellLogs() {
	for i, d := range c.nodes {
		data, err := os.ReadFile(d.log)
		if err != nil {
			continue
		}
		if at := bytes.Index(data, []byte("panic:")); at >= 0 {
			c.t.Logf("node %d panicked:\n%.3000s", i, data[at:])
		}
		lines := strings.Split(strings.TrimSpace(string(data)), "\n")
		c.t.Logf("node %d:\n%s", i, strings.Join(lines[max(0, len(lines)-15):], "\n"))
	}
}
