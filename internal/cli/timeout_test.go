package cli

import (
	"bytes"
	"net"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/urfave/cli/v2"

	"abad/batch"
	"abad/internal/cli/command"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// deaf returns an address that takes connections and never answers.
func deaf(t *testing.T) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	return ln.Addr().String()
}

func runInProcess(t *testing.T, args ...string) (stdout, stderr string, err error) {
	var out, errs bytes.Buffer
	app := NewApp()
	app.Writer, app.ErrWriter = &out, &errs
	err = dispatch(t.Context(), app, append([]string{"abad"}, args...))
	return out.String(), errs.String(), err
}

func TestTimeoutHoldsForEveryCommand(t *testing.T) {
	lines := map[string][]string{
		"submit": {"x", "--sealed x"}, "log": {"", "-f", "--last 1", "--fresh", "--topic t -f"}, "get": {"x", "--topic t"},
		"proof": {"x", "--format tlog x", "--topic t"}, "vote": {"x yes"},
		"decision": {"x", "--prune x"}, "agree": {"x", "x y"}, "attest": {"x", "x y"}, "backup": {filepath.Join(t.TempDir(), "b")}, "status": {"", "--wait 1h"},
	}
	late, address := regexp.MustCompile(`(timed out after|no node answered within) 20ms`), deaf(t)
	for _, command := range NewApp().Commands {
		has := func(name string) bool {
			return slices.ContainsFunc(command.Flags, func(f cli.Flag) bool { return f.Names()[0] == name })
		}
		if has("cluster") && !has("timeout") && command.Name != "verify" { // which asks no node
			t.Errorf("%s has no --timeout", command.Name)
		}
		if !has("api") || command.Name == "follow" {
			continue
		}
		if lines[command.Name] == nil {
			lines[command.Name] = []string{""}
		}
		for _, line := range lines[command.Name] {
			args := append([]string{command.Name, "--timeout", "20ms", "--api", "https://" + address + ",http://" + address}, strings.Fields(line)...)
			if _, _, err := runInProcess(t, args...); err == nil || !late.MatchString(err.Error()) {
				t.Errorf("abad %s %s: %v", command.Name, line, err)
			}
		}
	}
}

func TestCommandsSayWhichAddressTheyUse(t *testing.T) {
	var urls []string
	for _, pruned := range []uint64{2, 0} {
		log := apitest.New()
		for i := range byte(3) {
			if _, err := log.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{i + 1}, Payload: []byte{'a' + i}}); err != nil {
				t.Fatal(err)
			}
		}
		log.Prune(pruned)
		s, err := server.New(server.Config{Node: log})
		if err != nil {
			t.Fatal(err)
		}
		node := httptest.NewServer(s)
		defer node.Close()
		urls = append(urls, node.URL)
	}
	both := strings.Join(urls, ",")
	out, errs, err := runInProcess(t, "log", "--last", "3", "--api", both)
	if err != nil || strings.Count(out, "\n") != 3 || !strings.Contains(errs, "abad: "+urls[0]+": ") || !strings.Contains(errs, "; trying "+urls[1]) {
		t.Errorf("%v\n%s%s", err, out, errs)
	}
	if _, errs, _ := runInProcess(t, "log-level", "--api", both); !strings.Contains(errs, "only the first address, "+urls[0]) {
		t.Error(errs)
	}
	if _, _, err := runInProcess(t, "get", "--fresh", "--api", urls[1], "x"); err == nil || strings.Contains(err.(command.HintedError).Hint, "--fresh") {
		t.Error(err)
	}
}
