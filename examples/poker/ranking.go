package poker

import (
	"cmp"
	"math/bits"
	"slices"
)

// A card is 13 times its suit, plus its rank: 0 for a two, 12 for an ace.
const (
	ranks = 13
	five  = 3
	ace   = 12
)

var kinds = []string{"a high card", "a pair", "two pair", "three of a kind", "a straight", "a flush", "a full house", "four of a kind", "a straight flush"}

// best is the five cards with which somebody plays.
type best struct {
	Score int32  `json:"score"` // the higher one wins
	Kind  string `json:"kind"`
	Cards []int  `json:"cards"`
}

func bestOf(cards []int) (b best) {
	for chosen := range uint(1) << len(cards) {
		if bits.OnesCount(chosen) != 5 {
			continue
		}
		var some []int
		for i, c := range cards {
			if chosen>>i&1 == 1 {
				some = append(some, c)
			}
		}
		if s := score([5]int(some)); s > b.Score {
			b = best{s, kinds[s>>20], some}
		}
	}
	return b
}

// score has the kind, and then a hexadecimal digit for each rank: the most frequent first, and of those the highest.
func score(cards [5]int) int32 {
	var count [ranks]int
	flush, r := true, [5]int{}
	for i, c := range cards {
		r[i], flush = c%ranks, flush && c/ranks == cards[0]/ranks
		count[r[i]]++
	}
	slices.SortFunc(r[:], func(a, b int) int { return cmp.Or(count[b]-count[a], b-a) })
	most, next := count[r[0]], count[r[count[r[0]]]]
	straight := most == 1 && r[0]-r[4] == 4
	if most == 1 && r[0] == ace && r[1] == five { // the ace is low
		straight, r = true, [5]int{five}
	}
	var s int32
	for kind, is := range [...]bool{true, most == 2, most == 2 && next == 2, most == 3, straight, flush, most == 3 && next == 2, most == 4, straight && flush} {
		if is {
			s = int32(kind)
		}
	}
	for _, rank := range r {
		s = s<<4 | int32(rank)
	}
	return s
}

// winners returns those with the best cards, in their order.
func winners(shown []*player) []*player {
	top := slices.MaxFunc(shown, func(a, b *player) int { return cmp.Compare(a.Best.Score, b.Best.Score) })
	return slices.DeleteFunc(slices.Clone(shown), func(p *player) bool { return p.Best.Score < top.Best.Score })
}
