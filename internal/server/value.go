package server

import (
	"mime"
	"net/http"
	"strings"

	"abad/api"
	"abad/batch"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/outcome"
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

// largestCost is the most that one submission can take from [incomingBodies].
func largestCost(maxValue int) int64 {
	return (1 + jsonCopies) * (int64(maxValue)*jsonSpelling + jsonAround + 1)
}

// submission is a value as it was sent.
type submission struct {
	wholeBody
	id *batch.ValueID // nil: none
}

// readValue reads a submission, raw or as JSON. The caller must release its cost, also after an error.
func readValue(w *reply, r *http.Request, bodies *incomingBodies, maxValue int) (b submission, err error) {
	isJSON, err := contentType(r.Header)
	if err != nil {
		return b, err
	}
	limit := int64(maxValue)
	over := func() error { return overLimit(maxValue) }
	if !isJSON {
		b.wholeBody, err = bodies.readBody(w, r, limit, over)
		return b, err
	}
	longest := limit*jsonSpelling + jsonAround
	b.wholeBody, err = bodies.readBody(w, r, longest, func() error {
		return problemf(http.StatusRequestEntityTooLarge, "the JSON body is over %d bytes, and a value has at most %d", longest, limit).
			withHint("send the bytes as they are, with Content-Type application/octet-stream")
	})
	if err != nil {
		return b, err
	}
	if !b.cost.claim(r.Context(), jsonCopies*int64(len(b.payload))) {
		return b, bodies.full(manyBytes)
	}
	b.payload, b.id, err = bodyForm.parse(b.payload)
	if err == nil && int64(len(b.payload)) > limit {
		err = over()
	}
	return b, err
}

// overLimit says that a value is too large.
func overLimit(maxValue int) error {
	return problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", maxValue).withHint(largeHint)
}

// largeHint says what to do about that.
const largeHint = "split it; the limit is max_value in /v1/status"

// contentType reports whether a body is JSON. It refuses types whose bytes the sender surely does
// not want in the log as they are. A form with its default type counts as raw, because `curl -d`
// sends that.
func contentType(h http.Header) (isJSON bool, err error) {
	if err := checkCoding(h); err != nil {
		return false, err
	}
	given := h.Get("Content-Type")
	if given == "" || given == "application/octet-stream" {
		return false, nil
	}
	kind, params, err := mime.ParseMediaType(given)
	if err != nil {
		return false, problemf(http.StatusUnsupportedMediaType, "Content-Type %q is malformed", short(given)).
			withHint("use application/octet-stream or application/json")
	}
	if strings.HasPrefix(kind, "multipart/") {
		return false, problemf(http.StatusUnsupportedMediaType, "a multipart form is not a value").
			withHint("send the raw bytes: curl --data-binary @file")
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

// recordType returns the type of a record that nodes have put into the log, or "" for a client's
// value.
func recordType(payload []byte) string {
	if agree.Is(payload) {
		return api.RecordAgreement
	}
	if outcome.Is(payload) {
		return api.RecordOutcome
	}
	return ""
}
