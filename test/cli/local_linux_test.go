package cli_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"abad/internal/testing/tier"
)

// On Linux, if the parent of a cluster is killed, no process remains.
func TestLocalKilledLeavesNoOrphans(t *testing.T) {
	// Orphans become children of this process, so it can see how they ended.
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		t.Fatal(err)
	}
	r, children := runTwoNodes(t)
	r.Kill()
	for _, pid := range children {
		var status syscall.WaitStatus
		_, err := syscall.Wait4(pid, &status, 0, nil)
		if err == syscall.ECHILD {
			// A thread of the dying parent has waited for the child first. The kernel
			// kills a child as soon as the thread that started it has ended.
			if err := syscall.Kill(pid, 0); err != syscall.ESRCH {
				t.Errorf("process %d is left: %v", pid, err)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		if !status.Signaled() || status.Signal() != syscall.SIGKILL {
			t.Errorf("process %d ended by itself: status %#x", pid, status)
		}
	}
}

// runTwoNodes runs `abad local` with two nodes, waits until they are ready, and returns
// their processes.
func runTwoNodes(t *testing.T) (r *running, children []int) {
	t.Helper()
	r = runLocalNodes(t, 2)
	for _, api := range r.apis {
		abad(t, "status", "--wait", "60s", "--api", api)
	}
	children = childrenOf(t, r.Pid)
	if len(children) != 2 {
		t.Fatalf("local has the children %v", children)
	}
	return r, children
}

func childrenOf(t *testing.T, parent int) (children []int) {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		data, err := os.ReadFile(name)
		if err != nil {
			continue // it has ended in the meantime
		}
		// The format is "pid (name) state ppid ...", see proc(5).
		_, rest, _ := strings.Cut(string(data), ") ")
		var state string
		var ppid int
		if _, err := fmt.Sscan(rest, &state, &ppid); err != nil || ppid != parent {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(name)))
		if err != nil {
			t.Fatal(err)
		}
		children = append(children, pid)
	}
	return children
}

// Nodes that a command starts have timerSlack, too.
func TestTimersOfNodes(t *testing.T) {
	_, children := runTwoNodes(t)
	for _, pid := range children {
		slack, err := os.ReadFile(fmt.Sprintf("/proc/%d/timerslack_ns", pid))
		if errors.Is(err, fs.ErrPermission) {
			tier.Lacks(t, "CAP_SYS_NICE, to read the slack of another process")
		}
		if want := fmt.Sprintln(time.Millisecond.Nanoseconds()); err != nil || string(slack) != want {
			t.Errorf("process %d has a slack of %q ns, %v, want %q", pid, slack, err, want)
		}
	}
}
