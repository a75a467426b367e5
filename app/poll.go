package app

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// panel is the hosts of a session. Each is one voice.
type panel struct {
	http *http.Client

	mu     sync.Mutex
	order  []string             // who is asked first: those that have last agreed, and not those that were outvoted
	silent map[string]time.Time // until when nobody waits for a second opinion of a host
}

func newPanel(hosts []string) *panel {
	p := &panel{
		http:   &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: slots, MaxResponseHeaderBytes: maxHeader}, CheckRedirect: sameMachine},
		silent: map[string]time.Time{},
	}
	for _, host := range hosts {
		if host = hostURL(host); !slices.Contains(p.order, host) {
			p.order = append(p.order, host)
		}
	}
	return p
}

func hostURL(typed string) string {
	if typed = text.Trim(typed); !strings.Contains(typed, "://") {
		typed = "http://" + typed
	}
	return strings.TrimRight(typed, "/")
}

// sameMachine lets a proxy send its users on to https, and keeps a host from sending them to others.
func sameMachine(to *http.Request, before []*http.Request) error {
	from := before[0].URL
	if len(before) > 3 || to.URL.Hostname() != from.Hostname() || to.URL.Port() != from.Port() && to.URL.Scheme != "https" {
		return errors.New("the host redirects to another address; use that address if you trust it")
	}
	return nil
}

func (p *panel) hosts() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.order)
}

// rank sorts the hosts by a number for each.
func (p *panel) rank(of map[string]int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	slices.SortStableFunc(p.order, func(a, b string) int { return cmp.Compare(of[a], of[b]) })
}

// request is what hosts are asked.
type request struct {
	method, path string
	body         []byte
	user         string // for userHeader
	most         int    // bytes of an answer
	// meaning returns what is equal in answers that agree. After an error the host is asked again.
	meaning func(*voice) (string, error)
	needed  int  // so many have to agree
	lenient bool // one will do if the others do not answer, since there are too few to outvote anybody
	round   int  // how often they were asked before
}

// turn grows where the others are needed, so that slow ones get through in the end.
func (r request) turn() time.Duration {
	if r.lenient {
		return turnWait
	}
	return turnWait * time.Duration(r.round+1)
}

// voice is the answer of one host.
type voice struct {
	host    string
	status  int
	body    []byte  // if the status is 200
	refusal refusal // otherwise
	meaning string
}

// hearing is what hosts have said.
type hearing struct {
	voices  []voice // in the order of the panel
	agreed  []voice // nil unless enough say the same
	all     bool    // have answered
	reached int     // hosts that the request may have reached
	doubt   bool    // it may have reached one that gave no answer
	last    error   // why a host gave no answer
}

const (
	// hedgeAfter is how long hosts have before one more is asked.
	hedgeAfter = time.Second
	silentFor  = 30 * time.Second // see turnWait
	// attemptWait is longer than a host waits for a command.
	attemptWait = commandWait + 10*time.Second
	maxPause    = time.Second
	maxHeader   = 16 << 10
)

// turnWait is how long the other hosts have, once as many have answered as would do if they agreed. Where one
// will do, nobody waits for a host that has missed it during silentFor. Tests change it.
var turnWait = 5 * time.Second

// report is an answer of a host, or why there was none this time.
type report struct {
	voice
	err error
}

// poll asks as many hosts as have to agree, and more when one fails, differs or is slow. It returns when enough
// agree, or all have answered, or the others have had their turn. The error is that of ctx.
func (p *panel) poll(ctx context.Context, r request) (h hearing, err error) {
	c := count{request: r, panel: p, order: p.hosts(), said: map[string]voice{}, failed: map[string]error{}, reached: map[string]bool{}}
	asking, stop := context.WithCancel(ctx)
	reports := make(chan report)
	var askers sync.WaitGroup
	hedge := time.NewTicker(hedgeAfter)
	defer hedge.Stop()
	var enough <-chan time.Time
	for asked, late, over := 0, 0, false; !over && !c.settled(); {
		for ; asked < min(len(c.order), r.needed+late+len(c.failed)+len(c.said)-len(c.leading())); asked++ {
			host := c.order[asked]
			askers.Go(func() { p.insist(asking, host, r, reports) })
		}
		select {
		case got := <-reports:
			if c.note(got); enough == nil && c.begun() {
				enough = time.After(r.turn())
			}
		case <-hedge.C:
			late++
		case <-enough:
			over = true
			c.giveUp()
		case <-ctx.Done():
			over, err = true, ctx.Err()
		}
	}
	h = c.hearing()
	stop()
	go func() { askers.Wait(); close(reports) }()
	for got := range reports { // what was under way may have arrived
		c.reached[got.host] = c.reached[got.host] || !unreachable(got.err)
	}
	for _, host := range c.order {
		if c.reached[host] {
			h.reached++
		}
	}
	return h, err
}

// insist asks a host until it answers.
func (p *panel) insist(ctx context.Context, host string, r request, reports chan<- report) {
	for pause := (pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}); ; {
		v, err := p.ask(ctx, host, r)
		if err != nil {
			err = fmt.Errorf("%s: %w", host, err)
		}
		if reports <- (report{v, err}); err == nil || pause.Wait(ctx) != nil {
			return
		}
	}
}

// errNoConnection means that a host cannot have got a request.
var errNoConnection = errors.New("no connection")

func unreachable(err error) bool { return errors.Is(err, errNoConnection) }

