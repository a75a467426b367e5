package server_test

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"abad/api"
)

func TestTruthInEitherCase(t *testing.T) {
	s := serve(t, nil)
	s.want(s.call("POST", "/v1/values?wait=True", "x", api.IDHeader, someID), 200, "")
	s.want(s.call("POST", "/v1/values", "y", api.IDHeader, someID, api.OwnIDHeader, "False"), 409, "another value")
	s.want(s.call("POST", "/v1/values", "y", api.IDHeader, someID, api.OwnIDHeader, "1"), 400, "Abad-Own-Id: 1: is neither true nor false")
	s.want(s.call("POST", "/v1/values", "y", api.IDHeader, someID, api.OwnIDHeader, "True"), 200, "")
	s.want(s.call("GET", "/v1/log?records=TRUE", ""), 200, "")
	if w := s.call("GET", "/v1/log?records=", ""); w.Code != 200 {
		t.Errorf("an empty parameter means false: %d", w.Code)
	}
	s.want(s.call("GET", "/v1/log?fresh", ""), 400, "fresh=: is neither true nor false")
}

func TestVotesOfOtherTools(t *testing.T) {
	s, _ := serveLonely(t)
	s.want(s.call("POST", "/v1/decisions/a", `{"vote":true,"Vote":false}`), 400, "is there twice")
	s.want(s.call("POST", "/v1/decisions/a", `{"vote":"true"}`), 400, "must be true or false")
	s.want(s.call("POST", "/v1/decisions/a", "\x1f\x8b\x08", "Content-Encoding", "gzip"), 415, "gzip")
	s.want(s.call("POST", "/v1/decisions/a", "--x\r\n", "Content-Type", "multipart/form-data; boundary=x"), 400, "multipart form")
	w := s.call("POST", "/v1/decisions/a", "\ufeff{\r\n    \"vote\":  true\r\n}\r\n")
	if d := decode[api.Decision](t, w.Body.Bytes()); d.Vote == nil || !*d.Vote {
		t.Errorf("%s", w.Body)
	}
}

func TestLinesAreNoStream(t *testing.T) {
	url := serveTCP(t).addr + "/v1/values/stream"
	for _, lines := range []string{"a\nb\n", strings.Repeat("{\"text\":\"a\"}\n", 10_000)} {
		for _, query := range []string{"", "?ordered=true"} {
			answer, err := http.Post(url+query, "application/x-ndjson", strings.NewReader(lines))
			if err != nil {
				t.Fatal(err)
			}
			said, _ := io.ReadAll(answer.Body)
			answer.Body.Close()
			if !strings.Contains(string(said), "is not in the binary format") {
				t.Errorf("%.20q%s: %q", lines, query, said)
			}
		}
	}
}
