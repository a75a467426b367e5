package mutants

const (
	abaFile    = "aba/aba.go"
	settleFile = "aba/settle.go"
	roundFile  = "aba/round.go"
	rbcFile    = "rbc/rbc.go"
	quorumFile = "bft/quorum.go"
)

var agreementBugs = []Bug{
	{
		Name: "old-rounds", Says: "[1] votes of rounds already left are no longer relayed",
		Patches: patch(settleFile, "if touched <= m.current {", "if touched == m.current {"),
	},
	{
		Name: "driven-by-one", Says: "a decided node goes on as soon as any node votes in a later round",
		Patches: patch(settleFile, "m.ahead().Len() < m.cfg.Quorum.Amplify()", "m.ahead().Len() == 0"), Seeds: 20000,
		Plan: `^7 nodes, 2 faulty.*(random|far|decide)`,
	},
	{
		Name: "stop-at-decision", Says: "[1] a node stops when it has decided",
		Patches: patch(settleFile, "	s.Emit(Decided{Value: v})\n", "	s.Emit(Decided{Value: v})\n	m.halted = true\n"),
	},
	{
		Name: "no-last-coin", Says: "a node that was told the decision never asks for the coin of the round that it is in",
		Patches: patch(settleFile, "if _, single := r.confirmed.Single(); !single || m.decided == None {", "if m.decided == None {"), Seeds: 5000,
		Plan: `^[47] nodes.*(confidant|accomplice).*adversary (split|coin-aware)`,
	},
	{
		Name: "conf-carries-bin", Says: "[2] CONF carries bin instead of what AUX said",
		Patches: patch(settleFile, "Kind: Conf, Round: m.current, Values: r.vals", "Kind: Conf, Round: m.current, Values: r.bin"),
	},
	{
		Name: "early-share", Says: "[2] the share goes out with CONF, before n-f CONF are in",
		Patches: patch(settleFile, "		r.confSent = true\n", "		r.confSent = true\n		m.askCoin(s, coin.Release)\n"),
	},
	{
		Name: "short-wait", Says: "[3] n-2f AUX and CONF are waited for instead of n-f",
		Patches: []Patch{
			{roundFile, "v[set].Len() >= q.Wait()", "v[set].Len() >= q.All()-2*q.Faulty()"},
			{roundFile, "count >= q.Wait()", "count >= q.All()-2*q.Faulty()"},
		},
	},
	{
		Name: "echo-quorum", Says: "[4] the echo quorum is n-2f",
		Patches: patch(quorumFile, "return (q.n+q.f)/2 + 1", "return q.n - 2*q.f"),
	},
	{
		Name: "unanimity-n-f", Says: "[5] unanimity at n-f first votes instead of n",
		Patches: patch(settleFile, "m.first[bit(v)].Len() < m.cfg.Quorum.All()", "m.first[bit(v)].Len() < m.cfg.Quorum.Wait()"),
		Plan:    `^4 nodes, 1 faulty.*adversary (split|coin-aware)`,
	},
	{
		Name: "unanimity-any", Says: "[5] unanimity counts votes that were not their sender's first",
		Patches: patch(abaFile, "		if msg.First {\n			if m.first[bit(!v)].Has(from) {", "		if msg.Round == 0 {\n			if msg.Round > 0 {"), Seeds: 20000,
	},
	{
		Name: "one-bval", Says: "[6] a peer's second BVAL, for the other value, is dropped",
		Patches: patch(abaFile, "if !r.bval[bit(v)].Add(from) {", "if r.bval[bit(!v)].Has(from) || !r.bval[bit(v)].Add(from) {"),
	},
	{
		Name: "aux-per-message", Says: "[7] AUX is counted per message, not per sender",
		Patches: patch(abaFile, "		return r.aux.record(from, msg)\n",
			"		for r.aux[msg.Values].Has(from) && int(from)+1 < m.cfg.Quorum.All() {\n			from++\n		}\n		r.aux[msg.Values].Add(from)\n		return true, nil\n"),
	},
	{
		Name: "duplicate-panics", Says: "[8] a repeated vote brings a node down",
		Patches: patch("rbc/tally.go", "		if !t.of(h).Has(from) {\n", "		if panic(\"rbc: a second vote\"); true {\n"),
	},
	{
		Name: "slot-unchecked", Says: "[8] the slot number of a message is not checked",
		Patches: patch("acs/msg.go", "	if !q.Valid(m.Slot) {\n", "	if m.Slot > 1<<50 {\n"),
	},
	{
		Name: "coin-per-epoch", Says: "[9] the coin's name has no slot",
		Patches: patch("ledger/cert.go", "m.cfg.Ended.Era(), epoch, slot, round)", "m.cfg.Ended.Era(), epoch, 0*slot, round)"), Seeds: 5000,
	},
	{
		Name: "coin-per-slot", Says: "[9] the coin's name has no epoch",
		Patches: patch("ledger/cert.go", "m.cfg.Ended.Era(), epoch, slot, round)", "m.cfg.Ended.Era(), 0*epoch, slot, round)"),
	},
	{
		Name: "two-aux", Says: "AUX goes out for each value that joins bin",
		Patches: patch(settleFile, "		r.bin |= Of(v)\n", "		if !r.bin.Has(v) {\n			r.auxSent = None\n		}\n		r.bin |= Of(v)\n"),
	},
	{
		Name: "late-coin", Says: "V may change after the share is out",
		Patches: patch(settleFile, "		if r.confirmed = r.conf.quorum(m.cfg.Quorum, r.bin); r.confirmed == None {\n			return false\n		}\n",
			"		v := r.conf.quorum(m.cfg.Quorum, r.bin)\n		if v == None {\n			return false\n		}\n		if _, known := m.coin(m.current).Value(); known {\n			r.confirmed = v\n		}\n"),
		Seeds: 20000,
		Plan:  `^4 nodes, 1 faulty.*two-faced.*adversary coin-aware`,
	},
}

