// Package proctest runs abad as processes in tests: it builds the program, creates homes, and starts and ends daemons.
package proctest

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/net/nettest"
)

// Main builds packages into a temporary directory, and calls run with the path of abad there. It is for TestMain, and
// returns the exit code.
func Main(run func(program string) int, packages ...string) int {
	dir, err := os.MkdirTemp("", "abad-test-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(dir)
	if out, err := exec.Command("go", append([]string{"build", "-ldflags", "-s -w", "-o", dir + "/"}, packages...)...).CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build %s: %v\n%s", packages, err, out)
		return 1
	}
	return run(filepath.Join(dir, "abad"))
}

// Output runs a command that must succeed, and returns its standard output.
func Output(t testing.TB, cmd *exec.Cmd) string {
	t.Helper()
	var errs strings.Builder
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &errs)
	}
	return string(out)
}

// Init has a program create the homes dir/node0, dir/node1 and so on. Node i has port first+i, for peers and for clients.
func Init(t testing.TB, program string, nodes int) (dir string, first int) {
	t.Helper()
	dir, first = filepath.Join(t.TempDir(), "cluster"), nettest.FreePorts(t, nodes)
	Output(t, exec.Command(program, "init", "--nodes", fmt.Sprint(nodes), "--dir", dir, "--port", fmt.Sprint(first), "--api-port", fmt.Sprint(first)))
	return dir, first
}

// Process is a command that has been started.
type Process struct {
	Pid   int
	Ended <-chan struct{} // closed when it has ended

	process *os.Process
	err     error
}

// Start starts a command. The caller must end it.
func Start(t testing.TB, cmd *exec.Cmd) *Process {
	t.Helper()
	cmd.SysProcAttr = ChildAttributes()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan struct{})
	p := &Process{Pid: cmd.Process.Pid, Ended: ended, process: cmd.Process}
	go func() { p.err = cmd.Wait(); close(ended) }()
	return p
}

// StartCluster starts `abad local` or `abad play`, and returns the URLs that it prints: one line for each of n machines,
// after its name and number. The end of the test stops it.
func StartCluster(t testing.TB, cmd *exec.Cmd, name string, n int) (p *Process, urls []string) {
	t.Helper()
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	p = Start(t, cmd)
	t.Cleanup(func() { p.Stop() }) // not Kill, so that it deletes the files of its nodes
	lines := bufio.NewScanner(out)
	for i := range n {
		lines.Scan()
		url, ok := strings.CutPrefix(lines.Text(), fmt.Sprintf("%s%d ", name, i))
		if !ok {
			t.Fatalf("line %d of %s is %q", i, cmd, lines.Text())
		}
		urls = append(urls, url)
	}
	return p, urls
}

// Signal sends a signal. It fails if the process has ended.
func (p *Process) Signal(s os.Signal) error { return p.process.Signal(s) }

// Wait waits for the end, and returns an error unless the exit code is 0. It may be called again.
func (p *Process) Wait() error {
	<-p.Ended
	return p.err
}

// Stop sends SIGTERM, and waits.
func (p *Process) Stop() error {
	p.Signal(syscall.SIGTERM)
	return p.Wait()
}

// Kill sends SIGKILL, and waits.
func (p *Process) Kill() {
	p.Signal(os.Kill)
	<-p.Ended
}
