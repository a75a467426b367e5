package cli_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"abad/client"
	"abad/internal/base/freeport"
	abadcli "abad/internal/cli"
	"abad/internal/cli/connect"
	"abad/internal/lab"
	"abad/internal/testing/certtest"
	"abad/internal/testing/tier"
	"abad/seal"
)

// TestMain makes the test binary behave like the program if its name is abad. Scripts
// and the program itself run it like this.
func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"abad": abadcli.Main})
}

// TestScripts runs the transcripts in testdata/script. They show the output of each
// command, also for wrong input.
func TestScripts(t *testing.T) {
	scripts := scriptsIn("testdata/script")
	setup := scripts.Setup
	scripts.Setup = func(env *testscript.Env) error {
		if t := env.T().(testing.TB); !slices.Contains(quickScripts, filepath.Base(t.Name())) {
			tier.Slow(t)
		}
		return setup(env)
	}
	testscript.Run(t, scripts)
}

// quickScripts start at most one node.
var quickScripts = strings.Fields("completion deprecated generals help member newer sim single start usage")

func scriptsIn(dir string) testscript.Params {
	return testscript.Params{
		Dir:                 dir,
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Setup: func(env *testscript.Env) error {
			releases, err := filepath.Abs("../../testdata/releases") // what earlier ones have written
			env.Setenv("RELEASES", releases)
			return err
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":   exits,
			"ports":   reservePorts,
			"listens": listens,
			"submit":  submitByTurns,
			"occupy":  occupy,
			"proxy":   startProxy,
			"bytes":   makeBytes,
			"replace": replace,
			"probes":  probes,
			"seal":    sealText,

			"certificate": makeCertificate,
			"token":       setToken,
			"eventually":  eventually,
			"equivocate":  equivocate,
		},
	}
}

// exits CODE PROGRAM ARGS... runs a program that must end with this exit code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM ARGS...")
	}
	code := 0
	err := ts.Exec(args[1], args[2:]...)
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		code = exit.ExitCode()
	} else if err != nil {
		ts.Fatalf("%v", err)
	}
	if strconv.Itoa(code) != args[0] {
		ts.Fatalf("exit code %d, not %s", code, args[0])
	}
}

// eventually COMMAND runs a command of the shell until it succeeds.
func eventually(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: eventually COMMAND")
	}
	ts.Check(ts.Exec("bash", "-c", `until bash -o pipefail -c "$0" >.out 2>&1; do ((SECONDS < 180)) || { cat .out; tail -n 20 *.log; exit 1; }; sleep 0.1; done; cat .out`, args[0]))
}

// ports N reserves free ports for N nodes. It sets PORT and APIPORT to the first ones,
// and API0, API1 and so on to the URLs.
func reservePorts(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: ports N")
	}
	n, err := strconv.Atoi(args[0])
	ts.Check(err)
	p, err := lab.FreePorts(n)
	ts.Check(err)
	ts.Defer(func() { freeport.Release(p.Peer) })
	ts.Setenv("PORT", strconv.Itoa(p.Peer))
	ts.Setenv("APIPORT", strconv.Itoa(p.API))
	for i := range n {
		ts.Setenv(fmt.Sprintf("API%d", i), "http://"+freeport.Addr(p.API+i))
	}
}

// listens URL waits until a program in the background accepts connections. The next
// command may not wait long enough.
func listens(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: listens URL")
	}
	address := strings.TrimPrefix(args[0], "http://")
	var err error
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		var conn net.Conn
		if conn, err = net.Dial("tcp", address); err == nil {
			conn.Close()
			return
		}
	}
	ts.Fatalf("nothing listens at %s: %v", args[0], err)
}

// submit N URL... submits N values one after the other. The nodes take turns.
func submitByTurns(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: submit N URL...")
	}
	n, err := strconv.Atoi(args[0])
	ts.Check(err)
	var nodes []*client.Client
	for _, url := range args[1:] {
		node, err := client.New(client.Config{URL: url})
		ts.Check(err)
		defer node.Close()
		nodes = append(nodes, node)
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for i := range n {
		_, err := nodes[i%len(nodes)].Submit(ctx, fmt.Append(nil, "value ", i))
		ts.Check(err)
	}
}

