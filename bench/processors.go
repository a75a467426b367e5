package bench

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// processors is the time of this machine's processors since its start, in hundredths of a second (proc(5)).
type processors struct {
	all  int64
	used int64 // by all programs, and by other machines on the same processors
	own  int64 // by this process
}

// readProcessors fails where the system is not Linux.
func readProcessors() (processors, error) {
	machine, err1 := os.ReadFile("/proc/stat")
	self, err2 := os.ReadFile("/proc/self/stat")
	if err := errors.Join(err1, err2); err != nil {
		return processors{}, err
	}
	return parseProcessors(string(machine), string(self))
}

func parseProcessors(machine, self string) (p processors, err error) {
	first, _, _ := strings.Cut(machine, "\n")
	times := strings.Fields(strings.TrimPrefix(first, "cpu"))
	process := strings.Fields(self[strings.LastIndexByte(self, ')')+1:]) // the name before it can be anything
	const idle, waits, steal, user, system = 3, 4, 7, 11, 12
	if len(times) <= steal || len(process) <= system {
		return p, fmt.Errorf("no times in %q and %q", first, self)
	}
	for i, text := range times[:steal+1] { // the others are parts of these
		t, bad := strconv.ParseInt(text, 10, 64)
		err = errors.Join(err, bad)
		if p.all += t; i != idle && i != waits {
			p.used += t
		}
	}
	for _, text := range []string{process[user], process[system]} {
		t, bad := strconv.ParseInt(text, 10, 64)
		err = errors.Join(err, bad)
		p.own += t
	}
	return p, err
}

// others returns the share of the processors that other programs have had since before. The nodes, which run on
// this machine, have used so many nanoseconds.
func (p processors) others(before processors, nodes int64) float64 {
	const tick = 1e7 // nanoseconds
	used := p.used - before.used - (p.own - before.own) - nodes/tick
	return max(0, quotient(float64(used), float64(p.all-before.all)))
}
