package server

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

const (
	// linesPerPlace is how many lines count as one waiting submission. A line that waits needs up to 1 KiB, for
	// its error or for a ticket of its own.
	linesPerPlace = 32
	// bulkPiece is how many bytes of answers are sent at once.
	bulkPiece = 32 << 10
)

// bulk is a request with many values, one on each line.
type bulk struct {
	lines  []bulkLine
	values []batch.Value // of each line; nil once the node has them
	came   time.Time
	cost   *incomingBody
}

// bulkLine is what the answer needs of a line. It has a ticket or a problem once it was submitted.
type bulkLine struct {
	number int
	id     batch.ValueID
	hasID  bool // the line could be read
	own    bool // see [ownIDs]
	sealed *claim
	ticket Ticket
	at     int // in the ticket
	why    *problem
}

// postBulk takes many values in JSON Lines, and answers each line. It reads the whole body first, because many
// clients read nothing before they have sent everything. So a request that is cut off, or is too long, submits nothing.
func (s *submitService) postBulk(w *reply, r *http.Request) error {
	wait, err := queryPatience(r)
	if err != nil {
		return err
	}
	b, cost, err := s.readBulk(w, r)
	defer cost.release()
	if err != nil {
		return err
	}
	b.cost = cost
	reserved := s.waiting.reserve(w)
	if !reserved.acquire(int64(min(1+(len(b.lines)-1)/linesPerPlace, int(s.waiting.Limit/2)))) { // half is what one client may have
		return s.waiting.full(manyWait)
	}
	defer reserved.release()
	limit := wait
	if wait == 0 {
		limit = statusTimeout // for room in the node
	}
	patient, cancel := context.WithTimeout(r.Context(), limit)
	defer cancel()
	if err := s.submitBulk(patient, w, r, b); err != nil {
		return err
	}
	b.values = nil
	cost.release()
	if wait == 0 {
		patient = nil
	}
	return s.answerBulk(patient, w, r, b)
}

// submitBulk gives the values to the node, and waits for room until patient ends. An error that is not about a value
// holds for all later lines too. If the node has taken no value before, it is that of the request.
func (s *submitService) submitBulk(patient context.Context, w *reply, r *http.Request, b *bulk) error {
	began := time.Now()
	for i, due, most := 0, 0, streamPiece; i < len(b.lines); {
		if b.lines[i].why != nil {
			i++
			continue
		}
		var ticket Ticket
		var err error
		if time.Since(began) > statusTimeout { // each look at the index of ids can take seconds
			err = patient.Err()
		}
		if due == 0 && err == nil {
			due, err = s.sealers.await(patient, w.client, b.alike(i)...)
		}
		if err == nil {
			ticket, err = s.submitPatiently(patient, w, r, b, b.lines[i].own, b.values[i:i+min(due, most)])
		}
		count := 1
		if err == nil {
			count, w.taken = ticket.Len(), true
			for at := range count {
				line := &b.lines[i+at]
				line.ticket, line.at, line.sealed = ticket, at, claimOf(b.values[i+at])
			}
		} else if why, err := s.explainLine(w, r, err); err != nil {
			return err
		} else if !why.retry && why.status < http.StatusInternalServerError {
			b.lines[i].why = why
		} else if !w.taken {
			return why
		} else {
			refuseRest(w, b.lines[i:], why)
			return nil
		}
		// A value that is known or refused is answered alone, and must not cost a look at all the others.
		i, due, most = i+count, due-count, min(streamPiece, 2*count)
	}
	return nil
}

// alike returns the values from line i on that can be submitted together.
func (b *bulk) alike(i int) []batch.Value {
	end := i + 1
	for end < min(len(b.lines), i+streamPiece) && b.lines[end].why == nil && b.lines[end].own == b.lines[i].own {
		end++
	}
	return b.values[i:end]
}

