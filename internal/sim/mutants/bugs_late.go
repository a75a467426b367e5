package mutants

const aheadFile = "ledger/ahead.go"

// lateBugs are in what protocol version 3 does about silent and returning nodes.
var lateBugs = []Bug{
	{
		Name: "own-nothing", Says: "a proposer gives up on its own slot, although it counts as an echo", Seeds: 20000,
		Patches: []Patch{
			{"rbc/rbc.go", "m.self != m.proposer && !m.echoed", "!m.echoed"},
			{"rbc/rbc.go", "case from == m.proposer:", "case false:"},
		},
	},
	{
		Name: "aux-with-ready", Says: "AUX goes out with READY, although nodes give up", Seeds: 20000,
		Patches: patch("acs/slot.go", "Repropose: true,", "Repropose: true, Proven: cfg.Quorum.Faulty() < 2,"),
	},
	{
		Name: "skip-early", Says: "n-f-1 echoes of nothing decide a slot out",
		Patches: patch("rbc/rbc.go", "m.nothing.Len() >= m.quorum.Wait()", "m.nothing.Len() >= max(m.quorum.Wait()-1, 1)"),
	},
	{
		Name: "give-up-early", Says: "a node gives up when it has accepted f+1 headers",
		Patches: patch("acs/acs.go", "return sl.accepted }) >= m.cfg.Quorum.Wait()", "return sl.accepted }) >= m.cfg.Quorum.Amplify()"),
	},
	{
		Name: "zero-early", Says: "a node votes 0 as soon as it gives up", Seeds: 5000,
		Patches: patch("acs/acs.go", "m.gaveUp && m.count((*slot).in) >= m.cfg.Quorum.Wait()", "m.gaveUp"),
		Plan:    `^4 nodes, 1 faulty.*two-faced`,
	},
	{
		Name: "joins-a-boaster", Says: "a node votes ahead on the word of one peer",
		Patches: []Patch{
			{"internal/protocol/replica/replica.go", "r.having(least+1) < r.quorum.Amplify()", "false"},
			{"internal/protocol/replica/replica.go", "heights[len(heights)-r.quorum.Amplify()]", "heights[len(heights)-1]"},
		},
	},
	{
		Name: "opens-ahead", Says: "a node that is behind opens epochs ahead by itself, also beyond the end of the era", Eras: 3, Seeds: 5000,
		Patches: patch(proposalFile, "(!checked || peers < m.leaders", "(peers < m.leaders"),
	},
	{
		Name: "echoes-ahead", Says: "a node that is behind echoes any header, without its batches", Seeds: 20000,
		Patches: patch(aheadFile, "Backers >= m.cfg.Quorum.Amplify()", "Backers >= 1"),
	},
	{
		Name: "stays-ahead", Says: "a node that has caught up still waits for f+1 echoes", Seeds: 20000,
		Patches: patch(aheadFile, "sl.unchecked != nil {", "sl.unchecked != nil && false {"),
	},
	{
		Name: "votes-anew", Says: "a node votes again in an epoch that it has left", Seeds: 20000,
		Patches: patch(aheadFile, "return max(m.muted, m.abandoned())", "return m.muted"),
	},
}
