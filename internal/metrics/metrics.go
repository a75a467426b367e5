package metrics

import (
	"runtime"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"abad/internal/node"
)

// patience is how long a scrape waits for the driver. The driver answers between two
// ticks, which is much faster. Prometheus gives up a scrape after 10 s.
const patience = 2 * time.Second

// Buckets of the histograms. Those of the commit latency have a bound at each likely
// objective, like the one second in docs/operations.md.
var (
	commitBuckets = []float64{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30, 60, 300}
	diskBuckets   = []float64{.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10}
	roundBuckets  = []float64{1, 2, 3, 4, 6, 8, 12, 16, 32}
)

// Metrics has the metrics of a process. Pass [Metrics.Observers] to the node, and then the
// node to [Metrics.Watch].
type Metrics struct {
	// Registry has all metrics. Other packages can add theirs.
	Registry *prometheus.Registry

	observers node.Observers
}

// New returns the metrics for this version and commit of the program. They can be "".
func New(version, revision string) *Metrics {
	m := &Metrics{Registry: prometheus.NewRegistry()}
	m.Registry.MustRegister(
		collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
		buildInfo(version, revision),
	)
	m.observers = node.Observers{
		Commit: m.histogram("abad_commit_latency_seconds",
			"Time from the submission of a value at this node to its block.", commitBuckets),
		Rounds: m.histogram("abad_aba_rounds",
			"Rounds that the binary agreement of a slot took.", roundBuckets),
		Journal: m.histogram("abad_journal_sync_seconds",
			"Time until the journal of a tick was on disk; nothing is sent before.", diskBuckets),
		Sync: m.histogram("abad_store_sync_seconds",
			"Time until a transaction of the store was on disk.", diskBuckets),
	}
	return m
}

// Observers returns the histograms for the node's configuration.
func (m *Metrics) Observers() node.Observers { return m.observers }

// Watch adds the metrics of a node. Call it only once.
func (m *Metrics) Watch(n *node.Node) { m.Registry.MustRegister(&collector{node: n}) }

func (m *Metrics) histogram(name, help string, buckets []float64) prometheus.Histogram {
	h := prometheus.NewHistogram(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets})
	m.Registry.MustRegister(h)
	return h
}

func buildInfo(version, revision string) prometheus.Collector {
	info := prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "abad_build_info", Help: "1, with what this program was built from.",
		ConstLabels: prometheus.Labels{"version": version, "revision": revision, "goversion": runtime.Version()},
	})
	info.Set(1)
	return info
}
