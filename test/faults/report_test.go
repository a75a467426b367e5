package faults

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"abad/api"
)

// violation begins each line that reports a broken promise.
const violation = "violation of "

// Files in the directory of a trial, besides the logs.
const (
	planFile  = "plan.json"
	storyFile = "story.txt"
)

func (t *trial) violate(promise, format string, args ...any) {
	t.h.locked(func() { t.h.violate(promise, format, args...) })
}

// note adds a line to the story of the trial. It writes at once, because a trial may hang.
func (t *trial) note(format string, args ...any) {
	fmt.Fprintf(t.story, "%s %8v, block %d: %s\n", time.Now().Format("15:04:05.000"), t.h.now(), t.end().Block, fmt.Sprintf(format, args...))
}

// waits says what each process waits for.
func (t *trial) waits() string {
	var lines []string
	for _, p := range t.processes {
		state := "it is down"
		if p.stopped && p.run != nil {
			state = "it is frozen"
		} else if p.run != nil {
			briefly(func(ctx context.Context) error {
				s, err := p.client.Status(ctx)
				if state = describeWaits(s); err != nil {
					state = err.Error()
				}
				return nil
			})
		}
		lines = append(lines, fmt.Sprintf("%s (%s): %s", p.name, p.role, state))
	}
	return strings.Join(lines, "\n")
}

func describeWaits(s api.Status) string {
	parts := append([]string{fmt.Sprintf("era %d, blocks %d to %d, certified up to %d", s.Era, s.First, s.Height, s.Certified)}, s.Unready...)
	if len(s.Open) > 0 {
		parts = append(parts, fmt.Sprintf("epoch %d has %d of %d slots decided", s.Open[0].Epoch, s.Open[0].Decided, s.Nodes))
	}
	if s.Waiting > 0 || s.Queued > 0 {
		parts = append(parts, fmt.Sprintf("%d batches and %d bytes wait for a block", s.Waiting, s.Queued))
	}
	for _, p := range s.Peers {
		if !p.Up {
			parts = append(parts, fmt.Sprint("no link to node ", int(p.Node)))
		}
	}
	if s.Topics != nil && s.Topics.Trouble != "" {
		parts = append(parts, "topics: "+s.Topics.Trouble)
	}
	return strings.Join(parts, "; ")
}

// report ends a trial. After a failure it adds the homes to its directory.
func (t *trial) report() {
	if len(t.h.violations) > 0 {
		t.checkLogs() // they may have the cause
	}
	for _, v := range t.h.violations[:min(5, len(t.h.violations))] {
		t.t.Error(violation + v)
		t.note("%s", violation+v)
	}
	if t.t.Failed() {
		t.t.Log("what each one waits for:\n" + t.waits())
	}
	t.count()
	t.note("the end")
	err := os.WriteFile(filepath.Join(t.dir, "timeline.svg"), t.timeline(), 0o600)
	for _, p := range t.processes {
		if p.kill(); t.t.Failed() {
			err = errors.Join(err, exec.Command("cp", "-a", p.home, filepath.Join(t.dir, p.name)).Run())
		}
	}
	t.nodes = nil // their logs are too long to show
	if err := errors.Join(err, t.backend.close(), t.story.Close()); err != nil {
		t.t.Error(err)
	}
}

// count adds the trial to its tally.
func (t *trial) count() {
	total := t.total
	total["trials"]++
	total[fmt.Sprint("trials with ", len(t.Nodes), " nodes")]++
	total["blocks"] += int(t.end().Block)
	total["topics"] += t.workload.claims
	for _, a := range t.h.accepted {
		if total[acceptedValues]++; !t.h.logged(a.value) {
			total[acceptedValues+" that are not in the log"]++
		}
	}
	for _, s := range t.spans {
		total[s.name]++
	}
	for _, s := range t.workload.samples {
		if total["operations"]++; s.answered {
			total["answered: "+s.kind]++
		}
	}
}
