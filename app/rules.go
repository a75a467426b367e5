package app

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"
)

// The rules say which commands count and what is hashed, so all hosts must have the same in each block.
//
//	0  release 112e69c
//	1  only that a command was refused is state, and not why; a key of small order is nobody's; Decode
//	   refuses a member that is there twice; sealed commands count
//
// An application has rules 1 from its first command on, unless a host of the older release has put that into the log,
// which none does with a sealed one. Then its operators name the block. Either way the state says since when, so a snapshot does too.

// rules returns the version of the rules for the block that is being applied.
func (p *progress) rules() int {
	if p.RulesFrom == 0 {
		return 0
	}
	return 1
}

// rulesDue reports whether a block after this progress has rules 1. First says that its first command, if it is the
// first of all, is from a host that knows them.
func (m *Machine) rulesDue(p progress, height uint64, first bool) bool {
	if from := m.config.RulesFrom; from > 0 || p.RulesFrom > 0 {
		return height >= cmp.Or(p.RulesFrom, from)
	}
	return first && p.empty()
}

// nextRules returns the version of the rules for a command that a host submits now.
func (m *Machine) nextRules(p progress) int {
	if m.rulesDue(p, p.Block, true) {
		return 1
	}
	return 0
}

// empty reports whether no command has counted yet.
func (p *progress) empty() bool { return bytes.Count(p.Sum, []byte{0}) == len(p.Sum) }

// adoptRules changes the rules if they change with this block.
func (m *Machine) adoptRules(b Block) {
	if m.at.RulesFrom == 0 && m.rulesDue(m.at, b.Height, len(b.Commands) > 0 && !b.older) {
		m.at.RulesFrom = b.Height
		m.state.set(rulesKey, strconv.AppendUint(nil, b.Height, 10))
		m.state.keep()
	}
}

// checkRules refuses a state that another host with the same settings would not reach.
func (m *Machine) checkRules(p progress) error {
	switch from := m.config.RulesFrom; {
	case from == 0:
	case p.RulesFrom == 0 && p.Last >= from:
		return fmt.Errorf("the application version cannot change at block %d, since block %d was applied under the old one: specify a later block on all hosts, or, if other hosts have already changed, remove this state", from, p.Last)
	case p.RulesFrom > 0 && p.RulesFrom < from:
		return fmt.Errorf("the application version cannot change at block %d, since it changed at block %d: specify that block", from, p.RulesFrom)
	}
	return nil
}

const rulesHint = "when all hosts run this release, start each with -rules-from and the same future block"
