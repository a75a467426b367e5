package mutants

const (
	pastFile   = "internal/protocol/replica/past.go"
	driverFile = "internal/protocol/replica/driver.go"
	outboxFile = "internal/protocol/outbox/outbox.go"
	chainFile  = "internal/protocol/chain/chain.go"
	valuesFile = "internal/protocol/chain/values.go"
)

var driverBugs = []Bug{
	{
		Name: "words-before-journal", Says: "messages leave while the journal that led to them waits for the next sync",
		Patches: patch("internal/protocol/replica/ready.go", "		out.Journal = take(&s.journal, &given.journal)\n", "		if len(out.Blocks) > 0 {\n			out.Journal = take(&s.journal, &given.journal)\n		}\n"),
	},
	{
		Name: "half-a-journal", Says: "a sync leaves out half of the journal",
		Patches: patch(driverFile, "r.Journal[from:to]", "r.Journal[from:(from+to)/2]"),
	},
	{
		Name: "journal-first", Says: "the journal is on disk before the blocks that it goes on from",
		Patches: patch("internal/protocol/replica/ready.go", "		out.Blocks = take(&s.blocks, &given.blocks)\n", "		out.Blocks = take(&s.blocks, &given.blocks)\n		for i := range out.Blocks {\n			out.Blocks[i].After = len(s.journal)\n		}\n"),
	},
	{
		Name: "blocks-first", Says: "a block is on disk before the votes of this node that have decided it",
		Patches: patch("internal/protocol/replica/replica.go", "After: len(r.synced.journal)", "After: 0"), Seeds: 20000,
		Plan: `^4 nodes, 1 faulty.*two-faced.*adversary (split|coin-aware), 1\d crashes`,
	},
	{
		Name: "deaf-replay", Says: "a restart makes all calls of the journal before the node hears what it said to itself",
		Patches: patch("internal/protocol/replica/replica.go", "for r.log.Heard(epoch) < e.Heard && r.hearSelf(now) {", "for false && r.hearSelf(now) {"),
	},
	{
		Name: "forgotten-rest", Says: "the end of a pause between epochs is missed if no epoch waits for it",
		Patches: patch("internal/protocol/replica/ready.go", "if over(&r.pacer.next, now) {", "if over(&r.pacer.next, now) && r.pacer.took.value > 0 {"),
	},
	{
		Name: "rest-again", Says: "a driver that is late hears that a pause begins, and not that it is over: values wait for nothing",
		Patches: []Patch{
			{"internal/protocol/replica/ready.go", "	r.expire(now)\n", "	resting := !r.pacer.next.IsZero()\n	r.expire(now)\n"},
			{"internal/protocol/replica/ready.go", "	out.Opens = r.opens()\n", `	if r.last != r.grown[r.self].to { // which is unused
		r.grown[r.self].to, r.grown[r.self].since = r.last, now.Add(longestEpoch)
	} else if resting && r.pacer.next.IsZero() {
		r.grown[r.self].since = time.Time{}
	}
	out.Opens = r.grown[r.self].since
`},
		},
	},
	{
		Name: "long-memory", Says: "each epoch that was open in a partition counts when the node estimates how long epochs take",
		Patches: patch("internal/protocol/replica/pacer.go", "if now.Add(-sample).Before(m.ended) {", "if false {"),
		Plan:    `adversary outage`,
	},
	{
		Name: "no-timeout", Says: "a proposer that has died is waited for until it is back",
		Patches: patch("internal/protocol/replica/timeouts.go", "if seen.Len() > 0 && now.Before(d.late) {", "if missing.Len() > 0 || seen.Len() > 0 && now.Before(d.late) {"),
	},
	{
		Name: "last-unsigned", Says: "nobody signs a last block that is no milestone",
		Patches: patch("internal/protocol/replica/signing.go", "over(&s.tailAt, now) {", "over(&s.tailAt, now) && s.tail.Epoch == 0 {"),
	},
	{
		Name: "selfish-votes", Says: "votes for stragglers are dropped as soon as one peer has the block, though it takes part for the others",
		Patches: patch("internal/protocol/replica/frames.go", "least = min(least, p.height)", "least = max(least, p.height)"), Seeds: 20000,
	},
	{
		Name: "no-last-words", Says: "votes for stragglers are dropped when they are due",
		Patches: patch("internal/protocol/replica/frames.go", "if w.Msg.Epoch > all {", "if w.Msg.Epoch > all+1 {"), Seeds: 20000,
	},
	{
		Name: "no-resend", Says: "after a reconnect nothing is sent again",
		Patches: patch(outboxFile, "{ s.next[peer] = 0 }", "{}"),
	},
	{
		Name: "send-ahead", Says: "messages are sent to peers that must drop them",
		Patches: patch(outboxFile, "epoch-e.Window > committed", "epoch-e.Window > committed+1000"),
	},
	{
		Name: "blind-catch-up", Says: "blocks are adopted without a look at their certificates",
		Patches: patch(chainFile, "return blocks, certificates(blocks)", "return blocks, nil"),
	},
	{
		Name: "loose-chain", Says: "blocks that a later one's certificate should prove are adopted without a look at the hashes between",
		Patches: patch(chainFile, "i > 0 && block.Header.Previous != blocks[i-1].Hash()", "false"),
	},
	{
		Name: "no-catch-up", Says: "nobody fetches the blocks whose votes peers have forgotten",
		Patches: patch("internal/sim/catchup.go", "	if !n.following {\n", "	if !n.following && n.id < 0 {\n"),
	},
	{
		Name: "pruned-again", Says: "a node takes in old batches again that it has pruned, and lists them to those that still have them",
		Patches: patch(valuesFile, "!p.Stored && !p.Taken", "!p.Stored"),
	},
	{
		Name: "no-silence", Says: "a node that has lost its disk votes at once",
		Patches: patch(pastFile, "	if r.past.Silent > 0 {\n", "	if r.past.Silent > 0 && r.self < 0 {\n"),
	},
	{
		Name: "torn-store", Says: "a store that has lost its newest records, though they were synced, does not notice",
		Patches: patch("internal/sim/loss.go", "past.Met = n.disk.past.Met", "past = n.disk.past"),
		Plan:    `^[45] nodes.* [12] lost disks`,
	},
	{
		Name: "short-silence", Says: "a node that has lost its disk does not vote for K epochs instead of 2K",
		Patches: patch(pastFile, "+ 2*r.window", "+ r.window"),
		Plan:    `^[45] nodes.* [12] lost disks`,
	},
	{
		Name: "one-answer", Says: "a node that has lost its disk believes the first peer that says how far it is",
		Patches: patch(pastFile, "s.came.Len() >= r.quorum.Wait()-1", "s.came.Len() >= 1"), Seeds: 20000,
		Plan: `^4 nodes.*K=[12][ ,].* [12] lost disks`,
	},
	{
		Name: "endless-silence", Says: "a node that has lost its disk believes how far peers say they are, without proof",
		Patches: patch(pastFile, " || a.Height > a.Proved+ledger.MaxUncertified", ""),
		Plan:    `^7 nodes, 1 faulty.* [12] lost disks`,
	},
	{
		Name: "believes-its-home", Says: "a node whose home is from before its first start believes one peer that it is new",
		Patches: patch(pastFile, "s.unheard.Len() >= r.quorum.Amplify()", "s.unheard.Len() >= 1"), Seeds: 20000,
		Plan: `^7 nodes, 1 faulty.* [12] lost disks`,
	},
	{
		Name: "silenced", Says: "a new node believes one peer that it is not new",
		Patches: patch(pastFile, "s.heard.Len() >= r.quorum.Amplify()", "s.heard.Len() >= 1"),
	},
	{
		Name: "receipt-before-sync", Says: "clients get receipts for blocks that are not on disk yet",
		Patches: []Patch{
			{driverFile, "	s.Receipts()\n", ""},
			{driverFile, "	if err := s.Persist()", "	s.Receipts()\n	if err := s.Persist()"},
		},
	},
	{
		Name: "first-place", Says: "a client that submits a value again is told the place of another value",
		Patches: patch("ledger/memory.go", "uint64(place - t.first), true", "0, true"),
	},
	{
		Name: "votes-again", Says: "a node that has lost its disk takes part in one-shot decisions again",
		Patches: patch(pastFile, "_ = r.Decide(now, decision.Mute{})", "_ = decision.Mute{}"),
		Plan:    `^[45] nodes.* [12] lost disks`,
	},
	{
		Name: "unwritten-vote", Says: "a node's own vote in a one-shot decision is not in the journal",
		Patches: patch("internal/protocol/decision/decision.go", "	s.Emit(Journal{Entry{Name: in.Name, Vote: aba.Of(in.Value), From: m.cfg.Self}})\n", ""),
	},
	{
		Name: "unproved-result", Says: "a node believes the result of a one-shot decision without its certificate",
		Patches: patch(instanceFile, "r.Era, r); err != nil {", "r.Era, r); err != nil && false {"),
	},
	{
		Name: "unasked-result", Says: "a node that was away does not ask for the results of one-shot decisions",
		Patches: patch("internal/protocol/decision/instance.go", "heard := i.vote != aba.None || m.muted ||", "heard :="),
		Plan:    `^4 nodes.*version [01].* [12] lost disks`,
	},
	{
		Name: "biased-vote", Says: "a node that has voted no in a one-shot decision tells the others yes",
		Patches: patch("internal/protocol/decision/decision.go", "i.agreement.Input(v)", "i.agreement.Input(true)"),
	},
}
