package bench

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/pace"
)

// worker is one client of the cluster. It has one pipeline at a time. If the node does
// not answer, the worker moves to another.
type worker struct {
	conf    Config
	clients []*client.Client // clients of all nodes, in the order in which the worker tries them
	node    int              // index of the current node in clients
	sched   *schedule        // nil for a closed loop
	record  *record
	stop    time.Time // send no values after this time
	done    *atomic.Int64
	payload []byte // each value is a piece of this
	dice    *rand.ChaCha8

	mu      sync.Mutex
	room    sync.Cond
	flight  []sent // values without an answer, oldest first
	front   int
	heard   time.Time // time of the last answer, or of the start of the pipeline
	moves   int       // how often the worker moved to another node
	refused error     // why the first of the refused values was refused
	lost    error     // error of the last connection, unless ctx has ended
}

// sent is a value in flight.
type sent struct {
	id    batch.ValueID
	at    int // start of the value in payload
	meant time.Time
}

// spare is how much longer payload is than a value. So values differ.
const spare = 1 << 12

func newWorker(c Config, clients []*client.Client, index int) *worker {
	w := &worker{conf: c, clients: itinerary(clients, index)}
	w.room.L = &w.mu
	var seed [32]byte
	binary.LittleEndian.PutUint64(seed[:], rand.Uint64()) // ids must be unique over all runs
	binary.LittleEndian.PutUint64(seed[8:], rand.Uint64())
	binary.LittleEndian.PutUint64(seed[16:], uint64(index))
	w.dice = rand.NewChaCha8(seed)
	w.payload = make([]byte, c.Size+spare)
	w.dice.Read(w.payload)
	return w
}

// itinerary returns the nodes in the order in which a worker tries them. Workers with
// the same first node have different second ones.
func itinerary[T any](nodes []T, index int) []T {
	n := len(nodes)
	home, round := index%n, index/n
	order := []T{nodes[home]}
	for i := range n - 1 {
		order = append(order, nodes[(home+1+(i+round)%(n-1))%n])
	}
	return order
}

// run sends values until the end of the measurement. Then it waits for the answers,
// until ctx ends.
func (w *worker) run(ctx context.Context) error {
	for {
		err := w.usePipeline(ctx)
		over := w.front == len(w.flight) && !time.Now().Before(w.stop) // nothing is in flight, and nothing will be
		switch {
		case unwelcome(err):
			return err
		case err == nil || ctx.Err() != nil || over:
			if ctx.Err() == nil {
				w.lost = err
			}
			now := time.Now()
			for _, v := range w.flight[w.front:] {
				w.record.unanswered(v.meant, now)
			}
			w.recordMissed(now)
			return nil
		}
		w.node = (w.node + 1) % len(w.clients)
		w.moves++
		if pace.Sleep(ctx, 20*time.Millisecond) != nil {
			continue // the loop then ends, because ctx has ended
		}
	}
}

// unwelcome reports whether the node will never accept values from this client.
func unwelcome(err error) bool {
	var refused *client.Error
	var untrusted *tls.CertificateVerificationError
	return errors.As(err, &untrusted) ||
		errors.As(err, &refused) && (refused.Status == http.StatusUnauthorized || refused.Status == http.StatusForbidden)
}

// recordMissed records the values of an open loop that should have been sent. They were not,
// because the connection was too slow.
func (w *worker) recordMissed(now time.Time) {
	if w.sched == nil {
		return
	}
	for due := w.sched.due(); due.Before(w.stop) && due.Before(now); due = w.sched.due() {
		w.record.unanswered(due, now)
		w.sched.next()
	}
}

// usePipeline uses one pipeline until it ends. It returns nil if all values were sent
// and answered.
func (w *worker) usePipeline(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	w.mu.Lock()
	w.heard = time.Now()
	w.mu.Unlock()
	var helpers sync.WaitGroup
	defer helpers.Wait()
	defer cancel(nil)
	helpers.Go(func() { w.watch(ctx, cancel) })
	p, err := w.clients[w.node].Pipeline(ctx)
	if err != nil {
		return err
	}
	defer p.Close() // ends the sender
	helpers.Go(func() { w.send(ctx, p) })
	for {
		a, err := p.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		w.recordAnswer(a)
	}
}

