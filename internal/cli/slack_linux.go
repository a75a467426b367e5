package cli

import (
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// timerSlack is how late the kernel may end a node's timers. Go rounds its own
	// timers to a millisecond anyway. But its scheduler has a thread that sleeps for 20
	// µs at a time while the program is busy, thousands of times per second. Each of
	// these timers needs an interrupt, which is expensive on a virtual machine. More slack
	// than Go's own millisecond gains nothing.
	timerSlack = time.Millisecond
	// usualSlack is the kernel's default (PR_SET_TIMERSLACK).
	usualSlack = 50 * time.Microsecond
)

// letTimersBeLate sets timerSlack for all threads of this process. A thread inherits
// the slack of the thread that created it, and the scheduler's threads already exist.
// So the program executes itself again, with the same arguments and process id.
//
// It must be called on the first thread of the process, because only that thread
// receives the signal when the parent dies (PR_SET_PDEATHSIG). If anything fails, the
// timers keep their slack. A slack other than the default was set on purpose, and is
// also kept.
func letTimersBeLate() {
	if slack, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0); err != nil || slack != int(usualSlack) {
		return
	}
	program, err := os.Executable()
	if err != nil || unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(timerSlack), 0, 0, 0) != nil {
		return
	}
	if slack, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0); err == nil && slack == int(timerSlack) {
		_ = syscall.Exec(program, os.Args, os.Environ())
	}
}
