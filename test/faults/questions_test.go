package faults

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/proof"
)

// question is a vote or an agreement. Its answers are "true" and "false".
type question struct {
	name   string
	isVote bool
}

func voteOn(number int) question      { return question{fmt.Sprint("vote ", number), true} }
func agreementOn(number int) question { return question{fmt.Sprint("agreement ", number), false} }

func (q question) outcome() string { return "the outcome of " + q.name }

// offer is an answer that the operator of a correct node has given. With two answers, every outcome is one.
type offer struct {
	question
	answer string
}

// ballots are the votes that one store has taken or shown for one name.
type ballots struct {
	shown map[bool]bool
	final bool // one was cast before the upgrade. Later ones end with their era
}

// outcome records the outcome of a question.
func (h *history) outcome(by string, q question, answer string) {
	h.claim("one outcome", q.outcome(), answer, by)
	if h.offers[offer{q, answer}] == 0 {
		h.violate("validity", "%s says %q for %s, which no correct node has offered", by, answer, q.name)
	}
}

// ballot records that a node has taken or shown a vote as its own.
func (h *history) ballot(r request, q question, vote, beforeUpgrade bool) {
	if r.store == "" {
		return
	}
	key := r.store + ", " + q.name
	if h.ballots[key] == nil {
		h.ballots[key] = &ballots{shown: map[bool]bool{}}
	}
	b := h.ballots[key]
	b.shown[vote], b.final = true, b.final || beforeUpgrade
	if b.final && len(b.shown) > 1 {
		h.violate("final votes", "%s has voted on %s before the upgrade, and has both yes and no as its vote", r.by, q.name)
	}
}

// voted records that a node has taken a vote, and its answer.
func (h *history) voted(r request, q question, vote bool, d api.Decision, beforeUpgrade bool) {
	if d.Vote != nil && *d.Vote != vote {
		h.violate("final votes", "%s was told to vote %v on %s, and has voted %v", r.by, vote, q.name, *d.Vote)
	}
	h.ballot(r, q, vote, beforeUpgrade)
}

func (w *workload) vote(ctx context.Context, r *rand.Rand) error  { return w.poll(ctx, r, voteOn) }
func (w *workload) agree(ctx context.Context, r *rand.Rand) error { return w.poll(ctx, r, agreementOn) }

// poll asks a new question, or half the time an old one again, perhaps in a later era and with other answers.
func (w *workload) poll(ctx context.Context, r *rand.Rand, kind func(int) question) error {
	var q question
	w.h.locked(func() { w.names++; q = kind(oneOf(r, w.names, 1+r.IntN(w.names))) })
	members := w.targets.Load().members
	w.offer(ctx, r, q, members)
	return w.outcomeAt(ctx, oneOf(r, members...), q)
}

// offer makes members answer a question, half the time alike but for the faulty ones. An operator who is told that the node
// has voted the other way repeats that vote.
func (w *workload) offer(ctx context.Context, r *rand.Rand, q question, members []*target) {
	answers := oneOf(r, []bool{true}, []bool{false}, []bool{true, false}, []bool{true, false})
	var offering sync.WaitGroup
	defer offering.Wait()
	for _, to := range members {
		answer := oneOf(r, answers...) != to.faulty.Load()
		offering.Go(func() {
			if err := w.answer(ctx, to, q, answer); q.isVote && hasCode(err, api.CodeAlreadySaid) {
				w.answer(ctx, to, q, !answer)
			}
		})
	}
}

func hasCode(err error, code api.Code) bool {
	refusal, is := errors.AsType[*client.Error](err)
	return is && refusal.Code == code
}

