package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// An interrupt while a node is frozen leaves no process and no store.
func TestInterruptEndsAllNodes(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	var started *cluster
	s := &system{nodes: 2, start: func(_ context.Context, _ *system, c *cluster) (service, error) {
		started = c
		if err := errors.Join(c.start("sleep", "60"), c.start("sleep", "60")); err != nil {
			return nil, err
		}
		return scripted(func(ctx context.Context, _ int) error {
			interrupt()
			return ctx.Err()
		}), c.nodes[0].Signal(syscall.SIGSTOP)
	}}
	if _, err := (row{}).measure(ctx, s, nil); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	for node, p := range started.nodes {
		if err := p.Kill(); !errors.Is(err, os.ErrProcessDone) {
			t.Errorf("node %d was still there: %v", node, err)
		}
	}
	if _, err := os.Stat(started.dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the stores are still there: %v", err)
	}
}

func TestNodeThatEndsFailsTheRun(t *testing.T) {
	s := &system{nodes: 1, start: func(_ context.Context, _ *system, c *cluster) (service, error) {
		return scripted(func(context.Context, int) error { return errors.New("refused") }), c.start("sh", "-c", "echo disk full; exit 3")
	}}
	_, err := (row{}).measure(t.Context(), s, nil)
	if err == nil || !strings.Contains(err.Error(), "node 0 ended by itself (exit status 3); its log:\ndisk full") {
		t.Error(err)
	}
}

func TestConfigure(t *testing.T) {
	file := filepath.Join(t.TempDir(), "config.toml")
	if err := os.WriteFile(file, []byte("a = 1\n[rpc]\n# laddr = 1\nladdr = 2\n[p2p]\nladdr = 3\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := configure(file, map[string]string{"a": "x", "p2p.laddr": "y"}); err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(file); string(text) != "a = \"x\"\n[rpc]\n# laddr = 1\nladdr = 2\n[p2p]\nladdr = \"y\"\n" {
		t.Errorf("%s%v", text, err)
	}
	if err := configure(file, map[string]string{"rpc.a": "x"}); err == nil {
		t.Error("a misspelt setting was ignored")
	}
}
