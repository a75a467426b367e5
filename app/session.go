package app

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/pace"
	"abad/internal/text"
)

// Session sends a user's commands to hosts. It is safe for concurrent use.
type Session struct {
	key   ed25519.PrivateKey
	hosts []string
	at    atomic.Uint32 // the host in use
	http  *http.Client

	mu      sync.Mutex
	app     string
	cluster string
	last    uint64 // number of the last command
}

// Refused is the application's error, or that of a host which will not change.
type Refused struct {
	Status int // 422 if it is the application's
	Text   string
	Hint   string

	next uint64 // a free number, if the command certainly does not count because of its own
}

func (r *Refused) Error() string { return r.Text }

// NewSession returns a session of the user with this key. It can use any of the hosts.
func NewSession(key ed25519.PrivateKey, hosts ...string) *Session {
	s := &Session{key: key, http: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: maxOfUser}}}
	for _, host := range hosts {
		if host = text.Trim(host); !strings.Contains(host, "://") {
			host = "http://" + host
		}
		s.hosts = append(s.hosts, strings.TrimRight(host, "/"))
	}
	return s
}

// User returns the user's public key in hexadecimal, as [Command].From has it.
func (s *Session) User() string { return hex.EncodeToString(s.key.Public().(ed25519.PublicKey)) }

// Do has the cluster carry out a command. A body that is no []byte becomes JSON. If a host
// does not answer, the session sends the same command to the next one, until ctx ends. The
// command counts once. An error that is no [*Refused] means that it may still be carried
// out.
func (s *Session) Do(ctx context.Context, body any) (done Done, err error) {
	data, raw := body.([]byte)
	if !raw {
		if data, err = json.Marshal(body); err != nil {
			return done, err
		}
	}
	if err := s.prepare(ctx); err != nil {
		return done, err
	}
	for tries := 1; ; tries++ {
		text := Sign(s.key, s.cluster, s.app, s.number(time.Now()), data)
		err = s.call(ctx, http.MethodPost, "/commands", text, &done)
		next := free(err)
		if next > 0 && len(s.hosts) > 1 {
			// The host may lie, and have the command carried out. With another number it would count again. So
			// another host has to say the same; an honest one answers with the result.
			s.at.Add(1)
			err = s.call(ctx, http.MethodPost, "/commands", text, &done)
			next = free(err)
		}
		if tries == maxNumbers || !s.skip(next, time.Now()) {
			return done, err
		}
	}
}

// free returns the number that a host calls free, if it says that a command does not count because of its own; else 0.
func free(err error) uint64 {
	if refused, ok := errors.AsType[*Refused](err); ok {
		return refused.next
	}
	return 0
}

// maxNumbers is how many numbers a command can have, one after the other. The second is free, unless
// another session is faster, or the host lies.
const maxNumbers = 4

// Ask asks a question, like "board?round=3", and reads the answer into v.
func (s *Session) Ask(ctx context.Context, question string, v any) error {
	return s.call(ctx, http.MethodGet, "/ask/"+question, nil, v)
}

// prepare finds out what the session needs to sign commands. The first call asks a host.
func (s *Session) prepare(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cluster != "" {
		return nil
	}
	var status HostStatus
	if err := s.call(ctx, http.MethodGet, "/status", nil, &status); err != nil {
		return err
	}
	// A host that lies here could get the signature on something else.
	_, err := unhex(status.Cluster, len(bft.Hash{}))
	if err = errors.Join(err, checkName(status.App)); err != nil || s.app != "" && s.app != status.App {
		return &Refused{Text: fmt.Sprintf("%s is no host of this application: it has %.40q of cluster %.70q", s.hosts[int(s.at.Load())%len(s.hosts)], status.App, status.Cluster)}
	}
	s.app, s.cluster = status.App, status.Cluster
	return nil
}

// number returns the number of the next command: 64 times the time in milliseconds, and the
// slot. So numbers grow from session to session, and 64 in a row have a slot each.
func (s *Session) number(now time.Time) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := s.last + 1
	s.last = max(next, uint64(now.UnixMilli())*slots+next%slots)
	return s.last
}

// maxAhead is how far a clock can have been ahead. A host that lies about the next free number could
// otherwise lead the user to the last one there is.
const maxAhead = 100 * 365 * 24 * time.Hour

// skip goes on with a number that a host calls free. Some clock was ahead, here or where the user
// has another session.
func (s *Session) skip(next uint64, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next == 0 || next > uint64(now.Add(maxAhead).UnixMilli())*slots {
		return false
	}
	s.last = max(s.last, next-1)
	return true
}

const (
	// turnWait is how long one of several hosts has to answer.
	turnWait = 5 * time.Second
	maxPause = time.Second
)

// call sends a request to one host after the other, until one has an answer.
func (s *Session) call(ctx context.Context, method, path string, body []byte, answer any) error {
	pause, arrived := pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}, false
	for tries := 1; ; tries++ {
		at := s.at.Load()
		err := s.callOne(ctx, method, s.hosts[int(at)%len(s.hosts)]+path, body, answer)
		var refused *Refused
		if errors.As(err, &refused) && arrived { // a command may have counted by now
			s.skip(refused.next, time.Now())
			refused.next = 0
		}
		if err == nil || refused != nil {
			return err
		}
		var failed *net.OpError
		arrived = arrived || !errors.As(err, &failed) || failed.Op != "dial"
		s.at.CompareAndSwap(at, at+1)
		if tries%len(s.hosts) == 0 {
			if ended := pause.Wait(ctx); ended != nil {
				return fmt.Errorf("%w, and last: %w", ended, err)
			}
		}
	}
}

// callOne sends a request to one host. An error other than [*Refused] can pass.
func (s *Session) callOne(ctx context.Context, method, url string, body []byte, answer any) error {
	if len(s.hosts) > 1 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, turnWait)
		defer cancel()
	}
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return &Refused{Text: err.Error()}
	}
	resp, err := s.http.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	if resp.StatusCode == http.StatusOK {
		return json.Unmarshal(data, answer)
	}
	var e refusal
	if json.Unmarshal(data, &e) != nil {
		e.Error = resp.Status
	}
	if resp.StatusCode == http.StatusTooManyRequests || resp.StatusCode >= 500 {
		return fmt.Errorf("%s: %s", url, e.Error)
	}
	return &Refused{Status: resp.StatusCode, Text: e.Error, Hint: e.Hint, next: e.Next}
}
