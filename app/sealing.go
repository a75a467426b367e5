package app

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/seal"
)

// Key returns the cluster's current public key, for [seal.To]. Anybody who gets you to use a false key can read what
// you seal. So Key keeps asking until as many hosts report the same key as a command needs, or ctx ends. With two or
// three hosts, it accepts the key from one only while no other responds. Setting [Session].Needed forbids that.
func (s *Session) Key(ctx context.Context) (*coin.PublicKey, error) {
	key, _, _, err := s.askKey(ctx)
	return key, err
}

// askKey also returns the status of a host, and the voices that have the same application, cluster and rules in theirs.
func (s *Session) askKey(ctx context.Context) (key *coin.PublicKey, status HostStatus, agreed []voice, err error) {
	r := s.request(http.MethodGet, "/status", maxBrief, func(v *voice) (string, error) {
		var said HostStatus
		if _, err := s.targetOf(*v); err != nil || json.Unmarshal(v.body, &said) != nil {
			return "no host", nil
		}
		return fmt.Sprintf("%s %s %q %d %d", said.App, said.Cluster, said.Key, said.Rules, said.LogRules), nil
	})
	if err := s.enoughHosts(r); err != nil {
		return nil, status, nil, err
	}
	for pause := (pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}); ; r.round++ {
		h, err := s.panel.poll(ctx, r)
		if r.lenient = r.lenient && len(h.voices) <= 1; r.lenient && err == nil {
			h.agreed = h.voices
		}
		if h.agreed != nil {
			key, status, err = s.keyOf(h.agreed[0])
			return key, status, h.agreed, err
		}
		if err == nil { // honest hosts differ for a moment when the key changes
			err = pause.Wait(ctx)
		}
		if err != nil {
			return nil, status, nil, fmt.Errorf("the key of the cluster is not known: %w", h.explain(err, r.needed))
		}
	}
}

func (s *Session) keyOf(v voice) (key *coin.PublicKey, status HostStatus, err error) {
	if _, err = s.targetOf(v); err == nil {
		err = json.Unmarshal(v.body, &status)
	}
	if err != nil {
		return nil, status, err
	}
	if key, err = parseKey(status.Key); err != nil {
		return nil, status, &Refused{Text: v.host + " names no key of the cluster", Hint: "hosts that run abad 0.1.1 do not"}
	}
	return key, status, nil
}

// DoSealed is like [Session.Do], but encrypts the command, so that no host or node can read it until its position in
// the log is final. After that, everybody can. It seals to [Session.Key], and seals again if the key changes in the
// meantime.
//
// If the hosts refuse the command's number, DoSealed does not retry with another, because the command is no longer
// secret by then.
func (s *Session) DoSealed(ctx context.Context, body any) (Done, error) { return s.do(ctx, body, true) }

// maxSealings is how often a command is sealed. The second time will do, unless the key changes again.
const maxSealings = 8

// seal signs a command, and seals it to the present key.
func (s *Session) seal(ctx context.Context, c Unknown) ([]byte, error) {
	key, status, agreed, err := s.askKey(ctx)
	if err != nil {
		return nil, err
	}
	if p := cannotSeal(status.LogRules, status.Rules); p != nil {
		return nil, &Refused{Status: p.status, Text: p.text, Hint: p.hint}
	}
	id := valueID([]byte(rand.Text()))
	if status.LogRules >= 2 {
		var random [16]byte
		rand.Read(random[:]) // never fails
		id = batch.NewIDAfter(s.logHeight(ctx, agreed), random)
	}
	return seal.New(key, id, Sign(s.key, status.Cluster, status.App, c.Number, c.Body)), nil
}

// heightSlack is by how many blocks hosts can differ that are not behind.
const heightSlack = 32

// logHeight returns a recent height that the log has reached, from voices of which one is honest. If they differ, it asks
// so many hosts that liars cannot move it either way.
func (s *Session) logHeight(ctx context.Context, agreed []voice) uint64 {
	heights, liars := heightsOf(agreed), len(agreed)-1
	if heights[0]-heights[liars] <= heightSlack {
		return heights[liars]
	}
	r := s.request(http.MethodGet, "/status", maxBrief, func(*voice) (string, error) { return "any", nil })
	r.needed = min(2*liars+1, len(s.panel.hosts()))
	ctx, cancel := context.WithTimeout(ctx, turnWait)
	defer cancel()
	if h, _ := s.panel.poll(ctx, r); len(h.voices) > liars {
		heights = heightsOf(h.voices)
	}
	return heights[liars]
}

// heightsOf returns the heights in statuses, the highest first.
func heightsOf(voices []voice) (heights []uint64) {
	for _, v := range voices {
		var status HostStatus
		_ = json.Unmarshal(v.body, &status) // then it is 0
		heights = append(heights, max(status.Height, status.Block))
	}
	slices.SortFunc(heights, func(a, b uint64) int { return cmp.Compare(b, a) })
	return heights
}

// stale reports whether a host wants a command sealed again.
func (v voice) stale() bool { return v.status == http.StatusGone }
