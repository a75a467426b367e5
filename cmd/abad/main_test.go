package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"abad/client"
	"abad/internal/freeport"
	"abad/internal/lab"
)

// TestMain makes the test binary behave like the program if its name is abad. Scripts
// and the program itself run it like this.
func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"abad": main})
}

// TestScripts runs the transcripts in testdata/script. They show the output of each
// command, also for wrong input.
func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/script",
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

			"certificate": makeCertificate,
			"token":       setToken,
		},
	})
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
