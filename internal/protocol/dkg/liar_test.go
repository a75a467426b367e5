package dkg

import (
	"math/rand/v2"
	"slices"

	"abad/bft"
)

// liar is a faulty member with two faces. Each face follows the protocol with a seed of its own, and
// speaks to some of the others. So it deals two secrets, and votes on both sides. What it sends can
// also be wrong, or get lost.
type liar struct {
	self  bft.ID
	n     int
	faces [2]*Machine
	side  []int // by recipient
	wrong float64
	lost  float64
	rand  *rand.Rand
}

func newLiar(cfg Config, r *rand.Rand) *liar {
	l := &liar{self: cfg.Self, n: cfg.Quorum.All(), rand: r}
	l.wrong, l.lost = []float64{0, 0.1, 0.5, 1}[r.IntN(4)], []float64{0, 0, 0.3, 0.8}[r.IntN(4)]
	second := []float64{0, 0, 0.2, 0.5}[r.IntN(4)] // how many see the second face
	for i := range l.faces {
		cfg.Seed = append(slices.Clone(cfg.Seed), byte(i))
		l.faces[i] = New(cfg)
		if cfg.Keep != nil && r.IntN(2) == 0 {
			l.faces[i].cfg.Keep = new(Keep) // so it deals a fresh secret in place of its share
		}
	}
	for range l.n {
		side := 0
		if r.Float64() < second {
			side = 1
		}
		l.side = append(l.side, side)
	}
	return l
}

func (l *liar) Input(in In) (all Step, err error) {
	for i, face := range l.faces {
		step, err := face.Input(in)
		if err != nil {
			return all, err
		}
		l.say(&all, i, step)
	}
	return all, nil
}

func (l *liar) Handle(from bft.ID, msg Msg) (all Step) {
	for i, face := range l.faces {
		l.say(&all, i, face.Handle(from, msg))
	}
	return all
}

func (l *liar) Done() bool { return true }

func (l *liar) say(all *Step, face int, step Step) {
	for _, out := range step.Out {
		if _, ok := out.(StartTimeout); ok {
			all.Emit(out)
		}
	}
	for _, e := range step.Send {
		for to := range bft.ID(l.n) {
			switch {
			case e.To != bft.Everyone && e.To != to:
			case to == l.self:
				l.say(all, face, l.faces[face].Handle(to, e.Msg))
			case l.side[to] == face && l.rand.Float64() >= l.lost:
				all.Reply(to, l.change(e.Msg))
			}
		}
	}
}

// change makes a secret wrong in one way or another.
func (l *liar) change(m Msg) Msg {
	if len(m.Secret) == 0 || l.rand.Float64() >= l.wrong {
		return m
	}
	m.Secret = slices.Clone(m.Secret)
	switch l.rand.IntN(4) {
	case 0:
		m.Secret = m.Secret[1:]
	case 1:
		m.Secret[0] = 0xff // not reduced
	case 2:
		m.Commitments = slices.Clone(m.Commitments)
		if len(m.Commitments) > 0 {
			m.Commitments[len(m.Commitments)-1] ^= 1
		}
	default:
		m.Secret[len(m.Secret)-1] ^= 1
	}
	return m
}
