package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/cli/command"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// askLog runs abad log, and returns the values that it prints, or its error, and what it says besides.
func askLog(url string, args ...string) (values, errs string) {
	var out, err bytes.Buffer
	app := NewApp()
	app.Writer, app.ErrWriter = &out, &err
	if err := dispatch(context.Background(), app, append([]string{"abad", "log", "--api", url}, args...)); err != nil {
		return err.Error(), ""
	}
	for line := range strings.Lines(out.String()) {
		fields := strings.Fields(line)
		values += fields[len(fields)-1] + " "
	}
	return values, err.String()
}

// --last finds the newest values, wherever the log begins and however many blocks it has.
func TestLogLast(t *testing.T) {
	log := apitest.New()
	url, stop := apitest.Serve(t, server.Config{Node: log})
	defer stop()
	ask := func(args ...string) (values, errs string) { return askLog(url, args...) }
	if values, errs := ask("--last", "3"); values != "" || !strings.Contains(errs, "no values yet") {
		t.Errorf("an empty log has %q, and says %q", values, errs)
	}
	node, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	for i := range 40 {
		if _, err := node.Submit(t.Context(), fmt.Append(nil, i)); err != nil {
			t.Fatal(err)
		}
	}
	for _, test := range []struct{ args, want string }{
		{"--last 1", "39 "},
		{"--last 3", "37 38 39 "},
		{"--last 3 --follow --limit 3", "37 38 39 "},
		{"--last 3 --follow --limit 2", "37 38 "},
		{"--last 3 --limit 2", "--last sets both the start and the number of values, so it cannot be combined with --from or --limit"},
		{"--last 0", "--last: 0 is not a positive integer"},
	} {
		if got, _ := ask(strings.Fields(test.args)...); got != test.want {
			t.Errorf("%s: %q, not %q", test.args, got, test.want)
		}
	}
	all, _ := ask()
	if got, _ := ask("--last", "1000"); got != all || strings.Count(all, " ") != 40 {
		t.Errorf("the last 1000 of %q are %q", all, got)
	}
	log.Prune(log.Height() - 2)
	if got, errs := ask("--last", "1000"); got != "38 39 " || !strings.Contains(errs, "this node has 2 values: those before block ") {
		t.Errorf("a pruned log has %q, and says %q", got, errs)
	}
}

// A busy node can prune between any two requests. --last prints what is left, and says that it is less.
func TestLogLastWhileTheNodePrunes(t *testing.T) {
	for _, test := range []struct {
		follow bool
		during string // the requests whose URL has this
	}{{false, "/v1"}, {true, "/v1"}, {false, "limit="}, {true, "/stream"}} {
		log := apitest.New()
		for i := range 300 {
			if _, err := log.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{byte(i), byte(i >> 8), 1}, Payload: fmt.Append(nil, i+1)}); err != nil {
				t.Fatal(err)
			}
		}
		serve := func() *url.URL {
			address, _ := apitest.Serve(t, server.Config{Node: log})
			return &url.URL{Scheme: "http", Host: strings.TrimPrefix(address, "http://")}
		}
		calm, pruning := serve(), serve() // two, since a server's cache keeps pruned blocks
		var pruned atomic.Uint64
		proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
			target := calm
			if strings.Contains(r.In.RequestURI, test.during) {
				log.Prune(pruned.Add(3))
				target = pruning
			}
			r.SetURL(target)
			if r.In.URL.Path == "/v1/log" && !r.In.URL.Query().Has("limit") {
				r.Out.URL.RawQuery += "&limit=100" // values that fit into one page are not read again
			}
		}})
		defer proxy.Close()
		args := []string{"--last", "1000"}
		if test.follow {
			args = append(args, "--follow", "--limit", "100")
		}
		got, errs := askLog(proxy.URL, args...)
		first, err := strconv.Atoi(strings.Fields(got + " none")[0])
		if err != nil || first > 2*int(pruned.Load()) {
			t.Fatalf("%+v: with %d blocks pruned, it prints %q", test, pruned.Load(), got)
		}
		last, want := 300, ""
		if test.follow {
			last = first + 99
		}
		for i := first; i <= last; i++ {
			want += fmt.Sprint(i, " ")
		}
		if got != want || !strings.HasSuffix(errs, fmt.Sprintf("starting at block %d\n", first)) {
			t.Errorf("%+v: prints %q, and says %q", test, got, errs)
		}
	}
}

// A hint names the options of the command line, and not the parameters of the API.
func TestLogOfAPrunedNode(t *testing.T) {
	log := apitest.New()
	for i := range 5 {
		if _, err := log.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{byte(i), 1}, Payload: fmt.Append(nil, i+1)}); err != nil {
			t.Fatal(err)
		}
	}
	log.Prune(3)
	address, _ := apitest.Serve(t, server.Config{Node: log})
	err := dispatch(t.Context(), NewApp(), []string{"abad", "log", "--api", address})
	if hinted, _ := errors.AsType[command.HintedError](err); !strings.Contains(hinted.Hint, "abad log --from 4,") {
		t.Errorf("%v, with the hint %q", err, hinted.Hint)
	}
	if got, errs := askLog(address, "--from", "4"); got != "4 5 " {
		t.Errorf("with --from 4 it prints %q, and says %q", got, errs)
	}
}
