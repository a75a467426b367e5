package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"abad/batch"
	"abad/internal/server/apitest"
	"abad/internal/tier"
)

// unreliable passes requests on to a node. It loses the first answer for each path, refuses the second request, and
// ends each stream after one value.
func unreliable(t *testing.T, api string) string {
	target, err := url.Parse(api)
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	requests := map[string]int{}
	passes := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ModifyResponse: func(r *http.Response) error {
			if r.Request.URL.Path != "/v1/log/stream" {
				return nil
			}
			defer r.Body.Close()
			var events bytes.Buffer
			for lines := bufio.NewScanner(r.Body); !strings.Contains(events.String(), "data: ") && lines.Scan(); {
				events.WriteString(lines.Text() + "\n")
			}
			r.Body = io.NopCloser(&events)
			return nil
		},
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		requests[r.URL.Path]++
		n := requests[r.URL.Path]
		mu.Unlock()
		switch n {
		case 1:
			passes.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		case 2:
			http.Error(w, `{"error":"ask again"}`, http.StatusServiceUnavailable)
		default:
			passes.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

const submitPage = "docs/submit.md"

// savePrograms saves the programs of [submitPage] under the names that it gives them, and returns their directory.
func savePrograms(t *testing.T) string {
	names := map[string]string{"python": "client.py", "js": "verify.mjs"}
	dir := t.TempDir()
	for _, m := range fenced.FindAllStringSubmatch(docs(t)[submitPage], -1) {
		if indent, name := m[1], names[m[2]]; name != "" {
			code := strings.ReplaceAll("\n"+m[3], "\n"+indent, "\n")[1:]
			if err := os.WriteFile(filepath.Join(dir, name), []byte(code), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	return dir
}

func needPrograms(t *testing.T, programs ...string) {
	t.Helper()
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			tier.Lacks(t, program)
		}
	}
}

// The page begins on a cluster without tokens. Its programs run on one with TLS and a token, whose first node is down.
func TestSubmitPage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	needPrograms(t, "bash", "curl", "python3", "node", "npm")
	steps, shown := read(docs(t)[submitPage])
	runPage(t, page{
		before: fmt.Sprintf("cp '%s'/* .; abad init --dir plain --nodes 1; start plain/node0; abad status --wait 60s", savePrograms(t)),
		change: []string{
			". operator/env", `stop %1; abad init --dir tls --tls; start tls/node0; first=$!; start tls/node[123]
				ln -s tls/operator .; . operator/env; abad status --cluster tls --wait 60s >ready`,
			"ID=$(python3", "stop $first; ID=$(python3",
		},
	}, steps, shown)
}

// The programs of the page survive lost answers, refusals and broken streams, and stop at errors that are final.
func TestClientsInTheDocs(t *testing.T) {
	tier.Slow(t)
	dir := savePrograms(t)
	command := func(ctx context.Context, api, program string, args ...string) *exec.Cmd {
		cmd := exec.CommandContext(ctx, program, args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "no_proxy=*", "ABAD_API="+api)
		return cmd
	}
	fails := func(t *testing.T, cmd *exec.Cmd, want string) {
		t.Helper()
		if out, err := cmd.CombinedOutput(); err == nil || !bytes.Contains(out, []byte(want)) {
			t.Errorf("%v: %v, want %q in\n%.2000s", cmd.Args, err, want, out)
		}
	}
	submit := func(t *testing.T, cluster *apitest.Cluster, id batch.ValueID, payload string) uint64 {
		t.Helper()
		receipt, err := cluster.Nodes[0].Mempool.Submit(t.Context(), batch.Value{ID: id, Payload: []byte(payload)})
		if err != nil {
			t.Fatal(err)
		}
		return receipt.Block
	}

	t.Run("python", func(t *testing.T) {
		t.Parallel()
		needPrograms(t, "python3")
		cluster := apitest.StartCluster(t, 1, nil)
		api := unreliable(t, cluster.URLs[0])
		if out, err := command(t.Context(), api, "python3", "client.py", "hello").CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		fails(t, command(t.Context(), api, "python3", "client.py", ""), "unprocessable")

		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		follow := command(ctx, api, "python3", "client.py")
		follow.Stderr = t.Output()
		out, err := follow.StdoutPipe()
		if err == nil {
			err = follow.Start()
		}
		if err != nil {
			t.Fatal(err)
		}
		defer func() { stop(); follow.Wait() }()
		lines := bufio.NewScanner(out)
		expect := func(want string) {
			t.Helper()
			if lines.Scan(); lines.Text() != want {
				t.Fatalf("it prints %q, and not %q", lines.Text(), want)
			}
		}
		expect("1.0 b'hello'")
		expect(fmt.Sprintf("%d.0 b'later'", submit(t, cluster, batch.ValueID{1}, "later"))) // and not hello again
	})
}
