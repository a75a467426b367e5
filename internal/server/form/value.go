package form

import (
	"mime"
	"net/http"
	"strings"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/outcome"
)

// A JSON body can be this much longer than its value. base64 turns 3 bytes into 4, and an encoder
// that escapes everything but ASCII turns a letter of 2 bytes into 6. There are also names, an id
// and some white space.
const (
	JSONSpelling = 3
	JSONAround   = 4 << 10
)

// JSONCopies is how many copies of a JSON body are in memory while it is decoded, apart from the
// body itself: the decoder's buffer, the string and the payload.
const JSONCopies = 3

// LargestCost is the most that one submission can take from [httpio.IncomingBodies].
func LargestCost(maxValue int) int64 {
	return (1 + JSONCopies) * (int64(maxValue)*JSONSpelling + JSONAround + 1)
}

// Value is a value as it was sent.
type Value struct {
	httpio.Body
	ID *batch.ValueID // nil: none
}

// ReadValue reads a submission, raw or as JSON. The caller must release its cost, also after an error.
func ReadValue(w *httpio.Reply, r *http.Request, bodies *httpio.IncomingBodies, maxValue int) (b Value, err error) {
	isJSON, err := ContentType(r.Header)
	if err != nil {
		return b, err
	}
	limit := int64(maxValue)
	over := func() error { return OverLimit(maxValue) }
	if !isJSON {
		b.Body, err = bodies.ReadBody(w, r, limit, over)
		return b, err
	}
	longest := limit*JSONSpelling + JSONAround
	b.Body, err = bodies.ReadBody(w, r, longest, func() error {
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the JSON body is over %d bytes, and a value has at most %d", longest, limit).
			WithHint("send the bytes as they are, with Content-Type application/octet-stream")
	})
	if err != nil {
		return b, err
	}
	if !b.Cost.Claim(r.Context(), JSONCopies*int64(len(b.Payload))) {
		return b, bodies.Full(httpio.ManyBytes)
	}
	b.Payload, b.ID, err = bodyForm.Parse(b.Payload)
	if err == nil && int64(len(b.Payload)) > limit {
		err = over()
	}
	return b, err
}

// OverLimit says that a value is too large.
func OverLimit(maxValue int) error {
	return httpio.Problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", maxValue).WithHint(LargeHint)
}

// LargeHint says what to do about that.
const LargeHint = "split it; the limit is max_value in /v1/status"

// ContentType reports whether a body is JSON. It refuses types whose bytes the sender surely does
// not want in the log as they are. A form with its default type counts as raw, because `curl -d`
// sends that.
func ContentType(h http.Header) (isJSON bool, err error) {
	if err := httpio.CheckCoding(h); err != nil {
		return false, err
	}
	given := h.Get("Content-Type")
	if given == "" || given == "application/octet-stream" {
		return false, nil
	}
	kind, params, err := mime.ParseMediaType(given)
	if err != nil {
		return false, httpio.Problemf(http.StatusUnsupportedMediaType, "Content-Type %q is malformed", httpio.Short(given)).
			WithHint("use application/octet-stream or application/json")
	}
	if strings.HasPrefix(kind, "multipart/") {
		return false, httpio.Problemf(http.StatusUnsupportedMediaType, "a multipart form is not a value").
			WithHint("send the raw bytes: curl --data-binary @file")
	}
	if kind != "application/json" && !strings.HasSuffix(kind, "+json") {
		return false, nil
	}
	if charset := params["charset"]; charset != "" && !strings.EqualFold(charset, "utf-8") {
		return false, httpio.Problemf(http.StatusUnsupportedMediaType, "JSON in %q is not supported", httpio.Short(charset)).
			WithHint("JSON is UTF-8 (RFC 8259, section 8.1)")
	}
	return true, nil
}

// RecordType returns the type of a record that nodes have put into the log, or "" for a client's
// value.
func RecordType(payload []byte) string {
	if agree.Is(payload) {
		return api.RecordAgreement
	}
	if outcome.Is(payload) {
		return api.RecordOutcome
	}
	return ""
}
