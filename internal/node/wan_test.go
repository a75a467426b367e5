package node

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quic-go/quic-go"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/testing/testnet"
	"abad/net"
)

// wan describes a run on imperfect links, in simulated time. Zero means none, unless a comment has a default.
type wan struct {
	nodes         int           // 4
	dead          int           // the first so many nodes never start
	delay, jitter time.Duration // one way; 50 ms
	loss          float64
	outage        time.Duration // of all links, early in the warm-up
	uplinks, thin float64       // bytes per second that each node, or the last one, can send to all peers together
	queue         time.Duration // of an uplink; 100 ms
	rival         bool          // a plain QUIC upload shares the last node's uplink

	rate    float64       // values per second
	size    int           // of these; 250
	at      int           // they go to the first so many living nodes; all
	retry   time.Duration // a client gives up after this time, or when it is refused, and tries the next node
	large   int           // after the warm-up, the last node gets one value of this size after another
	flood   int           // values of 10 kB in flight at the last node
	noFloor bool

	warmup, length time.Duration // 3 s and 3 s
}

// wanResult has what was measured after the warm-up. Waits are in delays, and sorted unless they are of large values.
type wanResult struct {
	waits, large      []float64
	throughput, rival float64 // bytes per second: of values with a receipt, and of the upload
	blocks            float64 // per second
	dropped           float64 // share of the packets at the last node's uplink
}

func (r wanResult) percentile(p int) float64 {
	if len(r.waits) == 0 {
		return 0
	}
	return r.waits[len(r.waits)*p/100]
}

func (r wanResult) String() string {
	return fmt.Sprintf("p50 %.2f, p99 %.1f, large %.1f, %.2f MB/s, rival %.2f MB/s, %.0f blocks/s, %.1f%% dropped",
		r.percentile(50), r.percentile(99), r.large, r.throughput/1e6, r.rival/1e6, r.blocks, 100*r.dropped)
}

func orDefault[T comparable](field *T, value T) {
	if *field == *new(T) {
		*field = value
	}
}

func (w wan) measure(t *testing.T) (result wanResult) {
	orDefault(&w.nodes, 4)
	orDefault(&w.delay, 50*time.Millisecond)
	orDefault(&w.queue, 100*time.Millisecond)
	orDefault(&w.size, 250)
	orDefault(&w.at, w.nodes-w.dead)
	orDefault(&w.warmup, 3*time.Second)
	orDefault(&w.length, 3*time.Second)
	inBubble(t, func(t *testing.T) {
		run := &wanRun{wan: w, c: newClusterWithDelay(t, w.nodes, w.delay)}
		result = run.measure()
	})
	t.Log(result)
	return result
}

// wanRun is a run in progress.
type wanRun struct {
	wan
	c           *cluster
	from, until time.Time // of the measurement
	clients     sync.WaitGroup

	mu     sync.Mutex
	result wanResult
}

func (r *wanRun) measure() wanResult {
	network, last := r.c.network, r.nodes-1
	for i := r.dead; i < r.nodes; i++ {
		r.c.confs[i].Log, r.c.confs[i].NoWindowFloor = slog.New(slog.DiscardHandler), r.noFloor
		r.c.start(i)
	}
	time.Sleep(time.Second + 20*r.delay)
	source, sink := network.Add("127.0.0.1:1"), network.Add("127.0.0.1:2")
	network.SetLoss(r.loss)
	network.SetJitter(r.jitter)
	var uplink *testnet.Bottleneck
	for i := range r.nodes {
		if r.uplinks > 0 {
			uplink = network.Limit(r.uplinks, r.queue, i)
		}
	}
	if r.thin > 0 {
		uplink = network.Limit(r.thin, r.queue, last, source)
	}

	r.from = time.Now().Add(r.warmup)
	r.until = r.from.Add(r.length)
	ctx, cancel := context.WithDeadline(r.c.t.Context(), r.until)
	defer cancel()
	r.startClients(ctx)
	if r.wan.rival {
		r.clients.Go(func() { r.upload(ctx, source, sink) })
	}
	if r.outage > 0 {
		time.Sleep(r.warmup / 4)
		network.SetLoss(1)
		time.Sleep(r.outage)
		network.SetLoss(r.loss)
	}
	time.Sleep(time.Until(r.from))
	height := r.c.nodes[last].Height()
	if uplink != nil {
		uplink.Dropped()
	}
	<-ctx.Done()
	r.result.blocks = float64(r.c.nodes[last].Height()-height) / r.length.Seconds()
	if uplink != nil {
		r.result.dropped = uplink.Dropped()
	}
	r.clients.Wait()
	slices.Sort(r.result.waits)
	return r.result
}

