package faults

import (
	"fmt"
	"os"
	"syscall"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

// Trials with real processes. The usual ones have what the simulation only imitates: signals, and disks that are full.
// A hunt goes on with seed after seed.
func TestHistoriesOfProcesses(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		t.Parallel()
		inOwn(t, buildWithKnobs(t), syscall.CLONE_NEWNS|syscall.CLONE_NEWNET, "file systems and a network")
		return
	}
	setLoopback(t, 65536)
	total, began := tally{}, time.Now()
	plans, usual := plansFor(t, drawPlan(2041), drawPlan(2050), drawPlan(2233))
	for p := range plans {
		if !t.Run(fmt.Sprint(p.Seed), func(t *testing.T) { runProcesses(t, p, true, total) }) {
			break
		}
	}
	if usual {
		total.want(t, killFault.name, "moving freeze", "full disk", "twins", "rot", changeFault.name, outageFault.name, departureFault.name)
	}
	t.Logf("after %v: %v", time.Since(began).Round(time.Second), total)
}
