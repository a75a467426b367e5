package transparency

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"abad/internal/testing/tier"
	"abad/internal/transparency/c2sp"
)

const all = "m0 m1 m2 m3"

func TestAllCosign(t *testing.T) {
	simulate(t, 4, func(w *world) {
		w.start(w.members...)
		w.expect(3*time.Second, all, w.members...)
		for _, n := range []int{1, 300, 0, 211} {
			w.decide(n)
			w.expect(2*time.Second, all, w.members...)
		}
		m := w.members[0]
		w.proves(m)
		metrics := m.log.Metrics()
		if got := fmt.Sprint(testutil.ToFloat64(metrics[0]), testutil.ToFloat64(metrics[1]), testutil.ToFloat64(m.log.publisher.cosigned.WithLabelValues("m3"))); got != "512 512 512" {
			w.Error(got)
		}
		if m.logged("level=WARN")+m.logged("level=ERROR") > 0 {
			w.Error("something is logged")
		}
	})
}

// steady lets the log grow for 20 s. The checkpoints of the first members must never be older than
// late, and twice their lag. None may shrink, or be replaced within a second.
func (w *world) steady(members int, late time.Duration) {
	w.Helper()
	const step = 100 * time.Millisecond
	sizes, changed, began := make([]int, members), make([]time.Time, members), time.Now()
	for range 200 {
		w.decide(1)
		time.Sleep(step)
		for i, m := range w.members[:members] {
			synctest.Wait()
			size := sizes[i]
			if s := m.log.publisher.published.get(); s != nil && int(s.N) != size {
				size, _ = w.published(m)
			}
			if size != sizes[i] {
				if size < sizes[i] || time.Since(changed[i]) < pause {
					w.Fatalf("%s goes from %d to %d values within %v", m.name, sizes[i], size, time.Since(changed[i]))
				}
				sizes[i], changed[i] = size, time.Now()
			}
			if age := time.Duration(len(w.values)-sizes[i]) * step; age > late+2*m.lag {
				w.Fatalf("after %v, the checkpoint of %s is %v old", time.Since(began), m.name, age)
			}
		}
	}
	time.Sleep(time.Minute)
	for _, m := range w.members[:members] {
		if size, _ := w.published(m); size != len(w.values) || m.logged("evidence") > 0 {
			w.Errorf("at rest, %s has %d values", m.name, size)
		}
	}
}

// apart starts the followers so that none signs at the same time as another.
func (w *world) apart() {
	for _, m := range w.members {
		w.start(m)
		time.Sleep(130 * time.Millisecond)
	}
}

func silent(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func TestCheckpointsKeepUp(t *testing.T) {
	tier.Slow(t)
	t.Run("with seven members", func(t *testing.T) {
		simulate(t, 7, func(w *world) {
			w.apart()
			w.steady(7, 4*time.Second)
		})
	})
	t.Run("with a round trip of a second", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			w.delay = 500 * time.Millisecond
			w.apart()
			w.steady(4, 16*time.Second)
		})
	})
	t.Run("with followers that lag", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			w.members[2].lag, w.members[3].lag = 2*time.Second, 6*time.Second
			w.apart()
			w.steady(4, 4*time.Second)
		})
	})
	for _, phase := range []time.Duration{0, 130 * time.Millisecond, pause / 2} {
		t.Run(fmt.Sprint("with one that is silent and one that is down, ", phase, " apart"), func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				w.members[2].behave(silent)
				w.members[1].lag = phase
				w.start(w.members[:2]...)
				w.steady(2, 4*time.Second)
				if m := w.members[0]; m.logged("does not cosign") > 6 || m.logged(`does not cosign" witness=m2`) == 0 {
					w.Error("the log says too much or nothing")
				}
			})
		})
	}
	t.Run("with one that is always first to ask", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			w.apart()
			pest := w.members[3]
			w.check(w.stop(pest))
			ctx, stop := context.WithCancel(w.Context())
			defer stop()
			go func() {
				var values []string
				for height := uint64(1); pest.copy.WaitHeight(ctx, height) == nil; height++ {
					values = append(values, string(must(pest.copy.Values(height))[0].Payload))
					for _, m := range w.members[:3] {
						if old := int(m.log.cosigner.head.get().N); old <= len(values) {
							go m.log.Cosign(ctx, request(pest, old, values).Bytes())
						}
					}
				}
			}()
			w.steady(3, 4*time.Second)
		})
	})
}

// Readers never see a checkpoint that the policy refuses.
func TestWithoutQuorum(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m := w.members[0]
		w.start(w.members[:2]...)
		w.decide(3)
		w.expect(5*time.Second, "m0 m1", m)
		w.check(w.stop(w.members[1]))
		w.decide(300)
		ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
		defer cancel()
		if proof, err := m.prove(ctx, 2, 0); err == nil {
			w.Errorf("%s", proof)
		}
		w.check(w.stop(m))
		w.start(m)
		if size, _ := w.published(m); size != 3 || m.logged("no new checkpoint is published") != 1 {
			w.Errorf("%d values are published", size)
		}
		must(m.prove(w.Context(), 1, 2))
		time.Sleep(time.Minute)
		w.start(w.members[3])
		w.expect(reportPause+pause, "m0 m3", m)
		w.start(w.members[2]) // its cosignature is added, although the log rests
		w.expect(reportPause+pause, "m0 m2 m3", m)
		if m.logged("a witness cosigns again") != 2 {
			w.Error("nothing is logged")
		}
	})
}

