package mutants

const (
	readFile     = "internal/protocol/outcome/read.go"
	instanceFile = "internal/protocol/decision/instance.go"
	journalFile  = "internal/protocol/handover/journal.go"
	stanceFile   = "internal/protocol/handover/stance.go"
)

// upgrades is the plan of a small cluster that begins with protocol version 0 or 1.
const upgrades = `^[45] nodes.* version [01],`

var outcomeBugs = []Bug{
	{
		Name: "old-key-decides", Says: "a record with the signature of a retired key decides a new name", Eras: 3,
		Patches: patch(readFile, " || r.Era != h.Era", ""),
	},
	{
		Name: "final-at-once", Says: "a vote is final when it is decided, so it can end with its era at some nodes only", Eras: 3, Seeds: 5000,
		Patches: []Patch{
			{instanceFile, "return v, decided, decided && !m.inLog", "return v, decided, decided"},
			{instanceFile, "Value: out.Value, Endorse: m.inLog}", "Value: out.Value}"},
			{instanceFile, "heard && !m.inLog", "heard"},
		},
	},
	{
		Name: "outcomes-end", Says: "what the log has said of a name is forgotten with the key", Eras: 3,
		Patches: patch("internal/sim/eras.go", "	n.disk.switchEra(ended, past)\n", "	n.disk.switchEra(ended, past)\n	n.disk.outcomes, n.disk.read = nil, ended.Last().Height\n"),
	},
	{
		Name: "forged-record", Says: "a record counts without a look at its signature", Eras: 3,
		Patches: patch(readFile, "r.Signature) != nil {", "r.Signature) != nil && false {"),
	},
	{
		Name: "replay-without-coins", Says: "at an upgrade, the replay of a vote stops at its first common coin (as in release 9eec08bf)", Eras: 2, Plan: upgrades,
		Patches: patch(journalFile, "if entry.From == self && entry.Msg.Kind == aba.Share {", "if entry.Msg.Kind == aba.Share {"),
	},
	{
		Name: "turned-vote", Says: "after an upgrade, a value that a node has only passed on replaces its vote (as in release 9eec08bf)", Eras: 2, Plan: upgrades,
		Patches: patch(journalFile, "	if r.claim.Voted {\n", "	if _, locked := r.claim.Locks.Single(); locked {\n		vote = r.claim.Locks\n	}\n	if r.claim.Voted {\n"),
	},
	{
		Name: "stored-unendorsed", Says: "after an upgrade, a node does not endorse an outcome that it has stored", Eras: 2, Plan: upgrades,
		Patches: patch("internal/protocol/outcome/record.go", "own, has = f.Stored(o.Topic); !has", "_, has = f.Stored(o.Topic); !has"),
	},
	{
		Name: "no-doubt", Says: "after an upgrade, a node votes although its lock may have been decided", Eras: 2, Plan: upgrades,
		Patches: patch(stanceFile, "	return !s.InDoubt(known)\n", "	return true\n"),
	},
	{
		Name: "lone-lock", Says: "after an upgrade, only the nodes with a lock endorse its value", Eras: 2, Plan: upgrades, Seeds: 5000,
		Patches: patch(stanceFile, " || voted && s != Stance{}", ""),
	},
}