func (r *wanRun) startClients(ctx context.Context) {
	// Values that are under way at the end get this long.
	patient, cancel := context.WithDeadline(r.c.t.Context(), r.until.Add(40*r.delay))
	r.c.t.Cleanup(cancel)
	last := r.nodes - 1
	r.clients.Go(func() {
		dice := rand.New(rand.NewPCG(1, 2))
		for due := time.Now(); r.rate > 0 && due.Before(r.until); due = due.Add(time.Duration(dice.ExpFloat64() / r.rate * float64(time.Second))) {
			time.Sleep(time.Until(due.Round(time.Millisecond)))
			node := r.dead + dice.IntN(r.at)
			r.clients.Go(func() { r.submit(patient, node, r.size, &r.result.waits) })
		}
	})
	r.clients.Go(func() {
		for time.Sleep(r.warmup); r.wan.large > 0 && ctx.Err() == nil; time.Sleep(10 * r.delay) {
			r.submit(patient, last, r.wan.large, &r.result.large)
		}
	})
	for i := range r.flood {
		r.clients.Go(func() {
			for time.Sleep(time.Duration(i*7%500) * time.Millisecond); ctx.Err() == nil; time.Sleep(time.Millisecond) {
				r.submit(ctx, last, 10_000, nil)
			}
		})
	}
}

// submit tries until a value has its receipt or ctx ends. It adds the wait to waits, unless that is nil.
func (r *wanRun) submit(ctx context.Context, node, size int, waits *[]float64) {
	began := time.Now()
	v := batch.Value{ID: r.c.nodes[node].Mempool.NewID(), Payload: make([]byte, size)}
	err := r.try(ctx, node, v)
	for ; err != nil && ctx.Err() == nil; err = r.try(ctx, node, v) {
		if errors.Is(err, mempool.ErrBusy) {
			time.Sleep(2 * r.delay)
		} else if !errors.Is(err, context.DeadlineExceeded) {
			r.c.t.Errorf("node %d: %v", node, err)
			return
		}
		if r.retry > 0 {
			node = max((node+1)%r.nodes, r.dead)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if err == nil && r.measuring(time.Now()) {
		r.result.throughput += float64(size) / r.length.Seconds()
	}
	if waits != nil && r.measuring(began) {
		*waits = append(*waits, float64(time.Since(began))/float64(r.delay))
	}
}

func (r *wanRun) try(ctx context.Context, node int, v batch.Value) error {
	if r.retry == 0 {
		_, err := r.c.nodes[node].Mempool.Submit(ctx, v)
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, r.retry)
	defer cancel()
	_, err := r.c.nodes[node].Mempool.SubmitOnce(ctx, v)
	return err
}

func (r *wanRun) measuring(at time.Time) bool { return !at.Before(r.from) && at.Before(r.until) }

// upload sends as much from one host to another as quic-go's own congestion control allows.
func (r *wanRun) upload(ctx context.Context, from, to int) {
	must := func(err error) {
		if err != nil {
			panic(err)
		}
	}
	source, sink := &quic.Transport{Conn: r.c.network.Listen(from)}, &quic.Transport{Conn: r.c.network.Listen(to)}
	defer source.Close()
	defer sink.Close()
	certificate, err := net.Certificate(r.c.confs[0].NodeKey)
	must(err)
	conf := &tls.Config{Certificates: []tls.Certificate{certificate}, InsecureSkipVerify: true, NextProtos: []string{"rival"}}
	listener, err := sink.Listen(conf, nil)
	must(err)
	sender, err := source.Dial(ctx, listener.Addr(), conf, nil)
	must(err)
	out, err := sender.OpenUniStream()
	must(err)
	r.clients.Go(func() {
		for data, err := make([]byte, 1<<16), error(nil); err == nil; {
			_, err = out.Write(data)
		}
	})
	receiver, err := listener.Accept(ctx)
	must(err)
	in, err := receiver.AcceptUniStream(ctx)
	must(err)
	must(in.SetReadDeadline(r.until))
	for data, n := make([]byte, 1<<16), 0; err == nil; {
		if n, err = in.Read(data); r.measuring(time.Now()) {
			r.result.rival += float64(n) / r.length.Seconds()
		}
	}
}
