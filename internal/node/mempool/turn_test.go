package mempool

import (
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// turnPool is a pool with a share of ten values, whose batches the test launches and puts into blocks.
type turnPool struct {
	*Pool
	t *testing.T
}

func newTurnPool(t *testing.T) turnPool {
	p := turnPool{newPool(t), t}
	p.setCrowded(false)
	return p
}

func (p turnPool) setCrowded(crowded bool) {
	p.batcher.expiry.Store(&expiry{newer: ledger.Newer{Blocks: 100, Share: 10, Orphan: 10, Span: time.Minute, Crowded: crowded}})
}

// value has the present time in its id.
func (p turnPool) value(text string) batch.Value {
	return batch.Value{ID: batch.NewID(p.clock(), randomSalt()), Payload: []byte(text)}
}

func (p turnPool) submit(text string, count int) (last *Ticket) {
	p.t.Helper()
	for range count {
		var err error
		if last, err = p.Enqueue(time.Now(), p.value(text)); err != nil {
			p.t.Fatal(err)
		}
	}
	return last
}

// send launches a packed batch, and waits until it is on disk.
func (p turnPool) send(own *ownBatch) *ownBatch {
	p.t.Helper()
	if own == nil {
		p.t.Fatal("no batch was packed")
	}
	queued, _, err := p.launch(own)
	if err == nil {
		err = queued.Stored()
	}
	if err != nil {
		p.t.Fatal(err)
	}
	return own
}

// accept gets a 202 for a value.
func (p turnPool) accept(ticket *Ticket) {
	p.t.Helper()
	if p.mayDrop(ticket.births) {
		p.t.Fatal("the node holds back the 202")
	}
	if err := ticket.Stored(p.t.Context()); err != nil {
		p.t.Fatal(err)
	}
}

// tooEarly has a block skip the only value of a batch. The block is not full, so the node tries the value again.
func (p turnPool) tooEarly(own *ownBatch) {
	p.t.Helper()
	digest := batch.Digest(own.data)
	log := replica.New(replica.Config{Config: ledger.Config{Quorum: p.peers.Quorum, Epochs: 8}}).Log()
	blocks := []replica.Block{{Committed: ledger.Committed{
		Block: &ledger.Block{Header: ledger.BlockHeader{Era: 1, Epoch: 1, Time: 1}, Batches: []ledger.Taken{{Digest: digest, Total: 1, Skip: []byte{1}}}},
		Early: []ledger.EarlyValue{{Batch: digest, Name: batch.At(own.data, 0).Name()}},
	}}}
	if err := p.RetryEarly(blocks, log); err != nil {
		p.t.Fatal(err)
	}
	p.receipts.give(blocks, log)
	if own.result.skipped[0].again == nil {
		p.t.Fatal("the value is not tried again")
	}
}

// drain returns the first payload of each batch that goes if the driver always asks first, and blocks take all at once.
func (p turnPool) drain() (sent []string) {
	for {
		own := p.batcher.takeOpen()
		if own == nil {
			own, _ = p.batcher.take()
		}
		if own == nil {
			return sent
		}
		sent = append(sent, string(batch.At(own.data, 0).Payload))
		p.batcher.landed(batch.Digest(p.send(own).data), 2)
	}
}

// A 202 rests on the few values that were ahead at the time. Behind a later flood, the id would expire.
func TestAnAcceptedValueKeepsItsTurn(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Orphan: 10}})
	for range 15 {
		if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("flood")}); err != nil {
			t.Fatal(err)
		}
	}
	retry := func(text string, accepted bool) {
		own := newOwnBatch()
		own.add(batch.Value{Payload: []byte(text)}, time.Now())
		if accepted {
			own.result.promise(0)
		}
		b.requeue(own)
	}
	retry("never accepted", false)
	retry("first", true)
	retry("second", true)
	if b.takeOpen() != nil {
		t.Fatal("the open batch overtakes the accepted values")
	}
	var sent []string
	for own, _ := b.take(); own != nil; own, _ = b.take() {
		sent = append(sent, string(batch.At(own.data, 0).Payload))
		b.launched(bft.Hash{}, own)
		b.landed(bft.Hash{}, uint64(len(sent)))
	}
	if want := []string{"first", "second", "flood", "never accepted", "flood"}; !slices.Equal(sent, want) {
		t.Errorf("the batches go in the order %q, want %q", sent, want)
	}
}

// A request that reaches its timeout gets its 202 when the retry may be in the queue already.
func TestALate202KeepsItsTurn(t *testing.T) {
	for name, late := range map[string]bool{"before the block": false, "after the block": true} {
		t.Run(name, func(t *testing.T) {
			p := newTurnPool(t)
			ticket := p.submit("accepted", 1)
			own := p.send(p.batcher.takeOpen())
			if !late {
				p.accept(ticket)
			}
			if p.tooEarly(own); late {
				p.accept(ticket)
			}
			p.submit("flood", 10)
			p.setCrowded(true)
			if sent := p.drain(); slices.Index(sent, "accepted") != 0 {
				t.Errorf("this span's share goes to %q, want the accepted value first", sent)
			}
		})
	}
}

// While an accepted value is in flight, later ones must leave it room in the share. A span later, the log need not remember its birth.
func TestAnAcceptedValueWaitsNoSpanForLaterOnes(t *testing.T) {
	p := newTurnPool(t)
	ticket := p.submit("accepted", 1)
	own := p.send(p.batcher.takeOpen())
	p.accept(ticket)
	p.setCrowded(true)
	p.submit("flood", 9)
	flood := p.send(p.batcher.takeOpen())
	p.batcher.landed(batch.Digest(flood.data), 1)
	p.submit("flood", 1)
	if p.batcher.takeOpen() != nil {
		t.Fatal("a later value takes the room of the one in flight")
	}
	p.tooEarly(own)
	if sent := p.drain(); !slices.Equal(sent, []string{"accepted"}) {
		t.Errorf("the rest of this span's share goes to %q, want the accepted value alone", sent)
	}
}
