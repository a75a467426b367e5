// Package lab runs clusters on this machine, with a process for each node, and injects faults and load.
// None of it runs in a node.
//
//	Local     keeps a cluster running              abad local
//	Demo      kills a node, and lets it lie        abad demo
//	Play      adds hosts of applications           abad play
//	Generals  lets traitors disturb a decision     abad generals --real
//	Bench     measures a cluster under load        abad bench
//	Attack    measures what a hostile deed costs   abad bench attack
//
// All of them use one fleet. Its processes are the running program, which must have the commands of abad.
//
// Package attack has the hostile clients and members of abad bench attack. This layer may import every other but internal/cli.
package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/monitor/survey"
)

// fleetReady is how long a cluster may take until all nodes are connected. 32 nodes on a slow disk
// need long.
const fleetReady = 2 * time.Minute

// StopGrace is how long a process may take to stop. After that it is killed, which loses
// nothing, because everything that a node sent is on disk.
const StopGrace = 8 * time.Second

// fleet is a cluster on this machine, and the owner of all its processes.
type fleet struct {
	dir    string // has the homes and the logs, if the cluster is temporary
	homes  []Home
	output func(node int) (io.WriteCloser, error) // where a new process of this node writes
	lost   func(*process)                         // called if a process ends by itself

	nodes   []*process       // the first nodes, or all; set by start
	apis    []*client.Client // of these nodes; set by connect
	hostile sync.WaitGroup   // members and clients that this process plays

	mu       sync.Mutex
	children []*process
	stopped  bool
}

// withFleet creates a temporary cluster and calls use, which starts the nodes. If a process ends by
// itself, for example because the disk is full, the context of use ends, and the error says so.
//
// However use ends, no process or file is left. After a failure, the ends of the logs go to errs.
func withFleet(ctx context.Context, name string, nodes int, key Key, errs io.Writer, use func(context.Context, *fleet) error) (err error) {
	dir, err := os.MkdirTemp("", "abad-"+name+"-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	homes, _, err := Create(dir, nodes, key, Ports{})
	if err != nil {
		return err
	}
	ctx, fail := context.WithCancelCause(ctx)
	f := &fleet{dir: dir, homes: homes}
	f.output = f.openLog
	f.lost = func(p *process) { fail(fmt.Errorf("node %d exited: %s", p.node, p.ending())) }
	defer func() {
		f.stop()
		fail(nil)
		f.hostile.Wait()
	}()
	if err = use(ctx, f); err == nil {
		return nil
	}
	err = cmp.Or(context.Cause(ctx), err)
	if !errors.Is(err, context.Canceled) { // ctrl-C is nothing that the logs explain
		f.printLogs(errs)
	}
	return err
}

// start starts the first n nodes, with additional flags.
func (f *fleet) start(n int, flags ...string) error {
	for i := range n {
		p, err := f.spawnNode(i, flags...)
		if err != nil {
			return err
		}
		f.nodes = append(f.nodes, p)
	}
	return nil
}

func (f *fleet) spawnNode(node int, flags ...string) (*process, error) {
	return f.spawn(node, append([]string{"start", "--home", f.homes[node].Dir}, flags...)...)
}

// spawn runs this program with these arguments, for a node.
func (f *fleet) spawn(node int, args ...string) (*process, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stopped {
		return nil, errors.New("the cluster has stopped")
	}
	output, err := f.output(node)
	if err != nil {
		return nil, err
	}
	p, err := startProcess(node, args, output, f.lost)
	if err != nil {
		output.Close()
		return nil, err
	}
	f.children = append(slices.DeleteFunc(f.children, func(p *process) bool { return !p.running() }), p)
	return p, nil
}

// connect waits until the nodes that were started are ready, and have links to all members.
func (f *fleet) connect(ctx context.Context, token string) error {
	ctx, cancel := context.WithTimeoutCause(ctx, fleetReady, fmt.Errorf("the nodes are not connected to each other after %v", fleetReady))
	defer cancel()
	linked := func(st api.Status) bool {
		return st.Ready && !slices.ContainsFunc(st.Peers, func(p api.Peer) bool { return !p.Up })
	}
	for i := range f.nodes {
		node, err := client.New(client.Config{URL: f.homes[i].API, Token: token})
		if err != nil {
			return err
		}
		f.apis = append(f.apis, node)
		if _, err := awaitStatus(ctx, node, linked); err != nil {
			return err
		}
	}
	return nil
}

// statusPoll is the pause between two requests while waiting for a node.
const statusPoll = 50 * time.Millisecond

// awaitStatus waits until the status of a node is as wanted, also while the node does not answer. It
// gives up if the node does not let this client in.
func awaitStatus(ctx context.Context, node *client.Client, wanted func(api.Status) bool) (api.Status, error) {
	for {
		status, err := node.Status(ctx)
		if err == nil && wanted(status) || survey.Barred(err) {
			return status, err
		}
		if err := pace.Sleep(ctx, statusPoll); err != nil {
			return status, err
		}
	}
}

// stop asks all processes to end, including suspended ones, and waits for them. It kills those that
// are still running after StopGrace. No process starts afterwards.
func (f *fleet) stop() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.stopped = true
	for _, node := range f.apis {
		node.Close()
	}
	for _, p := range f.children {
		p.terminate()
	}
	grace, cancel := context.WithTimeout(context.Background(), StopGrace)
	defer cancel()
	for _, p := range f.children {
		select {
		case <-p.ended:
		case <-grace.Done():
			p.Kill()
		}
	}
}

