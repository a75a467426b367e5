package docs_test

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	abadcli "abad/internal/cli"
	"abad/internal/lab"
	"abad/net/nettest"
)

// TestMain makes the test binary the abad that the pages' commands run.
func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"abad": abadcli.Main})
}

// reserve reserves ports for n nodes until the test ends.
func reserve(t *testing.T, n int) lab.Ports {
	t.Helper()
	first := nettest.FreePorts(t, 2*n)
	return lab.Ports{Peer: first, API: first + n}
}
