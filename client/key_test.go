package client_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/client"
	"abad/internal/testing/tier"
)

// forger returns a node whose links lead from the present key of another one to keys of its own. Former members
// can make these once that key is retired.
func (e *eras) forger() *eras {
	f := &eras{t: e.t, nodes: e.nodes, rules: e.rules, keys: slices.Clone(e.keys), links: slices.Clone(e.links), sign: e.sign}
	f.renew()
	f.renew()
	return f
}

// The faulty node is the fastest. The client is given the retired key, or has learned it while it was the present one.
func TestRetiredKeyLeadsToNoOther(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		e := newEras(t, 4)
		first, forger, behind := e.key(), e.forger(), &eras{nodes: 4, rules: 1, keys: e.keys}
		e.renew()
		good := slow(e)
		for name, c := range map[string]struct {
			nodes hosts
			err   error
		}{
			"forged links":                   {hosts{forger, good, good, good}, nil},
			"forged links, and one is down":  {hosts{forger, nil, good, good}, nil},
			"forged links, and one hangs":    {hosts{forger, hangs, good, good}, nil},
			"it hides the change":            {hosts{behind, good, good, good}, nil},
			"one of two is behind":           {hosts{behind, e}, nil},
			"one of two hangs":               {hosts{hangs, e}, nil},
			"one of two has forged links":    {hosts{forger, e}, client.ErrNoKey},
			"one of three has forged links":  {hosts{forger, e, e}, nil},
			"only forged links can be heard": {hosts{forger, nil, nil, nil}, context.DeadlineExceeded},
		} {
			for _, learned := range []bool{false, true} {
				ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
				nodes, trusted := slices.Repeat(hosts{behind}, len(c.nodes)), first
				if learned {
					trusted = nil
				}
				s := sealer(t, trusted, nodes...)
				if learned {
					must(s.SealingKey(ctx))
					time.Sleep(client.KeyAge)
				}
				synctest.Wait()
				copy(nodes, c.nodes)
				for range 2 { // a refusal does not bring the retired key back
					key, err := s.SealingKey(ctx)
					if errors.Is(err, context.DeadlineExceeded) && errors.Is(err, c.err) {
						break
					}
					if !errors.Is(err, c.err) || err == nil && key.String() != e.key().String() {
						t.Errorf("%s, learned %t: %.8s, %v", name, learned, key, err)
					}
				}
				cancel()
			}
		}
	})
}
