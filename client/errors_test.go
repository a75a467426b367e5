package client

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"syscall"
	"testing"
)

func TestMayBeStale(t *testing.T) {
	unready, missing, failed := notReady("it has no quorum"), &Error{Status: http.StatusNotFound}, &Error{Status: http.StatusBadGateway}
	for name, c := range map[string]struct {
		needs         need
		doubt, answer error // why the node is not fit, and its error
		stale         bool
	}{
		"the end of the log, from a fit node":       {latest, nil, nil, false},
		"the end of the log, from an unready node":  {latest, unready, nil, true},
		"a block never changes":                     {lasting, unready, nil, false},
		"a 404 from a fit node":                     {lasting, nil, missing, false},
		"a 404 for a block that may exist by now":   {lasting, unready, missing, true},
		"a 404 for a write, which is no read":       {writing, unready, missing, false},
		"a failure is no answer":                    {latest, unready, failed, false},
		"a status that admits the trouble":          {itself, unready, nil, false},
		"a status of a node that may be cut off":    {itself, errUnconfirmed, nil, true},
		"a block that arrives while a reader waits": {news, unready, nil, false},
	} {
		if got := mayBeStale(c.needs, c.doubt, c.answer); got != c.stale {
			t.Errorf("%s: stale is %v", name, got)
		}
	}
}

// Trouble on this machine is not taken for a node that is down.
func TestHintNamesTheSide(t *testing.T) {
	c, err := New(Config{URL: "http://node.example:7500"})
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		cause error
		want  string
	}{
		{syscall.ECONNREFUSED, "is the node running"},
		{syscall.EMFILE, "this process has reached its limit of open files"},
		{syscall.ENETUNREACH, "no route from this machine"},
		{syscall.EHOSTUNREACH, "no route from this machine"},
		{syscall.EADDRNOTAVAIL, "this machine has no port"},
		{syscall.EPERM, "this machine blocks the connection"},
		{&net.DNSError{Name: "node.example", IsNotFound: true}, "cannot resolve the host name node.example"},
		{&net.DNSError{Name: "node.example", IsTimeout: true}, "cannot resolve host names"},
	} {
		err := c.connectionError(t.Context(), &url.Error{Op: "Get", Err: &net.OpError{Op: "dial", Err: test.cause}})
		if hint := Hint(err); !errors.Is(err, ErrUnreachable) || !strings.Contains(hint, test.want) {
			t.Errorf("%v: the hint is %q", err, hint)
		}
	}
}

// full is a disk without room.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, fmt.Errorf("write backup: %w", syscall.ENOSPC) }

func TestBackupToAFullDisk(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "a store") }))
	defer node.Close()
	c, err := New(Config{URL: node.URL})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := c.Backup(t.Context(), full{}); !errors.Is(err, syscall.ENOSPC) || errors.Is(err, ErrUnreachable) {
		t.Errorf("the error is: %v", err)
	}
}

// What people write around an address is named, and is not called a node that is down or old.
func TestMisspeltAddress(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(http.StatusNotFound)
		fmt.Fprintf(w, `{"error":"nothing is at \"%s\""}`, r.URL.Path)
	}))
	defer node.Close()
	for address, want := range map[string]string{
		strings.Replace(node.URL, "http:", "https:", 1): "write http://",
		node.URL + "/v1": "without /v1",
		node.URL:         "newer release",
	} {
		c, err := New(Config{URL: address})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if _, err := c.Status(t.Context()); !strings.Contains(Hint(err), want) {
			t.Errorf("%s: %v (%s)", address, err, Hint(err))
		}
	}
}
