package mutants

const (
	readFile     = "internal/outcome/read.go"
	instanceFile = "internal/decision/instance.go"
)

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
}
