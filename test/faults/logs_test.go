package faults

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A trial reads the daemons' logs, because clients do not see a crash that a restart mends, nor a repair.

var (
	crash   = regexp.MustCompile(`(?m)^(?:panic|fatal error): .*$`)
	accused = regexp.MustCompile(` peer=(\S+)`)
)

// Parts of messages.
var (
	// A daemon has a cause for repairs only if a fault has taken or changed its store.
	repairs = []string{
		"building the index of topics again", "is damaged", "damaged index", "is corrupt", "are corrupt", "repaired a corrupt record",
		"damage was detected", "repairing the current values of topics",
		"the store is empty but the node has run before", "recovering: not voting until", "the store was rolled back",
	}
	// It never has one for alarms.
	alarms      = []string{"api handler panicked", "fork detected", "more nodes have lost their stores"}
	accusations = []string{"peer misbehaves", "a member violated the protocol", "a peer offered a forged block", "a node returned invalid", "a node returned an invalid"}
)

// unread returns the whole lines of the log after so many bytes, and counts them too.
func (p *process) unread(read *int) []byte {
	log, _ := os.ReadFile(p.log) // there is none before the first start
	log = log[*read : bytes.LastIndexByte(log, '\n')+1]
	*read += len(log)
	return log
}

// checkRun judges the last run of a process. exit is nil unless that has ended by itself.
func (t *trial) checkRun(p *process, exit error) {
	log := p.unread(&p.runsRead)
	switch at := crash.FindIndex(log); {
	case p.faulty.Load():
	case at != nil:
		t.violate("limits", "%s: %s", p.name, log[at[0]:at[1]])
	case exit != nil:
		t.violate("recovery", "%s has ended by itself: %v\n%s", p.name, exit, log[max(0, len(log)-500):])
	}
}

// checkLogs looks for repairs and accusations without a cause, since all were last back.
func (t *trial) checkLogs() {
	for _, p := range t.processes {
		for line := range strings.Lines(string(p.unread(&p.checked))) {
			if p.faulty.Load() || strings.Contains(line, " level=INFO ") {
				continue
			}
			line = strings.TrimSpace(line)
			message, _, _ := strings.Cut(line, `" `) // the rest may quote a peer
			says := func(texts []string) bool {
				return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(message, text) })
			}
			switch {
			case says(accusations) && !t.mayBlame(p, accused.FindStringSubmatch(line)[1]):
				t.violate("recovery", "%s blames a correct node: %s", p.name, line)
			case says(alarms), says(repairs) && !p.damaged && !p.recovering:
				t.violate("integrity", "%s has no cause for this: %s", p.name, line)
			}
		}
	}
}

// mayBlame takes the number or the URL of a peer. A node that was rolled back may contradict only what it has told a peer that was
// away: any other would have shown it its stamp.
func (t *trial) mayBlame(accuser *process, peer string) bool {
	return slices.ContainsFunc(t.processes, func(p *process) bool {
		meant := strconv.Itoa(p.place) == peer || p.plain != nil && p.plain.URL() == peer
		return meant && (p.faulty.Load() || p.rolledBack && accuser.wasAway)
	})
}
