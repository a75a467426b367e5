package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/server/read"
)

// timed counts the deadlines that it gets.
type timed struct {
	http.ResponseWriter
	deadlines int
}

func (w *timed) SetReadDeadline(time.Time) error { w.deadlines++; return nil }

// A goroutine that outlives its handler does not reach the connection.
func TestLateDeadline(t *testing.T) {
	s, err := New(Config{Follower: struct{ read.Source }{}})
	if err != nil {
		t.Fatal(err)
	}
	var kept *httpio.Reply
	w := &timed{ResponseWriter: httptest.NewRecorder()}
	s.router = http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
		kept, w.deadlines = out.(*httpio.Reply), 0 // the body has got one
		kept.SetReadDeadline(time.Now())
	})
	s.ServeHTTP(w, httptest.NewRequest("POST", "http://localhost/", strings.NewReader("unread")))
	if kept.SetReadDeadline(time.Now()); w.deadlines != 1 {
		t.Errorf("%d deadlines", w.deadlines)
	}
}

// The store lets a member's tokens take turns only if it can tell the member in the name of a client.
func TestTheStoreKnowsTheMarkOfTokens(t *testing.T) {
	if httpio.TokenMark != logstore.GroupMark {
		t.Errorf("tokens have the mark %q, and the store looks for %q", httpio.TokenMark, logstore.GroupMark)
	}
}
