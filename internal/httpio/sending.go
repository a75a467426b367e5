package httpio

import (
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// PieceBytes is how much a reader holds at a time. It is enough to make system calls cheap, and
	// small enough for hundreds of slow readers.
	PieceBytes = 64 << 10
	// Heartbeat keeps proxies and NATs from closing an idle stream (the shortest common limit is 30
	// s). It also lets clients notice a dead connection.
	Heartbeat = 15 * time.Second
)

// sending is the progress of an answer. Each piece has [WriteTimeout], so an answer as a whole may take any time.
type sending struct {
	senders *Senders
	path    string
	pieces  int
	since   atomic.Int64 // when the present piece began, see [clock]
	busy    atomic.Bool  // a write is under way
	Broken  bool         // a write has failed
}

// clockStart makes times integers that are still monotonic.
var clockStart = time.Now()

func clock(t time.Time) int64 { return int64(t.Sub(clockStart)) }

// waited returns for how long the client has not taken the present piece.
func (s *sending) waited() time.Duration { return time.Duration(clock(time.Now()) - s.since.Load()) }

// extendDeadline gives the client time for the next piece. An error means that the connection is closed, or that
// this is a test without deadlines.
func (r *Reply) extendDeadline() {
	now := time.Now()
	if r.pieces > 0 && clock(now)-r.since.Load() < int64(time.Second) { // most writes are small and quick
		return
	}
	r.since.Store(clock(now))
	_ = http.NewResponseController(r.ResponseWriter).SetWriteDeadline(now.Add(WriteTimeout))
}

// inPieces calls write for each piece of data, until that fails.
func inPieces(data []byte, write func(piece []byte) (int, error)) (sent int, err error) {
	for n := 0; err == nil && sent < len(data); sent += n {
		n, err = write(data[sent:min(len(data), sent+PieceBytes)])
	}
	return sent, err
}

// Steady writes to a reader who has to take each piece in time. It is for handlers that have no [Reply].
type Steady struct {
	http.ResponseWriter
	Wait time.Duration // for each piece
}

func (s Steady) Write(data []byte) (int, error) {
	return inPieces(data, func(piece []byte) (int, error) {
		_ = http.NewResponseController(s.ResponseWriter).SetWriteDeadline(time.Now().Add(s.Wait)) // not possible in some tests
		return s.ResponseWriter.Write(piece)
	})
}

// Unwrap is for [http.ResponseController].
func (s Steady) Unwrap() http.ResponseWriter { return s.ResponseWriter }

// sendPiece writes to the connection.
func (r *Reply) sendPiece(piece []byte) (int, error) {
	if r.pieces == 1 {
		r.senders.add(r.Exchange)
	}
	if r.pieces > 0 { // the first one has the deadline of the header
		r.extendDeadline()
	}
	r.busy.Store(true)
	n, err := r.ResponseWriter.Write(piece)
	r.wrote(err)
	r.pieces++
	return n, err
}

// FlushError is for [http.ResponseController].
func (r *Reply) FlushError() error {
	r.busy.Store(true)
	err := http.NewResponseController(r.ResponseWriter).Flush()
	r.wrote(err)
	return err
}

// wrote ends a write. A client that does not read cannot be told why it is cut off, so the log says it.
func (r *Reply) wrote(err error) {
	r.busy.Store(false)
	if err == nil || r.Broken {
		return
	}
	if r.Broken = true; r.waited() >= StallTime {
		r.LogCutOff("api dropped a client that stopped reading", "stalled", r.waited().Round(time.Second).String())
	}
}

// cut makes the write under way fail.
func (e *Exchange) cut() {
	_ = http.NewResponseController(e.under).SetWriteDeadline(time.Now().Add(-time.Second))
	if e.shared && e.conn != nil {
		// The stream ends once its reset is written. If the client reads nothing at all, the connection has to end.
		// Otherwise net/http replaces this deadline with its next write.
		_ = e.conn.SetWriteDeadline(time.Now().Add(time.Second))
	}
}

// Senders holds the answers in progress that have more than one piece.
type Senders struct {
	refused Refusals
	memory  *Quota

	mu  sync.Mutex
	all map[*Exchange]struct{}
}

// NewSenders returns a set whose compressors and long answers take their bytes from memory.
func NewSenders(memory *Quota, refused Refusals) *Senders {
	return &Senders{refused: refused, memory: memory, all: map[*Exchange]struct{}{}}
}

func (s *Senders) add(e *Exchange) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all[e] = struct{}{}
}

func (s *Senders) remove(e *Exchange) {
	if e.pieces > 1 {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.all, e)
	}
}

// makeRoom cuts off the stalled readers that keep a client from a quota, so that its next attempt succeeds. These are its
// account's, unless nothing is left for anybody.
func (s *Senders) makeRoom(q *Quota, client string) {
	exhausted := q.Used() >= q.Limit
	account, _ := AccountOf(client)
	s.mu.Lock()
	defer s.mu.Unlock()
	for e := range s.all {
		if theirs, _ := AccountOf(e.Client); (exhausted || theirs == account) && e.busy.Load() && e.waited() >= StallTime {
			e.cut()
			delete(s.all, e)
		}
	}
}

// AdmitReader gives a request a place in a quota for answers that may be long. The caller must release it.
func (q *Quota) AdmitReader(w *Reply, many string) (*Reservation, error) {
	reserved := q.Reserve(w)
	if reserved.Acquire(1) {
		return reserved, nil
	}
	w.senders.makeRoom(q, w.Client)
	return nil, q.Full(many)
}

// Holding sends an answer of this size that is in memory as a whole, and cannot be shorter.
func (r *Reply) Holding(size int, send func()) error {
	if q := r.senders.memory; size > PieceBytes {
		reserved := q.Reserve(r)
		if !reserved.Acquire(min(int64(size), q.Limit/2)) {
			r.senders.makeRoom(q, r.Client)
			return q.Full("too many long responses are being sent")
		}
		defer reserved.Release()
	}
	send()
	return nil
}

// AnswerLong answers a read with a document that may be long.
func AnswerLong(w *Reply, document any) error {
	body := Marshal(document)
	return w.Holding(len(body), func() { AnswerWith(w, http.StatusOK, body) })
}
