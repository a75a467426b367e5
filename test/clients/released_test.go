package clients

import (
	"os"
	"path/filepath"
	"testing"

	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// A program that was written for a release's library prints the same with today's library and daemon. Nobody changes
// these programs.
func TestProgramsOfReleases(t *testing.T) {
	tier.Slow(t)
	withProgram(t, func(program string) {
		for name, file := range map[string]string{"js": "program.mjs", "python": "program.py"} {
			t.Run(name, func(t *testing.T) {
				sources, err := filepath.Glob("testdata/*/" + file)
				if err != nil || len(sources) == 0 {
					t.Fatalf("there are no programs: %v", err)
				}
				installed := installers[name](t)
				for _, source := range sources {
					c, dir := startCluster(t, program, 1), t.TempDir()
					must(t, os.WriteFile(filepath.Join(dir, "cluster.toml"), []byte(c.file), 0o600))
					c.run(t, "topic", "keygen", filepath.Join(dir, "owner"))
					got := proctest.Output(t, installed.program(dir, read(t, source)))
					if want := read(t, filepath.Join(filepath.Dir(source), "output")); got != want {
						t.Errorf("BROKEN PROMISE: %s printed:\n%s\nand now:\n%s", source, want, got)
					}
				}
			})
		}
	})
}
