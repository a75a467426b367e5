package main

import "syscall"

// childAttributes keeps ctrl-C from a node, and has the kernel end it if this program is killed.
func childAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}
