package bench

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	mathrand "math/rand/v2"
	"net/http"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/seal"
)

// loader is one client of the cluster: a [worker], a [caller] or an [appender].
type loader interface {
	// run sends values until the end of the measurement. Then it waits for the answers, until ctx ends.
	run(ctx context.Context) error
}

// source makes the values of one client, and keeps count of what becomes of them.
type source struct {
	conf    *Config
	sched   *schedule // nil for a closed loop
	record  *record
	stop    time.Time // send no values after this time
	done    *atomic.Int64
	payload []byte // each value is a piece of this
	dice    *mathrand.ChaCha8
	ids     *ids
	key     *coin.PublicKey // nil: values are not sealed
	readers *readers        // nil: nobody reads

	route
	refused error // why the first of the refused values was refused
	lost    error // error of the last connection, unless ctx has ended
}

// sent is a value in flight.
type sent struct {
	id     batch.ValueID
	at     int // start of the value in payload
	meant  time.Time
	sealed []byte // nil if it is not
}

const (
	// spare is how much longer payload is than a value. So values differ.
	spare = 1 << 12
	// movePause keeps a client that reaches no node from using up the processors.
	movePause = 20 * time.Millisecond
)

var errImpatient = errors.New("the node does not answer")

// newSources returns a source for each client. They share the record.
func newSources(c *Config, all *record, done *atomic.Int64, mover *mover) []*source {
	nodes := make([]int, len(c.Nodes))
	for i := range nodes {
		nodes[i] = i
	}
	payload := make([]byte, c.Size+spare)
	rand.Read(payload) // never fails
	sources := make([]*source, c.Clients)
	for i := range sources {
		var seed [32]byte
		rand.Read(seed[:]) // ids must be unique over all runs
		sources[i] = &source{conf: c, record: all, stop: all.end, done: done, payload: payload, dice: mathrand.NewChaCha8(seed)}
		sources[i].route = route{mover: mover, order: itinerary(nodes, i)}
		if c.Rate > 0 {
			sources[i].sched = &schedule{start: all.start.Add(-c.Warmup), rate: c.Rate, clients: c.Clients, client: i}
		}
	}
	return sources
}

// draw makes a value that was planned for this time.
func (s *source) draw(meant time.Time) sent {
	var random [16]byte
	s.dice.Read(random[:])
	v := sent{id: s.ids.next(random), at: int(s.dice.Uint64() % spare), meant: meant}
	if s.key != nil {
		v.sealed = seal.New(s.key, v.id, s.value(v))
	}
	if s.readers != nil {
		s.readers.expect(v)
	}
	return v
}

func (s *source) value(v sent) []byte {
	if v.sealed != nil {
		return v.sealed
	}
	return s.payload[v.at : v.at+s.conf.Size]
}

// awaitDue waits until the next value of an open loop is due, and returns that time. It returns false if
// there are no more values.
func (s *source) awaitDue(ctx context.Context) (meant time.Time, ok bool) {
	due := s.sched.due()
	if !due.Before(s.stop) {
		return due, false
	}
	if wait := time.Until(due); wait > 0 && pace.Sleep(ctx, wait) != nil || ctx.Err() != nil {
		return due, false
	}
	s.sched.next()
	return due, true
}

// count records the answer to a value.
func (s *source) count(v sent, a client.Answer) {
	if s.conf.Answer != nil {
		s.conf.Answer(a)
	}
	if a.Err != nil {
		s.refused = cmp.Or(s.refused, a.Err)
		s.record.refuse()
		if s.readers != nil {
			s.readers.forget(v.id)
		}
		return
	}
	s.record.answered(v.meant, a.Came)
	s.done.Add(1)
}

// recordMissed records the values of an open loop that should have been sent. They were not,
// because the connection was too slow.
func (s *source) recordMissed(now time.Time) {
	if s.sched == nil {
		return
	}
	for due := s.sched.due(); due.Before(s.stop) && due.Before(now); due = s.sched.due() {
		s.record.unanswered(due, now)
		if s.readers != nil {
			s.readers.expect(sent{id: client.NewID(), meant: due}) // in vain
		}
		s.sched.next()
	}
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

// unwelcome reports whether the node will never accept values from this client.
func unwelcome(err error) bool {
	var refused *client.Error
	return errors.As(err, new(*tls.CertificateVerificationError)) ||
		errors.As(err, &refused) && (refused.Status == http.StatusUnauthorized || refused.Status == http.StatusForbidden)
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
