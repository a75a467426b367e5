package flp

import (
	"crypto/sha512"
	"fmt"
	"slices"
	"strings"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
)

// alive returns how many correct nodes must have an estimate to bring it into every
// bin, with the help of the liars.
func (w *world) alive() int { return w.quorum.Amplify() - len(w.liars) }

// open reports whether all correct nodes are in round r and both values are alive.
func (w *world) open(r uint32) bool {
	var count [2]int
	for i := range w.nodes {
		if w.began[i] != r || w.decided[i] != aba.None {
			return false
		}
		count[bit(w.est[i])]++
	}
	return count[0] >= w.alive() && count[1] >= w.alive()
}

// play keeps both values alive through round r, if that is possible. The numbers are
// those in the package comment.
func (w *world) play(r uint32) {
	v := w.aim(r)
	a, b := w.split(r, v)
	if aba.Random(r) {
		w.auxes(r, v, a, b)
		w.confs(r, v, append(b, a...), len(b))
	} else {
		w.auxes(r, v, a[:w.alive()], append(b, a[w.alive():]...))
	}
	// Nothing is lost: everything held back in this round arrives now.
	w.sweep(w.everybody(), func(m aba.Msg) bool { return m.Round == r && m.Kind != aba.Decide })
}

// aim chooses v. If the coin can be known, v is the opposite. Otherwise it is the value
// that the following fixed rounds decide last.
func (w *world) aim(r uint32) bool {
	switch {
	case !aba.Random(r):
		return !aba.Constant(bias, r)
	case w.coin == None:
		return !coin.Bit(publicSignature(w.name(r)))
	}
	return !bias
}

// split is step 1. It makes the nodes in a vote AUX(v), and those in b AUX(c).
func (w *world) split(r uint32, v bool) (a, b []bft.ID) {
	a = w.everybody()
	slices.SortStableFunc(a, func(x, y bft.ID) int {
		return bit(w.est[x] != v) - bit(w.est[y] != v)
	})
	f := w.quorum.Faulty()
	a, b = a[f:], a[:f:f]
	all := w.everybody()
	for _, to := range all {
		w.lie(to, aba.Msg{Kind: aba.BVal, Round: r, Values: aba.Zero})
		w.lie(to, aba.Msg{Kind: aba.BVal, Round: r, Values: aba.One})
	}
	w.sweep(b, says(aba.BVal, r, aba.Of(!v)))
	w.sweep(append(b, a...), says(aba.BVal, r, aba.Of(v)))
	w.sweep(all, func(m aba.Msg) bool { return m.Kind == aba.BVal && m.Round == r })
	return a, b
}

// auxes is step 2. Afterwards vals = {v} for some nodes, and {0,1} for the others.
func (w *world) auxes(r uint32, v bool, some, others []bft.ID) {
	for _, to := range some {
		w.lie(to, aba.Msg{Kind: aba.Aux, Round: r, Values: aba.Of(v)})
	}
	for _, to := range others {
		w.lie(to, aba.Msg{Kind: aba.Aux, Round: r, Values: aba.Of(!v)})
	}
	w.sweep(some, says(aba.Aux, r, aba.Of(v)))
	w.sweep(others, says(aba.Aux, r, aba.Of(!v)))
	w.sweep(others, says(aba.Aux, r, aba.Of(v)))
}

// confs is step 4. The first mixed nodes in order cannot get V = {v}.
func (w *world) confs(r uint32, v bool, order []bft.ID, mixed int) {
	for i, at := range order {
		left := len(order) - i
		if i >= mixed && w.came(r, v)+left <= w.alive() {
			w.lie(at, aba.Msg{Kind: aba.Conf, Round: r, Values: aba.Of(v)})
			w.deliver(at, says(aba.Conf, r, aba.Of(v)))
			continue
		}
		w.lie(at, aba.Msg{Kind: aba.Conf, Round: r, Values: aba.Both})
		if w.coin != Local {
			w.lie(at, aba.Msg{Kind: aba.Share, Round: r})
		}
		w.deliver(at, says(aba.Conf, r, aba.Both))
		w.deliver(at, says(aba.Conf, r, aba.Of(v)))
		w.sweep(order[:i+1], says(aba.Share, r, aba.None))
	}
}

// came returns the number of nodes that have left round r with the estimate v.
func (w *world) came(r uint32, v bool) int {
	count := 0
	for i := range w.nodes {
		count += bit(w.began[i] > r && w.est[i] == v)
	}
	return count
}

func says(kind aba.Kind, r uint32, values aba.Set) func(aba.Msg) bool {
	return func(m aba.Msg) bool { return m.Kind == kind && m.Round == r && m.Values == values }
}

func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Coin is the source of the bit in a random round.
type Coin uint8

// Kinds of coins.
const (
	None   Coin = iota // a public function of the round, so the schedule is fixed
	Local              // every node tosses its own (Ben-Or, PODC 1983)
	Common             // a threshold signature: the same for all nodes, and unknown before f+1 nodes ask for it
)

// Coins returns all kinds, in the order of the tables.
func Coins() []Coin { return []Coin{None, Local, Common} }

func (c Coin) String() string {
	if c > Common {
		return fmt.Sprintf("coin(%d)", uint8(c))
	}
	return [...]string{"none", "local", "common"}[c]
}

// MarshalText returns the name.
func (c Coin) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// UnmarshalText accepts a name.
func (c *Coin) UnmarshalText(text []byte) error {
	parsed, err := ParseCoin(string(text))
	if err == nil {
		*c = parsed
	}
	return err
}

// ParseCoin returns the coin with this name.
func ParseCoin(name string) (Coin, error) {
	var known []string
	for _, c := range Coins() {
		if c.String() == name {
			return c, nil
		}
		known = append(known, c.String())
	}
	return 0, fmt.Errorf("there is no coin %q, but %s", name, strings.Join(known, ", "))
}

// signers returns the signers for n nodes.
func (c Coin) signers(q bft.Quorum, seed uint64) []coin.Signer {
	signers := cointest.Signers(q.All(), q.Amplify(), seed)
	for i, s := range signers {
		switch c {
		case None:
			signers[i] = public{s}
		case Local:
			signers[i] = private{s}
		case Common:
		}
	}
	return signers
}

// public is a signer whose coins everybody could have computed beforehand.
type public struct{ coin.Signer }

func (p public) Combine(msg []byte, shares []coin.Share) ([]byte, error) {
	if _, err := p.Signer.Combine(msg, shares); err != nil {
		return nil, err
	}
	return publicSignature(msg), nil
}

func publicSignature(msg []byte) []byte {
	digest := sha512.Sum384(msg)
	return digest[:]
}

// private is a signer that makes a coin from one share, its own. It shows what happens if
// package aba takes that for a common coin.
type private struct{ coin.Signer }

func (p private) Threshold() int { return 1 }

func (p private) Combine(_ []byte, shares []coin.Share) ([]byte, error) {
	return shares[0].Sig, nil
}
