package system

import (
	"errors"
	"runtime"
)

// OS is the name of this system. Tests change it.
var OS = runtime.GOOS

// CheckNode refuses a system on which a node could forget its votes. On Windows, a home has no
// lock, and its keys have no permissions.
func CheckNode() error {
	if OS == "windows" {
		return errors.New("on Windows, abad is only a client: it cannot keep the keys and the store of a node or a follower safe there")
	}
	return nil
}
