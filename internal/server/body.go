package server

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"os"
	"strings"
	"time"
	"unicode/utf8"

	"abad/batch"
)

// A JSON body can be this much longer than its value. base64 turns 3 bytes into 4, and an encoder
// that escapes everything but ASCII turns a letter of 2 bytes into 6. There are also names, an id
// and some white space.
const (
	jsonSpelling = 3
	jsonAround   = 4 << 10
)

// jsonCopies is how many copies of a JSON body are in memory while it is decoded, apart from the
// body itself: the decoder's buffer, the string and the payload.
const jsonCopies = 3

// largestCost is the most that one submission can take from Server.bodies.
func largestCost(maxValue int) int64 {
	return (1 + jsonCopies) * (int64(maxValue)*jsonSpelling + jsonAround + 1)
}

// firstRead is the size of the buffer before the first byte arrives. It grows by doubling, so no
// client takes more than twice what it has sent.
const firstRead = 4 << 10

// submission is a value as it was sent.
type submission struct {
	payload []byte
	id      *batch.ValueID // nil: none
	cost    *incomingBody  // its share of Server.bodies; the caller must release it
}

// readValue reads a submission, raw or as JSON.
func (s *Server) readValue(w *reply, r *http.Request) (submission, error) {
	isJSON, err := contentType(r.Header)
	if err != nil {
		return submission{}, err
	}
	limit := int64(s.conf.Node.Limits().MaxValue)
	over := problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", limit).
		withHint("split it; the limit is max_value in /v1/status")
	if !isJSON {
		return s.readBody(w, r, limit, over)
	}
	longest := limit*jsonSpelling + jsonAround
	b, err := s.readBody(w, r, longest,
		problemf(http.StatusRequestEntityTooLarge, "the JSON body is over %d bytes, and a value has at most %d", longest, limit).
			withHint("send the bytes as they are, with Content-Type application/octet-stream"))
	if err != nil {
		return b, err
	}
	if !b.cost.claim(r.Context(), jsonCopies*int64(len(b.payload))) {
		return b, s.bodies.full(manyBytes)
	}
	b.payload, b.id, err = parseJSON(b.payload)
	if err == nil && int64(len(b.payload)) > limit {
		err = over
	}
	return b, err
}

const manyBytes = "too many bytes are on their way into this node"

// contentType reports whether a body is JSON. It refuses types whose bytes the sender surely does
// not want in the log as they are. A form with its default type counts as raw, because `curl -d`
// sends that.
func contentType(h http.Header) (isJSON bool, err error) {
	if coding := h.Get("Content-Encoding"); coding != "" && !strings.EqualFold(coding, "identity") {
		return false, problemf(http.StatusUnsupportedMediaType, "Content-Encoding %q is not supported", short(coding)).
			withHint("send the value as it is")
	}
	given := h.Get("Content-Type")
	if given == "" {
		return false, nil
	}
	kind, params, err := mime.ParseMediaType(given)
	if err != nil {
		return false, problemf(http.StatusUnsupportedMediaType, "Content-Type %q is malformed", short(given)).
			withHint("use application/octet-stream or application/json")
	}
	if strings.HasPrefix(kind, "multipart/") {
		return false, problemf(http.StatusUnsupportedMediaType, "a multipart form is not a value").
			withHint("send the bytes alone: curl --data-binary @file")
	}
	if kind != "application/json" && !strings.HasSuffix(kind, "+json") {
		return false, nil
	}
	if charset := params["charset"]; charset != "" && !strings.EqualFold(charset, "utf-8") {
		return false, problemf(http.StatusUnsupportedMediaType, "JSON in %q is not supported", short(charset)).
			withHint("JSON is UTF-8 (RFC 8259, section 8.1)")
	}
	return true, nil
}

// readBody reads a body of at most size bytes. Its buffer grows as the bytes arrive. If the body is
// longer, it returns the error over.
func (s *Server) readBody(w *reply, r *http.Request, size int64, over error) (b submission, err error) {
	if r.ContentLength > size {
		return b, over // do not read it: a client that asks first (100-continue) need not send it
	}
	b.cost = s.bodies.add(&reservation{of: s.bodies.quota, client: w.client}, r.Body, func() { _ = http.NewResponseController(w).SetReadDeadline(time.Now()) })
	in := http.MaxBytesReader(w, io.NopCloser(b.cost), size)
	room := int64(firstRead)
	if r.ContentLength >= 0 {
		room = min(room, r.ContentLength+1) // one more byte, to see the end
	}
	for {
		if !b.cost.claim(r.Context(), room) {
			return b, s.bodies.full(manyBytes)
		}
		grown := make([]byte, len(b.payload), int64(len(b.payload))+room)
		copy(grown, b.payload)
		b.payload = grown
		for len(b.payload) < cap(b.payload) {
			n, err := in.Read(b.payload[len(b.payload):cap(b.payload)])
			b.payload = b.payload[:len(b.payload)+n]
			if err == io.EOF {
				return b, nil
			}
			if err != nil {
				return b, cutOff(err, over)
			}
		}
		room = min(int64(len(b.payload)), size+1-int64(len(b.payload)))
	}
}

// cutOff explains why a body is incomplete.
func cutOff(err, over error) error {
	var tooLong *http.MaxBytesError
	switch {
	case errors.As(err, &tooLong):
		return over
	case errors.Is(err, os.ErrDeadlineExceeded):
		return problemf(http.StatusRequestTimeout, "the body did not come within %s", readTimeout)
	}
	return problemf(http.StatusBadRequest, "the body is cut off or malformed: %s", short(err.Error())).
		withHint("nothing was submitted; send it again")
}

// jsonSubmission is the JSON form.
type jsonSubmission struct {
	Value *string `json:"value"`
	Text  *string `json:"text"`
	ID    *string `json:"id"`
}

func parseJSON(data []byte) (payload []byte, id *batch.ValueID, err error) {
	// encoding/json replaces invalid bytes, which would change the value.
	if !utf8.Valid(data) {
		return nil, nil, problemf(http.StatusBadRequest, "the JSON body is not UTF-8").withHint(jsonHint)
	}
	var in jsonSubmission
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&in); err != nil {
		return nil, nil, problemf(http.StatusBadRequest, "the JSON body: %s", short(err.Error())).withHint(jsonHint)
	}
	if _, err := dec.Token(); err != io.EOF {
		return nil, nil, problemf(http.StatusBadRequest, "the JSON body goes on after its end").withHint(jsonHint)
	}
	if in.ID != nil {
		if id, err = parseID(`the body's "id"`, *in.ID); err != nil {
			return nil, nil, err
		}
	}
	switch {
	case in.Value != nil && in.Text != nil:
		return nil, nil, problemf(http.StatusBadRequest, `the JSON body has both "value" and "text"`).withHint(jsonHint)
	case in.Text != nil:
		return []byte(*in.Text), id, nil
	case in.Value != nil:
		if payload, err = base64.StdEncoding.DecodeString(*in.Value); err != nil {
			return nil, nil, problemf(http.StatusBadRequest, `the body's "value" is not base64: %s`, err).withHint(jsonHint)
		}
		return payload, id, nil
	}
	return nil, nil, problemf(http.StatusBadRequest, `the JSON body has neither "value" nor "text"`).withHint(jsonHint)
}

const jsonHint = `send {"value": "<base64>"} or {"text": "..."}, with "id" if you like; for raw bytes take Content-Type application/octet-stream`
