package transparency

import (
	"crypto/ed25519"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/internal/testing/tier"
	"abad/internal/transparency/c2sp"
)

// outsider is a public witness that knows the log keys of some members.
type outsider struct {
	mu      sync.Mutex
	size    int64
	answers map[int]int           // by status
	refuse  func(http.Header) int // nil: it does not
}

// addOutsider puts one into the policy. quorum is "both", or [Members] if it is not needed.
func (w *world) addOutsider(quorum string, knows ...*member) *outsider {
	signer := must(c2sp.NewSigner("public", c2sp.CosignerKey, ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))))
	text, _, _ := strings.Cut(w.policy.String(), "quorum ")
	w.policy = must(c2sp.ParsePolicy(fmt.Appendf(nil, "%switness public %s http://public\ngroup both all members public\nquorum %s\n", text, signer.Key, quorum)))
	var keys []c2sp.Key
	for _, m := range knows {
		keys = append(keys, must(c2sp.NewSigner(origin, c2sp.LogKey, m.conf.LogKey)).Key)
	}
	for _, m := range w.members {
		m.conf.Policy = w.policy
	}
	o := &outsider{answers: map[int]int{}}
	w.public = func(out http.ResponseWriter, r *http.Request) {
		asked := must(c2sp.ParseRequest(must(io.ReadAll(r.Body))))
		s, err := c2sp.Open(asked.Note, keys...)
		o.mu.Lock()
		defer o.mu.Unlock()
		status, text := http.StatusOK, ""
		switch {
		case o.refuse != nil:
			status = o.refuse(out.Header())
		case err != nil:
			status = http.StatusForbidden
		case asked.Old != o.size:
			status, text = http.StatusConflict, fmt.Sprintln(o.size)
		default:
			o.size, text = s.N, c2sp.Line(signer.Sign(s.Checkpoint))
		}
		o.answers[status]++
		out.WriteHeader(status)
		io.WriteString(out, text)
	}
	return o
}

func (o *outsider) count(status int) (of, all int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, n := range o.answers {
		all += n
	}
	return o.answers[status], all
}

// grow adds a value every two seconds.
func (w *world) grow(d time.Duration, then func()) {
	for range d / (2 * time.Second) {
		w.decide(1)
		time.Sleep(2 * time.Second)
		then()
	}
}

func TestPublicWitness(t *testing.T) {
	tier.Slow(t)
	for _, keys := range []int{1, 4} {
		t.Run(fmt.Sprint(keys, " keys"), func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				o := w.addOutsider("both", w.members[:keys]...)
				w.decide(1)
				w.apart()
				w.grow(40*time.Second, func() {})
				for _, m := range w.members {
					if size, _ := w.published(m); size < len(w.values)/2 {
						w.Errorf("%s has published %d of %d values", m.name, size, len(w.values))
					}
				}
				w.expect(2*DefaultInterval, all+" public", w.members...)
				if refused, requests := o.count(http.StatusForbidden); refused != 4-keys || requests > 10 {
					w.Errorf("its answers: %v", o.answers)
				}
				if m := w.members[3]; m.logged("no new checkpoint") > 0 || m.logged("does not know the log key") != min(4-keys, 1) {
					w.Error("the log says too much or nothing")
				}
				_, before := o.count(0)
				time.Sleep(time.Minute)
				if _, after := o.count(0); after > before {
					w.Error("it is asked while the log rests")
				}
			})
		})
	}
}

// The only member whose key the witness knows lags, so the others cosign its trees only if they slow down.
func TestPublicWitnessKnowsAMemberThatLags(t *testing.T) {
	tier.Slow(t)
	simulate(t, 4, func(w *world) {
		w.addOutsider("both", w.members[0])
		w.decide(1)
		w.apart()
		w.members[0].lag = 3 * time.Second
		w.grow(3*time.Minute, func() {})
		for _, m := range w.members {
			if size, _ := w.published(m); size < len(w.values)/2 {
				w.Errorf("%s has published %d of %d values", m.name, size, len(w.values))
			}
		}
	})
}

// Checkpoints do not wait for a witness that the policy does not need, and some have its cosignature.
func TestOptionalWitness(t *testing.T) {
	simulate(t, 4, func(w *world) {
		w.addOutsider(Members, w.members[0])
		w.decide(1)
		w.apart()
		w.grow(6*time.Second, func() {
			if size, _ := w.published(w.members[1]); size != len(w.values) {
				w.Errorf("%d of %d values are published", size, len(w.values))
			}
		})
		w.expect(DefaultInterval+2*gatherPause, all+" public", w.members...)
	})
}

// A witness is not asked for a tree that the members have not cosigned, nor before its time after a restart.
func TestQuotaIsNotWasted(t *testing.T) {
	simulate(t, 4, func(w *world) {
		o, m := w.addOutsider("both", w.members[0]), w.members[0]
		m.conf.Interval = time.Hour
		w.decide(1)
		w.start(m)
		time.Sleep(time.Minute)
		if _, requests := o.count(0); requests > 0 {
			w.Errorf("without a quorum of members: %v", o.answers)
		}
		w.start(w.members[1])
		w.expect(2*reportPause, "m0 m1 public", m)
		w.check(w.stop(m))
		w.decide(1)
		w.start(m)
		time.Sleep(10 * time.Minute)
		if cosigned, _ := o.count(http.StatusOK); cosigned != 1 {
			w.Errorf("after a restart: %v", o.answers)
		}
	})
}

func TestKeeperThatRefuses(t *testing.T) {
	for name, c := range map[string]struct {
		status      int
		retry       func() string
		least, most int // requests in 20 minutes
	}{
		"403":               {403, nil, 3, 3},
		"404":               {404, nil, 3, 3},
		"429":               {429, nil, 6, 7},
		"429 with seconds":  {429, func() string { return "700" }, 2, 2},
		"503 with a date":   {503, func() string { return time.Now().Add(700 * time.Second).UTC().Format(http.TimeFormat) }, 2, 2},
		"429 for ever":      {429, func() string { return strings.Repeat("9", 30) }, 1, 1},
		"429 for a second":  {429, func() string { return "1" }, 110, 121},
		"500 without a why": {500, nil, 110, 121},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				o := w.addOutsider("both", w.members...)
				o.refuse = func(h http.Header) int {
					if c.retry != nil {
						h.Set("Retry-After", c.retry())
					}
					return c.status
				}
				w.decide(1)
				w.start(w.members...)
				time.Sleep(20 * time.Minute)
				o.mu.Lock()
				if o.refuse = nil; o.answers[c.status] < c.least || o.answers[c.status] > c.most {
					w.Errorf("its answers: %v", o.answers)
				}
				o.mu.Unlock()
				w.expect(longestRetry, "m0 public", w.members...)
			})
		})
	}
}