var errImpatient = errors.New("the node does not answer")

// watch ends the connection if an answer takes too long. It also wakes the sender when
// ctx ends.
func (w *worker) watch(ctx context.Context, cancel context.CancelCauseFunc) {
	defer w.wake() // the sender may have checked ctx just before it ended
	for {
		w.mu.Lock()
		if w.front == len(w.flight) {
			w.heard = time.Now() // no answer is missing
		}
		left := w.conf.Patience - time.Since(w.heard)
		w.mu.Unlock()
		if left <= 0 {
			cancel(errImpatient)
			return
		}
		if pace.Sleep(ctx, min(left, 100*time.Millisecond)) != nil {
			return
		}
	}
}

func (w *worker) wake() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.room.Broadcast()
}

// recordAnswer records an answer.
func (w *worker) recordAnswer(a client.Answer) {
	w.mu.Lock()
	v := w.flight[w.front]
	if w.front++; w.front == len(w.flight) {
		w.flight, w.front = w.flight[:0], 0
	} else if w.front >= 4096 && 2*w.front > len(w.flight) {
		w.flight, w.front = append(w.flight[:0], w.flight[w.front:]...), 0
	}
	w.heard = a.Came
	if a.Err != nil && w.refused == nil {
		w.refused = a.Err
	}
	w.room.Signal()
	w.mu.Unlock()
	if w.conf.Answer != nil {
		w.conf.Answer(a)
	}
	if a.Err != nil {
		w.record.refused++
		return
	}
	w.record.answered(v.meant, a.Came)
	w.done.Add(1)
}

// send repeats the values that the last connection left without an answer, and then
// sends new ones.
func (w *worker) send(ctx context.Context, p *client.Pipeline) {
	w.mu.Lock()
	again := append([]sent(nil), w.flight[w.front:]...)
	w.mu.Unlock()
	for _, v := range again {
		if p.Send(v.id, w.value(v)) != nil {
			return
		}
	}
	for {
		meant, ok := w.awaitTurn(ctx)
		if !ok {
			break
		}
		v := sent{meant: meant, at: int(w.dice.Uint64() % spare)}
		var random [16]byte
		w.dice.Read(random[:])
		v.id = batch.NewID(uint64(time.Now().UnixMilli()), random)
		w.mu.Lock()
		w.flight = append(w.flight, v)
		w.mu.Unlock()
		if p.Send(v.id, w.value(v)) != nil {
			return
		}
	}
	if ctx.Err() == nil {
		p.CloseSend()
	}
}

func (w *worker) value(v sent) []byte { return w.payload[v.at : v.at+w.conf.Size] }

// awaitTurn waits until it is time for the next value, and returns the planned time. It
// returns false if there are no more values.
func (w *worker) awaitTurn(ctx context.Context) (meant time.Time, ok bool) {
	if w.sched != nil {
		due := w.sched.due()
		if !due.Before(w.stop) {
			return due, false
		}
		if wait := time.Until(due); wait > 0 && pace.Sleep(ctx, wait) != nil || ctx.Err() != nil {
			return due, false
		}
		w.sched.next()
		return due, true
	}
	w.mu.Lock()
	for len(w.flight)-w.front >= w.conf.Depth && ctx.Err() == nil {
		w.room.Wait()
	}
	meant = w.heard // there has been room since then
	w.mu.Unlock()
	if w.conf.Alone {
		if pace.Sleep(ctx, alonePause) != nil {
			return meant, false
		}
		meant = time.Now()
	}
	return meant, ctx.Err() == nil && meant.Before(w.stop)
}

// schedule plans when each of several connections sends its values. The connections
// take turns, with one value every 1/rate seconds over all of them.
type schedule struct {
	start   time.Time
	rate    float64 // over all connections
	clients int
	client  int
	count   int // number of values so far
}

// due returns the planned time of the next value. It does not depend on earlier
// answers.
func (s *schedule) due() time.Time {
	n := s.count*s.clients + s.client
	return s.start.Add(time.Duration(float64(n) / s.rate * float64(time.Second)))
}

func (s *schedule) next() { s.count++ }
