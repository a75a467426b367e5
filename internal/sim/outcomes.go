package sim

import (
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/ledger"
)

// Under rules 2 a reader beside each node goes through the durable blocks, and stores the outcomes that they make
// final. It also submits the node's records and proposals until they count. The rules are those of packages outcome
// and agree. A request to the peers is one step here.

// reader is what a crash takes from a node's reader. The outcomes and its position are on the disk.
type reader struct {
	book      *agree.Book
	records   []outcome.Record  // of decided votes
	proposals map[string][]byte // what the operator wants, by name
	batches   map[errand]int    // the last batch that was submitted for each
	soon      bool              // evRead is on its way
}

// errand is a record or a proposal that a node wants in the log.
type errand struct {
	outcome.Topic
	proposal bool
}

// openReader goes on from the stored book.
func (n *node) openReader() {
	c := agree.Config{Quorum: n.era().quorum, Domain: agree.Domain{Cluster: n.w.cluster}, Key: n.signer(), After: n.disk.ended[:n.era().dealt].Last().Height}
	n.reader = reader{book: agree.New(c), proposals: map[string][]byte{}, batches: map[errand]int{}}
	if n.disk.book != nil {
		book, err := agree.Restore(c, n.disk.book)
		if n.sound(err, "book"); err == nil && book.Height() > c.After { // otherwise it has ended with its shares
			n.reader.book = book
		}
	}
}

// readsOutcomes reports whether the node takes part, and has outcomes in its log.
func (n *node) readsOutcomes() bool {
	return n.begun && len(n.w.questions) > 0 && n.rules() >= outcome.Rules
}

// readSoon lets the reader go on at some time, if it has work.
func (n *node) readSoon() {
	if n.readsOutcomes() && !n.reader.soon && n.disk.read < n.disk.height() {
		n.reader.soon = true
		n.w.later(n, event{kind: evRead})
	}
}

// readBlock reads the next block.
func (n *node) readBlock() {
	w, b := n.w, n.disk.blocks[n.disk.read].Block
	n.reader.soon = false
	var final []outcome.Outcome
	if w.eras[b.Header.Era-1].rules >= outcome.Rules {
		w.inside = n
		final = outcome.Config{
			Cluster: w.cluster,
			Key:     func(era uint64) coin.Verifier { return w.eras[era-1].verifier },
			Final:   n.disk.hasOutcome,
		}.Read(n.reader.book, b.Header, w.payloadsOf(b))
		w.inside = nil
	}
	n.disk.read, n.disk.book = b.Header.Epoch, n.reader.book.Encode()
	for _, o := range final {
		w.readOutcome(n, o, b.Header)
		n.disk.outcomes = append(n.disk.outcomes, o)
		if o.Topic.Kind == outcome.Vote {
			n.decide(decision.Logged{Name: o.Topic.Name})
		}
	}
	n.runErrands()
	n.readSoon()
}

// payloadsOf returns the records and proposals that are read in a block.
func (w *world) payloadsOf(b *ledger.Block) (list []agree.Payload) {
	first := uint64(0)
	for number, t := range b.Batches {
		taken := outcome.Batch{Taken: t, Rules: w.eras[b.Header.Era-1].rules, Number: number, First: first}
		for i, v := range w.batches[w.numbers[t.Digest]].values {
			if data := w.payloads[v]; data != nil {
				list = taken.Select(list, i, v.Birth(), data)
			}
		}
		first += uint64(t.Kept())
	}
	return list
}

func (d *disk) outcome(t outcome.Topic) (o outcome.Outcome, logged bool) {
	if i := slices.IndexFunc(d.outcomes, func(o outcome.Outcome) bool { return o.Topic == t }); i >= 0 {
		return d.outcomes[i], true
	}
	return o, false
}

func (d *disk) hasOutcome(t outcome.Topic) bool {
	_, logged := d.outcome(t)
	return logged
}

// propose lets the node's operator propose a value. On most names all correct ones propose the same.
func (n *node) propose(number int) {
	q := &n.w.questions[number]
	if !n.readsOutcomes() || n.reader.proposals[q.name] != nil {
		return
	}
	value := "usual"
	if !n.correct() || number%3 == 0 && n.w.dice.flip() {
		value = "other"
	}
	n.reader.proposals[q.name] = []byte(value)
	n.runErrands()
}

// runErrands submits what the log lacks of this node, and reports whether there was anything.
func (n *node) runErrands() (some bool) {
	w, book := n.w, n.reader.book
	before := len(w.batches)
	for _, r := range n.reader.records {
		n.submitRecord(r)
	}
	for _, a := range book.Kept() {
		n.gatherRecord(outcome.OfAgreement(a))
	}
	for _, r := range n.disk.results { // those from before rules 2
		n.gatherRecord(outcome.OfVote(r))
	}
	for _, q := range w.questions {
		n.handOver(q.name)
		p, err := agree.Domain{Cluster: w.cluster}.Propose(n.signer(), n.place(n.id), book.Reached(), q.name, n.reader.proposals[q.name])
		if counts, refused := book.May(p); err == nil && refused == nil && !counts {
			n.submitErrand(errand{outcome.Topic{Kind: outcome.Agreement, Name: q.name}, true}, p.Encode())
		}
	}
	return len(w.batches) > before
}

