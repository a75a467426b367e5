package proctest

import "syscall"

// ChildAttributes makes the kernel kill the children if the test process dies.
func ChildAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}