// ask sends a request to one host. An error can pass.
func (p *panel) ask(ctx context.Context, host string, r request) (voice, error) {
	v := voice{host: host}
	ctx, cancel := context.WithTimeout(ctx, attemptWait)
	defer cancel()
	var connected atomic.Bool // a dial can also fail after a redirection
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	req, err := http.NewRequestWithContext(ctx, r.method, host+r.path, bytes.NewReader(r.body))
	if err != nil {
		v.refusal.Error, v.meaning = err.Error(), "no request"
		return v, nil
	}
	if r.user != "" {
		req.Header.Set(userHeader, r.user)
	}
	resp, err := p.http.Do(req)
	if failed, ok := errors.AsType[*net.OpError](err); ok && failed.Op == "dial" && !connected.Load() {
		return v, fmt.Errorf("%w: %w", errNoConnection, failed)
	} else if err != nil {
		return v, cmp.Or(errors.Unwrap(err), err) // without the URL
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(io.LimitReader(resp.Body, int64(r.most)+1))
	if err == nil && len(data) > r.most {
		err = fmt.Errorf("the response exceeds %d bytes", r.most)
	}
	if err != nil {
		return v, err
	}
	if v.status = resp.StatusCode; v.status == http.StatusOK {
		v.body = data
	} else if json.Unmarshal(data, &v.refusal) != nil || v.refusal.Error == "" {
		v.refusal = refusal{Error: fmt.Sprint(v.status, " ", http.StatusText(v.status))}
	}
	v.refusal.Error, v.refusal.Hint = shorten(v.refusal.Error), shorten(v.refusal.Hint)
	if v.status == http.StatusTooManyRequests || v.status >= http.StatusInternalServerError {
		return v, errors.New(text.Printable(v.refusal.Error))
	}
	v.meaning, err = r.meaning(&v)
	return v, err
}

// shorten leaves what an honest host can say: an application's error, in which each byte can have become U+FFFD.
func shorten(said string) string { return said[:min(len(said), 3*maxRefused)] }

// count is a poll under way.
type count struct {
	request
	panel   *panel
	order   []string
	said    map[string]voice
	failed  map[string]error // of hosts that have said nothing yet
	reached map[string]bool
	doubt   bool
	last    error
}

func (c *count) note(r report) {
	c.reached[r.host] = c.reached[r.host] || !unreachable(r.err)
	if r.err != nil {
		c.failed[r.host], c.last, c.doubt = r.err, r.err, c.doubt || !unreachable(r.err)
		return
	}
	c.said[r.host] = r.voice
	delete(c.failed, r.host)
}

// voices returns those that have a meaning, or all for "".
func (c *count) voices(meaning string) (list []voice) {
	for _, host := range c.order {
		if v, ok := c.said[host]; ok && (meaning == "" || v.meaning == meaning) {
			list = append(list, v)
		}
	}
	return list
}

// leading returns the largest group that agrees.
func (c *count) leading() (most []voice) {
	for _, v := range c.voices("") {
		if same := c.voices(v.meaning); len(same) > len(most) {
			most = same
		}
	}
	return most
}

// begun reports whether as many have answered as would do.
func (c *count) begun() bool { return len(c.said) >= c.needed || c.lenient && len(c.said) > 0 }

// settled reports whether there is nobody left to wait for.
func (c *count) settled() bool {
	if len(c.leading()) >= c.needed || len(c.said) == len(c.order) {
		return true
	}
	c.panel.mu.Lock()
	defer c.panel.mu.Unlock()
	return c.begun() && !slices.ContainsFunc(c.order, func(host string) bool {
		_, answered := c.said[host]
		return !answered && !unreachable(c.failed[host]) && !time.Now().Before(c.panel.silent[host])
	})
}

// giveUp notes who has missed the turn.
func (c *count) giveUp() {
	c.panel.mu.Lock()
	defer c.panel.mu.Unlock()
	for _, host := range c.order {
		if _, answered := c.said[host]; !answered && c.lenient {
			c.panel.silent[host] = time.Now().Add(silentFor)
		}
	}
}

// hearing ends the count, and ranks the hosts by it.
func (c *count) hearing() hearing {
	h := hearing{voices: c.voices(""), all: len(c.said) == len(c.order), doubt: c.doubt, last: c.last}
	if most := c.leading(); len(most) >= c.needed {
		h.agreed = most
	}
	ranks := map[string]int{}
	for _, v := range h.voices {
		if ranks[v.host] = -1; h.agreed != nil && v.meaning != h.agreed[0].meaning {
			ranks[v.host] = 1
		}
	}
	c.panel.rank(ranks)
	return h
}

// explain says why there is no answer that counts, after the error of [panel.poll].
func (h hearing) explain(ended error, needed int) error {
	var parts []string
	for _, v := range h.voices {
		said := cmp.Or(v.refusal.Error, string(bytes.TrimSpace(v.body)))
		parts = append(parts, fmt.Sprintf("%s says %s", v.host, text.Printable(fmt.Sprintf("%.120s", said))))
	}
	err := errors.New("no host has answered")
	if parts != nil {
		err = fmt.Errorf("%d hosts must agree, but %s", needed, strings.Join(parts, "; "))
	}
	if ended != nil {
		err = fmt.Errorf("%w: %w", ended, err)
	}
	if h.last != nil && !h.all {
		err = fmt.Errorf("%w; last: %w", err, h.last)
	}
	return err
}
