package cli

import (
	"io"
	"os"
	"runtime"
	"strings"
	"testing"

	"abad/internal/base/system"
)

// On Windows, what needs a node is refused before anything is made, and clients are not.
func TestWindowsIsAClient(t *testing.T) {
	system.OS = "windows"
	defer func() { system.OS = runtime.GOOS }()
	t.Chdir(t.TempDir())
	for refused, lines := range map[bool][]string{
		true: {
			"start", "start --home h", "follow --home h --key cluster.toml", "local", "demo", "play", "generals --real", "bench", "bench attack", "init",
			"card --home h", "found --home h", "join --home h", "adopt --from b --home h", "access --home h", "token new --home h --role read r",
			"tlog card --home h", "member --home h", "member renew --home h", "restore --home h f", "recover --home h", "inspect --home h",
			"doctor --home h", "member list --home h", "identity --home h", "bootstrap --home h", "reopen --home h --after 1:00",
		},
		false: { // they get as far as their wrong arguments
			"version", "generals", "submit", "log x", "status x", "top x", "get", "proof", "verify", "key x", "backup", "vote", "tlog policy",
			"member --api ftp://x", "member list --api ftp://x", "bench --cluster missing", "reopen --cluster missing", "sim explain",
		},
	} {
		for _, line := range lines {
			app := NewApp()
			app.Writer, app.ErrWriter = io.Discard, io.Discard
			err := dispatch(t.Context(), app, strings.Fields("abad "+line))
			if said := err != nil && strings.Contains(err.Error(), "on Windows, abad is only a client"); said != refused {
				t.Errorf("abad %s: %v", line, err)
			}
		}
	}
	if made, err := os.ReadDir("."); len(made) > 0 || err != nil {
		t.Errorf("%v was made: %v", made, err)
	}
}