// Whatever a member answers, the checkpoint has only the others' cosignatures, and comes in time.
func TestLyingWitnesses(t *testing.T) {
	say := func(status int, text string) func(*world, c2sp.Checkpoint) (int, string) {
		return func(*world, c2sp.Checkpoint) (int, string) { return status, text }
	}
	cosign := func(m *member, c c2sp.Checkpoint) string {
		return c2sp.Line(must(c2sp.NewSigner(m.name, c2sp.CosignerKey, m.conf.CosignerKey)).Sign(c))
	}
	for name, lie := range map[string]func(*world, c2sp.Checkpoint) (int, string){
		"nothing":      say(200, ""),
		"too much":     say(200, strings.Repeat("x", c2sp.MaxRequest+1)),
		"a redirect":   say(307, ""),
		"no size":      say(409, "many\n"),
		"one size":     say(409, "0\n"),
		"a large size": say(409, "1000000\n"),
		"another root": func(w *world, c c2sp.Checkpoint) (int, string) {
			c.Hash[0] ^= 1
			return 200, cosign(w.members[3], c)
		},
		"another's cosignature": func(w *world, c c2sp.Checkpoint) (int, string) { return 200, cosign(w.members[2], c) },
		"a longer text": func(w *world, c c2sp.Checkpoint) (int, string) {
			c.Extension = "\nmore\n"
			return 200, "more\n\n" + cosign(w.members[3], c)
		},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				w.members[3].behave(func(out http.ResponseWriter, r *http.Request) {
					asked, _ := c2sp.ParseRequest(must(io.ReadAll(r.Body)))
					c, _ := c2sp.Unsigned(asked.Note)
					status, text := lie(w, c)
					out.Header().Set("Location", "http://elsewhere/")
					out.WriteHeader(status)
					io.WriteString(out, text)
				})
				w.start(w.members[:2]...)
				w.decide(2)
				w.expect(3*time.Second, "m0 m1", w.members[0])
				if time.Sleep(2 * time.Minute); w.members[0].logged(`"a witness does not cosign" witness=m3`) == 0 {
					w.Error("nothing is logged")
				}
			})
		})
	}
}

// cosignedBy returns a checkpoint that some members have signed, the first also as the log.
func cosignedBy(c c2sp.Checkpoint, members ...*member) []byte {
	s := c2sp.Signed{Checkpoint: c}
	s.Signatures = append(s.Signatures, must(c2sp.NewSigner(origin, c2sp.LogKey, members[0].conf.LogKey)).Sign(c))
	for _, m := range members {
		s.Signatures = append(s.Signatures, must(c2sp.NewSigner(m.name, c2sp.CosignerKey, m.conf.CosignerKey)).Sign(c))
	}
	return s.Bytes()
}

// Even if more than f members cosign a false checkpoint, a follower does not publish it.
func TestFalseCheckpointWithQuorum(t *testing.T) {
	for name, c := range map[string]c2sp.Checkpoint{
		"another root":    {Origin: origin, Tree: treeOf([]string{"forged"})},
		"extension lines": {Origin: origin, Tree: treeOf([]string{"value 0"}), Extension: "pay 100\n"},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				m, forged := w.members[0], cosignedBy(c, w.members[2:]...)
				w.members[3].behave(func(out http.ResponseWriter, r *http.Request) {
					if r.Method == http.MethodGet {
						out.Write(forged)
					} else {
						http.Error(out, "100", http.StatusConflict)
					}
				})
				w.decide(2)
				w.start(m)
				time.Sleep(5 * time.Second)
				_, kept := evidenceOf(m)
				if size, _ := w.published(m); size != -1 || (len(kept) == 1 && bytes.Equal(kept[0], forged)) != (c.Extension == "") {
					w.Errorf("%d values are published, and the evidence is %q", size, kept)
				}
			})
		})
	}
}

func TestAtMostOneCheckpointASecond(t *testing.T) {
	simulate(t, 4, func(w *world) {
		w.decide(1)
		w.start(w.members[1:]...)
		late := w.members[3]
		late.behave(func(out http.ResponseWriter, r *http.Request) {
			time.Sleep(pause * 6 / 10) // it is asked twice
			serve(late.log, out, r)
		})
		w.start(w.members[0])
		w.expect(pause*19/10, "m0 m1 m2", w.members[0])
		w.expect(pause*2/10, all, w.members[0])
		time.Sleep(time.Minute)
	})
}

// If the last checkpoint is lost or of an earlier policy, an older one of another member does not take its place.
func TestCheckpointsNeverShrink(t *testing.T) {
	for _, lost := range []string{"", "www/checkpoint"} {
		t.Run(lost, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				m, other := w.members[0], w.members[1]
				w.start(m, other)
				w.decide(10)
				w.expect(5*time.Second, "m0 m1", m, other)
				w.check(w.stop(other))
				w.start(w.members[3])
				w.decide(10)
				w.expect(5*time.Second, "m0 m3", m)
				w.check(errors.Join(w.stop(m), w.stop(w.members[3])))
				w.lose(m, lost)
				var cards c2sp.Policy
				cards.Logs, cards.Witnesses = w.policy.Logs[:3], w.policy.Witnesses[:3]
				m.conf.Policy = must(NewPolicy(&cards, m.conf.Quorum))
				other.copy.add([]string{"value 20"})
				w.start(other)
				time.Sleep(longestPause) // it is ahead now, and has published 10 values
				w.start(m)
				if time.Sleep(5 * time.Second); m.log.publisher.published.get() != nil {
					w.Errorf("it has published %s", m.log.publisher.published.get())
				}
			})
		})
	}
}
