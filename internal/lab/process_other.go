//go:build !unix

package lab

import (
	"os"
	"syscall"
)

var childAttributes *syscall.SysProcAttr

// No signal suspends a process here.
var suspend, resume os.Signal
