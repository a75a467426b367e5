package cli

import (
	"errors"
	"io"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/urfave/cli/v2"

	"abad/internal/base/access"
	"abad/internal/cli/command"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
)

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

// A command whose results are lost fails, and makes no change that needs them.
func TestFailedOutput(t *testing.T) {
	homes, err := home.Create(home.CreateOptions{Dir: t.TempDir(), Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	node := httptest.NewServer(hostileNode(home.Identify(homes[0]).Cluster, new(atomic.Bool)))
	defer node.Close()
	t.Setenv("ABAD_API", node.URL)
	t.Setenv("ABAD_HOME", homes[0])
	for _, line := range []string{"version", "help log", "completion bash", "member", "member renew", "token new --role read a", "log-level", "decisions", "sim --seeds 1"} {
		app := NewApp()
		app.Writer, app.ErrWriter = fullDisk{}, io.Discard
		if err := dispatch(t.Context(), app, append([]string{"abad"}, strings.Fields(line)...)); !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("abad %s: %v", line, err)
		}
	}
	for _, name := range []string{home.TokensFile, home.ChangeFile} {
		if _, err := os.Stat(filepath.Join(homes[0], name)); err == nil {
			t.Errorf("there is a %s", name)
		}
	}
}

func TestFailedResultsKeepTheOldFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "results")
	for _, failure := range []error{nil, io.ErrShortWrite} {
		err := command.ToFile(file, func(w io.Writer) error {
			_, err := io.WriteString(w, map[bool]string{true: "whole", false: "half"}[failure == nil])
			return errors.Join(err, failure)
		})
		if data, _ := os.ReadFile(file); string(data) != "whole" || (err == nil) != (failure == nil) {
			t.Errorf("%q, %v", data, err)
		}
	}
}

// No command repeats a secret, in whichever flag, variable or argument it stands.
func TestNoSecretIsRepeated(t *testing.T) {
	tier.Slow(t)
	token := string(access.NewToken())
	t.Chdir(t.TempDir())
	var try func(names []string, commands []*cli.Command)
	try = func(names []string, commands []*cli.Command) {
		for _, c := range commands {
			names := append(names[:len(names):len(names)], c.Name)
			if c.Name == "help" {
				continue // it would end the process
			}
			try(names, c.Subcommands)
			for secret, given := range map[string]string{token[5:]: token, "hunter2": "https://me:hunter2,x@127.0.0.1:1"} {
				for _, name := range []string{"ABAD_TOKEN", "ABAD_API", "ABAD_HOME", "ABAD_KEY", "ABAD_CA"} {
					t.Setenv(name, given)
				}
				lines := [][]string{{"--help"}, {"--" + given}}
				if slices.Contains([]string{"token", "status", "log", "doctor"}, names[0]) {
					lines = append(lines, nil, []string{given}, []string{"--role", given, "x"}, []string{"--from", given}, []string{"--cluster", given}) // these run, and end at once
				}
				for _, line := range lines {
					if said := speak(t, append(names, line...)...); strings.Contains(said, secret) {
						t.Errorf("abad %s %s: %s", names, line, said)
					}
				}
			}
		}
	}
	try(nil, NewApp().Commands)
}
