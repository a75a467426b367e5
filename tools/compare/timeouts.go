package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// The choices of timeouts. A peer need not have all of them.
const (
	defaults = "default"
	medium   = "medium"
	short    = "short" // the shortest that are stable without a fault
)

// variant is a system with one choice of timeouts.
type variant struct {
	system   *system
	name     string
	timeouts map[string]string
}

// variants returns what is worth running in a row: at least one variant.
func (p *plan) variants(s *system, r row) (all []variant) {
	if s.timeouts == nil {
		return []variant{{system: s, name: s.name}}
	}
	choices := p.timeouts
	switch {
	case choices != nil:
	case r.fault.stopsANode():
		choices = []string{short, medium}
	case r.layout == distant && s.rotates:
		choices = []string{defaults, short}
	} // elsewhere a timeout would fire only because a node is busy or a packet is late
	usual := variant{system: s, name: s.name + ", default timeouts"}
	for _, choice := range choices {
		if timeouts, ok := s.timeouts(r.delay)[choice]; ok {
			name := s.name + ", " + choice + " timeouts"
			if r.delay != p.delay {
				name += fmt.Sprintf(" for %d ms", r.delay.Milliseconds())
			}
			all = append(all, variant{s, name, timeouts})
		} else if choice == defaults {
			all = append(all, usual)
		}
	}
	if all == nil {
		return []variant{usual}
	}
	return all
}

// tuned returns the system with the variant's timeouts among its settings, and with the nodes of a row.
func (v variant) tuned(r row) *system {
	s := *v.system
	if r.layout == distant {
		s.nodes = distantNodes
	}
	s.settings = map[string]string{}
	maps.Copy(s.settings, v.system.settings)
	maps.Copy(s.settings, v.timeouts)
	return &s
}

// tie is the ratio up to which two p50 count as equal. A single fault leaves the p50 alone, so noise would choose.
const tie = 1.05

// best returns a system's variant with the lowest p50 in a row, and its rounds. The p99 breaks a tie.
func (p *plan) best(all map[cell][]result, row int, s *system) (variant, []result) {
	rounds := func(v variant) []result { return all[cell{row, v.name}] }
	p50 := func(v variant) float64 { return median(rounds(v), func(r result) float64 { return r.p50 }) }
	p99 := func(v variant) float64 { return median(rounds(v), func(r result) float64 { return r.p99 }) }
	variants := p.variants(s, p.rows[row])
	lowest := p50(slices.MinFunc(variants, func(a, b variant) int { return cmp.Compare(p50(a), p50(b)) }))
	variants = slices.DeleteFunc(variants, func(v variant) bool { return p50(v) > tie*lowest })
	v := slices.MinFunc(variants, func(a, b variant) int { return cmp.Compare(p99(a), p99(b)) })
	return v, rounds(v)
}
