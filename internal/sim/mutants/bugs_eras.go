package mutants

const (
	eraFile = "ledger/era.go"
	endFile = "internal/protocol/replica/end.go"
)

var eraBugs = []Bug{
	{
		Name: "ends-at-once", Says: "an era ends with the block that says so", Eras: 3,
		Patches: patch(eraFile, "h.Next, h.Epoch+uint64(m.cfg.Epochs)", "h.Next, h.Epoch"),
	},
	{
		Name: "beyond-the-end", Says: "a node opens epochs after the last one of the era", Eras: 3,
		Patches: patch(proposalFile, "next > m.reach()", "next > m.Joined()+uint64(m.cfg.Epochs)"),
	},
	{
		Name: "end-forgotten", Says: "a restarted node does not know that the era ends", Eras: 3,
		Patches: patch("ledger/journal.go", "	m.extend(block)\n	ep.cert", "	m.advance(block, m.cfg.Quorum)\n	ep.cert"),
	},
	{
		Name: "end-presumed", Says: "a node that restarts between the last block of its era and the certificate takes the block for certified", Eras: 3,
		Patches: patch(driverFile, "h <= s.Certified", "h <= s.Certified || block.Header.Last"),
	},
	{
		Name: "lost-beacons", Says: "a node deletes its share of the old key before the applications have the randomness of all blocks", Eras: 3,
		Patches: patch(endFile, "if released >= q.Amplify() {", "if last = 0; released >= q.Amplify() {"),
	},
	{
		Name: "one-is-enough", Says: "a single header names the next era", Eras: 3,
		Patches: patch(eraFile, "most := m.cfg.Quorum.Amplify() - 1", "most := 0"),
	},
	{
		Name: "idle-for-ever", Says: "the last epochs of an era wait for values", Eras: 3,
		Patches: patch(eraFile, "	if m.end.last > 0 {\n		return true\n	}\n", "	if m.end.last > 0 {\n		return false\n	}\n"),
	},
	{
		Name: "leaves-early", Says: "a node leaves its era when it has the last block, without a certificate", Eras: 3,
		Patches: patch(endFile, "case certified >= last:", "case height >= last:"),
	},
	{
		Name: "old-quorum", Says: "what the members of an earlier era have said still counts", Eras: 3,
		Patches: patch("ledger/ledger.go", "		muted: cfg.Ended.Last().Height,\n", ""),
	},
	{
		Name: "last-at-one", Says: "a node signs the last block of an era although only a member that leaves may have it", Eras: 3,
		Patches: patch(endFile, "return having >= r.quorum.Wait()", "return true"),
	},
	{
		Name: "gone-too-soon", Says: "a member that leaves goes as soon as it has the last certificate", Eras: 3,
		Patches: patch(endFile, "gone >= q.Amplify()", "true"),
		Plan:    `^4 nodes, 1 faulty`,
	},
	{
		Name: "end-moves", Says: "an era that has an end gets another one", Eras: 3,
		Patches: patch(eraFile, "if m.end.last == 0 && !h.Next", "if !h.Next"),
	},
	{
		Name: "mixed-minds", Says: "members that want different eras count together", Eras: 3,
		Patches: patch(eraFile, "if other == name {", "if !other.IsZero() {"),
	},
	{
		Name: "another-past", Says: "a new member believes a block that former members have signed with the old key", Eras: 3,
		Patches: patch(chainFile, "retired && !known", "retired && !known && false"),
	},
	{
		Name: "new-key-old-blocks", Says: "nodes sign blocks of an earlier era with the new key", Eras: 3,
		Patches: patch("internal/protocol/replica/replica.go", "height > max(r.log.CertifiedHeight(), r.begin)", "height > r.log.CertifiedHeight()"),
	},
}
