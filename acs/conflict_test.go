package acs

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/rbc"
)

func TestAConflictQuotesBothMessages(t *testing.T) {
	val := func(b byte) Msg { return Msg{RBC: rbc.Msg{Kind: rbc.Val, Payload: []byte{b}}} }
	hash := func(k rbc.Kind, b byte) Msg { return Msg{RBC: rbc.Msg{Kind: k, Hash: bft.Hash{b}}} }
	vote := func(k aba.Kind, round uint32, v aba.Set) Msg {
		return Msg{ABA: aba.Msg{Kind: k, Round: round, Values: v}}
	}
	share := func(b byte) Msg {
		return Msg{ABA: aba.Msg{Kind: aba.Share, Round: 7, Share: bytes.Repeat([]byte{b}, coin.SignatureSize)}}
	}
	pass, nothing := Msg{RBC: rbc.Msg{Kind: rbc.Pass}}, Msg{RBC: rbc.Msg{Kind: rbc.Nothing}}
	type quoted struct {
		msg  Msg
		text string
	}
	q, _ := bft.NewQuorum(4)
	for _, test := range []struct {
		from bft.ID
		pair [2]quoted
	}{
		{2, [2]quoted{{val(1), "VAL 01"}, {val(2), "VAL 02"}}},
		{2, [2]quoted{{val(1), "VAL 01"}, {pass, "PASS "}}},
		{2, [2]quoted{{hash(rbc.Echo, 1), "ECHO 01"}, {pass, "PASS "}}},
		{3, [2]quoted{{hash(rbc.Echo, 1), "ECHO 01"}, {nothing, "NOTHING "}}},
		{3, [2]quoted{{hash(rbc.Echo, 1), "ECHO 01"}, {hash(rbc.Echo, 2), "ECHO 02"}}},
		{3, [2]quoted{{hash(rbc.Ready, 1), "READY 01"}, {hash(rbc.Ready, 2), "READY 02"}}},
		{3, [2]quoted{{vote(aba.Aux, 1, aba.Zero), "AUX(round 1, {0}) "}, {vote(aba.Aux, 1, aba.One), "AUX(round 1, {1}) "}}},
		{3, [2]quoted{{vote(aba.Conf, 3, aba.Both), "CONF(round 3, {0,1}) "}, {vote(aba.Conf, 3, aba.One), "CONF(round 3, {1}) "}}},
		{3, [2]quoted{{vote(aba.Decide, 0, aba.Zero), "DECIDE({0}) "}, {vote(aba.Decide, 0, aba.One), "DECIDE({1}) "}}},
		{3, [2]quoted{{share(1), "SHARE(round 7) 01"}, {share(2), "SHARE(round 7) 02"}}},
	} {
		for _, pair := range [][2]quoted{test.pair, {test.pair[1], test.pair[0]}} {
			m := New(Config{Quorum: q, Rules: bft.NewestRules, Signer: cointest.Signers(4, q.Amplify(), 1)[0], CoinName: func(bft.ID, uint32) []byte { return []byte("coin") }})
			pair[0].msg.Slot, pair[1].msg.Slot = 2, 2
			faults := append(m.Handle(test.from, pair[0].msg).Faults, m.Handle(test.from, pair[1].msg).Faults...)
			var c *bft.Conflict
			if len(faults) != 1 || faults[0].Instance != "slot 2" || !errors.As(faults[0].Why, &c) {
				t.Errorf("%s, %s: %+v", pair[0].text, pair[1].text, faults)
				continue
			}
			for i, got := range []bft.Quote{c.First, c.Second} {
				if text := fmt.Sprintf("%s %.1x", got.Text, got.Data); text != pair[i].text {
					t.Errorf("%q, want %q", text, pair[i].text)
				}
			}
		}
	}
}