// answer makes one member vote or propose.
func (w *workload) answer(ctx context.Context, to *target, q question, answer bool) error {
	o := offer{q, fmt.Sprint(answer)}
	w.h.locked(func() {
		if !slices.Contains(w.questions, q) {
			w.questions = append(w.questions, q)
		}
		if !to.faulty.Load() {
			w.h.offers[o]++
		}
	})
	if !q.isVote {
		_, err := to.plain.Propose(ctx, q.name, []byte(o.answer))
		return err
	}
	return w.ask(to, func() (func(request), error) {
		d, err := to.plain.Vote(ctx, q.name, answer)
		if hasCode(err, api.CodeAlreadySaid) || hasCode(err, api.CodeAlreadyDecided) {
			return func(request) { w.h.offers[o]-- }, err
		}
		beforeUpgrade := false
		if err == nil && w.oldRules.Load() {
			s, err := to.plain.Status(ctx)
			beforeUpgrade = err == nil && s.Rules < bft.NewestRules
		}
		return unless(err, func(r request) { w.h.voted(r, q, answer, d, beforeUpgrade) })
	})
}

func (w *workload) outcomeAt(ctx context.Context, to *target, q question) error {
	return w.ask(to, func() (func(request), error) {
		if !q.isVote {
			a, err := to.plain.WaitAgreement(ctx, q.name)
			return unless(err, func(r request) { w.h.outcome(r.by, q, string(a.Value)) })
		}
		d, err := to.plain.WaitDecision(ctx, q.name)
		return unless(err, func(r request) {
			w.h.outcome(r.by, q, fmt.Sprint(d.Value != nil && *d.Value))
			w.decisions[fmt.Sprintf("%s, %+v", r.by, *d.Proof)] = d
			if d.Vote != nil {
				w.h.ballot(r, q, *d.Vote, false)
			}
		})
	})
}

// checkDecisions checks the certificates of votes, when the keys of all eras are known.
func (w *workload) checkDecisions(keys []*coin.PublicKey) {
	for from, d := range w.decisions {
		if era := d.Proof.Era; era < 1 || era > uint64(len(keys)) || proof.CheckDecision(keys[era-1], d) != nil {
			w.h.violate("proof", "the certificate of %s does not hold: %s", d.Name, from)
		}
	}
}

// openVote is a vote from before the upgrade on a name for which too few have voted.
type openVote struct {
	question
	by   *process
	vote bool
}

// beginUpgrade leaves split and unanimous votes open. The clients add some that are further along.
func (t *trial) beginUpgrade() {
	r, n := rand.New(rand.NewPCG(t.Seed, 6)), len(t.members)
	for number, votes := range [][2]bool{{true, true}, {false, false}, {true, false}, {false, true}} {
		q := question{fmt.Sprint("open vote ", number), true}
		for i, p := range someOf(r, n-(n-1)/3-1, t.with(plain)) {
			v := openVote{q, p, votes[i%2]}
			t.try("vote of "+p.name, func(ctx context.Context) error { return t.workload.answer(ctx, p.target, q, v.vote) })
			t.open = append(t.open, v)
		}
	}
	t.workload.upgrade.Store(true)
}

// endUpgrade has the operators of the open votes try the opposite.
func (t *trial) endUpgrade() {
	t.workload.upgrade.Store(false)
	t.workload.oldRules.Store(false)
	for _, v := range t.open {
		if !v.by.leaves {
			t.try("409 from "+v.by.name, func(ctx context.Context) error {
				if err := t.workload.answer(ctx, v.by.target, v.question, !v.vote); !hasCode(err, api.CodeAlreadySaid) {
					return fmt.Errorf("the opposite vote on %s gets: %v", v.name, err)
				}
				return nil
			})
			t.total[refusedTurns]++
		}
	}
	for _, p := range t.with(byzantine) {
		t.tellKnobs(p)
		t.total[liarsUpgrade]++
	}
}

// putQuestion makes the correct members answer a question, perhaps once more, and waits for its outcome at some of them.
func (t *trial) putQuestion(r *rand.Rand, q question, at ...*process) {
	var correct []*target
	for _, p := range t.with(plain, fragile) {
		correct = append(correct, p.target)
	}
	offered := false
	for _, p := range at {
		t.try(q.outcome()+" at "+p.name, func(ctx context.Context) error {
			if !offered {
				t.workload.offer(ctx, r, q, correct)
			}
			err := t.workload.outcomeAt(ctx, p.target, q)
			offered = err == nil
			return err
		})
	}
}
