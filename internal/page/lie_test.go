package page_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/bft/bfttest"
	"abad/coin/cointest"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/rbc"
)

// liar tells node 0 one thing, node 1 another and node 2 nothing, and is honest about the
// proposals of the others.
const liar = 3

// watched is a node that remembers one epoch.
type watched struct {
	server.Node
	view api.EpochView
}

func (w watched) Epoch(uint64) (api.EpochView, error) { return w.view, nil }

// The page's example of a lie is what the real protocol makes of that lie, as the API
// tells it.
func TestLieIsReal(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	signers := cointest.Signers(4, q.Amplify(), 1)
	net := bfttest.New(4, func(id bft.ID) bft.Machine[acs.In, acs.Msg, acs.Out] {
		return acs.New(acs.Config{Quorum: q, Self: id, Signer: signers[id], CoinName: func(slot bft.ID, round uint32) []byte { return fmt.Append(nil, slot, round) }})
	})
	net.React = func(at bft.ID, depth int, out acs.Out) {
		var err error
		switch out := out.(type) {
		case acs.Seen:
			err = net.Input(at, depth, acs.Held{Slot: out.Slot, Hash: out.Hash})
		case acs.StartTimeout:
			err = net.Input(at, depth, acs.TimedOut{})
		}
		if err != nil {
			t.Error(err)
		}
	}
	net.Lose = func(p bfttest.Packet[acs.Msg]) bool {
		return p.From == liar && p.Msg.Slot == liar && p.Msg.RBC.Kind != 0 && !strings.HasPrefix(string(p.Msg.RBC.Payload), "pay")
	}
	for id := range q.IDs() {
		if err := net.Input(id, 0, acs.Propose{Header: fmt.Append(nil, "header ", id)}); err != nil {
			t.Fatal(err)
		}
	}
	for to, lie := range []string{"pay Ann", "pay Bob"} {
		net.Send(liar, bft.ID(to), 0, acs.Msg{Slot: liar, RBC: rbc.Msg{Kind: rbc.Val, Payload: []byte(lie)}})
	}
	net.Run()

	var slots []acs.Slot
	for id := range q.IDs() {
		slots = append(slots, net.Nodes[0].(*acs.Machine).Slot(id))
	}
	url, _ := apitest.Serve(t, server.Config{Node: watched{apitest.New(), node.EpochView(1, 0, slots)}})
	answer, err := http.Get(url + "/v1/epochs/1")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	want, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("assets/lie.js")
	if err != nil {
		t.Fatal(err)
	}
	_, text, _ := strings.Cut(string(source), "epoch = ")
	text, _, _ = strings.Cut(text, ";")
	var has, real any
	if err := json.Unmarshal(want, &real); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(text), &has); err != nil || fmt.Sprint(has) != fmt.Sprint(real) {
		t.Errorf("assets/lie.js has %s (%v), and the protocol says\n%s", text, err, want)
	}
}
