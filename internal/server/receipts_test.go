package server_test

import (
	"fmt"
	"testing"

	"abad/api"
	"abad/internal/server"
	"abad/topic"
)

func TestTopicReceipts(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	entry := func(writer byte, name string, ifCount *uint64) []byte {
		return signEntryAs(t, n, writer, topic.Entry{Topic: name, Value: []byte("x"), IfCount: ifCount}).Encode()
	}
	s.want(s.call("POST", "/v1/topics", group(entry(0, "a", nil), entry(1, "a", nil))), 200, "")
	s.want(s.call("POST", "/v1/values", "plain"), 200, "")
	s.want(s.call("POST", "/v1/topics", group(entry(1, "b", new(uint64(1))))), 200, "")
	for query, want := range map[string]string{
		"":                 "1.0 appended, 1.1 not_allowed, 3.0 condition_failed, more: false",
		"from=1.1&limit=1": "1.1 not_allowed, more: true",
		"from=2&limit=1":   "3.0 condition_failed, more: false",
		"from=3.1":         "more: false",
	} {
		found, got := decode[api.TopicReceipts](t, s.call("GET", "/v1/topic-receipts?"+query, "").Body.Bytes()), ""
		for _, r := range found.Receipts {
			got += fmt.Sprintf("%d.%d %s, ", r.Block, r.Index, r.Outcome)
		}
		if got += fmt.Sprint("more: ", found.More); got != want || found.Height != 3 {
			t.Errorf("%q: %s at block %d, want %s", query, got, found.Height, want)
		}
	}
	s.want(s.call("GET", "/v1/topic-receipts?from=x", ""), 400, "not a position")
}
