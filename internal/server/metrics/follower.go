package metrics

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"

	"abad/internal/log/health"
	"abad/store"
)

// Metrics that only followers have. They share those of the copy and the store with nodes.
var (
	followerInfo = gauge("follower_info", "Always 1. Marks the process as a read-only follower, not a member of the cluster.")
	followerLag  = gauge("follower_lag_seconds", "Replication lag in seconds: the follower has every block that a ready node had this long ago. If that is unknown, the time since the follower started.")
	sourceUp     = gauge("follower_source_up", "1 if a source (a node or follower that this follower copies from) responds, is ready, and sent nothing invalid in its last response; otherwise 0.", "source")
	sourceFaults = counter("follower_source_faults_total", "Responses from a follower's source that were invalid or too slow.", "source")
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
	s.members(st.Nodes, st.Names)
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
