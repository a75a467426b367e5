// Package faults contains only tests. They run real daemons, and check what clients see of them.
//
// A trial (trial_test.go) puts a cluster under a workload of all kinds of clients (workload_test.go) and under the faults of a
// plan (plan_test.go, draw_test.go, faults_test.go). The history (history_test.go) checks every answer against the promises of
// docs/security.md. The daemons are processes (backend_test.go), or run in simulated time (simulation_test.go). README.md says
// what is drawn, and how to read a failure.
//
// Add a new kind of fault to the table in faults_test.go. Plans draw it by its weight.
//
// The other tests set up single situations, or need what a trial lacks: earlier releases, foundings, and the hosts of applications.
//
// Each test normally takes seconds. If ABAD_HUNT is a duration, as in `make hunt`, the loops last that long.
package faults
