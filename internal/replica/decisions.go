package replica

import (
	"time"

	"abad/bft"
	"abad/internal/decision"
)

// Decide gives an input to the one-shot decisions. The errors are those of package
// decision, such as [decision.ErrVoted].
func (r *Replica) Decide(now time.Time, in decision.In) error {
	step, err := r.decisions.Input(in)
	r.absorbDecision(now, step)
	return err
}

// HandleDecision handles a peer's message about a one-shot decision, and reports
// whether it was news.
func (r *Replica) HandleDecision(now time.Time, from bft.ID, msg decision.Msg) (news bool) {
	r.met(now, from)
	step := r.decisions.Handle(from, msg)
	r.absorbDecision(now, step)
	return len(step.Out)+len(step.Send) > 0
}

// absorbDecision distributes the parts of a step, and handles the node's messages to
// itself.
func (r *Replica) absorbDecision(now time.Time, first decision.Step) {
	for todo := []decision.Step{first}; len(todo) > 0; todo = todo[1:] {
		s := todo[0]
		r.ready.Faults = append(r.ready.Faults, s.Faults...)
		for _, out := range s.Out {
			switch out := out.(type) {
			case decision.Journal:
				r.synced.votes = append(r.synced.votes, out.Entry)
			case decision.Decided:
				r.ready.Decided = append(r.ready.Decided, out)
			case decision.Combine:
				r.ready.Prove = append(r.ready.Prove, out)
			case decision.Certified:
				r.ready.Outcomes = append(r.ready.Outcomes, out.Result)
				r.synced.forget(out.Result.Name)
			}
		}
		for _, e := range s.Send {
			r.synced.decisions = append(r.synced.decisions, e)
			r.syncWithin(now, 0)
			todo = append(todo, r.decisions.Handle(r.self, e.Msg))
		}
	}
}
