package metrics_test

import (
	"io"
	"os/exec"
	"testing"

	"abad/internal/testing/tier"
)

// promtool runs Prometheus's tool. It does so in a subtest, so that the rest of a test runs without the tool too.
func promtool(t *testing.T, stdin io.Reader, args ...string) {
	t.Helper()
	t.Run("promtool", func(t *testing.T) {
		path, err := exec.LookPath("promtool")
		if err != nil {
			tier.Lacks(t, "promtool, which Debian has in the package prometheus")
		}
		tool := exec.CommandContext(t.Context(), path, args...)
		tool.Stdin = stdin
		if out, err := tool.CombinedOutput(); err != nil {
			t.Errorf("promtool %q: %v\n%s", args, err, out)
		}
	})
}
