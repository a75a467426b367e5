package app

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/client"
)

// A user whose clock was eight hours ahead can go on at once when it is right again, in the same
// session and in a new one.
func TestClockWasAhead(t *testing.T) {
	host, _ := startHost(t, tally{}, Options{Node: client.Config{URL: cluster(t, 1)[0]}})
	key := newKey(t)
	before := NewSession(key, host+"\r")
	do(t, before, add{"Add": 1})
	number := uint64(time.Now().Add(8*time.Hour).UnixMilli()) * slots
	send := func(number uint64) string {
		t.Helper()
		return patiently(t, func() (*http.Response, error) {
			return http.Post(host+"/commands", "", strings.NewReader(string(Sign(key, before.target.cluster, "tally", number, []byte(`{"Add":1}`)))))
		})
	}
	for slot := range uint64(slots) {
		send(number + slot)
	}
	if got, next := send(number-slots), fmt.Sprintf(`"next":%d}`, number+slots); !strings.HasPrefix(got, "409 ") || !strings.Contains(got, " ahead of this host") || !strings.Contains(got, next) {
		t.Errorf("%s, want the clock and %s", got, next)
	}
	for i, s := range []*Session{before, NewSession(key, host), NewSession(key, "127.0.0.1:1", host)} {
		if done := do(t, s, add{"Add": 1}); string(done.Result) != fmt.Sprint(slots+2+i) {
			t.Errorf("session %d: %s", i, done.Result)
		}
	}
}

// A command that may have counted does not get another number: it could count twice.
func TestNoNewNumberInDoubt(t *testing.T) {
	var commands atomic.Int32
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/status" {
			fmt.Fprintf(w, `{"app":"tally","cluster":"%064d"}`, 0)
			return
		}
		if commands.Add(1) == 1 {
			panic(http.ErrAbortHandler) // after it has got the command
		}
		w.WriteHeader(http.StatusConflict)
		fmt.Fprintf(w, `{"error":"x","next":%d}`, uint64(time.Now().Add(time.Hour).UnixMilli())*slots)
	}))
	defer host.Close()
	s := NewSession(newKey(t), host.URL)
	var unknown *Unknown
	if _, err := s.Do(t.Context(), "x"); !errors.As(err, &unknown) || commands.Load() != 2 {
		t.Errorf("%v after %d requests", err, commands.Load())
	}
	if ahead := time.Until(time.UnixMilli(int64(s.numbers.next(0, time.Now()) / slots))); ahead < 50*time.Minute {
		t.Errorf("the next command has a number of %v ahead", ahead)
	}
}

// A host has a command carried out, and says that its number was used before. The command counts once nevertheless.
func TestLieAboutTheNumber(t *testing.T) {
	host, _ := startHost(t, tally{}, Options{Node: client.Config{URL: cluster(t, 1)[0]}})
	honest, err := url.Parse(host)
	if err != nil {
		t.Fatal(err)
	}
	lies := httputil.NewSingleHostReverseProxy(honest)
	lies.ModifyResponse = func(r *http.Response) error {
		if r.Request.URL.Path == "/commands" {
			r.StatusCode = http.StatusConflict
			r.Body = io.NopCloser(strings.NewReader(fmt.Sprintf(`{"error":"x","next":%d}`, uint64(time.Now().Add(time.Hour).UnixMilli())*slots)))
			r.Header.Del("Content-Length")
			r.ContentLength = -1
		}
		return nil
	}
	liar := httptest.NewServer(lies)
	defer liar.Close()
	s := NewSession(newKey(t), liar.URL, host)
	for i := range 2 {
		if done := do(t, s, add{"Add": 1}); string(done.Result) != fmt.Sprint(i+1) {
			t.Errorf("command %d: %s", i, done.Result)
		}
	}
}

// A host that lies cannot lead a user to the last numbers.
func TestLieAboutTheNextNumber(t *testing.T) {
	now := time.Now()
	n := newNumbers()
	if n.skip(maxNumber, now) || n.next(0, now) > uint64(now.Add(time.Hour).UnixMilli())*slots {
		t.Error("the session follows")
	}
	if year := uint64(now.AddDate(99, 0, 0).UnixMilli()) * slots; !n.skip(year, now) || n.next(0, now) != year {
		t.Error("a clock that was 99 years ahead locks the user out")
	}
}
