package deck

import (
	"bytes"
	"slices"
	"sync"
	"testing"

	"abad/coin/bls12381"
	"abad/internal/testing/tier"
)

// lockOf returns a lock with the key of this secret, and the signature that opens it.
func lockOf(secret int64, message string) (Lock, []byte) {
	s := new(bls12381.Scalar).SetInt64(secret)
	return Lock{marshal(new(bls12381.PointG2).Mul(s, nil)), []byte(message)}, marshal(new(bls12381.PointG1).Mul(s, new(bls12381.PointG1).Hash([]byte(message))))
}

var someEscrow = sync.OnceValue(func() Escrow {
	p := newParty()
	lock, _ := lockOf(7, "due")
	return NewEscrow(p.players[1].Name, lock, p.random)
})

func TestEscrowOpensTheCardsOfItsRest(t *testing.T) {
	p, escrow := newParty(), someEscrow()
	lock, signature := lockOf(7, "due")
	rest := p.deck.Rest(p.secrets[1], escrow, positions, p.random)
	if !p.players[1].CheckEscrow(lock, escrow.Data) || !p.deck.CheckRest(p.players[1], escrow.Data, rest) {
		t.Fatal("it does not pass")
	}
	share := func(i int) Shares { return p.deck.Share(p.secrets[i], positions, p.random) }
	want, part := p.deck.Open(7, []Shares{share(0), share(1), share(2)}), p.deck.Part(OpenEscrow(escrow.Data, signature), positions)
	if got := p.deck.Open(7, []Shares{share(0), rest, part, share(2)}); got != want || want < 0 {
		t.Errorf("the card is %d, and not %d", got, want)
	}
	if p.deck.Open(7, []Shares{share(0), rest, share(2)}) >= 0 || p.deck.Open(7, []Shares{share(0), part, share(2)}) >= 0 {
		t.Error("one part of the key is enough")
	}
	if _, other := lockOf(7, "other"); OpenEscrow(escrow.Data, other) != nil || OpenEscrow(escrow.Data, nil) != nil {
		t.Error("another signature opens it")
	}
	if p.deck.CheckRest(p.players[1], escrow.Data, share(1)) || p.deck.CheckRest(p.players[1], p.players[1].Key, rest) {
		t.Error("a wrong rest passes")
	}
}

func TestWrongEscrows(t *testing.T) {
	tier.Slow(t)
	p, data := newParty(), someEscrow().Data
	lock, _ := lockOf(7, "due")
	otherKey, _ := lockOf(8, "due")
	if p.players[0].CheckEscrow(lock, data) || p.players[1].CheckEscrow(otherKey, data) || p.players[1].CheckEscrow(Lock{lock.Key, nil}, data) {
		t.Error("it passes for another player, key or message")
	}
	wrong := [][]byte{nil, data[:len(data)-1], append(bytes.Clone(data), 0), slices.Concat(data[:64], bytes.Repeat([]byte{0xff}, len(data)-64))}
	for at := 2; at < len(data); at += 677 {
		wrong = append(wrong, slices.Concat(data[:at], []byte{data[at] ^ 1}, data[at+1:]))
	}
	for i, data := range wrong {
		if p.players[1].CheckEscrow(lock, data) {
			t.Errorf("number %d passes", i)
		}
	}
}

// A cheat spoils pieces, and tries again until none of them is shown. That works for a few, and then the others open the escrow.
func TestSpoiledPieces(t *testing.T) {
	p := newParty()
	lock, signature := lockOf(7, "due")
	r := new(bls12381.Scalar).SetInt64(5)
	capsule := marshal(new(bls12381.PointG2).Mul(r, nil))
	right := piece{marshal(r), capsule, padOf(capsule, new(bls12381.PointGT).Mul(r, lock.pairing()))}
	spoiled := []piece{{right.r, capsule, scalarOf(1)}, {right.r, make([]byte, len(capsule)), right.pad}}

	all := escrowOf(p.players[1].Name, lock, scalarOf(3), slices.Repeat(spoiled[:1], pieces))
	if p.players[1].CheckEscrow(lock, all.Data) {
		t.Error("it passes without a right piece")
	}
	for try := byte(1); ; try++ {
		few := escrowOf(p.players[1].Name, lock, scalarOf(try), slices.Concat(spoiled, slices.Repeat([]piece{right}, pieces-2)))
		shown := chosen(few.Data[pointSize:][:seedSize])
		if passes := p.players[1].CheckEscrow(lock, few.Data); passes != (!shown[0] && !shown[1]) {
			t.Fatalf("try %d passes: %v", try, passes)
		} else if passes {
			if !bytes.Equal(OpenEscrow(few.Data, signature), few.e.Bytes()) {
				t.Error("it stays shut")
			}
			return
		}
	}
}

func FuzzCheckEscrow(f *testing.F) {
	p := newParty()
	lock, signature := lockOf(7, "due")
	f.Add(someEscrow().Data)
	f.Fuzz(func(t *testing.T, data []byte) {
		if p.players[1].CheckEscrow(lock, data) && OpenEscrow(data, signature) == nil {
			t.Error("it passes, and stays shut")
		}
	})
}

func BenchmarkCheckEscrow(b *testing.B) {
	p, data := newParty(), someEscrow().Data
	lock, _ := lockOf(7, "due")
	b.ReportAllocs()
	for b.Loop() {
		p.players[1].CheckEscrow(lock, data)
	}
}
