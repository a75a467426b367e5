// Package monitor is the layer that looks at a cluster from outside, for abad status, abad top and abad doctor. What a node measures
// of itself is in internal/server/metrics and internal/log/health.
//
// Its packages may import client and the layers of the daemon, but run in no node.
package monitor
