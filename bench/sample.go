package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"abad/client"
	"abad/internal/base/pace"
)

// samplePeriod is how often the sampler reads the counters.
const samplePeriod = 250 * time.Millisecond

// sampler reads the counters of the nodes during a run. For a node that has died, the
// last answer counts.
type sampler struct {
	clients []*client.Client

	mu    sync.Mutex
	spans [][]span // by node
	rss   []int64  // largest value by node
	err   error    // the last error of any node
}

// span has the first and the last answer of a node between two restarts, which reset its counters.
type span struct{ first, last client.Stats }

func newSampler(clients []*client.Client) *sampler {
	return &sampler{clients: clients, spans: make([][]span, len(clients)), rss: make([]int64, len(clients))}
}

// askAll asks all nodes at the same time.
func (s *sampler) askAll(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var all sync.WaitGroup
	for i, c := range s.clients {
		all.Go(func() {
			st, err := c.Stats(ctx)
			s.mu.Lock()
			defer s.mu.Unlock()
			if err != nil {
				s.err = err
				return
			}
			s.spans[i] = extend(s.spans[i], st)
			s.rss[i] = max(s.rss[i], st.RSS)
		})
	}
	all.Wait()
}

func extend(spans []span, now client.Stats) []span {
	if n := len(spans); n > 0 && !restarted(spans[n-1].last, now) {
		spans[n-1].last = now
		return spans
	}
	return append(spans, span{now, now})
}

// restarted reports whether any counter has gone back. If a node restarts often, some are already past their last sample.
func restarted(a, b client.Stats) bool {
	return b.Wire.Out < a.Wire.Out || b.Wire.BytesOut < a.Wire.BytesOut || b.Request.BytesOut < a.Request.BytesOut ||
		b.Control.Out < a.Control.Out || b.Control.BytesOut < a.Control.BytesOut || b.MessagesOut < a.MessagesOut ||
		b.Transactions < a.Transactions || b.Coins < a.Coins || b.Slots < a.Slots || b.Rounds < a.Rounds ||
		b.CPU < a.CPU || b.Allocations < a.Allocations || b.Allocated < a.Allocated
}

// run asks again and again until ctx ends.
func (s *sampler) run(ctx context.Context) {
	for pace.Sleep(ctx, samplePeriod) == nil {
		s.askAll(ctx)
	}
}

// total is the work of all nodes between the first and the last sample.
type total struct {
	seconds                          float64 // the longest time that a node was seen
	slots, rounds                    uint64
	blocks, coins                    uint64 // blocks is the largest number of any node
	frames, messages                 uint64
	wire, control, request           uint64 // in bytes; wire includes everything that QUIC sent
	cpu                              int64
	allocations, allocated           uint64
	rssMean, rssMost                 float64 // in bytes
	nodes                            int
	transactionsPerSecond, cpuPerSec float64
}

func (s *sampler) total() total {
	s.mu.Lock()
	defer s.mu.Unlock()
	var t total
	for i, spans := range s.spans {
		seconds, transactions, cpu := 0.0, uint64(0), int64(0)
		for _, part := range spans {
			a, b := part.first, part.last
			seconds += b.Time.Sub(a.Time).Seconds()
			transactions += b.Transactions - a.Transactions
			cpu += b.CPU - a.CPU
			t.coins += b.Coins - a.Coins
			t.slots += b.Slots - a.Slots
			t.rounds += b.Rounds - a.Rounds
			t.frames += b.Control.Out - a.Control.Out
			t.messages += b.MessagesOut - a.MessagesOut
			t.control += b.Control.BytesOut - a.Control.BytesOut
			t.wire += b.Wire.BytesOut - a.Wire.BytesOut
			t.request += b.Request.BytesOut - a.Request.BytesOut
			t.allocations += b.Allocations - a.Allocations
			t.allocated += b.Allocated - a.Allocated
		}
		if seconds <= 0 {
			continue
		}
		t.nodes++
		t.cpu += cpu
		t.seconds = max(t.seconds, seconds)
		t.blocks = max(t.blocks, spans[len(spans)-1].last.Height-spans[0].first.Height)
		t.transactionsPerSecond += float64(transactions) / seconds
		t.cpuPerSec += float64(cpu) / seconds
		t.rssMean += float64(s.rss[i])
		t.rssMost = max(t.rssMost, float64(s.rss[i]))
	}
	if t.nodes > 0 {
		t.rssMean /= float64(t.nodes)
		t.transactionsPerSecond /= float64(t.nodes)
		t.cpuPerSec /= float64(t.nodes)
	}
	return t
}

// processors is the time of this machine's processors since its start, in hundredths of a second (proc(5)).
type processors struct {
	all  int64
	used int64 // by all programs, and by other machines on the same processors
	own  int64 // by this process
}

// tick is the unit of [processors] in nanoseconds.
const tick = 1e7

// readProcessors fails where the system is not Linux.
func readProcessors() (processors, error) {
	machine, err1 := os.ReadFile("/proc/stat")
	self, err2 := os.ReadFile("/proc/self/stat")
	if err := errors.Join(err1, err2); err != nil {
		return processors{}, err
	}
	return parseProcessors(string(machine), string(self))
}

func parseProcessors(machine, self string) (p processors, err error) {
	first, _, _ := strings.Cut(machine, "\n")
	times := strings.Fields(strings.TrimPrefix(first, "cpu"))
	process := strings.Fields(self[strings.LastIndexByte(self, ')')+1:]) // the name before it can be anything
	const idle, waits, steal, user, system = 3, 4, 7, 11, 12
	if len(times) <= steal || len(process) <= system {
		return p, fmt.Errorf("no times in %q and %q", first, self)
	}
	for i, text := range times[:steal+1] { // the others are parts of these
		t, bad := strconv.ParseInt(text, 10, 64)
		err = errors.Join(err, bad)
		if p.all += t; i != idle && i != waits {
			p.used += t
		}
	}
	for _, text := range []string{process[user], process[system]} {
		t, bad := strconv.ParseInt(text, 10, 64)
		err = errors.Join(err, bad)
		p.own += t
	}
	return p, err
}

// others returns the share of the processors that other programs have had since before. The nodes, which run on
// this machine, have used so many nanoseconds.
func (p processors) others(before processors, nodes int64) float64 {
	used := p.used - before.used - (p.own - before.own) - nodes/tick
	return max(0, quotient(float64(used), float64(p.all-before.all)))
}
