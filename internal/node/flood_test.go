package node

import (
	"encoding/binary"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
)

const (
	floodMemory = 4096 // values
	floodDelay  = 50 * time.Millisecond
)

// flooded is a cluster whose log remembers few values. Its other limits are the real ones.
type flooded struct {
	*cluster
	made uint64 // junk values
}

func newFlooded(t *testing.T, nodes int) *flooded {
	c := newClusterWithDelay(t, nodes, floodDelay)
	for i := range c.confs {
		c.confs[i].hooks.limits = ledger.Limits{Values: floodMemory}
	}
	return &flooded{cluster: c}
}

// ignoreShare has a node list whatever it has. Its blocks stay the same as the others' as long as their memory is not full.
func (c *flooded) ignoreShare(node int) { c.confs[node].hooks.limits = ledger.Limits{} }

func (c *flooded) junk(values int) (list []batch.Value) {
	for range values {
		var id batch.ValueID
		c.made++
		binary.BigEndian.PutUint64(id[8:], c.made)
		list = append(list, batch.Value{ID: id, Payload: []byte{1}})
	}
	return list
}

// pushJunk gives some nodes a batch of an author, in no time.
func (c *flooded) pushJunk(author bft.ID, values int, to ...*Node) {
	b := batch.NewBuilder([16]byte{})
	for _, v := range c.junk(values) {
		b.Add(v)
	}
	data := b.Bytes() // each call writes to the memory that nodes may be reading
	for _, n := range to {
		if err := n.Mempool.Inject(c.t.Context(), author, false, data); err != nil {
			c.t.Fatal(err)
		}
	}
}

// staysQuick submits values at the first nodes for some seconds. None may expire, or wait for room in the memory.
func (c *flooded) staysQuick(nodes int) {
	var clients sync.WaitGroup
	for step := range 15 {
		n := c.nodes[step%nodes]
		clients.Go(func() {
			began := time.Now()
			_, err := n.Mempool.Submit(within(c.t), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("mine")})
			if took := time.Since(began); err != nil || took > 2*time.Second {
				c.t.Errorf("value %d has its answer after %v, with the error %v", step, took, err)
			}
		})
		time.Sleep(4 * floodDelay)
	}
	clients.Wait()
}

func TestAFloodDelaysNobodyElse(t *testing.T) {
	tier.Slow(t)
	const size = 32
	t.Run("in its own headers", func(t *testing.T) {
		inBubble(t, func(t *testing.T) {
			c := newFlooded(t, 4)
			c.ignoreShare(3)
			c.startAll()
			c.makeBlocks(size, 0)
			for range 2 * floodMemory / size {
				c.pushJunk(3, size, c.nodes...)
			}
			for range size { // for whatever room is left
				c.pushJunk(3, 1, c.nodes...)
			}
			c.staysQuick(3)
		})
	})
	t.Run("as other orphans at each node", func(t *testing.T) {
		inBubble(t, func(t *testing.T) {
			c := newFlooded(t, 4)
			c.startAll()
			c.makeBlocks(1, 0)
			c.stop[3]()
			for _, n := range c.nodes[:3] {
				for range floodMemory / 2 / size {
					c.pushJunk(3, size, n)
				}
				for range size {
					c.pushJunk(3, 1, n)
				}
			}
			c.staysQuick(3)
		})
	})
}

// An older release can exceed its share without being faulty. With another node gone, no block comes without its header.
func TestAHeaderOverItsShareCannotStallTheLog(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newFlooded(t, 4)
		c.ignoreShare(2)
		c.startAll()
		c.makeBlocks(1, 0)
		c.stop[3]()
		ticket, err := c.nodes[2].Mempool.Enqueue(time.Now(), c.junk(floodMemory/2)...)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := ticket.Wait(within(t), 0); err != nil {
			t.Fatal(err)
		}
	})
}

// The node comes back with several shares of values, and with a batch that is larger than one. Nobody submits anything else.
func TestPendingBatchesBeyondAShareAfterARestart(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newFlooded(t, 4)
		c.ignoreShare(0)
		c.startAll()
		height := c.makeBlocks(1, 0)
		for _, stop := range c.stop[1:] {
			stop()
		}
		for _, size := range []int{1, 1000, 500, 500, 500, 500, 500} {
			ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), c.junk(size)...)
			if err != nil || ticket.Stored(within(t)) != nil {
				t.Fatalf("%d values are not stored: %v", size, err)
			}
		}
		c.stop[0]()
		c.confs[0].hooks.limits = c.confs[1].hooks.limits
		for i := range 3 {
			c.start(i)
		}
		for logged, began := uint64(0), time.Now(); logged < c.made; {
			if b, err := c.nodes[1].Block(height + 1); err == nil {
				height, logged = height+1, logged+b.Header.Values
			} else if time.Sleep(floodDelay); time.Since(began) > time.Minute {
				t.Fatalf("the log has %d of %d values", logged, c.made)
			}
		}
	})
}
