package app

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"abad/coin"
	"abad/internal/pace"
)

// Key returns the cluster's present key, for [seal.To]. Whoever makes you take another one reads what you seal. So as
// many hosts have to name it as a command needs, and it asks until they do, or ctx ends. Of two or three hosts, one will
// do only while no other answers; [Session].Needed forbids that.
func (s *Session) Key(ctx context.Context) (*coin.PublicKey, error) {
	key, _, err := s.askKey(ctx)
	return key, err
}

// askKey also returns the status of a host. The others have the same application, cluster and rules in theirs.
func (s *Session) askKey(ctx context.Context) (*coin.PublicKey, HostStatus, error) {
	var status HostStatus
	r := s.request(http.MethodGet, "/status", maxBrief, func(v *voice) (string, error) {
		var said HostStatus
		if _, err := s.targetOf(*v); err != nil || json.Unmarshal(v.body, &said) != nil {
			return "no host", nil
		}
		return fmt.Sprintf("%s %s %q %d %d", said.App, said.Cluster, said.Key, said.Rules, said.LogRules), nil
	})
	if err := s.enoughHosts(r); err != nil {
		return nil, status, err
	}
	for pause := (pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}); ; r.round++ {
		h, err := s.panel.poll(ctx, r)
		if r.lenient = r.lenient && len(h.voices) <= 1; r.lenient && err == nil {
			h.agreed = h.voices
		}
		if h.agreed != nil {
			return s.keyOf(h.agreed[0])
		}
		if err == nil { // honest hosts differ for a moment when the key changes
			err = pause.Wait(ctx)
		}
		if err != nil {
			return nil, status, fmt.Errorf("the key of the cluster is not known: %w", h.explain(err, r.needed))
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
		return nil, status, &Refused{Text: v.host + " names no key of the cluster", Hint: "hosts of release 112e69c do not"}
	}
	return key, status, nil
}