// submitPatiently is [submitService.submit], but tries a full node again until patient ends. It does not wait for a budget,
// which can take hours.
func (s *submitService) submitPatiently(patient context.Context, w *reply, r *http.Request, b *bulk, own bool, vs []batch.Value) (Ticket, error) {
	submit := func() (Ticket, error) { return s.submit(r.Context(), sender{w.client, byBulk}, b.came, own, vs...) }
	for {
		ticket, err := submit()
		if errors.Is(err, mempool.ErrLinksFull) {
			ticket, err = s.whenLinksHaveRoom(patient, w, b.cost, submit)
		}
		if !errors.Is(err, mempool.ErrBusy) || errors.Is(err, mempool.ErrLinksFull) || errors.As(err, new(overdraft)) {
			return ticket, err
		}
		if err := pace.Sleep(patient, busyPause); err != nil {
			return nil, err
		}
		if err := w.holds(); err != nil {
			return nil, err
		}
	}
}

func refuseRest(w *reply, lines []bulkLine, why *problem) {
	w.countRefusal(why)
	for i := range lines {
		if lines[i].why == nil {
			lines[i].why = why
		}
	}
}

// explainLine returns what to tell of a line, or an error if the client has gone or has lost its right.
func (s *submitService) explainLine(w *reply, r *http.Request, err error) (*problem, error) {
	switch cause := context.Cause(r.Context()); {
	case errors.Is(cause, errStopping):
		return stopping(), nil
	case cause != nil:
		return nil, cause
	case errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, mempool.ErrLinksFull):
		return busy("timed out waiting for capacity for the value on this node"), nil
	}
	if why := s.explain(err); why != nil {
		return why, nil
	}
	s.log.Error("api request failed", "request", w.id, "method", r.Method, "path", r.URL.Path, "err", err)
	return problemf(http.StatusInternalServerError, "internal error").withHint("the reason is in the node's log"), nil
}

// answerBulk answers the lines in order. Values that are in no block when patient ends are pending once they are on the
// disk. If patient is nil, no value waits for its block.
func (s *submitService) answerBulk(patient context.Context, w *reply, r *http.Request, b *bulk) error {
	var storing context.Context // from the first pending value on
	out := make([]byte, 0, min(len(b.lines)*receiptSize, bulkPiece+receiptSize))
	for i := range b.lines {
		line := &b.lines[i]
		var receipt mempool.Receipt
		var err error
		pending := line.why == nil
		if pending && patient != nil {
			receipt, err = line.ticket.Wait(patient, line.at)
			pending = errors.Is(err, context.DeadlineExceeded)
		}
		if pending {
			if storing == nil {
				var cancel context.CancelFunc
				storing, cancel = context.WithTimeoutCause(r.Context(), statusTimeout, errNotKept)
				defer cancel()
			}
			err = line.ticket.StoredAt(storing, line.at)
		}
		if err != nil {
			if line.why, err = s.explainLine(w, r, err); err != nil {
				return err
			}
			line.why = line.why.inDoubt()
		}
		if out = s.appendLine(out, line, receipt, pending); len(out) < bulkPiece && i+1 < len(b.lines) {
			continue
		}
		if w.status == 0 {
			setHeaders(w, api.BulkType)
		}
		if _, err := w.Write(out); err != nil {
			return nil // the client has gone
		}
		out = out[:0]
	}
	return nil
}

// appendLine appends an [api.LineAnswer].
func (s *submitService) appendLine(out []byte, line *bulkLine, receipt mempool.Receipt, pending bool) []byte {
	if line.why == nil && !pending {
		out = append(strconv.AppendInt(append(out, `{"line":`...), int64(line.number), 10), ',')
		return append(appendReceiptMembers(out, line.id, receipt, s.sealedState(receipt, line.sealed)), '}', '\n')
	}
	answer := api.LineAnswer{Line: line.number, Pending: line.why == nil}
	if line.hasID {
		answer.ID = &line.id
	}
	if p := line.why; p != nil {
		answer.Status, answer.Error, answer.Code, answer.Hint = p.status, text.Redact(p.text), p.code, text.Redact(p.hint)
		answer.RetryAfter = int(p.wait / time.Second)
	}
	document, _ := json.Marshal(answer) // it has only numbers and strings
	return append(append(out, document...), '\n')
}
