package main

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"abad/client"
	"abad/internal/server"
	"abad/internal/server/apitest"
)

// --last finds the newest values, wherever the log begins and however many blocks it has.
func TestLogLast(t *testing.T) {
	log := apitest.New()
	url, stop := apitest.Serve(t, server.Config{Node: log})
	defer stop()
	ask := func(args ...string) (values, errs string) {
		t.Helper()
		var out, err bytes.Buffer
		app := newApp()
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
