package cli_test

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/internal/base/freeport"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
	"abad/net/nettest"
)

// program returns the abad command. It is this test binary under another name.
func program(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	path, err := exec.LookPath("abad")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(path, args...)
	cmd.Env = append(os.Environ(), "TMPDIR="+t.TempDir())
	return cmd
}

// reserve reserves ports for n nodes until the test ends.
func reserve(t *testing.T, n int) lab.Ports {
	t.Helper()
	first := nettest.FreePorts(t, 2*n)
	return lab.Ports{Peer: first, API: first + n}
}

// running is a running `abad local`.
type running struct {
	*proctest.Process
	apis []string
	log  *strings.Builder
}

func runLocalNodes(t *testing.T, nodes int, flags ...string) *running {
	t.Helper()
	cmd, r := program(t, "local", "--verbose", "--nodes", fmt.Sprint(nodes)), &running{log: &strings.Builder{}}
	cmd.Args, cmd.Stderr = append(cmd.Args, flags...), r.log
	r.Process, r.apis = proctest.StartCluster(t, cmd, "node", nodes)
	return r
}

func abad(t *testing.T, args ...string) string {
	t.Helper()
	return proctest.Output(t, program(t, args...))
}

// After an interrupt, the demo ends at once with a message, and leaves no files.
func TestDemoInterrupted(t *testing.T) {
	tier.Slow(t)
	for range 5 {
		if interruptedDemo(t) {
			return
		}
	}
	t.Error("no demo was interrupted: each told its story to the end")
}

// interruptedDemo reports whether the signal arrived before the end of the demo.
func interruptedDemo(t *testing.T) bool {
	t.Helper()
	cmd := program(t, "demo")
	temp := t.TempDir()
	cmd.Env = append(cmd.Env, "TMPDIR="+temp)
	var errs strings.Builder
	cmd.Stderr = &errs
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "1. ") {
	}
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	whole := false
	for lines.Scan() {
		whole = whole || strings.Contains(lines.Text(), "All 20 values") // almost the last line
	}
	cmd.Wait()
	if code := cmd.ProcessState.ExitCode(); !whole && (code != command.ExitFailure || errs.String() != "abad: error: interrupted\n") {
		t.Errorf("exit code %d, and it said:\n%s", code, errs.String())
	}
	if left, err := os.ReadDir(temp); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
	return !whole
}

// If the default ports are taken, `abad local` uses others and says so. If its terminal
// closes, it stops all of its processes in order.
func TestLocalOnBusyPorts(t *testing.T) {
	for _, port := range []int{connect.DefaultAPIPort, connect.DefaultAPIPort + 1} {
		if taken, err := net.Listen("tcp", freeport.Addr(port)); err == nil { // otherwise another process has it, and perhaps only for a moment
			defer taken.Close()
		}
	}
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP) // otherwise the nodes would ignore the signal if the tests run under nohup
	defer signal.Reset(syscall.SIGHUP)
	dir := t.TempDir()
	r := runLocalNodes(t, 2, "--dir", dir)
	for _, api := range r.apis {
		abad(t, "status", "--wait", "60s", "--api", api)
		if strings.HasSuffix(api, fmt.Sprintf(":%d", connect.DefaultAPIPort)) {
			t.Errorf("%s is taken", api)
		}
	}
	abad(t, "submit", "--api", r.apis[1], "hello")
	// A copy of cluster.toml is all that a client needs to find these ports.
	copied := filepath.Join(t.TempDir(), home.ClusterFile)
	if err := os.Link(filepath.Join(dir, "node1", home.ClusterFile), copied); err != nil {
		t.Fatal(err)
	}
	abad(t, "status", "--cluster", copied, "--wait", "60s")
	if err := r.Signal(syscall.SIGHUP); err != nil {
		t.Fatal(err)
	}
	if err := r.Wait(); err != nil {
		t.Fatalf("local ended with %v:\n%s", err, r.log)
	}
	for _, line := range []string{"abad: some ports starting at 7400 and 7500 are in use", `node1 | `, `msg="node stopped"`} {
		if !strings.Contains(r.log.String(), line) {
			t.Errorf("no %q in:\n%s", line, r.log)
		}
	}
	for _, api := range r.apis {
		if conn, err := net.Dial("tcp", strings.TrimPrefix(api, "http://")); err == nil {
			conn.Close()
			t.Errorf("%s still answers", api)
		}
	}
}

// The traitor takes part, and the three loyal nodes still agree.
func TestRealGenerals(t *testing.T) {
	t.Parallel()
	text := abad(t, "generals", "--real", "--orders", "attack,attack,attack")
	for _, line := range []string{
		"  general 4 is a traitor: attack to some, retreat to the others, in everything he says\n",
		"agreement: all 3 loyal generals attack\nvalidity: and that is what they all were for\n",
	} {
		if !strings.Contains(text, line) {
			t.Errorf("no %q in:\n%s", line, text)
		}
	}
	if got := strings.Count(text, " decides to attack: "); got != 3 {
		t.Errorf("%d decisions in:\n%s", got, text)
	}
}

// With three generals, a single silent one prevents a decision.
func TestRealGeneralsTooFew(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	text := abad(t, "generals", "--real", "--generals", "3", "--lie", "silent")
	if want := "no decision: generals 1,2 wait for ever\n"; !strings.Contains(text, want) {
		t.Errorf("no %q in:\n%s", want, text)
	}
}
