//go:build unix

package cli_test

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A client with more connections than the node may open files does not take those that the
// store needs, nor keep others out.
func TestFewOpenFiles(t *testing.T) {
	d := startDaemon(t, "sh", "-c", `ulimit -n 256 && exec "$0" "$@"`)
	for range 300 {
		conn, err := net.Dial("tcp", strings.TrimPrefix(d.api, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
	}
	abad(t, "health", "--home", d.home)
	value := filepath.Join(t.TempDir(), "value") // so large that the store gives it a file
	if err := os.WriteFile(value, make([]byte, 500_000), 0o600); err != nil {
		t.Fatal(err)
	}
	abad(t, "submit", "--api", d.api, "--file", value)
}
