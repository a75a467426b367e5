//go:build simulation

package machine

import (
	"slices"
	_ "unsafe" // for go:linkname, which here needs -ldflags=-checklinkname=0
)

// Under synctest, time stands still while a goroutine waits for a mutex. So a program would hang if a slow disk, a freeze or the
// body of an HTTP request held one. All goroutines that matter are in the bubble here, so this counts those waits as idle too.

// The first entries of two tables of the runtime, by the reason for which a goroutine waits.
var (
	//go:linkname reasons runtime.waitReasonStrings
	reasons [32]string
	//go:linkname idle runtime.isIdleInSynctest
	idle [32]bool
)

func init() {
	for _, wait := range []string{"sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock"} {
		reason := slices.Index(reasons[:], wait)
		if reason < 0 {
			panic("machine: this version of Go has no wait named " + wait)
		}
		idle[reason] = true
	}
}
