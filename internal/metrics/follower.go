package metrics

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"

	"abad/internal/health"
	"abad/store"
)

// Metrics that only followers have. They share those of the copy and the store with nodes.
var (
	followerInfo = gauge("follower_info", "1: this is a follower, and no node of the cluster.")
	followerLag  = gauge("follower_lag_seconds", "The copy has every block that a ready node had so long ago; the time since the start if that is not known.")
	sourceUp     = gauge("follower_source_up", "Whether a node or follower that is asked for the log answers, is ready, and has sent nothing wrong last time.", "source")
	sourceFaults = counter("follower_source_faults_total", "Answers of a source that were wrong or too slow.", "source")
)

// Follower is what the metrics need of one.
type Follower interface {
	Status(context.Context) (health.Status, error)
	Unsealed() uint64
	Usage() (store.Usage, error)
}

// WatchFollower adds the metrics of a follower. Call it only once, and in place of [Metrics.Watch].
func (m *Metrics) WatchFollower(f Follower) { m.Registry.MustRegister(followerCollector{follower: f}) }

type followerCollector struct {
	described
	follower Follower
}

// Collect implements [prometheus.Collector].
func (c followerCollector) Collect(out chan<- prometheus.Metric) {
	s := scrape{out}
	s.put(followerInfo, 1)
	if usage, err := c.follower.Usage(); err == nil {
		s.disk(usage)
	}
	st, err := c.follower.Status(context.Background())
	s.integrity(st.Integrity, st.Halted)
	if err != nil {
		s.put(ready, 0)
		return
	}
	s.readiness(st)
	s.putCount(height, st.Height)
	s.putCount(certified, st.Certified)
	s.putCount(unsealed, c.follower.Unsealed())
	s.put(followerLag, st.Lag)
	for _, p := range st.Peers {
		s.put(sourceUp, truth(p.Up), p.Addr)
		s.putCount(sourceFaults, p.Faults, p.Addr)
	}
}
