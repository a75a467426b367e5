package replica

import (
	"slices"
	"time"

	"abad/bft"
	"abad/ledger"
)

// A certificate costs each node more than a small block does, and proves all earlier blocks too. So only some blocks
// are candidates: milestones, and the last block if no other follows for a while. That bounds the work, whatever
// readers and faulty nodes ask for. A candidate is signed only if
//
//   - a reader of this node waits for a certificate ([Replica.Want]);
//   - a peer has signed it, for a reason of its own;
//   - a peer lacks a candidate that it should have by now, since it may get blocks only with certificates;
//   - the oldest candidate has waited long enough, since journals and values are deleted only behind a certificate;
//   - or the ledger cannot go on without ([ledger.MilestoneBlocks], and the last block of an era).
const (
	// signPause is how long to wait for another block before this one is a candidate, or longer if epochs are slow.
	signPause = 50 * time.Millisecond
	// unaskedPause and unaskedEpochs say how long a candidate waits if nobody needs a certificate: the longer of the two.
	unaskedPause  = 2 * time.Second
	unaskedEpochs = 8
)

// signing has the blocks that this node may sign.
type signing struct {
	tail       Sign      // the last block, while it is no candidate yet
	tailAt     time.Time // when it becomes one; zero: there is none
	candidates []candidate
	half       uint64 // of the blocks that the ledger allows beyond a certificate
	wanted     uint64 // the last block that a reader has waited for
	end        Sign   // the last block of the era, while it cannot be signed yet; zero: it is not here, or signed
	recent     uint64 // the last block that signRecent has signed
}

// candidate is a block that no certificate proves yet.
type candidate struct {
	Sign
	since  time.Time // its commit
	signed bool
}

// Want says that a reader waits for a certificate that proves a block of the log.
func (r *Replica) Want(height uint64) { r.signing.wanted = max(r.signing.wanted, height) }

// maySign records a new block that no certificate proves.
func (r *Replica) maySign(now time.Time, c ledger.Committed) {
	s, h := &r.signing, c.Block.Header
	block := Sign{h.Epoch, r.log.UncertifiedHash(h.Epoch)}
	if !c.Milestone {
		s.tail, s.tailAt = block, now.Add(max(signPause, 2*r.busy()))
		return
	}
	s.candidates = append(s.candidates, candidate{Sign: block, since: now})
	if h.Epoch%ledger.MilestoneBlocks == 0 || h.Last {
		r.sign(block)
	}
}

// signNeeded signs the candidates that are needed.
func (r *Replica) signNeeded(now time.Time) {
	s, certified := &r.signing, r.log.CertifiedHeight()
	if since := s.tailAt; over(&s.tailAt, now) {
		s.candidates = append(s.candidates, candidate{Sign: s.tail, since: since.Add(-signPause)})
	}
	s.candidates = slices.DeleteFunc(s.candidates, func(c candidate) bool { return c.Epoch <= certified })
	for i, c := range s.candidates {
		if c.signed {
			continue
		}
		newest := i == len(s.candidates)-1
		if r.log.HasShares(c.Epoch) || newest && (s.wanted > certified && s.wanted <= c.Epoch || !now.Before(r.signBy())) {
			r.sign(c.Sign)
		}
	}
}

// signBy returns when the newest candidate is signed although nobody asks; zero if there is none to sign.
func (r *Replica) signBy() time.Time {
	list := r.signing.candidates
	if len(list) == 0 || list[len(list)-1].signed {
		return time.Time{}
	}
	if r.log.Height()-r.log.CertifiedHeight() >= r.signing.half {
		return list[0].since
	}
	if r.everywhere() < list[0].Epoch {
		return list[0].since.Add(max(signPause, r.straggle(), 2*r.pacer.took.value))
	}
	// Where processors are busy, a certificate costs as much as a block. While blocks follow, the ledger's own is enough then.
	pause := max(unaskedPause, unaskedEpochs*r.pacer.took.value)
	return list[0].since.Add(min(max(pause, ledger.MilestoneBlocks*r.busy()), list[len(list)-1].since.Sub(list[0].since)+pause))
}

// sign has the driver sign a block, as soon as signs allows it.
func (r *Replica) sign(s Sign) {
	if i := slices.IndexFunc(r.signing.candidates, func(c candidate) bool { return c.Sign == s }); i >= 0 {
		r.signing.candidates[i].signed = true
	}
	if !r.signs(s.Epoch) {
		r.signing.end = s
		return
	}
	r.ready.Sign = append(r.ready.Sign, s)
}

// sendShare sends this node's share at once if it is about to go into a certificate here. The links drop it then, and
// a peer that has asked would have only f shares.
func (r *Replica) sendShare(now time.Time, c ledger.Combine) {
	waits := slices.ContainsFunc(r.synced.messages, func(e bft.Envelope[ledger.Msg]) bool { return !e.Msg.Cert.IsZero() })
	for _, s := range c.Block {
		if waits && s.From == r.self {
			r.syncWithin(now, 0)
		}
	}
}

// signRecent signs for a peer that is too far behind to vote. It gets blocks only with a certificate, and the last milestone
// may be more than K blocks back. The blocks are half that far apart, so one of two is the same at nodes of similar heights.
func (r *Replica) signRecent() {
	step := max(r.window/2, 1)
	last := r.log.Height() / step * step
	for _, epoch := range []uint64{last - step, last} {
		if hash := r.log.UncertifiedHash(epoch); epoch > max(r.signing.recent, r.begin) && !hash.IsZero() {
			r.sign(Sign{epoch, hash})
		}
	}
	r.signing.recent = last
}

// having returns how many peers say that they have a block.
func (r *Replica) having(epoch uint64) (count int) {
	for id, p := range r.peers {
		if bft.ID(id) != r.self && p.height >= epoch {
			count++
		}
	}
	return count
}
