//go:build unix

package cli_test

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"abad/internal/base/freeport"
	"abad/internal/cli/command"
	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// daemon is a cluster of one node, with its log.
type daemon struct {
	*proctest.Process
	home, api string
	config    string   // contents of config.toml
	log       *os.File // the reading end of the pipe
}

// startDaemon starts a node. via can be a command that runs it.
func startDaemon(t *testing.T, via ...string) *daemon {
	t.Helper()
	dir, port := proctest.Init(t, "abad", 1)
	d := &daemon{home: filepath.Join(dir, "node0"), api: "http://" + freeport.Addr(port)}
	config, err := os.ReadFile(filepath.Join(d.home, "config.toml"))
	if err != nil {
		t.Fatal(err)
	}
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer write.Close()
	args := append(via, "abad", "start", "--home", d.home)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "TMPDIR="+t.TempDir()), write
	d.Process, d.config, d.log = proctest.Start(t, cmd), string(config), read
	t.Cleanup(func() { d.Kill(); read.Close() })
	abad(t, "status", "--wait", "60s", "--api", d.api)
	return d
}

// setLevel changes the log level in config.toml, and sends SIGHUP to the node.
func (d *daemon) setLevel(t *testing.T, level string) {
	t.Helper()
	config := strings.Replace(d.config, "[log]\n", "[log]\nlevel = \""+level+"\"\n", 1)
	if err := os.WriteFile(filepath.Join(d.home, "config.toml"), []byte(config), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := d.Signal(syscall.SIGHUP); err != nil {
		t.Fatal(err)
	}
}

// until waits until the node has this log level.
func (d *daemon) until(t *testing.T, level string) {
	t.Helper()
	testnet.Eventually(t, "log level "+level, func() bool { return abad(t, "log-level", "--api", d.api) == level+"\n" })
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
		for d.Signal(syscall.SIGTERM) == nil {
		}
	})
	if err := d.Wait(); err != nil {
		t.Errorf("after many SIGTERM: %v", err)
	}
	signals.Wait()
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
	if code := cmd.ProcessState.ExitCode(); code != command.ExitFailure || last != "abad: error: interrupted" || !strings.Contains(out.String(), "forever") {
		t.Errorf("exit code %d, %q, and it printed:\n%s", code, last, out.String())
	}
}
