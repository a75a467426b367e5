//go:build unix && !linux

package lab

import (
	"os"
	"syscall"
)

// Without attributes, the children stay in the process group of the terminal, so that
// ctrl-C reaches them. Here the kernel does not end children with their parent.
var childAttributes *syscall.SysProcAttr

var suspend, resume os.Signal = syscall.SIGSTOP, syscall.SIGCONT
