package connect

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"abad/internal/lab"
	"abad/internal/member/home"
)

// The roster of members who have founded their cluster does not say where the APIs are. On one machine
// the homes beside it do.
func TestRosterWithoutAPIs(t *testing.T) {
	dir := t.TempDir()
	homes, _, err := lab.Create(dir, 4, lab.Dealt, lab.Ports{})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "node2", home.ClusterFile)
	roster, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, data := range [][]byte{roster, regexp.MustCompile("(?m)^api = .*\n").ReplaceAll(roster, nil)} {
		if err := os.WriteFile(file, data, 0o600); err != nil {
			t.Fatal(err)
		}
		for _, spec := range []string{dir, filepath.Dir(file), file} {
			want := placesOf(homes)
			for i := range want {
				if spec != dir {
					want[i].owner.Node = -1 // the numbers can have changed since the roster was written
				}
			}
			if places, err := clusterPlaces(spec); err != nil || !slices.Equal(places, want) {
				t.Errorf("%s: %v, %v", spec, places, err)
			}
		}
	}
	if err := os.Rename(filepath.Join(dir, "node3"), filepath.Join(dir, "elsewhere")); err != nil {
		t.Fatal(err)
	}
	if places, err := clusterPlaces(file); err == nil {
		t.Errorf("a home is missing, and the APIs are %v", places)
	}
}
