// Package metrics exports the metrics of a node or a follower in Prometheus's text format. Their
// names follow the usual conventions: the prefix abad_, base units (seconds, bytes),
// and _total for counters, which start at 0 with the process.
//
// A scrape reads counters that the node keeps anyway, and the node never waits for it.
// Only latencies and rounds are recorded as they happen, in the histograms of
// [Metrics.Observers].
//
// Some metrics must come from the driver. If it does not answer within [patience], they
// are missing, and abad_driver_answers is 0. So a node that is stuck still has the
// other metrics.
//
// The number of series is limited. The labels node, name, peer and proposer are members of
// the roster, source is an address that a follower was given, and all other labels have
// fixed lists of values. All series exist from the
// first scrape on, with the value 0, so that rates and alerts notice the first event.
//
// Do not change names: dashboards and alerts of users depend on them.
package metrics

import (
	"context"
	"runtime"
	"strconv"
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
			"Time in seconds from the submission of a value to this node until it is committed in a block.", commitBuckets),
		Rounds: m.histogram("abad_aba_rounds",
			"Number of rounds that the binary agreement on a slot took.", roundBuckets),
		Journal: m.histogram("abad_journal_sync_seconds",
			"Time in seconds to write one step of the main loop to the journal (write-ahead log) and fsync it. The step's messages are sent only afterward.", diskBuckets),
		Sync: m.histogram("abad_store_sync_seconds",
			"Time in seconds to write a store transaction to disk and fsync it.", diskBuckets),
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
		Name: "abad_build_info", Help: "Always 1. The labels give the version, the revision and the Go version of this build.",
		ConstLabels: prometheus.Labels{"version": version, "revision": revision, "goversion": runtime.Version()},
	})
	info.Set(1)
	return info
}

// metric is a gauge or a counter of the collector.
type metric struct {
	desc *prometheus.Desc
	kind prometheus.ValueType
}

// all has the descriptions of all metrics. The functions gauge and counter add to it.
var all []*prometheus.Desc

func gauge(name, help string, labels ...string) metric {
	return describe(prometheus.GaugeValue, name, help, labels)
}

func counter(name, help string, labels ...string) metric {
	return describe(prometheus.CounterValue, name, help, labels)
}

func describe(kind prometheus.ValueType, name, help string, labels []string) metric {
	m := metric{prometheus.NewDesc("abad_"+name, help, labels, nil), kind}
	all = append(all, m.desc)
	return m
}

// described is a part of collectors, which may have any of all.
type described struct{}

// Describe implements [prometheus.Collector].
func (described) Describe(out chan<- *prometheus.Desc) {
	for _, d := range all {
		out <- d
	}
}

// collector reads the metrics of a node.
type collector struct {
	described
	node *node.Node
}

// Collect implements [prometheus.Collector].
func (c *collector) Collect(out chan<- prometheus.Metric) {
	s := scrape{out}
	figures, err := c.node.Metrics()
	if err != nil {
		out <- prometheus.NewInvalidMetric(storeSize.desc, err)
		return
	}
	s.node(figures)
	for i, p := range figures.Net.Peers {
		if i != figures.Self {
			s.link(strconv.Itoa(i), p)
			s.faults(strconv.Itoa(i), figures.Faults[i], p.Violations)
		}
	}
	s.links(figures.Net)
	s.disk(figures.Disk)
	s.integrity(figures.Integrity, figures.Halted)
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	status, err := c.node.Status(ctx)
	s.put(driverAnswers, truth(err == nil))
	if err == nil {
		s.status(status)
	}
}

// scrape is the answer to one scrape.
type scrape struct{ out chan<- prometheus.Metric }

func (s scrape) put(m metric, value float64, labels ...string) {
	s.out <- prometheus.MustNewConstMetric(m.desc, m.kind, value, labels...)
}

func (s scrape) putCount(m metric, value uint64, labels ...string) {
	s.put(m, float64(value), labels...)
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// unixSeconds returns a time in Unix seconds, as usual in Prometheus, or 0 for the zero
// time.
func unixSeconds(t time.Time) float64 {
	if t.IsZero() {
		return 0
	}
	return float64(t.UnixMilli()) / 1000
}
