// Package metrics exports the metrics of a node in Prometheus's text format. Their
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
// The number of series is limited. The labels peer and proposer are nodes of the
// roster, and all other labels have fixed lists of values. All series exist from the
// first scrape on, with the value 0, so that rates and alerts notice the first event.
//
// Do not change names: dashboards and alerts of users depend on them.
package metrics
