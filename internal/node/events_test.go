package node

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// A peer can repeat itself as much as correct peers do. Beyond that it has to wait, as
// redundantRate says.
func TestMessagesThatTellNothing(t *testing.T) {
	var i pace.Bucket
	now := time.Now()
	for range 5 {
		if wait := chargeRedundant(&i, redundantBurst, now); wait != 0 {
			t.Errorf("what a reconnect brings waits for %v", wait)
		}
		now = now.Add(redundantBurst * time.Second / redundantRate)
	}
	chargeRedundant(&i, redundantBurst, now)
	if wait := chargeRedundant(&i, redundantRate, now); wait != time.Second {
		t.Errorf("a second's worth too much waits for %v", wait)
	}
	if wait := chargeRedundant(&i, 0, now.Add(time.Second)); wait != 0 {
		t.Errorf("after a second it still waits for %v", wait)
	}
}

// The node stops reading for a while from a peer that sends old votes, garbage or many tiny
// batches. An ordinary frame delays nobody.
func TestIdlePeersWait(t *testing.T) {
	header := ledger.Msg{Epoch: 1, ACS: acs.Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Val, Payload: ledger.Header{Time: 1}.Encode()}}}.Set()
	vote := wire.Frame(wire.LedgerMsg, header.Encode())
	var tiny [][]byte
	for i := range redundantBurst/batchCost + 100 {
		b := batch.NewBuilder([16]byte{})
		b.Add(batch.Value{ID: batch.ValueID(binary.BigEndian.AppendUint64(make([]byte, 8), uint64(i))), Payload: []byte("x")})
		tiny = append(tiny, wire.Frame(wire.BatchMsg, b.Bytes()))
	}
	var hidden [][]byte // a new vote in each, and a payload for which nobody has asked
	payload := rbc.Msg{Kind: rbc.Found, Payload: make([]byte, rbc.MaxPayload)}
	for i := range redundantBurst*bytesPerMessage/rbc.MaxPayload + 1 {
		set := ledger.Set{Epoch: uint64(1 + i/100), ACS: acs.Set{
			{ABA: aba.Msg{Kind: aba.Aux, Round: uint32(i % 100), Values: aba.One}}, {RBC: payload},
		}}
		hidden = append(hidden, wire.Frame(wire.LedgerMsg, set.Encode()))
	}
	for name, c := range map[string]struct {
		msgs  [][]byte
		waits uint64
	}{
		"a vote":                     {[][]byte{vote}, 0},
		"old votes":                  {slices.Repeat([][]byte{vote}, redundantBurst+100), 1},
		"garbage":                    {slices.Repeat([][]byte{{wire.LedgerMsg, 'x'}}, redundantBurst/faultCost+1), 1},
		"tiny batches":               {tiny, 1},
		"megabytes behind new votes": {hidden, 1},
	} {
		n := unstarted(t)
		n.driver.handleEvent(net.Event{Kind: net.Frame, From: 1, Msgs: c.msgs})
		for id := range bft.ID(4) {
			want := uint64(0)
			if id == 1 {
				want = c.waits
			}
			if got := n.peers.Stats().Peers[id].Control.Delayed; got != want {
				t.Errorf("%s: node %d waits %d times, want %d", name, id, got, want)
			}
		}
	}
}

// The ledger hears of a batch before it is on disk, but its messages wait until it is.
func TestNothingIsSentBeforeItsBatchIsStored(t *testing.T) {
	n, data := unstarted(t), testnet.Batch([]batch.Value{value(1)})
	d := n.driver
	if news, _ := d.handleMessage(3, wire.Frame(wire.BatchMsg, data)); !news || len(d.stored) != 1 {
		t.Fatalf("news: %v, and the driver waits for %d batches", news, len(d.stored))
	}
	if d.persist(replica.Ready{}) != nil || !n.store.IsPending(batch.Digest(data)) {
		t.Error("the tick does not wait for the batch")
	}
	stored, durable := make(chan struct{}), errors.New("it ends with this")
	d.stored = []func() error{func() error { <-stored; return durable }}
	persisted := make(chan error)
	go func() { persisted <- d.persist(replica.Ready{}) }()
	select {
	case err := <-persisted:
		t.Fatalf("the tick is durable before its batch: %v", err)
	case stored <- struct{}{}: // it waits
	}
	if err := <-persisted; !errors.Is(err, durable) {
		t.Errorf("persist says %v", err)
	}
}

// Nobody blocks on a driver that has ended.
func TestTellingADriverThatHasEnded(t *testing.T) {
	d := &driver{inputs: make(chan ledger.In), ended: make(chan struct{})}
	close(d.ended)
	if err := d.tell(context.Background(), ledger.Clock{}); !errors.Is(err, ErrStopped) {
		t.Error(err)
	}
}