var thresholdBugs = []Bug{
	{
		Name: "deliver-f+1", Says: "Deliver is f+1: bins and headers are taken on one correct word",
		Patches: patch(quorumFile, "return 2*q.f + 1", "return q.f + 1"),
	},
	{
		Name: "relay-bval-f", Says: "BVAL is relayed at f",
		Patches: patch(settleFile, "r.bval[bit(v)].Len() >= m.cfg.Quorum.Amplify()", "r.bval[bit(v)].Len() >= max(1, m.cfg.Quorum.Faulty())"),
	},
	{
		Name: "relay-ready-f", Says: "READY is relayed at f",
		Patches: patch(rbcFile, "m.readies.reached(m.quorum.Amplify())", "m.readies.reached(max(1, m.quorum.Faulty()))"),
	},
	{
		Name: "decide-at-f", Says: "f DECIDE are believed",
		Patches: patch(settleFile, "n >= m.cfg.Quorum.Amplify() {\n			m.decide", "n >= max(1, m.cfg.Quorum.Faulty()) {\n			m.decide"),
	},
	{
		Name: "halt-at-f+1", Says: "an agreement ends for a node after f+1 DECIDE",
		Patches: patch(settleFile, "if n >= m.cfg.Quorum.Wait() {", "if n >= m.cfg.Quorum.Amplify() {"), Seeds: 20000,
	},
	{
		Name: "reject-early", Says: "the rest is rejected after f+1 slots instead of n-f",
		Patches: patch("acs/frozen.go", "m.count(settled) >= m.cfg.Quorum.Wait()", "m.count(settled) >= m.cfg.Quorum.Amplify()"),
	},
	{
		Name: "ready-waits", Says: "READY waits for the payload",
		Patches: patch(rbcFile, "	if !m.readied {\n", "	if !m.readied && m.val != nil {\n"),
	},
	{
		Name: "echo-unheld", Says: "ECHO does not wait for the batches that the header lists",
		Patches: patch("ledger/epoch.go", " && sl.missing <= 0", ""),
	},
}