// gatherRecord submits the record of an outcome, if f+1 members endorse it.
func (n *node) gatherRecord(o outcome.Outcome) {
	if n.disk.hasOutcome(o.Topic) {
		return
	}
	r := outcome.Record{Outcome: o, Era: n.disk.ended.Era()}
	if r.Signature = n.gatherSignature(o.Message(n.w.cluster, r.Era), func(peer *node) bool { return peer.findings().Signs(o, false) }); r.Signature != nil {
		n.submitRecord(r)
	}
}

func (n *node) findings() outcome.Findings {
	return outcome.Findings{
		Logged: n.disk.outcome,
		Stored: func(t outcome.Topic) (outcome.Outcome, bool) {
			r, has := n.disk.result(t.Name)
			return outcome.OfVote(r), has && t.Kind == outcome.Vote
		},
		Reached: func(o outcome.Outcome) bool {
			if r := o.Result(); o.Topic.Kind == outcome.Vote {
				return n.disk.stances[r.Name].Endorses(r.Value, n.hasVoted(r.Name), n.weigh(r.Name))
			}
			a, _ := n.reader.book.Lookup(o.Topic.Name)
			return a.Agreed && outcome.OfAgreement(a).Equal(o)
		},
	}
}

// gatherResult returns the outcome of a vote with a certificate, if f+1 members have read it.
func (n *node) gatherResult(name string) (r decision.Result, proved bool) {
	o, logged := n.disk.outcome(outcome.Topic{Kind: outcome.Vote, Name: name})
	if !logged {
		return r, false
	}
	r = o.Result()
	r.Era = n.disk.ended.Era()
	r.Certificate = n.gatherSignature(n.w.resultMessage(r), func(peer *node) bool { return peer.findings().Signs(o, true) })
	return r, r.Certificate != nil
}

// gatherSignature combines the shares of the linked members that sign, or returns nil. A faulty one signs everything for
// half of the nodes.
func (n *node) gatherSignature(msg []byte, signs func(*node) bool) []byte {
	var shares []coin.Share
	for _, id := range n.era().members {
		from := n.w.nodes[id]
		switch {
		case from != n && !n.peers[id].up, len(shares) == n.era().quorum.Amplify():
		case from.correct() && from.disk.height() >= n.disk.ended.Last().Height && signs(from),
			!from.correct() && !from.liar.mute && from.liar.half[n.id]:
			shares = append(shares, coin.Share{From: n.place(id), Sig: from.signer().Sign(msg)})
		}
	}
	sig, err := n.signer().Combine(msg, shares)
	if err != nil {
		return nil
	}
	return sig
}

func (n *node) submitRecord(r outcome.Record) {
	n.submitErrand(errand{Topic: r.Outcome.Topic}, r.Encode())
}

// submitErrand submits a payload, unless its topic has an outcome or the last attempt is still unread. At first all nodes
// use the same id. None has a birth.
func (n *node) submitErrand(e errand, payload []byte) {
	w := n.w
	if n.disk.hasOutcome(e.Topic) || n.liar != nil && n.liar.mute {
		return
	}
	last, again := n.reader.batches[e]
	if again {
		if h := w.facts.taken[w.batches[last].digest]; h == 0 || h > n.disk.read {
			return
		}
	}
	v, known := w.carriers[string(payload)]
	if again || e.proposal {
		v = w.carrier(0, payload)
	} else if !known {
		v = w.carrier(0, payload)
		w.carriers[string(payload)], w.lastRecord = v, []batch.Name{v}
	}
	n.reader.batches[e] = n.newBatch([]batch.Name{v})
	n.launch(n.reader.batches[e])
}

// carrier makes a value with a payload.
func (w *world) carrier(born uint64, payload []byte) batch.Name {
	v := w.newValue(born)
	delete(w.sealed, v)
	w.payloads[v] = payload
	return v
}

// forgeOutcome submits a record of an outcome that no correct node has found, and hides the latest true one behind it.
// Former members have kept their shares, so it can have the signature of any retired key.
func (l *liar) forgeOutcome(name string) {
	n, w, d := l.n, l.n.w, l.n.w.dice
	if !n.readsOutcomes() || l.mute {
		return
	}
	r := outcome.Record{Outcome: outcome.OfVote(decision.Result{Name: name, Value: d.flip()}), Era: n.disk.ended.Era()}
	if d.flip() {
		r.Outcome = outcome.OfAgreement(agree.Agreement{Name: name, Value: []byte("forged")})
	}
	sign := n.signer().Sign
	if old := d.below(int(r.Era)); w.eras[old].verifier != n.era().verifier {
		sign, r.Era = w.eras[old].sign, pick(d, uint64(old+1), r.Era)
	}
	r.Signature = sign(r.Outcome.Message(w.cluster, r.Era))
	n.launch(n.newBatch(append([]batch.Name{w.carrier(n.birth(), r.Encode())}, w.lastRecord...)))
	n.step()
}

// sign makes a signature of the cluster from f+1 shares.
func (e *era) sign(msg []byte) []byte {
	shares := make([]coin.Share, 0, e.quorum.Amplify())
	for id := range bft.ID(e.quorum.Amplify()) {
		shares = append(shares, coin.Share{From: id, Sig: e.signers[id].Sign(msg)})
	}
	return must(e.signers[0].Combine(msg, shares))
}
