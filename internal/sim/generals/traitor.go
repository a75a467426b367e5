package generals

import (
	"abad/aba"
	"abad/bft"
	"abad/coin"
)

// traitor tells each loyal general something different. He has no machine. He knows which letters a
// loyal general expects, and writes them with false contents.
type traitor struct {
	war  *war
	id   bft.ID
	lied []uint32 // by topic: the number of rounds that he has lied about
}

func newTraitor(w *war, id bft.ID) *traitor {
	return &traitor{war: w, id: id, lied: make([]uint32, len(w.report.Topics))}
}

// begin sends lies before any loyal general has said anything.
func (t *traitor) begin() {
	if t.war.o.Lie == Silent {
		return
	}
	if t.war.o.Lie == Commander && t.id == bft.ID(t.war.o.loyal()) {
		t.command()
	}
	for topic := range t.lied {
		if t.war.hasThreshold() && topic == int(t.id) {
			t.promise()
		}
		t.lie(topic)
	}
}

// read reacts to the first letter of each round.
func (t *traitor) read(l *Letter) {
	for _, msg := range l.Msgs {
		if t.war.o.Lie != Silent && msg.Round >= t.lied[l.Topic] {
			t.lie(l.Topic)
		}
	}
}

// command sends the orders, one letter for each kind of order.
func (t *traitor) command() {
	for _, attack := range []bool{true, false} {
		t.send(&Letter{Order: aba.Of(attack)}, func(to bft.ID) bool { return t.war.report.Orders[to] == attack })
	}
}

// promise tells some generals that he will attack, and others that he will not.
func (t *traitor) promise() {
	for to := range t.war.loyal {
		attack := t.says(bft.ID(to))
		t.send(&Letter{Topic: int(t.id), Order: aba.Of(attack)}, func(id bft.ID) bool { return id == bft.ID(to) })
	}
}

// says returns what he tells a loyal general.
func (t *traitor) says(to bft.ID) bool {
	if t.war.o.Lie == Random {
		return t.war.rand.IntN(2) == 0
	}
	return t.war.o.Half(to)
}

// lie sends all letters of the next round to all loyal generals.
func (t *traitor) lie(topic int) {
	round := t.lied[topic]
	t.lied[topic]++
	if t.war.o.Lie == Random {
		for to := range t.war.o.loyal() {
			msgs := t.round(topic, round, func() aba.Set { return aba.Set(t.war.rand.IntN(int(aba.Both) + 1)) })
			t.send(&Letter{Topic: topic, Msgs: msgs}, func(id bft.ID) bool { return id == bft.ID(to) })
		}
		return
	}
	for _, attack := range []bool{true, false} {
		msgs := t.round(topic, round, func() aba.Set { return aba.Of(attack) })
		t.send(&Letter{Topic: topic, Msgs: msgs}, func(id bft.ID) bool { return t.war.o.Half(id) == attack })
	}
}

// round returns each kind of message of a round with false values.
func (t *traitor) round(topic int, round uint32, value func() aba.Set) []aba.Msg {
	return FalseRound(t.war.signers[t.id], coin.DecisionMessage(cluster, era, t.war.report.Topics[topic], round), round, value)
}

// FalseRound returns each kind of message of a round with values that mean nothing. Messages
// without a value are left out. Messages with both values become two. drawn is what the coin of the
// round signs.
func FalseRound(key coin.Signer, drawn []byte, round uint32, value func() aba.Set) []aba.Msg {
	var msgs []aba.Msg
	each := func(kind aba.Kind) {
		set := value()
		for _, v := range []bool{true, false} {
			if set.Has(v) {
				msgs = append(msgs, aba.Msg{Kind: kind, Round: round, Values: aba.Of(v), First: kind == aba.BVal && round == 0})
			}
		}
	}
	each(aba.BVal)
	each(aba.Aux)
	if aba.Random(round) {
		each(aba.Conf)
		share := make([]byte, coin.SignatureSize) // not a valid share
		if value().Has(true) {
			share = key.Sign(drawn)
		}
		msgs = append(msgs, aba.Msg{Kind: aba.Share, Round: round, Share: share})
	}
	if round == 0 {
		each(aba.Decide)
	}
	return msgs
}

// send sends a letter to some of the loyal generals.
func (t *traitor) send(l *Letter, is func(bft.ID) bool) {
	l.From, l.Lie = t.id, true
	for to := range t.war.o.loyal() {
		if is(bft.ID(to)) {
			l.To = append(l.To, bft.ID(to))
		}
	}
	if len(l.To) > 0 && (len(l.Msgs) > 0 || l.Order != aba.None) {
		t.war.send(l)
	}
}
