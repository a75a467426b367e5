package tier

import (
	"fmt"
	"testing"
)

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

func TestTheVariableChoosesATier(t *testing.T) {
	for chosen, want := range map[string]string{"slow": "[] [skipped]", "release": "[skipped] []", "all": "[] []", "long": "[fails] [fails]"} {
		t.Setenv("ABAD_TESTS", chosen)
		slow, release := &outcome{TB: t}, &outcome{TB: t}
		Slow(slow)
		Release(release)
		if got := fmt.Sprint(slow.said, release.said); got != want {
			t.Errorf("ABAD_TESTS=%s: %s, want %s", chosen, got, want)
		}
	}
}
