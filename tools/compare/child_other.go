//go:build !linux

package main

import "syscall"

// childAttributes keeps ctrl-C from a node.
func childAttributes() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
