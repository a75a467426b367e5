package bench

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/client"
)

// appendLines appends the body of POST /v1/bulk.
func (s *source) appendLines(body []byte, vs []sent) []byte {
	for _, v := range vs {
		body = hex.AppendEncode(append(body, `{"id":"`...), v.id[:])
		body = base64.StdEncoding.AppendEncode(append(body, `","value":"`...), s.value(v))
		body = append(body, "\"}\n"...)
	}
	return body
}

// readLines appends an answer for each value. An error means that the request has to be sent again.
func readLines(answers []client.Answer, body []byte, vs []sent) ([]client.Answer, error) {
	came := time.Now()
	var got api.LineAnswer
	for _, v := range vs {
		var line []byte
		line, body, _ = bytes.Cut(body, []byte{'\n'})
		got = api.LineAnswer{}
		if json.Unmarshal(line, &got) != nil || got.Status == 0 && (got.ID == nil || *got.ID != v.id) {
			return nil, fmt.Errorf("%w: the answer for value %s is %.200q", client.ErrProtocol, v.id, line)
		}
		a := client.Answer{ID: v.id, Came: came}
		switch {
		case got.Pending:
			return nil, errImpatient
		case got.Status == 0:
			a.Receipt = api.Receipt{Block: got.Block, Index: got.Index, ID: v.id, MS: got.MS, Ahead: got.Ahead, Sealed: got.Sealed}
		default:
			a.Err = &client.Error{Status: got.Status, Code: got.Code, Message: got.Error, Hint: got.Hint}
			if got.Status >= http.StatusInternalServerError {
				return nil, a.Err
			}
		}
		answers = append(answers, a)
	}
	return answers, nil
}
