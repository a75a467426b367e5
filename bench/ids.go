package bench

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/base/pace"
)

// birthAge is how long ids keep one birth. The log remembers at least five seconds.
const birthAge = 200 * time.Millisecond

// ids makes ids like [client.Client.NewID], but never waits for a node: that would count as latency.
type ids struct {
	last   atomic.Pointer[birth]
	random bool // see [Config]
}

// birth is what the client has put into an id.
type birth struct {
	height uint64        // as [batch.ValueID.Birth] returns it; 0: ids have a time
	offset time.Duration // from this machine's clock to the nodes'
}

func birthOf(id batch.ValueID) *birth {
	if _, ok := id.Height(); ok {
		return &birth{height: id.Birth()}
	}
	return &birth{offset: time.Until(time.UnixMilli(int64(id.Birth()))).Round(time.Second)}
}

// startIDs asks the nodes for births until stop is called.
func startIDs(ctx context.Context, c Config) (_ *ids, stop func(), err error) {
	conf := c.Client
	conf.URL, conf.Others = c.Nodes[0].URL, nil
	for _, n := range c.Nodes[1:] {
		conf.Others = append(conf.Others, n.URL)
	}
	nodes, err := client.New(conf)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	context.AfterFunc(ctx, nodes.Close) // ends the wait of NewID
	s := &ids{random: c.RandomIDs}
	s.last.Store(birthOf(nodes.NewID()))
	var asking sync.WaitGroup
	asking.Go(func() {
		for pace.Sleep(ctx, birthAge) == nil {
			s.last.Store(birthOf(nodes.NewID()))
		}
	})
	return s, func() { cancel(); asking.Wait() }, nil
}

func (s *ids) next(random [16]byte) batch.ValueID {
	if s.random {
		random[6], random[8] = 0x40|random[6]&0x0f, 0x80|random[8]&0x3f
		return random
	}
	b := s.last.Load()
	if b.height > 0 {
		return batch.NewID(b.height, random)
	}
	return batch.NewID(uint64(time.Now().Add(b.offset).UnixMilli()), random)
}
