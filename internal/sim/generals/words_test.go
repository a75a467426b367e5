package generals

import (
	"strings"
	"testing"
)

// Who has decided helps the others, and does not follow them.
func TestNobodyFollowsAfterHisDecision(t *testing.T) {
	passed := 0
	for seed := range uint64(200) {
		r := play(t, Options{Generals: 4, Traitors: 1, Lie: Split, Seed: seed})
		for _, l := range r.Letters {
			text := l.words(r.Quorum, false, r.decided(l))
			if r.decided(l) && strings.Contains(text, "I follow") {
				t.Errorf("seed %d, hour %d: general %d has decided, and says: %s", seed, l.Hour, l.From+1, text)
			}
			if strings.Contains(text, "I pass it on") {
				passed++
			}
		}
	}
	if passed == 0 {
		t.Error("nobody passed anything on after his decision")
	}
}
