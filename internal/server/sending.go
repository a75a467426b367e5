package server

import (
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// pieceBytes is how much a reader holds at a time. It is enough to make system calls cheap, and
	// small enough for hundreds of slow readers.
	pieceBytes = 64 << 10
	// heartbeat keeps proxies and NATs from closing an idle stream (the shortest common limit is 30
	// s). It also lets clients notice a dead connection.
	heartbeat = 15 * time.Second
)

// sending is the progress of an answer. Each piece has [writeTimeout], so an answer as a whole may take any time.
type sending struct {
	senders *senders
	path    string
	pieces  int
	since   atomic.Int64 // when the present piece began, see [clock]
	busy    atomic.Bool  // a write is under way
	broken  bool         // a write has failed
}

// clockStart makes times integers that are still monotonic.
var clockStart = time.Now()

func clock(t time.Time) int64 { return int64(t.Sub(clockStart)) }

// waited returns for how long the client has not taken the present piece.
func (s *sending) waited() time.Duration { return time.Duration(clock(time.Now()) - s.since.Load()) }

// extendDeadline gives the client time for the next piece. An error means that the connection is closed, or that
// this is a test without deadlines.
func (r *reply) extendDeadline() {
	now := time.Now()
	if r.pieces > 0 && clock(now)-r.since.Load() < int64(time.Second) { // most writes are small and quick
		return
	}
	r.since.Store(clock(now))
	_ = http.NewResponseController(r.ResponseWriter).SetWriteDeadline(now.Add(writeTimeout))
}

// send writes to the connection, piece by piece.
func (r *reply) send(data []byte) (sent int, err error) {
	for ; err == nil && sent < len(data); r.pieces++ {
		if r.pieces == 1 {
			r.senders.add(r.exchange)
		}
		if r.pieces > 0 { // the first one has the deadline of the header
			r.extendDeadline()
		}
		r.busy.Store(true)
		var n int
		n, err = r.ResponseWriter.Write(data[sent:min(len(data), sent+pieceBytes)])
		sent += n
		r.wrote(err)
	}
	return sent, err
}

// FlushError is for [http.ResponseController].
func (r *reply) FlushError() error {
	r.busy.Store(true)
	err := http.NewResponseController(r.ResponseWriter).Flush()
	r.wrote(err)
	return err
}

// wrote ends a write. A client that does not read cannot be told why it is cut off, so the log says it.
func (r *reply) wrote(err error) {
	r.busy.Store(false)
	if err == nil || r.broken {
		return
	}
	if r.broken = true; r.waited() >= stallTime {
		r.logCutOff("api dropped a client that stopped reading", "stalled", r.waited().Round(time.Second).String())
	}
}

// cut makes the write under way fail.
func (e *exchange) cut() {
	_ = http.NewResponseController(e.under).SetWriteDeadline(time.Now().Add(-time.Second))
	if e.shared && e.conn != nil {
		// The stream ends once its reset is written. If the client reads nothing at all, the connection has to end.
		// Otherwise net/http replaces this deadline with its next write.
		_ = e.conn.SetWriteDeadline(time.Now().Add(time.Second))
	}
}

// senders holds the answers in progress that have more than one piece.
type senders struct {
	refused refusals
	memory  *quota

	mu  sync.Mutex
	all map[*exchange]struct{}
}

// newSenders returns a set whose compressors and long answers take their bytes from memory.
func newSenders(memory *quota, refused refusals) *senders {
	return &senders{refused: refused, memory: memory, all: map[*exchange]struct{}{}}
}

func (s *senders) add(e *exchange) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all[e] = struct{}{}
}

func (s *senders) remove(e *exchange) {
	if e.pieces > 1 {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.all, e)
	}
}

// makeRoom cuts off the stalled readers that keep a client from a quota, so that its next attempt succeeds. These are its
// account's, unless nothing is left for anybody.
func (s *senders) makeRoom(q *quota, client string) {
	exhausted := q.Used() >= q.Limit
	account, _ := accountOf(client)
	s.mu.Lock()
	defer s.mu.Unlock()
	for e := range s.all {
		if theirs, _ := accountOf(e.client); (exhausted || theirs == account) && e.busy.Load() && e.waited() >= stallTime {
			e.cut()
			delete(s.all, e)
		}
	}
}

// admitReader gives a request a place in a quota for answers that may be long. The caller must release it.
func (q *quota) admitReader(w *reply, many string) (*reservation, error) {
	reserved := q.reserve(w)
	if reserved.acquire(1) {
		return reserved, nil
	}
	w.senders.makeRoom(q, w.client)
	return nil, q.full(many)
}

// holding sends an answer of this size that is in memory as a whole, and cannot be shorter.
func (r *reply) holding(size int, send func()) error {
	if q := r.senders.memory; size > pieceBytes {
		reserved := q.reserve(r)
		if !reserved.acquire(min(int64(size), q.Limit/2)) {
			r.senders.makeRoom(q, r.client)
			return q.full("too many long responses are being sent")
		}
		defer reserved.release()
	}
	send()
	return nil
}

// answerLong answers a read with a document that may be long.
func answerLong(w *reply, document any) error {
	body := marshal(document)
	return w.holding(len(body), func() { answerWith(w, http.StatusOK, body) })
}
