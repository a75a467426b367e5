package node

import (
	"errors"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/rollback"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// finishTick carries out what the replica has decided. First it makes everything durable, then it sends
// messages, then it gives receipts.
func (d *driver) finishTick() error {
	r := d.replica.Ready(time.Now())
	if d.failed != nil {
		return d.failed
	}
	d.wake = r.Wake
	d.startJobs(&r)
	defer d.decider.UpdatePending()
	if err := d.decider.Persist(r.Outcomes); err != nil {
		return err
	}
	if r.Sync {
		err := replica.Sync{
			RetryEarly: func() error { return d.mempool.RetryEarly(r.Blocks, d.replica.Log()) },
			Persist:    func() error { return d.persist(r) },
			Announce:   func() { d.announce(r.Blocks) },
			Send:       func() { d.send(r) },
			Receipts:   func() { d.mempool.GiveReceipts(r.Blocks, d.replica.Log()) },
		}.Do()
		if err != nil {
			return err
		}
	}
	d.catchUp.Ticked()
	if r.Announce {
		d.peers.SetPosition(d.position())
	}
	for _, s := range r.Sign {
		d.signer.Sign(s.Epoch, s.Hash)
	}
	return nil
}

// startJobs starts what does not have to wait for the disk.
func (d *driver) startJobs(r *replica.Ready) {
	for _, f := range r.Faults {
		d.peers.Faults.Record(f)
	}
	d.mempool.StartJobs(r, d.replica.Rest())
	d.outcomes.StartJobs(r)
	for _, c := range r.Combine {
		d.signer.Combine(c)
	}
	if len(r.Certified) > 0 {
		d.signer.Store(r.Certified)
	}
}

// persist writes what the replica wants on disk, in its order.
func (d *driver) persist(r replica.Ready) error {
	if err := d.persistPast(r.Past); err != nil {
		return err
	}
	records := make([]store.Record, 0, len(r.Journal)+len(r.Votes))
	encoded := d.scratch
	encode := func(journal []replica.Record) []store.Record {
		first := len(records)
		for _, j := range journal {
			at := len(encoded)
			encoded = j.Entry.Append(encoded)
			records = append(records, store.Record{Epoch: j.Epoch, Data: encoded[at:]})
		}
		return records[first:]
	}
	blocks := make([]store.Block, len(r.Blocks))
	for i, b := range r.Blocks {
		if b.Forgotten {
			// The node was taken for new and is not. It has not reached yet what the others vote on.
			return errors.Join(rollback.ErrForgotten, rollback.MarkForgotten(d.store))
		}
		blocks[i] = store.Block{Height: b.Block.Header.Epoch, Record: b.Block.Encode(), Names: logstore.JoinNames(slices.Concat(b.Values, b.Carried)), Taken: logstore.Digests(b.Block), Before: encode(r.Before(i))}
	}
	records = encode(r.Before(len(r.Blocks)))
	for _, e := range r.Votes {
		records = append(records, store.Record{Epoch: d.decider.Journal(e.Name), Data: e.Encode()})
	}
	if len(blocks)+len(records) > 0 {
		began := time.Now()
		if err := d.store.Commit(blocks, records); err != nil {
			return err
		}
		d.observers.Journal.Observe(time.Since(began).Seconds())
	}
	for _, stored := range d.stored {
		if err := stored(); err != nil {
			return err
		}
	}
	clear(d.stored)
	d.stored = d.stored[:0]
	return nil
}

// send gives the messages to the links, together with this node's position.
func (d *driver) send(r replica.Ready) {
	out := make([]net.Outgoing, 0, len(r.Batches)+len(r.Messages)+len(r.Decisions))
	for _, b := range r.Batches {
		out = append(out, net.Outgoing{Epoch: b.Epoch, To: bft.Everyone, Msg: wire.Frame(wire.BatchMsg, b.Data)})
	}
	for _, e := range ledger.Gather(r.Messages) {
		out = append(out, net.Outgoing{Epoch: e.Msg.Epoch, To: e.To, Msg: wire.Frame(wire.LedgerMsg, e.Msg.Append(d.scratch))})
	}
	for _, e := range r.Decisions {
		out = append(out, wire.Decision(e.To, e.Msg))
	}
	if len(out) > 0 {
		d.peers.SendAt(d.position(), out...)
	}
}

// position returns what the node tells its peers now.
func (d *driver) position() net.Position {
	d.head.SetClaimed(d.replica.Claimed(d.store.Height()))
	if joined := d.replica.Joined(); joined > 0 { // the blocks up to the last one may not be durable yet
		d.head.SetJoined(joined)
	}
	return d.head.Position()
}

// announce updates everything that depends on durable blocks.
func (d *driver) announce(blocks []replica.Block) {
	if len(blocks) == 0 {
		return
	}
	now := time.Now()
	for _, b := range blocks {
		header := b.Block.Header
		d.history.committed(b.Block, now, epochVotes{header.Epoch, b.Took, b.Slots})
		for _, s := range b.Slots {
			if s.Decided {
				d.observers.Rounds.Observe(float64(s.Rounds))
			}
		}
		var then time.Time
		if !b.Began.IsZero() && slices.Contains(header.Accepted, d.peers.Self) {
			then = d.now().Add(-now.Round(0).Sub(b.Began.Round(0)))
		}
		d.skew.addBlock(b.Block, then, d.log)
		d.mempool.Committed(header.Epoch, logstore.Digests(b.Block), len(b.Slots) == 0)
	}
	d.mempool.AdaptTimeouts(d.replica.Typical())
	d.publish(blocks[len(blocks)-1].Block)
	d.signer.Committed()
}

// publish tells the other goroutines what follows from the log up to its last block. They learn it only
// here, so after a restart they know the same.
func (d *driver) publish(last *ledger.Block) {
	if end, next := d.replica.Log().End(); end > 0 {
		if d.head.EraEnd() == 0 {
			d.log.Info("the end of the era is scheduled", "block", end)
		}
		d.head.SetEraEnd(end, next)
	}
	d.head.SetHeight(last.Header.Epoch, last.Wall())
	// Last: a client that hears that its id has expired looks it up, and must be able to find it.
	d.mempool.SetExpiry(d.replica.Log())
	d.head.Changed.Signal()
}
