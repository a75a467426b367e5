package lab

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"abad"
	"abad/internal/member/home"
	"abad/internal/netem"
)

// TestMain makes the test binary a node if it is called like abad start, as a fleet does.
func TestMain(m *testing.M) {
	if len(os.Args) < 4 || os.Args[1] != "start" {
		os.Exit(m.Run())
	}
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	options := abad.Options{Output: os.Stderr}
	var err error
	if i := slices.Index(os.Args, "--"+FlagNetwork); i >= 0 {
		options.Wrap, err = emulation(os.Args[i+1], os.Args[3])
	}
	if err == nil {
		err = abad.Run(ctx, os.Args[3], time.Minute, options, func(context.Context, *abad.Node) {})
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot run:", err)
		os.Exit(1)
	}
}

// emulation does for the node in dir what abad start does with [FlagNetwork].
func emulation(file, dir string) (func(net.PacketConn) net.PacketConn, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	network, err := netem.Read(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	var addrs []string
	for _, n := range h.Roster.Nodes {
		addrs = append(addrs, n.Addr)
	}
	return network.Wrap(int(h.Self), addrs)
}

// tryFleet starts two nodes and calls use. It checks that nothing is left, and returns what was shown of the logs.
func tryFleet(ctx context.Context, t *testing.T, use func(context.Context, *fleet) error) (f *fleet, logs string, err error) {
	t.Helper()
	var errs strings.Builder
	err = withFleet(ctx, "test", 2, Dealt, &errs, func(ctx context.Context, made *fleet) error {
		f = made
		if err := cmp.Or(f.start(2), f.connect(ctx, "")); err != nil {
			t.Fatal(err)
		}
		return use(ctx, f)
	})
	for _, p := range slices.Concat(f.nodes, f.children) {
		if p.running() {
			t.Errorf("a process of node %d is left", p.node)
		}
	}
	if _, err := os.Stat(f.dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%s is left: %v", f.dir, err)
	}
	return f, errs.String(), err
}

// A node that was killed on purpose is no failure, and can start again.
func TestFleetLosesANodeOnPurpose(t *testing.T) {
	f, logs, err := tryFleet(t.Context(), t, func(ctx context.Context, f *fleet) error {
		if f.nodes[1].Kill(); ctx.Err() != nil {
			t.Errorf("a node that was to be killed: %v", context.Cause(ctx))
		}
		if _, err := f.spawnNode(1); err != nil {
			return err
		}
		_, err := f.apis[0].Submit(ctx, []byte("both nodes are needed for this"))
		return err
	})
	if err != nil || logs != "" {
		t.Errorf("%v\n%s", err, logs)
	}
	if p, err := f.spawnNode(0); err == nil || !strings.Contains(err.Error(), "has stopped") {
		t.Errorf("after the end: %v, %v", p, err)
	}
}

// If a node ends without a planned fault, nobody waits for the others, and its log says why.
func TestFleetFailsIfANodeEnds(t *testing.T) {
	var logs strings.Builder
	err := withFleet(t.Context(), "test", 2, Dealt, &logs, func(ctx context.Context, f *fleet) error {
		if err := cmp.Or(os.RemoveAll(f.homes[1].Dir), f.start(2)); err != nil {
			t.Fatal(err)
		}
		if f.connect(ctx, "") == nil {
			t.Error("two nodes see each other, and one has no home")
		}
		return errors.New("a mere consequence")
	})
	if err == nil || err.Error() != "node 1 exited: exit status 1" || !strings.Contains(logs.String(), "node1 | cannot run: ") {
		t.Errorf("%v\n%s", err, logs.String())
	}
}

// After ctrl-C all nodes end in order, even a suspended one. No logs are shown.
func TestFleetInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	f, logs, err := tryFleet(ctx, t, func(ctx context.Context, f *fleet) error {
		if err := f.nodes[0].Stop(); err != nil && !errors.Is(err, errors.ErrUnsupported) {
			return err
		}
		interrupt()
		return ctx.Err()
	})
	if !errors.Is(err, context.Canceled) || logs != "" {
		t.Errorf("%v\n%s", err, logs)
	}
	for _, p := range f.nodes {
		if p.err != nil && suspend != nil { // without signals, nodes can only be killed
			t.Errorf("node %d: %v", p.node, p.err)
		}
	}
}
