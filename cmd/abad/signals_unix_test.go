//go:build unix

package main

import (
	"bufio"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"abad/internal/lab"
	"abad/internal/tier"
)

// daemon is a cluster of one node, with its log.
type daemon struct {
	cmd       *exec.Cmd
	home, api string
	config    string   // contents of config.toml
	log       *os.File // the reading end of the pipe
}

// startDaemon starts a node. via can be a command that runs it.
func startDaemon(t *testing.T, via ...string) *daemon {
	t.Helper()
	homes, _, err := lab.Create(t.TempDir(), 1, lab.Dealt, lab.Ports{})
	if err != nil {
		t.Fatal(err)
	}
	config, err := os.ReadFile(filepath.Join(homes[0].Dir, "config.toml"))
	if err != nil {
		t.Fatal(err)
	}
	d := &daemon{home: homes[0].Dir, api: homes[0].API, config: string(config), cmd: program(t, "start", "--home", homes[0].Dir)}
	if len(via) > 0 {
		env := d.cmd.Env
		d.cmd = exec.Command(via[0], append(via[1:], d.cmd.Args...)...)
		d.cmd.Env = env
	}
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	d.log, d.cmd.Stderr = read, write
	if err := d.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	write.Close()
	t.Cleanup(func() {
		d.cmd.Process.Kill()
		d.cmd.Wait()
		read.Close()
	})
	abad(t, "status", "--wait", "60s", "--api", d.api)
	return d
}

func (d *daemon) signal(t *testing.T, s os.Signal) {
	t.Helper()
	if err := d.cmd.Process.Signal(s); err != nil {
		t.Fatalf("%v: %v", s, err)
	}
}

// setLevel changes the log level in config.toml, and sends SIGHUP to the node.
func (d *daemon) setLevel(t *testing.T, level string) {
	t.Helper()
	config := strings.Replace(d.config, "[log]\n", "[log]\nlevel = \""+level+"\"\n", 1)
	if err := os.WriteFile(filepath.Join(d.home, "config.toml"), []byte(config), 0o644); err != nil {
		t.Fatal(err)
	}
	d.signal(t, syscall.SIGHUP)
}

// until waits until the node has this log level.
func (d *daemon) until(t *testing.T, level string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); abad(t, "log-level", "--api", d.api) != level+"\n"; {
		if time.Now().After(deadline) {
			t.Fatalf("the level of the log is not %s", level)
		}
	}
}

// After SIGHUP a node reads its configuration again, even if nobody reads its log. Many
// SIGTERM stop it in order.
func TestSignalsToANode(t *testing.T) {
	d := startDaemon(t)
	d.setLevel(t, "nonsense")
	lines := bufio.NewScanner(d.log)
	for lines.Scan() && !strings.Contains(lines.Text(), "cannot reload") {
	}
	if !strings.Contains(lines.Text(), "level=ERROR") || !strings.Contains(lines.Text(), "nonsense") {
		t.Errorf("the last line is %q", lines.Text())
	}
	d.setLevel(t, "warn")
	d.until(t, "warn")

	d.log.Close()
	abad(t, "log-level", "--api", d.api, "info") // otherwise the next signal would not cause a log line
	d.setLevel(t, "debug")
	d.until(t, "debug")
	abad(t, "submit", "--api", d.api, "after the log shipper has gone")

	var signals sync.WaitGroup
	signals.Go(func() {
		for d.cmd.Process.Signal(syscall.SIGTERM) == nil {
		}
	})
	if err := d.cmd.Wait(); err != nil {
		t.Errorf("after many SIGTERM: %v", err)
	}
	signals.Wait()
}

// If nobody reads the log, the node continues.
func TestBlockedLogDoesNotStopTheNode(t *testing.T) {
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer read.Close()
	log := &logPipe{file: write, patience: time.Millisecond}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { read.Close() }) // otherwise a blocked write would never return
	line := []byte(strings.Repeat("x", 999) + "\n")
	written := 0
	for ; log.lost < 3 && ctx.Err() == nil; written++ {
		if _, err := log.Write(line); err != nil {
			t.Fatal(err)
		}
	}
	if !stop() {
		t.Fatal("a write waits for the reader")
	}
	if _, err := io.ReadFull(read, make([]byte, (written-3)*len(line))); err != nil {
		t.Fatal(err)
	}
	log.Write([]byte("{}\n"))
	write.Close()
	rest, err := io.ReadAll(read)
	if want := `{"level":"WARN","msg":"log output was blocked: lines were dropped","lines":3}` + "\n{}\n"; string(rest) != want || err != nil {
		t.Errorf("the log goes on with %q, %v", rest, err)
	}
}

// Ctrl-C ends a command that computes for long, and shows what is finished.
func TestInterruptedMeasurement(t *testing.T) {
	tier.Slow(t)
	cmd := program(t, "sim", "flp", "--coin", "none", "--nodes", "4,13", "--rounds", "32768")
	var out strings.Builder
	cmd.Stdout = &out
	errs, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(errs)
	lines.Scan() // the first number of nodes is done
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	last := ""
	for lines.Scan() {
		last = lines.Text()
	}
	cmd.Wait()
	if code := cmd.ProcessState.ExitCode(); code != exitFailure || last != "abad: error: interrupted" || !strings.Contains(out.String(), "forever") {
		t.Errorf("exit code %d, %q, and it printed:\n%s", code, last, out.String())
	}
}
