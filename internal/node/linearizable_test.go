package node

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/protocol/replica"
	"abad/internal/testing/tier"
)

// appendOnly is a log whose state is its length. The input says whether an operation is a write. Its output is how many values
// came before it, and that of a read how many it has seen.
var appendOnly = porcupine.Model{
	Init: func() any { return uint64(0) },
	Step: func(length, writes, output any) (bool, any) {
		if writes.(bool) {
			return output == length, length.(uint64) + 1
		}
		return output == length, length
	},
}

// calls is what clients have seen. An output is a position in the log: that of a value, or the first one that a read lacks.
type calls struct {
	clock atomic.Int64 // simulated time stands still while goroutines run

	mu                   sync.Mutex
	writes, fresh, plain []porcupine.Operation
}

// record makes a call, and notes it unless it fails.
func (c *calls) record(list *[]porcupine.Operation, call func() (logPosition, error)) error {
	began := c.clock.Add(1)
	at, err := call()
	if ended := c.clock.Add(1); err == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		*list = append(*list, porcupine.Operation{Input: list == &c.writes, Call: began, Output: at, Return: ended})
	}
	return err
}

func (c *calls) freshReads() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.fresh)
}

// linearizable checks the writes together with some reads, by the log of a node that has it all.
func (c *calls) linearizable(t *testing.T, n *Node, reads []porcupine.Operation) bool {
	before := []uint64{0, 0} // by block
	for height := uint64(1); height <= n.Height(); height++ {
		b, err := n.Block(height)
		if err != nil {
			t.Fatal(err)
		}
		before = append(before, before[height]+b.Header.Values)
	}
	history := []porcupine.Operation{{Input: true, Call: -1, Output: uint64(0)}} // the first value of the scene
	for _, op := range slices.Concat(c.writes, reads) {
		at := op.Output.(logPosition)
		op.Output = before[at.block] + at.index
		history = append(history, op)
	}
	return porcupine.CheckOperations(appendOnly, history)
}

// underPartitions has clients write and read at the correct nodes while links are cut, each in one direction or both. The
// last f nodes vote, and lie about their frontiers.
func underPartitions(t *testing.T, nodes int, seed uint64) {
	s, c := newFreshScene(t, nodes), new(calls)
	correct := s.nodes[:s.nodes[0].quorum.Wait()]
	for i := len(correct); i < nodes; i++ {
		var turn atomic.Uint64
		s.lies(i, onFrontier(func(context.Context) ([]byte, error) {
			return codec.Marshal([]replica.Frontier{{}, {}, {}, {Settled: math.MaxUint64}}[turn.Add(1)%4]), nil
		}))
	}
	running, stop := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	client := func(number, longestPause int, do func()) {
		dice := rand.New(rand.NewPCG(seed, uint64(number)))
		clients.Go(func() {
			for running.Err() == nil {
				do()
				time.Sleep(time.Duration(1+dice.IntN(10*longestPause)) * s.delay / 10)
			}
		})
	}
	for i, n := range correct {
		client(3*i, 40, func() {
			err := c.record(&c.writes, func() (logPosition, error) {
				r, err := n.Mempool.Submit(within(t), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("plain")})
				return logPosition{r.Block, r.Index}, err
			})
			if err != nil {
				t.Error(err)
			}
		})
		client(3*i+1, 2, func() {
			_ = c.record(&c.fresh, func() (logPosition, error) {
				ctx, cancel := context.WithTimeout(running, 30*s.delay)
				defer cancel()
				height, err := n.Fresh(ctx)
				return logPosition{block: height + 1}, err
			})
		})
		client(3*i+2, 8, func() {
			_ = c.record(&c.plain, func() (logPosition, error) { return logPosition{block: n.Height() + 1}, nil })
		})
	}
	dice := rand.New(rand.NewPCG(seed, math.MaxUint64))
	const partitions, leastReads = 24, 100
	for i := 0; i < partitions || i < 4*partitions && c.freshReads() < leastReads; i++ { // some seeds leave little time for reads
		var side bft.IDSet
		for range 1 + dice.IntN(nodes/2) {
			side.Add(bft.ID(dice.IntN(len(correct))))
		}
		liar := func(node int) bool { return node >= len(correct) }
		s.network.Partition([]func(from, to int) bool{
			nil,
			func(from, to int) bool { return side.Has(bft.ID(from)) != side.Has(bft.ID(to)) },
			func(from, to int) bool {
				return side.Has(bft.ID(from)) != side.Has(bft.ID(to)) && !liar(from) && !liar(to)
			},
			func(from, to int) bool { return side.Has(bft.ID(to)) && !liar(from) },
			nil,
		}[dice.IntN(5)])
		if dice.IntN(2) == 0 {
			for id := range side.All() {
				s.deafen(time.Duration(dice.IntN(20))*s.delay, int(id))
			}
		}
		time.Sleep(time.Duration(5+dice.IntN(40)) * s.delay)
	}
	s.network.Partition(nil)
	stop()
	clients.Wait()
	s.rest()
	t.Logf("%d writes, %d fresh reads, %d plain reads", len(c.writes), len(c.fresh), len(c.plain))
	if len(c.fresh) < leastReads || !c.linearizable(t, s.nodes[0], c.fresh) {
		t.Error("the fresh reads are too few, or not linearizable")
	}
	if c.linearizable(t, s.nodes[0], c.plain) {
		t.Error("plain reads are linearizable too, so the history shows nothing")
	}
}

func TestFreshReadsAreLinearizable(t *testing.T) {
	tier.Slow(t)
	first, end := tier.Seed(t, 1), time.Now().Add(tier.Hunt(t))
	for seed := first; !t.Failed() && (seed < first+3 || time.Now().Before(end)); seed++ {
		nodes := 4
		if seed%3 == 0 {
			nodes = 7
		}
		t.Run(fmt.Sprintf("%d nodes, seed %d", nodes, seed), func(t *testing.T) {
			inBubble(t, func(t *testing.T) { underPartitions(t, nodes, seed) })
		})
	}
}

// logPosition is where in the log a value is.
type logPosition struct{ block, index uint64 }
