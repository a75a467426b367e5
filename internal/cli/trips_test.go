package cli

import (
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"abad/internal/testing/apitest"
)

// Over TLS, a connection costs a distant client two round trips, and a request one.
func TestRoundTrips(t *testing.T) {
	node, key := apitest.StartCluster(t, 1, nil).URLs[0], filepath.Join(t.TempDir(), "key")
	run := func(args ...string) {
		t.Helper()
		app := NewApp()
		app.Writer, app.ErrWriter = io.Discard, io.Discard
		if err := dispatch(t.Context(), app, append([]string{"abad"}, args...)); err != nil {
			t.Fatalf("%s: %v", args, err)
		}
	}
	run("topic", "keygen", key)
	for _, test := range []struct {
		args    string
		several bool
		want    string
	}{
		{"submit x", false, "connect status values"},
		{"submit --id known x", false, "connect status values"},
		{"log --fresh --last 1", false, "connect status log?fresh"},
		{"log --last 1", false, "connect status log"},
		{"submit --topic t --sign KEY x", false, "connect status topics"},
		{"get --topic t", false, "connect status topics/*"},
		{"get --fresh --topic t", false, "connect status topics/*?fresh"},
		{"log --last 1", false, "connect status log topic-receipts"}, // it is an entry, which may have been refused
		{"submit x", true, "connect status values"},
		{"submit --token any x", true, "connect status values values"}, // the first finds out the token's role
		{"submit --topic t --sign KEY x", true, "connect status topics"},
	} {
		apitest.Costs(t, test, test.want, func() string {
			tap := apitest.NewTap(t, node, nil)
			urls := tap.URL
			if test.several {
				urls += "," + apitest.NewTap(t, node, nil).URL
			}
			args := strings.Fields(test.args)
			for i := range args {
				args[i] = strings.Replace(args[i], "KEY", key, 1)
			}
			run(append([]string{args[0], "--api", urls}, args[1:]...)...)
			return tap.Take()
		})
	}

	// Neither request of abad get is answered before the other has come.
	var mu sync.Mutex
	requests, both := 0, make(chan struct{})
	tap := apitest.NewTap(t, node, func(r *http.Request) {
		mu.Lock()
		if requests++; requests == 2 {
			close(both)
		}
		mu.Unlock()
		select {
		case <-both:
		case <-r.Context().Done():
		}
	})
	run("get", "--api", tap.URL, "--timeout", "30s", "known")
	if seen := tap.Take(); len(strings.Fields(seen)) != 4 {
		t.Errorf("abad get takes %q, and not two connections with a request each", seen)
	}
}
