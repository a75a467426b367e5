package replica

import (
	"slices"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/ledger"
	"abad/rbc"
)

// votedEpochs is the number of epochs whose votes are counted. It is more than can be
// open.
const votedEpochs = 64

// together lets a node send its votes for all slots of an epoch together. An ECHO could
// be sent as soon as the header of its slot arrives, and a READY as soon as it has a
// quorum. But each would cost a sync and a frame to each peer, and the block has to
// wait for the last one anyway.
type together struct {
	slots int // number of slots in the last block without those of laggards, so the expected number of votes
	said  [votedEpochs]votes
}

// votes counts the votes that this node has sent in an epoch.
type votes struct {
	epoch            uint64
	echo, ready, aux int
}

// expect takes the slots of a new block.
func (t *together) expect(accepted []bft.ID, laggards bft.IDSet) {
	t.slots = 0
	for _, id := range accepted {
		if !laggards.Has(id) {
			t.slots++
		}
	}
}

// wait returns how long a message may wait for others of its kind: grace, or 0. READY and AUX
// do not wait for slots without an ECHO. If a header was too late for the ECHOs, it
// would otherwise cost the same wait again.
func (t *together) wait(m ledger.Msg, grace time.Duration) time.Duration {
	v := &t.said[m.Epoch%votedEpochs]
	if v.epoch != m.Epoch {
		*v = votes{epoch: m.Epoch}
	}
	said, all := 0, t.slots
	switch {
	case m.ACS.RBC.Kind == rbc.Echo:
		v.echo++
		said = v.echo
	case m.ACS.RBC.Kind == rbc.Ready:
		v.ready++
		said, all = v.ready, min(all, v.echo)
	case accepts(m.ACS.ABA):
		v.aux++
		said, all = v.aux, min(all, v.echo)
	default:
		return 0
	}
	if said >= all {
		return 0
	}
	return grace
}

// voted reports whether this node has sent READY for as many slots of an epoch as the last block had.
func (t *together) voted(epoch uint64) bool {
	v := &t.said[epoch%votedEpochs]
	return v.epoch == epoch && v.ready >= t.slots
}

// incomplete reports whether this node has voted in an epoch, but not for as many slots
// as the last block had. Then a node is probably down.
func (t *together) incomplete(epoch uint64) bool {
	v := &t.said[epoch%votedEpochs]
	return v.epoch == epoch && v.echo < t.slots
}

const (
	// maxStraggle limits the wait of messages that only nodes behind the others need, on a
	// fast network.
	maxStraggle = 20 * time.Millisecond
	// promptBlocks is how many blocks in a row must be decided by the first votes of all nodes
	// before AUX is held back again. A single faulty node can make all others need AUX.
	promptBlocks = 32
	// busyBlocks is the same where votes keep processors busy, and AUX costs more than a wait.
	busyBlocks = 4
	// announceParts is the part of the wait for stragglers after which the position travels alone.
	// Peers should know it before their wait ends.
	announceParts = 3
)

// stragglers holds back messages that only nodes behind the others need. If every node
// votes for every header at once, these votes decide. Then AUX and DECIDE, nearly half
// of an epoch's messages, are only for nodes that have missed some votes. Once every
// node has the block, nobody needs them.
type stragglers struct {
	words   []lastWord // in the order in which they were said
	prompt  int        // for how many blocks AUX is still sent at once
	lacking uint64     // the last block, while first votes for it are missing; 0: none are
}

type lastWord struct {
	bft.Envelope[ledger.Msg]
	at time.Time // when to send it, if it is still needed
}

// forStragglers reports whether to hold a message back. AUX is needed if a node is
// missing or a laggard, and for a slot that is voted out, because first votes only decide 1.
func (r *Replica) forStragglers(m ledger.Msg) bool {
	if !accepts(m.ACS.ABA) {
		return m.ACS.ABA.Kind == aba.Decide
	}
	return r.stragglers.prompt == 0 && !r.together.incomplete(m.Epoch) && r.laggards().Len() == 0
}

// accepts reports whether a vote is the AUX that follows when enough first votes are for a slot.
func accepts(vote aba.Msg) bool {
	return vote.Kind == aba.Aux && vote.Round == 0 && vote.Values == aba.One
}

// committed records whether the first votes of all nodes decided a block. AUX that is sent at once often
// decides before the last of them, though it was not needed. So these votes have time until the next block.
func (s *stragglers) committed(epoch uint64, unanimous, busy bool) {
	switch {
	case s.prompt == 0 && unanimous:
	case s.prompt > 0 && s.lacking == 0:
		s.prompt--
	case busy:
		s.prompt = busyBlocks
	default:
		s.prompt = promptBlocks
	}
	if s.lacking = epoch; unanimous {
		s.lacking = 0
	}
}

// straggle returns how long to hold back a message that only nodes behind the others need.
// By then the others have usually announced the block. If a node dies before its last votes,
// all nodes need the message, and wait for it.
func (r *Replica) straggle() time.Duration {
	return max(min(2*r.pacer.took.value, maxStraggle), r.grace(), r.busy())
}

// everywhere returns the last block that all nodes say they have.
func (r *Replica) everywhere() uint64 {
	least := r.log.Height()
	for id, p := range r.peers {
		if bft.ID(id) != r.self {
			least = min(least, p.height)
		}
	}
	return least
}

// keep adds a message, which is due at a time.
func (s *stragglers) keep(e bft.Envelope[ledger.Msg], at time.Time) {
	s.words = append(s.words, lastWord{e, at})
}

// due removes the messages whose time has come, and those of the same epochs, which would each need a frame later. It
// returns them without those about blocks that are everywhere. No message overtakes an earlier one.
func (s *stragglers) due(now time.Time, everywhere func() uint64) (list []bft.Envelope[ledger.Msg]) {
	n := 0
	for epoch := uint64(0); n < len(s.words) && (!now.Before(s.words[n].at) || s.words[n].Msg.Epoch == epoch); n++ {
		epoch = s.words[n].Msg.Epoch
	}
	if n == 0 {
		return nil
	}
	all := everywhere()
	for _, w := range s.words[:n] {
		if w.Msg.Epoch > all {
			list = append(list, w.Envelope)
		}
	}
	s.words = slices.Delete(s.words, 0, n)
	return list
}

// next returns the time at which due has the next message; zero if there is none.
func (s *stragglers) next() time.Time {
	if len(s.words) == 0 {
		return time.Time{}
	}
	return s.words[0].at
}

// maxFrames limits the bytes of batches that are sent before a header, because votes
// wait behind them.
const maxFrames = 64 << 10

// framed counts the bytes of batches that are sent with the header of an epoch.
type framed struct {
	epoch uint64
	bytes int
}

// frame sends a small batch of this node with the next messages, which will most likely
// include the header that lists it. If no header will follow soon, the batch must be
// pushed instead. That is the case if the node is behind, muted, or waits for others.
func (r *Replica) frame(now time.Time, b Batch) {
	next, height := r.last+1, r.log.Height()
	if r.framed.epoch != next {
		r.framed = framed{epoch: next}
	}
	if next <= max(height, r.log.Muted()) || next > height+r.window || r.framed.bytes+len(b.Data) > maxFrames {
		r.ready.Offer = append(r.ready.Offer, b.Digest)
		return
	}
	r.framed.bytes += len(b.Data)
	r.synced.framed = append(r.synced.framed, Framed{next, b.Data})
	r.syncWithin(now, lull)
}
