package poker

import (
	"strings"
	"testing"
)

// parse takes cards like "As Td 2c".
func parse(text string) (cards []int) {
	for c := range strings.FieldsSeq(text) {
		cards = append(cards, strings.IndexByte("cdhs", c[1])*ranks+strings.IndexByte("23456789TJQKA", c[0]))
	}
	return cards
}

// Of all hands of five cards, each kind has as many as combinatorics says, and there are 7,462 ranks.
func TestAllHands(t *testing.T) {
	t.Parallel()
	var count [9]int
	scores := map[int32]bool{}
	var deal func(cards [5]int, n, from int)
	deal = func(cards [5]int, n, from int) {
		if n == 5 {
			s := score(cards)
			scores[s] = true
			count[s>>20]++
			return
		}
		for cards[n] = from; cards[n] < 52; cards[n]++ {
			deal(cards, n+1, cards[n]+1)
		}
	}
	deal([5]int{}, 0, 0)
	if count != [9]int{1302540, 1098240, 123552, 54912, 10200, 5108, 3744, 624, 40} || len(scores) != 7462 {
		t.Error(count, len(scores))
	}
}

// Each is better than the one before.
func TestBestOfSeven(t *testing.T) {
	var before best
	for _, test := range [][2]string{
		{"Kc Ad 2h 3s 4c 9d 8h", "a high card"}, // no straight goes round the corner
		{"Kc Ad 2h 3s 4c 9d Th", "a high card"},
		{"2c 2d Ah Ks Qc 9d 8h", "a pair"},
		{"3c 3d 2h 4s 5c 9d 8h", "a pair"},
		{"9c 9d 8h 8s 2c 2d 3h", "two pair"},
		{"9c 9d 8h 8s 7c 7d 3h", "two pair"}, // the third pair gives the kicker
		{"Tc Td 2h 2s 3c 4d 7h", "two pair"},
		{"2c 2d 2h As Kc 9d 8h", "three of a kind"},
		{"Ac 2d 3h 4s 5c Kd Kh", "a straight"},
		{"Ac 2d 3h 4s 5c 6d Kh", "a straight"},
		{"Ac Kd Qh Js Tc 2d 2h", "a straight"},
		{"2c 3c 4c 5c 7c 6d Ah", "a flush"},
		{"2c 3c 4c 5c 7c 9c Ah", "a flush"},
		{"2c 2d 2h As Ac Kd Kh", "a full house"},
		{"3c 3d 3h 2s 2c 2d Ah", "a full house"},
		{"2c 2d 2h 2s 3c 3d 3h", "four of a kind"},
		{"2c 2d 2h 2s 3c 3d 4h", "four of a kind"},
		{"Ac 2c 3c 4c 5c 6d Kc", "a straight flush"},
		{"Ac Kc Qc Jc Tc 9c 2h", "a straight flush"},
	} {
		b := bestOf(parse(test[0]))
		if b.Kind != test[1] || b.Score <= before.Score || score([5]int(b.Cards)) != b.Score {
			t.Errorf("%s: %+v, after %+v", test[0], b, before)
		}
		before = b
	}
}
