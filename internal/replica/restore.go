package replica

import (
	"time"

	"abad/batch"
	"abad/internal/decision"
	"abad/ledger"
)

// Restore adds the next block from the store, with the names of its values. certified
// says whether the store has a certificate of this block or of a later one. The first
// necessary block is [ledger.Machine.RestoreFrom].
func (r *Replica) Restore(b *ledger.Block, values []batch.Name, certified bool) error {
	return r.log.Restore(b, values, certified)
}

// Replay repeats a call from an epoch's journal, in the same place among the node's
// messages to itself. The epochs must come in order.
func (r *Replica) Replay(now time.Time, epoch uint64, e ledger.Entry) error {
	if epoch != r.replaying {
		r.absorb(now, ledger.Step{}) // the remaining messages of the previous epoch
		r.replaying = epoch
	}
	for r.log.Heard(epoch) < e.Heard && r.hearSelf(now) {
	}
	step, err := r.log.Replay(epoch, e)
	r.distribute(now, step)
	return err
}

// ReplayVote repeats a call from the journal of the one-shot decisions.
func (r *Replica) ReplayVote(now time.Time, e decision.Entry) error {
	step, err := r.decisions.Replay(e)
	r.absorbDecision(now, step)
	return err
}

// Resume ends the replay. From then on the node takes part.
func (r *Replica) Resume(now time.Time) error {
	r.absorb(now, ledger.Step{})
	r.ready.Outcomes = nil // the store has them already
	if height := r.log.Height(); height > max(r.log.CertifiedHeight(), r.begin) {
		r.sign(Sign{height, r.log.Hash()}) // its certificate also proves the earlier blocks
	}
	if err := r.Decide(now, decision.Resume{}); err != nil {
		return err
	}
	return r.Input(now, ledger.Resume{})
}
