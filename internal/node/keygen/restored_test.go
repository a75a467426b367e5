package keygen

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/cryptotest"

	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/internal/protocol/dkg"
	"abad/internal/testing/statetest"
	"abad/net"
	"abad/store"
)

// Member 0 takes part twice. One of the two is restored from the journal again and again, and must also have said the same.
func TestRestoredEqualsRanThrough(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	reached := map[string]bool{}
	for seed := range uint64(24) {
		cryptotest.SetGlobalRandom(t, seed) // the journal draws the member's seed
		if err := s.Drop(place); err != nil {
			t.Fatal(err)
		}
		restoreFounding(t, s, seed, reached)
	}
	for _, want := range []string{"a liar", "a key that stays", "a member that joins", "a timeout", "a key from the others", "calls that are lost", "the end"} {
		if !reached[want] {
			t.Errorf("no restart with %s", want)
		}
	}
}

// keeping returns what each member has of a key that stays. The one that joins has nothing.
func keeping(t *testing.T, q bft.Quorum, joins bft.ID, seed uint64) (list []*dkg.Keep) {
	group, secrets, err := coin.Deal(q.All(), q.Amplify(), rand.NewChaCha8([32]byte{byte(seed)}))
	if err != nil {
		t.Fatal(err)
	}
	holders := map[bft.ID]dkg.Holder{}
	for id := range q.IDs() {
		keep := new(dkg.Keep)
		if id != joins {
			c, _ := coin.Sharing{Group: cointest.Clear{}, Threshold: 1}.Reshare(0, nil, secrets[id])
			holders[id] = dkg.Holder{Place: id, Key: c.Key()}
			keep = &dkg.Keep{Threshold: group.Threshold(), Holders: holders, Share: secrets[id]}
		}
		list = append(list, keep)
	}
	return list
}

// timers says which timers of a member run.
func (p *participant) timers() [2]bool { return [2]bool{p.patience != nil, p.leave != nil} }

func restoreFounding(t *testing.T, s *store.Store, seed uint64, reached map[string]bool) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
	r := rand.New(rand.NewPCG(seed, 1))
	n := []int{1, 2, 4, 4, 4, 5}[r.IntN(6)]
	q, err := bft.NewQuorum(n)
	check(err)
	sharing := coin.Sharing{Group: cointest.Clear{}, Threshold: q.Amplify()} // the real group would take minutes
	keeps := make([]*dkg.Keep, n)
	if n >= 4 && r.IntN(2) == 0 {
		keeps = keeping(t, q, bft.ID(r.IntN(3)), seed)
	}
	config := func(id bft.ID) Config {
		return Config{Self: id, Keep: keeps[id], Patience: DefaultPatience, Log: slog.New(slog.DiscardHandler)}
	}
	restore := func() *participant {
		p, calls, err := newParticipant(config(0), s, q, sharing)
		check(err)
		check(p.replay(calls))
		return p
	}
	ran, restored := restore(), restore()

	// The last member may be faulty. Then it has a second face with another secret, and what it says can be damaged.
	all, faulty := []*participant{ran}, n >= 4 && r.IntN(3) > 0
	for i := 1; i < n || i == n && faulty; i++ {
		id := bft.ID(min(i, n-1))
		p := &participant{conf: config(id), machine: dkg.New(dkg.Config{Quorum: q, Self: id, Seed: fmt.Append(nil, seed, i), Sharing: sharing, Keep: keeps[id]})}
		check(p.replay([]call{{}}))
		all = append(all, p)
	}
	type packet struct {
		to *participant
		call
	}
	var transit []packet
	sent := map[*participant]int{}
	post := func(from *participant, said []net.Outgoing) {
		for _, o := range said {
			for _, to := range all {
				if to.conf.Self == from.conf.Self || o.To != bft.Everyone && o.To != to.conf.Self {
					continue
				}
				c := call{From: from.conf.Self, Msg: slices.Clone(o.Msg[1:])}
				if faulty && int(c.From) == n-1 && r.IntN(8) == 0 {
					c.Msg[r.IntN(len(c.Msg))] ^= 1
				}
				transit = append(transit, slices.Repeat([]packet{{to, c}}, 1+r.IntN(8)/7)...)
			}
		}
	}
	compare := func(when string) {
		t.Helper()
		diff := statetest.Diff([]any{ran, ran.timers()}, []any{restored, restored.timers()},
			"keygen.participant.journal", // only one of the two writes to it
			"keygen.participant.blamed",  // only keeps the log short, and a message that is nothing but wrong is not stored
		)
		if diff != "" {
			t.Fatalf("seed %d, %s:\n%s", seed, when, diff)
		}
	}
	var unsynced []call
	late, timedOut := r.IntN(4) == 0, false
	for {
		for _, p := range all {
			post(p, p.out[sent[p]:])
			sent[p] = len(p.out)
			if p.patience != nil && (len(transit) == 0 || r.IntN(40) == 0) {
				transit = append(transit, packet{p, call{TimedOut: true}})
			}
		}
		if len(transit) == 0 {
			break
		}
		i := r.IntN(len(transit))
		if other := slices.IndexFunc(transit, func(p packet) bool { return p.to != ran }); late && other >= 0 {
			i = other
		}
		next := transit[i]
		transit = slices.Delete(transit, i, i+1)
		if next.TimedOut && next.to.patience == nil {
			continue
		}
		if next.to != ran {
			_, err := next.to.call(&next.call)
			check(err)
			continue
		}
		for _, p := range []*participant{ran, restored} {
			_, err := p.hear(next.call)
			check(err)
		}
		timedOut, unsynced = timedOut || next.TimedOut, append(unsynced, next.call)
		if r.IntN(12) > 0 && len(transit) > 0 {
			continue
		}
		compare("going on")
		if r.IntN(4) > 0 {
			check(restored.journal.sync())
			unsynced = nil
		}
		restored = restore()
		for _, c := range unsynced { // the links bring them again
			_, err := restored.hear(c)
			check(err)
		}
		compare("restored")
		held := !slices.ContainsFunc(ran.machine.Members(), func(m dkg.Member) bool { return !m.Held })
		for what, is := range map[string]bool{
			"a liar": ran.blamed.Len() > 0, "a timeout": timedOut, "calls that are lost": len(unsynced) > 0, "the end": ran.machine.Done(),
			"a key that stays": keeps[0] != nil && ran.key != nil, "a member that joins": keeps[0] != nil && keeps[0].Holders == nil,
			"a key from the others": late && !held && ran.key != nil,
		} {
			reached[what] = reached[what] || is
		}
	}
	compare("at the end")
	if !ran.machine.Done() {
		t.Errorf("seed %d: the founding does not end", seed)
	}
}
