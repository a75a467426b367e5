package submit

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/httpio"
	"abad/internal/node/mempool"
)

const (
	// LinesPerPlace is how many lines count as one waiting submission. A line that waits needs up to 1 KiB, for
	// its error or for a ticket of its own.
	LinesPerPlace = 32
	// bulkPiece is how many bytes of answers are sent at once.
	bulkPiece = 32 << 10
)

// bulk is a request with many values, one on each line.
type bulk struct {
	lines  []bulkLine
	values []batch.Value // of each line; nil once the node has them
	came   time.Time
	cost   *httpio.IncomingBody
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
	why    *httpio.Problem
}

// PostBulk takes many values in JSON Lines, and answers each line. It reads the whole body first, because many
// clients read nothing before they have sent everything. So a request that is cut off, or is too long, submits nothing.
func (s *Service) PostBulk(w *httpio.Reply, r *http.Request) error {
	wait, err := queryPatience(r)
	if err != nil {
		return err
	}
	b, cost, err := s.readBulk(w, r)
	defer cost.Release()
	if err != nil {
		return err
	}
	b.cost = cost
	reserved := s.waiting.Reserve(w)
	if !reserved.Acquire(int64(min(1+(len(b.lines)-1)/LinesPerPlace, int(s.waiting.Limit/2)))) { // half is what one client may have
		return s.waiting.Full(httpio.ManyWait)
	}
	defer reserved.Release()
	limit := wait
	if wait == 0 {
		limit = httpio.StatusTimeout // for room in the node
	}
	patient, cancel := context.WithTimeout(r.Context(), limit)
	defer cancel()
	if err := s.submitBulk(patient, w, r, b); err != nil {
		return err
	}
	b.values = nil
	cost.Release()
	if wait == 0 {
		patient = nil
	}
	return s.answerBulk(patient, w, r, b)
}

// submitBulk gives the values to the node, and waits for room until patient ends. An error that is not about a value
// holds for all later lines too. If the node has taken no value before, it is that of the request.
func (s *Service) submitBulk(patient context.Context, w *httpio.Reply, r *http.Request, b *bulk) error {
	began := time.Now()
	for i, due, most := 0, 0, streamPiece; i < len(b.lines); {
		if b.lines[i].why != nil {
			i++
			continue
		}
		var ticket Ticket
		var err error
		if time.Since(began) > httpio.StatusTimeout { // each look at the index of ids can take seconds
			err = patient.Err()
		}
		if due == 0 && err == nil {
			due, err = s.sealers.await(patient, w.Client, b.alike(i)...)
		}
		if err == nil {
			ticket, err = s.submitPatiently(patient, w, r, b, b.lines[i].own, b.values[i:i+min(due, most)])
		}
		count := 1
		if err == nil {
			count, w.Taken = ticket.Len(), true
			for at := range count {
				line := &b.lines[i+at]
				line.ticket, line.at, line.sealed = ticket, at, claimOf(b.values[i+at])
			}
		} else if why, err := s.explainLine(w, r, err); err != nil {
			return err
		} else if !why.Retry && why.Status < http.StatusInternalServerError {
			b.lines[i].why = why
		} else if !w.Taken {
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

// submitPatiently is [Service.submit], but tries a full node again until patient ends. It does not wait for a budget,
// which can take hours.
func (s *Service) submitPatiently(patient context.Context, w *httpio.Reply, r *http.Request, b *bulk, own bool, vs []batch.Value) (Ticket, error) {
	submit := func() (Ticket, error) { return s.submit(r.Context(), sender{w.Client, byBulk}, b.came, own, vs...) }
	for {
		ticket, err := submit()
		if errors.Is(err, mempool.ErrLinksFull) {
			ticket, err = s.whenLinksHaveRoom(patient, w, b.cost, submit)
		}
		if !errors.Is(err, mempool.ErrBusy) || errors.Is(err, mempool.ErrLinksFull) || errors.As(err, new(Overdraft)) {
			return ticket, err
		}
		if err := pace.Sleep(patient, busyPause); err != nil {
			return nil, err
		}
		if err := w.Holds(); err != nil {
			return nil, err
		}
	}
}

func refuseRest(w *httpio.Reply, lines []bulkLine, why *httpio.Problem) {
	w.CountRefusal(why)
	for i := range lines {
		if lines[i].why == nil {
			lines[i].why = why
		}
	}
}

// explainLine returns what to tell of a line, or an error if the client has gone or has lost its right.
func (s *Service) explainLine(w *httpio.Reply, r *http.Request, err error) (*httpio.Problem, error) {
	switch cause := context.Cause(r.Context()); {
	case errors.Is(cause, httpio.ErrStopping):
		return httpio.Stopping(), nil
	case cause != nil:
		return nil, cause
	case errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, mempool.ErrLinksFull):
		return httpio.Busy("timed out waiting for capacity for the value on this node"), nil
	}
	if why := s.explain(err); why != nil {
		return why, nil
	}
	s.log.Error("api request failed", "request", w.ID, "method", r.Method, "path", r.URL.Path, "err", err)
	return httpio.Problemf(http.StatusInternalServerError, "internal error").WithHint("the reason is in the node's log"), nil
}

// answerBulk answers the lines in order. Values that are in no block when patient ends are pending once they are on the
// disk. If patient is nil, no value waits for its block.
func (s *Service) answerBulk(patient context.Context, w *httpio.Reply, r *http.Request, b *bulk) error {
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
				storing, cancel = context.WithTimeoutCause(r.Context(), httpio.StatusTimeout, errNotKept)
				defer cancel()
			}
			err = line.ticket.StoredAt(storing, line.at)
		}
		if err != nil {
			if line.why, err = s.explainLine(w, r, err); err != nil {
				return err
			}
			line.why = line.why.InDoubt()
		}
		if out = s.appendLine(out, line, receipt, pending); len(out) < bulkPiece && i+1 < len(b.lines) {
			continue
		}
		if w.Status == 0 {
			httpio.SetHeaders(w, api.BulkType)
		}
		if _, err := w.Write(out); err != nil {
			return nil // the client has gone
		}
		out = out[:0]
	}
	return nil
}

// appendLine appends an [api.LineAnswer].
func (s *Service) appendLine(out []byte, line *bulkLine, receipt mempool.Receipt, pending bool) []byte {
	if line.why == nil && !pending {
		out = append(strconv.AppendInt(append(out, `{"line":`...), int64(line.number), 10), ',')
		return append(appendReceiptMembers(out, line.id, receipt, s.sealedState(receipt, line.sealed)), '}', '\n')
	}
	answer := api.LineAnswer{Line: line.number, Pending: line.why == nil}
	if line.hasID {
		answer.ID = &line.id
	}
	if p := line.why; p != nil {
		answer.Status, answer.Error, answer.Code, answer.Hint = p.Status, text.Redact(p.Text), p.Code, text.Redact(p.Hint)
		answer.RetryAfter = int(p.Wait / time.Second)
	}
	document, _ := json.Marshal(answer) // it has only numbers and strings
	return append(append(out, document...), '\n')
}
