package mutants

const (
	proposalFile = "ledger/proposal.go"
	commitFile   = "ledger/commit.go"
	memoryFile   = "ledger/memory.go"
)

var ledgerBugs = []Bug{
	{
		Name: "map-order", Says: "[11] a block's batches in the order of a Go map",
		Patches: patch(commitFile, "	return digests\n}\n\n// allHere", "	digests = nil\n	for d := range turns {\n		digests = append(digests, d)\n	}\n	return digests\n}\n\n// allHere"),
	},
	{
		Name: "window-open", Says: "K is ignored: a node opens epochs without end",
		Patches: patch(proposalFile, "	if next > m.reach() || !checked && m.Joined() == m.height {", "	if checked = true; false {"),
	},
	{
		Name: "window-keep", Says: "K is ignored: a node keeps what comes for epochs far ahead",
		Patches: patch("ledger/ledger.go", "if set.Epoch > m.reach() {", "if set.Epoch > m.reach()+64 {"),
	},
	{
		Name: "no-share", Says: "a node echoes headers that exceed their proposer's share of the log's memory", Seeds: 5000,
		Patches: patch("ledger/epoch.go", " && !m.exceeds(id, ep)", ""),
		Plan:    `^4 nodes, 1 faulty.*a memory`,
	},
	{
		Name: "values-twice", Says: "one node does not skip the values that the log has",
		Patches: patch(commitFile, "m.memory.admit(names, t.skip)", "m.memory.admit(names, func(i int) { if m.cfg.Self != 0 { t.skip(i) } })"),
	},
	{
		Name: "batches-twice", Says: "nobody skips the batches that the log has",
		Patches: patch(commitFile, "!m.memory.skips(d)", "true"),
	},
	{
		Name: "bench-local", Says: "a node benches those that it cannot reach itself",
		Patches: patch("ledger/epoch.go", "m.suspects.of(number),", `func() bft.IDSet {
				b := m.suspects.of(number)
				for id := range m.cfg.Quorum.IDs() {
					if id != m.cfg.Self && !m.up.Has(id) && b.Len() < m.cfg.Quorum.Faulty() {
						b.Add(id)
					}
				}
				return b
			}(),`), Seeds: 20000,
	},
	{
		Name: "no-orphans", Says: "nobody lists a slow or dead author's batches",
		Patches: patch(proposalFile, "m.height >= b.since+OrphanAge\n", "false\n"),
	},
	{
		Name: "listed-late", Says: "a node lists its own batches 16 blocks late, when their values may have expired",
		Patches: patch(proposalFile, "!orphan || m.orphaned(b)", "!orphan && m.height >= b.since+16 || orphan && m.orphaned(b)"),
	},
	{
		Name: "half-a-set", Says: "the journal keeps only the first vote of a set",
		Patches: patch("ledger/epoch.go", "	if !step.Stale && !own {\n", "	if e.Set = e.Set[:min(1, len(e.Set))]; !step.Stale && !own {\n"),
	},
	{
		Name: "sorted-journal", Says: "the journal loses the order of the votes in a set", Seeds: 5000,
		Patches: patch("ledger/epoch.go", "	if !step.Stale && !own {\n", "	if e.Set = slices.SortedFunc(slices.Values(e.Set), func(a, b acs.Msg) int { return b.Compare(a) }); !step.Stale && !own {\n"),
		Plan:    `^4 nodes, 1 faulty.*(equivocate|random|flip).* 1\d crashes`,
	},
	{
		Name: "two-proposals", Says: "a replay forgets that the node has proposed",
		Patches: patch("ledger/journal.go", "		m.proposed(ep, h)\n", "		_ = h\n"),
	},
	{
		Name: "restart-forgets-more", Says: "a restart counts carried names against the limit of values too early",
		Patches: patch(memoryFile, "limit := m.limits.Values + m.again", "limit := m.limits.Values"), Seeds: 5000,
		Plan: `^4 nodes.*version 1, K=\d and a memory.* 1\d crashes`,
	},
	{
		Name: "uncovered-ignored", Says: "an epoch is opened only for a node's own batches",
		Patches: patch(proposalFile, "!awaited.Has(b.author) &&", "b.author == m.cfg.Self && !awaited.Has(b.author) &&"), Seeds: 20000,
	},
	{
		Name: "vouched-and-gone", Says: "a block takes a batch again that the log remembered when nodes confirmed its availability",
		Patches: patch(commitFile, "!m.memory.skips(d)", "!m.memory.remembers(d)"),
	},
	{
		Name: "short-restart", Says: "a restart reads too few blocks for the rules that look back",
		Patches: patch("ledger/journal.go", "remembered + uint64(6*m.cfg.Epochs+l.Uncertified+maxAbsences)", "remembered"),
	},
	{
		Name: "endless-absences", Says: "absences count forever, so that a restart cannot know them",
		Patches: patch("ledger/suspects.go", "min(s.absences[id]+1, maxAbsences)", "s.absences[id] + 1"), Seeds: 20000,
		Plan: `^4 nodes.*(silent|crash\b).*a memory.* (\d\d\d|[5-9]\d) epochs.* [1-9]\d* crashes`,
	},
	{
		Name: "no-expiry", Says: "values that the log may have forgotten are taken again",
		Patches: patch(memoryFile, "!m.expired(name) && m.values.insert(", "m.values.insert("),
	},
	{
		Name: "horizon-follows-clocks", Says: "under protocol version 2 the horizon goes back with the clocks, which one faulty node and a stall can set back",
		Patches: patch(memoryFile, "		m.horizon = max(m.horizon, b.Horizon)\n", "		m.horizon = max(m.horizon, b.Horizon)\n		m.limitHorizon(b.Wall())\n"), Seeds: 20000,
		Plan: `^4 nodes, 1 faulty.*clock.*version 2, K=\d and a memory`,
	},
	{
		Name: "horizon-too-far", Says: "under protocol version 2 times expire that are later than every forgotten value",
		Patches: patch("ledger/births.go", "m.horizon = born\n", "m.horizon = born + m.limits.Skew\n"),
	},
	{
		Name: "own-time", Says: "what has expired follows the time of the forgotten block, not of the one K later",
		Patches: []Patch{
			{memoryFile, "		*oldest = taken{}\n", "		own := oldest.wall\n		*oldest = taken{}\n"},
			{memoryFile, "m.afterForgotten().wall + m.limits.Skew", "own + m.limits.Skew"},
		}, Seeds: 20000,
		Plan: `^4 nodes.*version 0, K=[2-4] and a memory`,
	},
	{
		Name: "early-values", Says: "a value that seems to be born later than its block is forgotten before its time has come",
		Patches: patch(memoryFile, "			m.carry(t.values)\n", "			_ = t\n"),
		Plan:    `version 1.* a memory`,
	},
	{
		Name: "time-ahead", Says: "after clocks were ahead, new values are refused until the others get there",
		Patches: []Patch{
			{memoryFile, "		m.lag = b.Header.Time - b.Wall()\n", ""},
			{memoryFile, "	m.horizon = min(m.horizon, max(now+m.limits.Skew, m.limits.Span)-m.limits.Span)\n", ""},
		},
	},
	{
		Name: "flushed", Says: "many values flush the memory of the last K blocks",
		Patches: []Patch{
			{memoryFile, "max(0, old-int(m.keep))", "max(0, old-1)"},
			{memoryFile, "next := m.keep - 1\n", "next := 0\n"},
		},
	},
	{
		Name: "never-full", Says: "every epoch has suspects, so the log can stay without a block that has 2f+1 headers",
		Patches: patch("ledger/suspects.go", "s.partial < s.window || ", "true || "), Seeds: 20000,
	},
	{
		Name: "slowest-clock", Says: "one slow clock holds back the time of a block",
		Patches: patch("ledger/state.go", "clocks[min(len(clocks)/2, len(clocks)-q.Amplify())]", "clocks[0]"),
	},
	{
		Name: "liar-says-lag", Says: "one slow clock is enough to say that the log's time is ahead",
		Patches: patch("ledger/state.go", "latest := clocks[max(q.Deliver()-1, len(clocks)/2)]", "latest := clocks[0]"),
	},
	{
		Name: "median-time", Says: "a block's time is the median of its clocks, even of two",
		Patches: patch("ledger/state.go", "clocks[min(len(clocks)/2, len(clocks)-q.Amplify())]", "clocks[len(clocks)/2]"), Seeds: 20000,
	},
}
