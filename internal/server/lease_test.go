package server_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/server"
)

// However a right ends, what is under way neither gets nor gives another value, and ends soon.
func TestRightsEndForRunningRequests(t *testing.T) {
	token := access.NewToken()
	with := func(role access.Role) *access.Policy {
		return &access.Policy{Enforced: true, Grants: access.Grants{{Name: "guest", Role: role, Hash: token.Hash()}}}
	}
	for name, c := range map[string]struct {
		before, after *access.Policy
		status        int
		readsOn       bool
	}{
		"removed":         {with(access.Submit), &access.Policy{Enforced: true}, 401, false},
		"the first token": {&access.Policy{}, &access.Policy{Enforced: true}, 401, false},
		"a lower role":    {with(access.Submit), with(access.Read), 403, true},
	} {
		for _, idle := range []bool{false, true} {
			synctest.Test(t, func(t *testing.T) {
				var policy atomic.Pointer[access.Policy]
				policy.Store(c.before)
				p := servePipes(t, func(conf *server.Config) { conf.Policy = func() access.Policy { return *policy.Load() } })
				defer p.end()
				auth := "Authorization: Bearer " + string(token)
				events := p.events(auth)
				values := p.values(auth)
				values.send("public")
				values.want("1.0")
				slow := p.dial(head("POST", "/v1/values", auth, "Content-Length: 4") + "la")
				synctest.Wait()

				policy.Store(c.after)
				if idle {
					time.Sleep(2 * time.Second)
				} else {
					late := api.AppendValue(nil, valueID(2), []byte("late"))
					fmt.Fprintf(values.conn, "%x\r\n%s\r\n", len(late), late) // at once, since nothing more is read
				}
				values.want(map[int]string{401: "-401", 403: "-403"}[c.status])
				go io.WriteString(slow, "te")
				p.want(slow, c.status, "token")
				if p.log.Height() != 1 {
					t.Errorf("%s: the log has taken a value", name)
				}
				if synctest.Wait(); idle && events.ended.Load() == c.readsOn {
					t.Errorf("%s: the idle stream has ended: %v", name, events.ended.Load())
				}
				if _, err := p.log.Enqueue(time.Now(), batch.Value{ID: valueID(99), Payload: []byte("secret")}); err != nil {
					t.Fatal(err)
				}
				if synctest.Wait(); (events.values.Load() == 2) != c.readsOn {
					t.Errorf("%s: the reader has %d values", name, events.values.Load())
				}
			})
		}
	}
}

// A submission is not watched at first. It still ends within a second, and a body that comes after its header is
// checked however soon that is.
func TestRightsEndForSubmissions(t *testing.T) {
	for _, revokeAfter := range []time.Duration{0, 1500 * time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			var revoked atomic.Bool
			p := servePipes(t, func(c *server.Config) {
				c.Policy = func() access.Policy { return access.Policy{Enforced: revoked.Load()} }
			})
			defer p.end()
			p.log.Hold()
			waiting := p.dial(head("POST", "/v1/values", "Content-Length: 1") + "x")
			late := p.dial(head("POST", "/v1/values", "Content-Length: 1"))
			synctest.Wait()
			time.Sleep(revokeAfter)
			revoked.Store(true)
			began := time.Now()
			go io.WriteString(late, "y")
			p.want(late, 401, "token")
			p.want(waiting, 503, "may still take effect: a token")
			if took := time.Since(began); took > time.Second || p.log.Queued() != 1 {
				t.Errorf("after %s the node has %d values", took, p.log.Queued())
			}
		})
	}
}

// The policy is in a file, so a look at it is a system call.
func TestShortRequestLooksAtThePolicyOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var looks atomic.Int32
		p := servePipes(t, func(c *server.Config) {
			c.Policy = func() access.Policy { looks.Add(1); return access.Policy{} }
		})
		defer p.end()
		if p.want(p.dial(head("POST", "/v1/values", "Content-Length: 1")+"x"), 200, "block"); looks.Load() != 1 {
			t.Errorf("%d looks", looks.Load())
		}
	})
}

// A stream of a browser ends when the user logs out in another tab, or when the session expires.
func TestSessionsEndForRunningRequests(t *testing.T) {
	for _, logout := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			tokens, policy := holders()
			p := servePipes(t, func(conf *server.Config) { conf.Policy = policy })
			defer p.end()
			login := func() string {
				resp, err := http.ReadResponse(bufio.NewReader(p.dial(head("POST", "/v1/session", "Authorization: Bearer "+tokens[access.Read]))), nil)
				if err != nil {
					t.Fatal(err)
				}
				return "Cookie: " + resp.Cookies()[0].Name + "=" + resp.Cookies()[0].Value
			}
			cookie, other := login(), login()
			events := p.events(cookie)
			if logout {
				p.want(p.dial(head("DELETE", "/v1/session", cookie)), 204, "")
				p.want(p.dial(head("GET", "/v1/status", other)), 200, "")
			} else {
				time.Sleep(12 * time.Hour)
			}
			time.Sleep(2 * time.Second)
			if !events.ended.Load() {
				t.Errorf("logout %v: the stream goes on", logout)
			}
			p.want(p.dial(head("GET", "/v1/status", cookie)), 401, "")
		})
	}
}

// reader is what a stream of the log has delivered.
type reader struct {
	values atomic.Int32
	ended  atomic.Bool
}

func (p *piped) events(headers ...string) *reader {
	p.t.Helper()
	resp, err := http.ReadResponse(bufio.NewReader(p.dial(head("GET", "/v1/log/stream", headers...))), nil)
	if err != nil || resp.StatusCode != 200 {
		p.t.Fatal(resp, err)
	}
	r := new(reader)
	go func() {
		defer r.ended.Store(true)
		for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
			if lines.Text() == "event: value" {
				r.values.Add(1)
			}
		}
	}()
	return r
}

// A token in the wrong place of a request comes back in no answer.
func TestAnswersRepeatNoToken(t *testing.T) {
	tokens, policy := holders()
	s, token := serve(t, func(c *server.Config) { c.Policy = policy }), tokens[access.Operate]
	for _, path := range []string{"/" + token, "/v1/log?from=" + token, "/v1/status?" + token, "/v1/status?token=" + token, "/v1/values/" + token + "/x", "/v1/blocks/" + token} {
		w := s.call("GET", path, "", "Authorization", "Bearer "+token, "X-Request-Id", token)
		if w.Code < 400 || strings.Contains(w.Body.String()+w.Header().Get("X-Request-Id"), token[5:25]) {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
	}
}
