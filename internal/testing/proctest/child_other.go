//go:build !linux

package proctest

import "syscall"

// ChildAttributes returns nil: only Linux can end children with their parent.
func ChildAttributes() *syscall.SysProcAttr { return nil }
