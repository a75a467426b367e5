package faults

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/testing/knobs"
	"abad/ledger"
)

// role says which faults a node can have. All can be killed, frozen, cut off and have wrong clocks, in any number. At most f
// have another role than plain.
type role string

const (
	plain     role = "plain"
	fragile   role = "fragile"   // its disk rots, is lost, and is put back
	byzantine role = "Byzantine" // it has twins, proposes old values again, and lies to clients and peers
	departed  role = "departed"  // it is dead, mute or lying for good
	follower  role = "follower"
)

// plan is all that a trial does, as a value that can be stored and shortened.
type plan struct {
	Seed   uint64 // of the clients
	Rules  bft.Rules
	Window int // K
	Limits ledger.Limits
	Nodes  []settings // of the first members. New ones take turns with them
	// Follower is what the follower retains.
	Follower retention `json:",omitzero"`

	Pace   time.Duration // between two operations on the log
	Load   []string      // the kinds of operations
	Tokens bool          `json:",omitempty"` // the APIs require them, and members issue and revoke some
	Age    uint64        `json:",omitempty"` // blocks before the first fault
	Rounds []round
}

// settings are those of one node.
type settings struct {
	Role        role
	Retain      retention     `json:",omitzero"`
	Scrub       time.Duration `json:",omitempty"`
	BatchTarget int           `json:",omitempty"`
	Quota       int           `json:",omitempty"` // member_bytes
	Clock       time.Duration `json:",omitempty"` // how far it is ahead
	Lies        knobs.Lies    `json:",omitzero"`
	// Delays has those of its links, by the receiver's index.
	Delays []time.Duration
	// Sync is how long a write takes, and Busy the load of its processors. Only the simulation sets them.
	Sync time.Duration `json:",omitempty"`
	Busy float64       `json:",omitempty"`
}

// retention has the settings of that name. Blocks is 0 only if the node never prunes.
type retention struct {
	Blocks  uint64        `json:",omitempty"`
	Headers uint64        `json:",omitempty"`
	Bytes   int           `json:",omitempty"`
	Age     time.Duration `json:",omitempty"`
	Anyway  bool          `json:",omitempty"`
}

// round has faults that overlap.
type round struct {
	Steps []step
	Calm  bool `json:",omitempty"` // afterwards the trial waits until all correct nodes are back
}

// step is one fault. It begins at its moment, counted from the beginning of the step before.
type step struct {
	Fault string
	Seed  uint64 // of its victims and durations
	moment
}

func (r round) has(f fault) bool {
	return slices.ContainsFunc(r.Steps, func(s step) bool { return s.Fault == f.name })
}

func (p plan) prunes() bool {
	return slices.ContainsFunc(p.Nodes, func(s settings) bool { return s.Retain.Blocks > 0 })
}

func (p plan) allPrune() bool {
	return !slices.ContainsFunc(p.Nodes, func(s settings) bool { return s.Retain.Blocks == 0 })
}

// steps counts those of all rounds.
func (p plan) steps() (count int) {
	for _, r := range p.Rounds {
		count += len(r.Steps)
	}
	return count
}

// without returns the plan without the steps from one number up to another.
func (p plan) without(first, end int) plan {
	rounds, number := p.Rounds, -1
	p.Rounds = nil
	for _, r := range rounds {
		var kept []step
		for _, s := range r.Steps {
			if number++; number < first || number >= end {
				kept = append(kept, s)
			}
		}
		if len(kept) > 0 {
			p.Rounds = append(p.Rounds, round{kept, r.Calm})
		}
	}
	return p
}

func (p plan) encode() []byte { return append(must(json.Marshal(p)), '\n') }

func (p plan) title() string {
	return fmt.Sprintf("seed %d: %d nodes, protocol version %d, K = %d, limits %+v", p.Seed, len(p.Nodes), p.Rules, p.Window, p.Limits)
}

func (p plan) String() string {
	lines := []string{p.title()}
	for i, s := range p.Nodes {
		lines = append(lines, fmt.Sprintf("node%d: %v", i, s))
	}
	lines = append(lines, fmt.Sprintf("follower: %v", p.Follower), fmt.Sprintf("load: every %v, tokens: %v, %s", p.Pace, p.Tokens, strings.Join(p.Load, ", ")))
	for i, r := range p.Rounds {
		var steps []string
		for _, s := range r.Steps {
			steps = append(steps, fmt.Sprint(s.Fault, " ", s.moment))
		}
		lines = append(lines, fmt.Sprintf("round %d: %s", i+1, strings.Join(steps, "; ")))
	}
	return strings.Join(lines, "\n")
}

func (s settings) String() string {
	text := fmt.Sprintf("%s, %v, delays %v, sync %v, clock %v", s.Role, s.Retain, s.Delays, s.Sync, s.Clock)
	if s.Role == byzantine {
		text += fmt.Sprintf(", lies %s", must(json.Marshal(s.Lies)))
	}
	return text
}

func (r retention) String() string {
	if r.Blocks == 0 {
		return "retains all"
	}
	return strings.Join(r.lines(), ", ")
}

// lines returns the settings for config.toml.
func (r retention) lines() []string {
	lines := []string{fmt.Sprint("retain = ", r.Blocks)}
	if r.Headers > 0 {
		lines = append(lines, fmt.Sprint("retain_headers = ", r.Headers))
	}
	if r.Bytes > 0 {
		lines = append(lines, fmt.Sprint("retain_bytes = ", r.Bytes))
	}
	if r.Age > 0 {
		lines = append(lines, fmt.Sprintf("retain_age = %q", r.Age))
	}
	if r.Anyway {
		lines = append(lines, "prune_anyway = true")
	}
	return lines
}
