package submit

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/text"
	"abad/internal/httpio"
	"abad/internal/server/form"
	"abad/seal"
)

// The memory of a line beside its value, with the room that append reserves, and that of an error with its texts.
const (
	lineCost    = 320
	problemCost = 704
)

const splitHint = "nothing was submitted; send the lines in several requests"

// bulkReader reads the lines of a request, and keeps their values.
type bulkReader struct {
	*bulk
	ctx      context.Context
	node     Node
	bodies   *httpio.IncomingBodies
	cost     *httpio.IncomingBody
	key      *batch.ValueID // of the request; nil: none
	own      bool           // see [ownIDs]
	maxValue int

	bytes    int                       // of the values
	decoding int                       // what has been claimed for decoding a line
	repeats  map[[sha256.Size]byte]int // see derive
}

// readBulk reads a whole body of JSON Lines. The caller must release the httpio.IncomingBody.
func (s *Service) readBulk(w *httpio.Reply, r *http.Request) (_ *bulk, _ *httpio.IncomingBody, err error) {
	in := bulkReader{bulk: new(bulk), ctx: r.Context(), node: s.node, bodies: s.bodies, maxValue: s.node.Limits().MaxValue}
	if in.key, err = headerID(r); err != nil {
		return nil, nil, err
	}
	if in.own, err = ownIDs(r); err != nil {
		return nil, nil, err
	}
	if _, err = form.ContentType(r.Header); err != nil {
		return nil, nil, err
	}
	in.cost, in.repeats = s.bodies.Begin(w), map[[sha256.Size]byte]int{}
	err = in.read()
	in.cost.Complete()
	in.came = time.Now()
	return in.bulk, in.cost, err
}

func (in *bulkReader) read() error {
	if err := in.claim(text.LineBuffer); err != nil {
		return err
	}
	for line, err := range text.JSONLines(in.cost, in.maxValue*form.JSONSpelling+form.JSONAround, in.claim) {
		if _, known := errors.AsType[*httpio.Problem](err); known {
			return err
		}
		switch {
		case errors.Is(err, text.ErrNotText):
			return httpio.Problemf(http.StatusUnsupportedMediaType, "the body is %s", err).WithHint("send JSON Lines in UTF-8")
		case err != nil:
			return httpio.CutOff(err)
		case len(in.lines) == api.MaxBulkLines:
			return httpio.Problemf(http.StatusRequestEntityTooLarge, "the body has more than %d lines", api.MaxBulkLines).WithHint(splitHint)
		}
		if err := in.add(line); err != nil {
			return err
		}
	}
	if len(in.lines) == 0 {
		return httpio.Problemf(http.StatusUnprocessableEntity, "the body has no lines").WithHint("%s", form.Line.Hint)
	}
	return nil
}

// claim reserves memory. A request that would not get it even from an idle node is too large.
func (in *bulkReader) claim(bytes int) error {
	switch bodies := in.bodies; {
	case in.cost.Held()+int64(bytes) > bodies.Limit/2:
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the lines need more than the %d bytes of memory that this node has for a client", bodies.Limit/2).WithHint(splitHint)
	case !in.cost.Claim(in.ctx, int64(bytes)):
		return bodies.Full(httpio.ManyBytes)
	}
	return nil
}

// add keeps a line, good or bad. An error is about the whole request.
func (in *bulkReader) add(line text.Line) error {
	payload, id, why, err := in.parse(line)
	if err != nil {
		return err
	}
	kept, v, cost := bulkLine{number: line.Number, why: why}, batch.Value{}, lineCost+problemCost
	if why == nil {
		v.Payload, cost = payload, lineCost+cap(payload)
		v.ID, kept.own = in.name(id, payload)
		kept.id, kept.hasID = v.ID, true
		if in.bytes > 0 && in.bytes+len(payload) > api.MaxBulkBytes {
			return httpio.Problemf(http.StatusRequestEntityTooLarge, "the values up to line %d exceed %d bytes in total", line.Number, api.MaxBulkBytes).WithHint(splitHint)
		}
		in.bytes += len(payload)
	}
	in.lines, in.values = append(in.lines, kept), append(in.values, v)
	return in.claim(cost)
}

// parse returns the value of a line, or why it has none. err is about the whole request.
func (in *bulkReader) parse(line text.Line) (payload []byte, id *batch.ValueID, why *httpio.Problem, err error) {
	if long, is := errors.AsType[*text.LongLineError](line.Err); is {
		return nil, nil, httpio.Problemf(http.StatusRequestEntityTooLarge, "the line has %d bytes, over the limit of %d, and a value has at most %d", long.Size, long.Most, in.maxValue).
			WithHint(form.LargeHint), nil
	} else if line.Err != nil {
		return nil, nil, httpio.Problemf(http.StatusBadRequest, "%s", line.Err).WithHint("save the file as UTF-8"), nil
	}
	if more := form.JSONCopies*len(line.Text) - in.decoding; more > 0 {
		if err := in.claim(more); err != nil {
			return nil, nil, nil, err
		}
		in.decoding += more
	}
	payload, id, wrong := form.Line.Parse(line.Text)
	if wrong == nil && len(payload) > in.maxValue {
		wrong = form.OverLimit(in.maxValue)
	}
	why, _ = errors.AsType[*httpio.Problem](wrong)
	return payload, id, why, nil
}

// name returns the id for the value of the next line, and whether it was made for that value, see [ownIDs].
func (in *bulkReader) name(given *batch.ValueID, payload []byte) (id batch.ValueID, own bool) {
	if given != nil {
		return *given, in.own
	}
	if id, sealed := seal.ID(payload); sealed { // it counts under no other
		return id, true
	}
	if in.key != nil {
		return in.derive(payload), true
	}
	return in.node.NewID(), true
}

// derive returns an id that follows from the request's key, the payload, and how often that has come before. So a retry
// can leave out lines, or mend them. It may go to any node of any release, so this never changes. The id has the birth
// of the key, and expires with that.
func (in *bulkReader) derive(payload []byte) batch.ValueID {
	hash := sha256.New()
	hash.Write(in.key[:])
	hash.Write(payload)
	digest := [sha256.Size]byte(hash.Sum(nil))
	in.repeats[digest]++
	id, _ := batch.ParseID(fmt.Sprintf("%x/%d", digest[:], in.repeats[digest])) // it is short and printable
	if born := in.key.Birth(); born > 0 {
		return batch.NewID(born, id)
	}
	return id
}
