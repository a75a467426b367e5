package demo

import (
	"strings"
	"testing"

	"abad/internal/cli/command"
	"abad/internal/sim"
	"abad/internal/sim/play"
)

// No game of this program finds a bug, so no script can show what it would say.
func TestGameFindsABug(t *testing.T) {
	for class, want := range map[sim.Class]int{sim.Safety: ExitSafety, sim.Liveness: ExitLiveness} {
		_, err := gameEnd(&play.Verdict{Outcome: play.Found, Text: "Two logs.", Class: class}, "v1,fork,1")
		var said strings.Builder
		if code := command.PrintError(&said, err); code != want || !strings.HasSuffix(said.String(), "privately: abad sim replay v1,fork,1\n") {
			t.Errorf("%s: exit code %d, %s", class, code, said.String())
		}
	}
}