// occupy udp|tcp PORT uses a port until the script ends.
func occupy(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: occupy udp|tcp PORT")
	}
	address := net.JoinHostPort("127.0.0.1", args[1])
	if args[0] == "udp" {
		conn, err := net.ListenPacket("udp", address)
		ts.Check(err)
		ts.Defer(func() { conn.Close() })
		return
	}
	listener, err := net.Listen("tcp", address)
	ts.Check(err)
	ts.Defer(func() { listener.Close() })
}

// proxy STATUS starts an HTTP proxy that answers every request with this status, and sets PROXY to its URL.
func startProxy(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: proxy STATUS")
	}
	status, err := strconv.Atoi(args[0])
	ts.Check(err)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		fmt.Fprint(w, "<html>ask your administrator</html>")
	}))
	ts.Defer(server.Close)
	ts.Setenv("PROXY", server.URL)
}

// certificate FILE DURATION writes FILE.crt and FILE.key for 127.0.0.1, which are valid
// for this time.
func makeCertificate(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: certificate FILE DURATION")
	}
	d, err := time.ParseDuration(args[1])
	ts.Check(err)
	path := ts.MkAbs(args[0])
	ts.Check(certtest.Write(filepath.Dir(path), filepath.Base(path), time.Now().Add(d)))
}

// token NAME FILE sets an environment variable to the token in a file.
func setToken(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: token NAME FILE")
	}
	ts.Setenv(args[0], strings.TrimSpace(ts.ReadFile(args[1])))
}

// bytes COUNT FILE writes a file with this many bytes.
func makeBytes(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: bytes COUNT FILE")
	}
	count, err := strconv.Atoi(args[0])
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), bytes.Repeat([]byte{'x'}, count), 0o644))
}

// seal ROSTER TEXT FILE writes a value that is sealed to the key in a cluster.toml.
func sealText(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 3 {
		ts.Fatalf("usage: seal ROSTER TEXT FILE")
	}
	key, err := connect.PublicKey(ts.MkAbs(args[0]))
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs(args[2]), seal.New(key, client.NewID(), []byte(args[1])), 0o644))
}

// replace OLD NEW FILE replaces text in a file, which must contain OLD.
func replace(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 3 {
		ts.Fatalf("usage: replace OLD NEW FILE")
	}
	text := ts.ReadFile(args[2])
	if !strings.Contains(text, args[0]) {
		ts.Fatalf("%q is not in %s", args[0], args[2])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[2]), []byte(strings.Replace(text, args[0], args[1], 1)), 0o644))
}

// probe matches a health check in a Dockerfile, a compose file or a Helm chart.
var probe = regexp.MustCompile(`(?:HEALTHCHECK .* CMD \[|test: \[CMD, |exec: \{command: \[)([^\]]+)\]`)

// probes runs the health checks of all files in deploy. They get the home from
// ABAD_HOME.
func probes(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 0 {
		ts.Fatalf("usage: probes")
	}
	for file, want := range map[string]int{
		"../../Dockerfile": 1, "../../deploy/compose.yaml": 1, "../../deploy/abad/templates/_statefulset.tpl": 3,
	} {
		text, err := os.ReadFile(file)
		ts.Check(err)
		found := probe.FindAllStringSubmatch(string(text), -1)
		if len(found) != want {
			ts.Fatalf("%s has %d probes, not %d", file, len(found), want)
		}
		for _, f := range found {
			command := strings.Split(strings.ReplaceAll(f[1], `"`, ""), ", ")
			if err := ts.Exec(strings.TrimPrefix(command[0], "/"), command[1:]...); err != nil {
				ts.Fatalf("%s: %v: %v", file, command, err)
			}
		}
	}
}
