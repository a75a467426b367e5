package form

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"strings"
	"unicode/utf8"

	"abad/batch"
	"abad/internal/base/text"
	"abad/internal/httpio"
)

// jsonSubmission is the JSON form.
type jsonSubmission struct {
	Value *string `json:"value"`
	Text  *string `json:"text"`
	ID    *string `json:"id"`
}

// JSON is a place where a [jsonSubmission] can stand, and how errors speak of it.
type JSON struct {
	whole, owner, Hint string
	decode             func([]byte, any) error
}

// The places: the body of a request, and a line of a bulk.
var (
	bodyForm = JSON{"the JSON body", "the body's",
		`send {"value": "<base64>"} or {"text": "..."}, with an optional "id"; for raw bytes use Content-Type application/octet-stream`, text.StrictJSON}
	Line = JSON{"the line", "the line's",
		`each line is {"value": "BASE64"} or {"text": "..."}, with an optional "id"; curl preserves newlines with --data-binary, not with -d`, text.StrictJSONLine}
)

// Parse returns a copy of the payload, and the id if there is one. An error is a *problem.
func (f JSON) Parse(data []byte) (payload []byte, id *batch.ValueID, err error) {
	if payload, id, ok := parseUsual(data); ok {
		return payload, id, nil
	}
	return f.parseAny(data)
}

func (f JSON) parseAny(data []byte) (payload []byte, id *batch.ValueID, err error) {
	wrong := func(format string, args ...any) ([]byte, *batch.ValueID, error) {
		return nil, nil, httpio.Problemf(http.StatusBadRequest, format, args...).WithHint("%s", f.Hint)
	}
	var in jsonSubmission
	if err := f.decode(data, &in); err != nil {
		return wrong("%s: %s", f.whole, httpio.Short(err.Error()))
	}
	if in.ID != nil {
		if id, err = ParseID(f.owner+` "id"`, *in.ID); err != nil {
			return nil, nil, err
		}
	}
	switch {
	case in.Value != nil && in.Text != nil:
		return wrong(`%s has both "value" and "text"`, f.whole)
	case in.Text != nil:
		return []byte(*in.Text), id, nil
	case in.Value != nil:
		if payload, err = text.Base64(*in.Value); err != nil {
			return wrong(`%s "value" is not base64: %s`, f.owner, err)
		}
		return payload, id, nil
	}
	return wrong(`%s has neither "value" nor "text"`, f.whole)
}

// parseUsual reads a submission as programs write it, many times faster than encoding/json. It gives up on all
// else, right or wrong, and leaves that to [JSON.parseAny].
func parseUsual(data []byte) (payload []byte, id *batch.ValueID, ok bool) {
	rest, more := cutMark(data, '{')
	for more {
		var name, content []byte
		if name, rest, ok = cutString(rest); ok {
			rest, ok = cutMark(rest, ':')
		}
		if ok {
			content, rest, ok = cutString(rest)
		}
		var err error
		switch {
		case !ok:
		case string(name) == "value" && payload == nil:
			payload, err = base64.StdEncoding.AppendDecode([]byte{}, content)
			ok = bytes.IndexByte(content, '\n') < 0 && bytes.IndexByte(content, '\r') < 0 // base64 skips these
		case string(name) == "text" && payload == nil:
			payload, ok = unescape(content)
		case string(name) == "id" && id == nil:
			id = new(batch.ValueID)
			*id, err = batch.ParseID(string(content))
			ok = bytes.IndexByte(content, '\\') < 0
		default:
			ok = false
		}
		if !ok || err != nil {
			return nil, nil, false
		}
		rest, more = cutMark(rest, ',')
	}
	rest, ok = cutMark(rest, '}')
	return payload, id, ok && payload != nil && len(skipBlanks(rest)) == 0
}

func skipBlanks(data []byte) []byte {
	for len(data) > 0 && (data[0] == ' ' || data[0] == '\t' || data[0] == '\n' || data[0] == '\r') {
		data = data[1:]
	}
	return data
}

// cutMark skips blanks, and then the mark if it is there.
func cutMark(data []byte, mark byte) (rest []byte, found bool) {
	if data = skipBlanks(data); len(data) > 0 && data[0] == mark {
		return data[1:], true
	}
	return data, false
}

// cutString returns what stands between the next quotes, unchecked and with its escapes.
func cutString(data []byte) (content, rest []byte, found bool) {
	data, found = cutMark(data, '"')
	for end := 0; found; end++ {
		next := bytes.IndexByte(data[end:], '"')
		if next < 0 {
			break
		}
		end += next
		slashes := 0
		for slashes < end && data[end-1-slashes] == '\\' {
			slashes++
		}
		if slashes%2 == 0 {
			return data[:end], data[end+1:], true
		}
	}
	return nil, nil, false
}

// unescape returns the text of a string whose escapes have one letter.
func unescape(content []byte) (plain []byte, ok bool) {
	const letters, meanings = `"\/bfnrt`, "\"\\/\b\f\n\r\t"
	plain = make([]byte, 0, len(content))
	for i := 0; i < len(content); i++ {
		c := content[i]
		if c < ' ' {
			return nil, false
		}
		if c == '\\' {
			i++ // cutString has seen that something follows
			at := strings.IndexByte(letters, content[i])
			if at < 0 {
				return nil, false
			}
			c = meanings[at]
		}
		plain = append(plain, c)
	}
	return plain, utf8.Valid(plain)
}
