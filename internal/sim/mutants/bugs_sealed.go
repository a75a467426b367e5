package mutants

var sealedBugs = []Bug{
	{
		Name: "share-on-arrival", Says: "a node signs a sealed value when its batch arrives", Eras: 3,
		Patches: patch("internal/sim/batches.go", "	n.w.wakePulls(number)\n", `	n.w.wakePulls(number)
	for _, v := range n.w.batches[number].values {
		n.share(v)
	}
`),
	},
	{
		Name: "share-before-sync", Says: "a node signs the sealed values of a block that is decided, and not on disk yet", Eras: 3,
		Patches: patch("internal/sim/node.go", "	n.w.sameState(n)\n	for _, b := range out.Blocks {\n", `	n.w.sameState(n)
	for _, b := range out.Blocks {
		for _, v := range b.Values {
			n.share(v)
		}
`),
	},
	{
		Name: "share-skipped", Says: "a node signs all sealed values in the batches of a block, also those that it has skipped", Eras: 3,
		Patches: patch(valuesFile, "if b.Skipped(i) {", "if b.Skipped(i) && false {"),
	},
	{
		Name: "claim-unopened", Says: "a node claims the last block of an era without the openings", Eras: 3,
		Patches: patch(endFile, "return last - 1", "return last"),
	},
	{
		Name: "counts-itself", Says: "a node without the openings counts itself among those that have the last block", Eras: 3,
		Patches: patch(endFile, "if r.Claimed(epoch) == epoch {", "if true {"),
	},
	{
		Name: "claim-untold", Says: "a node does not tell its peers when it has the last openings of an era", Eras: 3,
		Patches: patch(endFile, "	r.claim(now, height)\n", ""),
	},
	{
		Name: "opened-unsigned", Says: "a node does not sign the last block of an era if its own openings were the last thing missing", Eras: 3,
		Patches: patch(endFile, "	r.unsealed = height\n	r.signEnd()\n", "	r.unsealed = height\n"),
	},
}
