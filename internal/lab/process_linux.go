package lab

import (
	"os"
	"syscall"
)

// childAttributes put the child into its own process group. So ctrl-C reaches only
// this process, which then stops its children. If this process dies, the kernel kills
// the children.
var childAttributes = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}

var suspend, resume os.Signal = syscall.SIGSTOP, syscall.SIGCONT