func (f *fleet) logFile(node int) string {
	return filepath.Join(f.dir, fmt.Sprintf("node%d.log", node))
}

func (f *fleet) openLog(node int) (io.WriteCloser, error) {
	return os.OpenFile(f.logFile(node), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
}

// lastWords is how many lines of a node's log are shown after a failure.
const lastWords = 20

// printLogs shows the end of every node's log, because they are about to go.
func (f *fleet) printLogs(out io.Writer) {
	for i := range f.homes {
		data, err := os.ReadFile(f.logFile(i))
		if err != nil {
			continue // the node was never started
		}
		lines := strings.Split(strings.TrimSpace(string(data)), "\n")
		for _, line := range lines[max(0, len(lines)-lastWords):] {
			fmt.Fprintf(out, "node%d | %s\n", i, line)
		}
	}
}

// process is a child process that runs this program. It is a [bench.Process].
type process struct {
	node  int
	cmd   *exec.Cmd
	ended chan struct{} // closed when the child has ended
	err   error         // result of the child; valid once it has ended
	meant atomic.Bool   // whether we ended the child
}

// command returns this program with these arguments.
func command(args ...string) (*exec.Cmd, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	return &exec.Cmd{Path: program, Args: append([]string{os.Args[0]}, args...), SysProcAttr: childAttributes}, nil
}

// startProcess starts a child. When that has ended, it closes output, and calls lost unless we ended it.
func startProcess(node int, args []string, output io.WriteCloser, lost func(*process)) (*process, error) {
	cmd, err := command(args...)
	if err != nil {
		return nil, err
	}
	cmd.Stdout, cmd.Stderr = output, output
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("abad %s for node %d: %w", args[0], node, err)
	}
	p := &process{node: node, cmd: cmd, ended: make(chan struct{})}
	go func() {
		defer close(p.ended)
		p.err = cmd.Wait()
		output.Close()
		if !p.meant.Load() {
			lost(p)
		}
	}()
	return p, nil
}

// ending describes how the child ended.
func (p *process) ending() string {
	if p.err != nil {
		return p.err.Error()
	}
	return "exit status 0"
}

// pid returns 0 once the child has ended.
func (p *process) pid() int {
	if !p.running() {
		return 0
	}
	return p.cmd.Process.Pid
}

func (p *process) running() bool { return !pace.Closed(p.ended) }

// terminate asks the child to end.
func (p *process) terminate() {
	p.meant.Store(true)
	p.Continue()
	p.cmd.Process.Signal(syscall.SIGTERM) // an error means that it has ended already
}

// Kill kills the child, and waits until it has ended. It never fails.
func (p *process) Kill() error {
	p.meant.Store(true)
	p.cmd.Process.Kill() // an error means that it has ended already
	<-p.ended
	return nil
}

// Stop suspends the child.
func (p *process) Stop() error {
	if suspend == nil {
		return errors.ErrUnsupported
	}
	return p.cmd.Process.Signal(suspend)
}

// Continue undoes Stop.
func (p *process) Continue() error {
	if resume == nil {
		return nil
	}
	return p.cmd.Process.Signal(resume)
}
