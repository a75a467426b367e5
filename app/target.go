package app

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// target is what commands are signed for.
type target struct {
	app, cluster string
	host         string // the first that has named them
	sure         bool   // enough hosts have said so
	block        uint64 // enough hosts have applied it
	next         uint64 // the user's next number then, which is ahead if a clock was
}

// prepare finds out what commands are signed for. The first call asks the hosts.
func (s *Session) prepare(ctx context.Context) (target, error) {
	s.mu.Lock()
	to := s.target
	s.mu.Unlock()
	if to.cluster != "" {
		return to, nil
	}
	soon := roughly(uint64(time.Now().Add(time.Minute).UnixMilli()) * slots)
	r := s.request(http.MethodGet, "/status", maxBrief, func(v *voice) (string, error) {
		to, err := s.targetOf(*v)
		return fmt.Sprint(to.app, " ", to.cluster, " ", max(roughly(to.next), soon), " ", err == nil), nil
	})
	if s.key != nil {
		r.user = s.User()
	}
	if err := s.enoughHosts(r); err != nil {
		return to, err
	}
	h, err := s.panel.poll(ctx, r)
	for pause := (pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}); err == nil && h.agreed == nil && !r.lenient && !h.all; {
		if r.round++; pause.Wait(ctx) != nil {
			return to, h.explain(ctx.Err(), r.needed)
		}
		h, err = s.panel.poll(ctx, r)
	}
	if err != nil || h.agreed == nil && !r.lenient {
		return to, h.explain(err, r.needed)
	}
	if h.agreed != nil {
		h.voices = h.agreed
	}
	for _, v := range h.voices {
		named, refused := s.targetOf(v)
		switch {
		case refused != nil:
			err = cmp.Or(err, refused)
		case to.cluster == "":
			to = named
		default:
			to.block, to.next = min(to.block, named.block), min(to.next, named.next)
		}
	}
	if to.cluster == "" {
		return to, err
	}
	if to.sure = h.agreed != nil; !to.sure {
		to.block = 0
	}
	s.numbers.skip(to.next, time.Now())
	s.mu.Lock()
	defer s.mu.Unlock()
	s.target = to
	return to, nil
}

// targetOf reads a host's status. One that lies here could get the signature on something else.
func (s *Session) targetOf(v voice) (target, error) {
	if v.status != http.StatusOK {
		return target{}, &Refused{Status: v.status, Text: v.host + " is not a host: " + v.refusal.Error}
	}
	var status HostStatus
	err := json.Unmarshal(v.body, &status)
	_, wrong := unhex(status.Cluster, len(bft.Hash{}))
	if errors.Join(err, wrong, checkName(status.App)) != nil || cmp.Or(s.App, status.App) != status.App || cmp.Or(s.Cluster, status.Cluster) != status.Cluster {
		return target{}, &Refused{Text: fmt.Sprintf("%s is not a host of this application: it has %.40q of cluster %.70q", v.host, status.App, status.Cluster)}
	}
	return target{app: status.App, cluster: status.Cluster, host: v.host, block: status.Block, next: status.Next}, nil
}

// compare asks again what to sign for, since a host refuses what one alone has named. That one comes last now.
func (s *Session) compare(ctx context.Context, to target) target {
	s.mu.Lock()
	s.target = target{}
	s.mu.Unlock()
	s.panel.rank(map[string]int{to.host: 1})
	if other, err := s.prepare(ctx); err == nil {
		return other
	}
	return to
}
