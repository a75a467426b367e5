package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"sync/atomic"
)

// cluster is the processes of one run, with their stores and ports.
type cluster struct {
	dir               string
	peerPort, apiPort int // of node 0; the next node has the next ones
	size              int
	mu                sync.Mutex // the line reads nodes while they start
	nodes             []*process
	fail              func(error) // is told of a node that ends by itself
	line              *line       // nil: the nodes talk over loopback
	owners            sync.Map    // by socket, see owner
}

type process struct {
	*os.Process
	killed atomic.Bool
	ended  chan struct{}
}

func newCluster(nodes int, fail func(error)) (*cluster, error) {
	port, err := freePorts(nodes)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "compare")
	return &cluster{dir: dir, size: nodes, peerPort: port, apiPort: port + apiOffset, fail: fail}, err
}

func (c *cluster) home(node int) string { return filepath.Join(c.dir, fmt.Sprint("node", node)) }
func (c *cluster) peer(node int) string { return loopback(c.peerPort + node) }
func (c *cluster) api(node int) string  { return loopback(c.apiPort + node) }

// owner returns the node that has a port, or -1. The port from which a node has dialled is looked up once, in the background,
// because that can take longer than a packet may wait.
func (c *cluster) owner(s socket) int {
	if node := int(s.port) - c.peerPort; node >= 0 && node < c.size {
		return node
	}
	node, asked := c.owners.LoadOrStore(s, -1)
	if !asked {
		go func() {
			c.mu.Lock()
			nodes := c.nodes
			c.mu.Unlock()
			if node := s.holder(nodes); node >= 0 {
				c.owners.Store(s, node)
			} else {
				c.owners.Delete(s) // a failed dial, whose port may be used again
			}
		}()
	}
	return node.(int)
}

func loopback(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// command hides the environment, from which all three programs would take settings.
func (c *cluster) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env, cmd.SysProcAttr = []string{"HOME=" + c.dir}, childAttributes()
	return cmd
}

// start starts the next node. It runs until kill or close.
func (c *cluster) start(program string, args ...string) error {
	node := len(c.nodes)
	log, err := os.Create(c.home(node) + ".log")
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := c.command(context.Background(), program, args...)
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		return err
	}
	p := &process{Process: cmd.Process, ended: make(chan struct{})}
	c.mu.Lock()
	c.nodes = append(c.nodes, p)
	c.mu.Unlock()
	go func() {
		defer close(p.ended)
		_ = cmd.Wait()
		if !p.killed.Load() {
			c.fail(fmt.Errorf("node %d ended by itself (%s); its log:\n%s", node, cmd.ProcessState, c.log(node)))
		}
	}()
	return nil
}

// log returns the beginning and the end of a node's log: programs complain about options first, and crash last.
func (c *cluster) log(node int) string {
	const part = 1000
	text, err := os.ReadFile(c.home(node) + ".log")
	if err != nil {
		return err.Error()
	}
	if len(text) > 2*part {
		return fmt.Sprintf("%s\n...\n%s", text[:part], text[len(text)-part:])
	}
	return string(text)
}

// kill also ends a process that is frozen.
func (p *process) kill() error {
	p.killed.Store(true)
	return p.Kill()
}

func (c *cluster) close() error {
	for _, p := range c.nodes {
		_ = p.kill() // it may have ended
	}
	for _, p := range c.nodes {
		<-p.ended
	}
	return os.RemoveAll(c.dir)
}

// apiOffset is the distance from a node's peer port to that of its API.
const apiOffset = lastPeerPort + 1 - firstPort

// freePorts returns the first of n successive peer ports that are free for TCP and UDP, like their API ports. They are below those that
// outgoing connections get, which could take one before its node listens, and below those that abad's tests reserve.
func freePorts(n int) (int, error) {
search:
	for range 100 {
		first := firstPort + rand.IntN(apiOffset-n)
		for port := first; port < first+n; port++ {
			if !isFree(loopback(port)) || !isFree(loopback(port+apiOffset)) {
				continue search
			}
		}
		return first, nil
	}
	return 0, errors.New("no free ports on 127.0.0.1")
}

func isFree(address string) bool {
	tcp, err := net.Listen("tcp", address)
	if err != nil {
		return false
	}
	defer tcp.Close()
	udp, err := net.ListenPacket("udp", address)
	return err == nil && udp.Close() == nil
}
