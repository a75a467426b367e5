package node

import (
	"slices"
	"testing"

	"abad/acs"
	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

func TestGivenUpFirst(t *testing.T) {
	vote := func(slot bft.ID, m rbc.Msg) []byte {
		return wire.Frame(wire.LedgerMsg, ledger.Set{Epoch: 7, ACS: acs.Set{{Slot: slot, RBC: m}}}.Encode())
	}
	header, own, other := vote(1, rbc.Msg{Kind: rbc.Val, Payload: []byte("h")}), vote(2, rbc.Msg{Kind: rbc.Nothing}), vote(3, rbc.Msg{Kind: rbc.Nothing})
	garbage := []byte{wire.LedgerMsg, 0xff}
	got, want := givenUpFirst(2, [][]byte{header, nil, garbage, other, own}), [][]byte{own, header, nil, garbage, other}
	if !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %x, want %x", got, want)
	}
}

// However many votes a peer sends for epochs far ahead, a node keeps one preview of them for each connection.
func TestPreviewsAreBounded(t *testing.T) {
	quorum, _ := bft.NewQuorum(4)
	d := &driver{replica: replica.New(replica.Config{Config: ledger.Config{Quorum: quorum, Rules: 3}}), window: 4, previewed: true, previews: make([]preview, 4)}
	for range 3 {
		d.expectPreview(1)
		for epoch := range uint64(1000) {
			d.keepPreview(1, ledger.Set{Epoch: 100 + epoch}, 1024)
		}
	}
	if kept := len(d.previews[1].sets); kept != net.MaxPreview/1024 || d.keepPreview(2, ledger.Set{Epoch: 100}, 1) {
		t.Errorf("%d sets are kept", kept)
	}
}
