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
	"abad/internal/node"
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

// saveClient saves the program of "Write a client" in this language, beside the package abad-proof.
func saveClient(t *testing.T, language, name string) string {
	_, section, _ := strings.Cut(docs(t)["docs/api.md"], "## Write a client\n")
	_, code, _ := strings.Cut(section, "```"+language+"\n")
	code, _, _ = strings.Cut(code, "```")
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(filepath.Dir(file), "node_modules", "abad-proof"), os.DirFS("../../js")); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestClientsInTheDocs(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ language, program, file, hello, later string }{
		{"python", "python3", "client.py", "1.0 b'hello'", "%d.0 b'later'"},
		{"js", "node", "client.mjs", `1.0 "hello"`, `%d.0 "later"`},
	} {
		t.Run(c.language, func(t *testing.T) {
			t.Parallel()
			if _, err := exec.LookPath(c.program); err != nil {
				tier.Lacks(t, c.program)
			}
			var key string
			cluster := apitest.StartClusterWith(t, 1, func(conf *node.Config) { key = conf.CoinKey.Group().PublicKey().String() }, nil)
			file := saveClient(t, c.language, c.file)
			command := func(ctx context.Context, api, value string) *exec.Cmd {
				cmd := exec.CommandContext(ctx, c.program, file, api, value, key)
				cmd.Env = append(os.Environ(), "no_proxy=*")
				return cmd
			}
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			cmd := command(ctx, unreliable(t, cluster.URLs[0]), "hello")
			cmd.Stderr = t.Output()
			out, err := cmd.StdoutPipe()
			if err == nil {
				err = cmd.Start()
			}
			if err != nil {
				t.Fatal(err)
			}
			defer func() { stop(); cmd.Wait() }()
			lines := bufio.NewScanner(out)
			expect := func(want string) {
				t.Helper()
				if lines.Scan(); lines.Text() != want {
					t.Fatalf("it prints %q, and not %q", lines.Text(), want)
				}
			}
			expect("submitted to block 1")
			expect(c.hello)
			receipt, err := cluster.Nodes[0].Submit(ctx, batch.Value{ID: batch.ValueID{1}, Payload: []byte("later")})
			if err != nil {
				t.Fatal(err)
			}
			expect(fmt.Sprintf(c.later, receipt.Block)) // and not hello again

			if out, err := command(ctx, cluster.URLs[0], "").CombinedOutput(); err == nil || !bytes.Contains(out, []byte("empty")) {
				t.Errorf("an empty value: %v\n%s", err, out)
			}
			if c.language == "js" {
				other := apitest.StartCluster(t, 1, nil)
				if out, err := command(ctx, other.URLs[0], "hello").CombinedOutput(); err == nil || !bytes.Contains(out, []byte("step key: it is signed by another key")) {
					t.Errorf("another cluster: %v\n%.2000s", err, out)
				}
			}
		})
	}
}
