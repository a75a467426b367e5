package tier

import (
	"fmt"
	"slices"
	"testing"
)

// Successive turns do all the work, each piece once, and a hunt does it at once.
func TestTurnsLeaveNothingOut(t *testing.T) {
	list := []int{0, 1, 2, 3, 4, 5, 6}
	for _, oneIn := range []int{1, 3, 7, 20} {
		t.Setenv("ABAD_HUNT", "")
		var done []int
		for turn := range min(oneIn, len(list)) {
			t.Setenv("ABAD_TURN", fmt.Sprint(1_800_000_000+turn))
			some := Share(t, list, oneIn)
			if len(some) == 0 {
				t.Errorf("one in %d: turn %d does nothing", oneIn, turn)
			}
			done = append(done, some...)
		}
		if slices.Sort(done); !slices.Equal(done, list) {
			t.Errorf("one in %d: all turns do %v", oneIn, done)
		}
		t.Setenv("ABAD_HUNT", "1s")
		if all := Share(t, list, oneIn); !slices.Equal(all, list) {
			t.Errorf("one in %d: a hunt does %v", oneIn, all)
		}
	}
}

// outcome records how a test would end.
type outcome struct {
	testing.TB
	said []string
}

func (o *outcome) Fatalf(string, ...any) { o.said = append(o.said, "fails") }
func (o *outcome) Skipf(string, ...any)  { o.said = append(o.said, "skipped") }

func TestWhatIsLackingFailsInCI(t *testing.T) {
	for ci, want := range map[string]string{"": "skipped", "true": "fails"} {
		t.Setenv("CI", ci)
		o := &outcome{TB: t}
		if Lacks(o, "a tool"); len(o.said) == 0 || o.said[0] != want {
			t.Errorf("CI=%s: %v, want %s", ci, o.said, want)
		}
	}
}
