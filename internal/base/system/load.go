package system

import (
	"fmt"
	"os"
	"time"
)

// loadPause is the least time over which [Load] measures. Linux counts in steps of 10 ms.
const loadPause = 250 * time.Millisecond

// Load measures how busy the processors of the whole machine are. The zero value is ready.
type Load struct {
	at        time.Time
	busy, all uint64 // ticks until then
	part      float64
}

// Busy returns the part of their time that was lately not idle, from 0 to 1. It is 0 where the system does not tell.
func (l *Load) Busy() float64 {
	if time.Since(l.at) >= loadPause {
		l.at = time.Now()
		stat, _ := os.ReadFile("/proc/stat")
		l.count(string(stat))
	}
	return l.part
}

func (l *Load) count(stat string) {
	var user, nice, system, idle, disk, hard, soft, stolen uint64
	_, _ = fmt.Sscanf(stat, "cpu %d %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &disk, &hard, &soft, &stolen) // or they stay 0
	busy := user + system + hard + soft + stolen                                                                       // nice processes make way
	all := busy + nice + idle + disk
	if l.part = 0; all > l.all && busy >= l.busy {
		l.part = min(1, float64(busy-l.busy)/float64(all-l.all))
	}
	l.busy, l.all = busy, all
}
