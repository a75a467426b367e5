package server_test

import (
	"bufio"
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/log/topics"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/topic"
)

func signEntry(t testing.TB, n *node.Node, e topic.Entry) *topic.Signed {
	return signEntryAs(t, n, 0, e)
}

func signEntryAs(t testing.TB, n *node.Node, writer byte, e topic.Entry) *topic.Signed {
	t.Helper()
	if e.Cluster.IsZero() {
		e.Cluster = n.Cluster()
	}
	signed, err := topic.Sign(ed25519.NewKeyFromSeed(append(make([]byte, 31), writer)), e)
	if err != nil {
		t.Fatal(err)
	}
	return signed
}

func armored(s *topic.Signed) string {
	header, value := s.Split()
	return s.Armor() + header + string(value)
}

func group(entries ...[]byte) string {
	var list []string
	for _, e := range entries {
		list = append(list, `"`+base64.StdEncoding.EncodeToString(e)+`"`)
	}
	return `{"entries":[` + strings.Join(list, ",") + `]}`
}

func TestEntriesAtTheDoor(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	good := signEntry(t, n, topic.Entry{Topic: "a/b", Value: []byte("paid")})
	largest := signEntry(t, n, topic.Entry{Topic: "a/b", Value: make([]byte, 1<<20-len(good.Encode())+len(good.Value))})
	var most [][]byte
	for range api.MaxEntries {
		most = append(most, good.Encode())
	}
	for _, refused := range []struct {
		path, body string
		status     int
		text       string
	}{
		{"/v1/topics/a/b", armored(good) + "!", 422, "signature does not match"},
		{"/v1/topics/a/c", armored(good), 422, `signed for the topic "a/b"`},
		{"/v1/topics/a/b", armored(signEntry(t, n, topic.Entry{Cluster: bft.Hash{1}, Topic: "a/b", Value: []byte("x")})), 422, "signed for cluster"},
		{"/v1/topics/a/b", "paid", 422, "ssh-keygen"},
		{"/v1/topics/Audit", armored(good), 400, "look alike"},
		{"/v1/topics/%D0%B0udit", armored(good), 400, `\u0430`},
		{"/v1/topics/" + strings.Repeat("a", topic.MaxName+1), armored(good), 400, "at most 255"},
		{"/v1/topics/a/b", armored(largest) + "!", 413, "the limit is"},
		{"/v1/topics", group(good.Encode(), append(good.Encode()[:len(good.Encode()):len(good.Encode())], '!')), 422, "number 2 of the request"},
		{"/v1/topics", group(), 400, "0 entries"},
		{"/v1/topics", group(append(most, good.Encode())...), 400, "1001 entries"},
		{"/v1/values", string(good.Encode()), 422, "/v1/topics/NAME"},
	} {
		s.want(s.call("POST", refused.path, refused.body), refused.status, refused.text)
	}
	if n.Height() > 0 {
		t.Error("something got into the log")
	}
	for _, body := range []string{armored(good), "\ufeff" + strings.Replace(armored(good), "\n", "\r\n", strings.Count(good.Armor(), "\n")), string(good.Encode())} {
		if w := s.call("POST", "/v1/topics/a/b", body); w.Code != 200 || decode[api.TopicReceipt](t, w.Body.Bytes()).Number != 1 {
			t.Errorf("%d: %s", w.Code, w.Body)
		}
	}
	s.want(s.call("POST", "/v1/topics", group(most...)), 200, "")
	s.want(s.call("POST", "/v1/topics/a/b", armored(largest)), 200, "")
	if n.Height() != 2 {
		t.Errorf("%d blocks for two entries", n.Height())
	}
}

func TestTopicsOfAnOlderProtocol(t *testing.T) {
	c := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Rules = topic.Rules - 1 }, nil)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(c.Nodes[0]) })
	e := signEntry(t, c.Nodes[0], topic.Entry{Topic: "a", Value: []byte("x")})
	s.want(s.call("POST", "/v1/topics/a", armored(e)), 501, "abad member renew")
	for _, path := range []string{"/v1/topics", "/v1/topics/a", "/v1/topics/a?wait=1s", "/v1/topic-stream/a", "/v1/topic-records", "/v1/topic-receipts"} {
		s.want(s.call("GET", path, ""), 501, "abad member renew")
	}
	s.want(s.call("POST", "/v1/values", string(e.Encode())), 200, "")
}

// An entry pays for what stays of it, which includes its value: at its token, and at its member.
func TestQuotasPayForTopics(t *testing.T) {
	tokens, policy := holders()
	c := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Limits.MemberBytes = 10_000 }, nil)
	s := serve(t, func(conf *server.Config) {
		conf.Node, conf.Policy, conf.Limits.TokenBytes = server.Of(c.Nodes[0]), policy, 3000
	})
	takes := func(role access.Role, count, status int, text string) {
		t.Helper()
		for i := range count + 1 {
			name := fmt.Sprint(role, "/", i)
			w := s.call("POST", "/v1/topics/"+name, armored(signEntry(t, c.Nodes[0], topic.Entry{Topic: name, Value: []byte("x")})), "Authorization", "Bearer "+tokens[role])
			if i < count {
				s.want(w, 200, "")
			} else {
				s.want(w, status, text)
			}
		}
	}
	takes(access.Read, 0, 403, "")
	takes(access.Submit, 2, 429, "this token")
	takes(access.Operate, 2, 429, "this token")
	takes(access.App, 1, 429, "this member")
}

func TestTopicQueries(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	post := func(writer byte, e topic.Entry) *topic.Signed {
		signed := signEntryAs(t, n, writer, e)
		s.want(s.call("POST", "/v1/topics/"+e.Topic, armored(signed)), 200, "")
		return signed
	}
	owner := post(0, topic.Entry{Topic: "audit", Value: []byte("1")}).Writer
	post(0, topic.Entry{Topic: "audit", IfVersion: 1, Policy: &topic.Policy{Owner: owner, Anybody: true}})
	for i := range byte(5) {
		post((i+1)%2, topic.Entry{Topic: "audit", Value: fmt.Append(nil, i+2)})
	}
	get := func(query string) api.TopicPage {
		w := s.call("GET", "/v1/topics/audit?"+query, "")
		s.want(w, 200, "")
		return decode[api.TopicPage](t, w.Body.Bytes())
	}
	if plain, proved := get("").Era, get("proof=true").Era; plain != 1 || proved != 0 {
		t.Errorf("a page names era %d, and with a proof %d", plain, proved)
	}
	all, since := get("").Entries, ""
	for _, e := range all {
		if e.Time >= all[3].Time {
			since += fmt.Sprint(e.Number)
		}
	}
	by := "writer=" + strings.ReplaceAll(owner.String(), " ", "%20") // with its pluses as they are
	for query, want := range map[string]string{
		"": "123456", "limit=2": "12", "from=3": "3456", "from=7": "", "offset=5&fresh=true": "6", "last=2": "56", "last=9": "123456", "changes=true": "11",
		by: "135", by + "&from=2": "35", by + "+me@host&last=1": "5", "offset=6&wait=1ms": "", "last=0": "", "last=0&proof=true&wait=1ms": "", "from=0": "123456",
		"since=" + url.QueryEscape(time.UnixMilli(int64(all[3].Time)).Format(time.RFC3339Nano)): since,
	} {
		got := ""
		for _, e := range get(query).Entries {
			got += fmt.Sprint(e.Number)
		}
		if got != want {
			t.Errorf("%s: %q, want %q", query, got, want)
		}
	}
	for query, text := range map[string]string{
		"from=1&last=1": "cannot be combined", "changes=true&" + by: "cannot be combined", "since=today": "not a time", "writer=me": "not an SSH public key", "from=-1": "not a number",
		"from=3&last=0": "cannot be combined", "offset=0&last=1": "cannot be combined", "last=": "not a number", "height=": "not a number",
		"proof": "neither true nor false", "changes=": "neither true nor false", "last=1&last=1": "given 2 times", "limit=0": "not a positive number",
		by + "+" + url.QueryEscape(owner.String()): "one key", by + "," + url.QueryEscape(owner.String()): "one key", by + "x": "one key",
	} {
		s.want(s.call("GET", "/v1/topics/audit?"+query, ""), 400, text)
	}
	for _, name := range []string{"names/b", "names/a", "names/c", "namesake"} {
		post(0, topic.Entry{Topic: name, Value: []byte("x")})
	}
	for query, want := range map[string]string{"prefix=names/&limit=2": "names/a names/b true", "prefix=names/&after=names/b": "names/c false", "after=z": "false"} {
		list, got := decode[api.TopicList](t, s.call("GET", "/v1/topics?"+query, "").Body.Bytes()), ""
		for _, found := range list.Topics {
			got += found.Name + " "
		}
		if got += fmt.Sprint(list.More); got != want {
			t.Errorf("%s: %q, want %q", query, got, want)
		}
	}

	address, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	r, _ := http.NewRequestWithContext(t.Context(), "GET", address+"/v1/topic-stream/audit?last=3", nil)
	r.Header.Set("Last-Event-ID", "5")
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	for number := uint64(6); number <= 8; number++ {
		for lines.Scan() && !strings.HasPrefix(lines.Text(), "data: ") {
		}
		if e := decode[api.TopicEntry](t, []byte(strings.TrimPrefix(lines.Text(), "data: "))); e.Number != number {
			t.Fatalf("%+v, want number %d", e, number)
		}
		post(1, topic.Entry{Topic: "audit", Value: []byte("later")})
	}
}

func TestATopicStreamFromTheEnd(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	post := func(value string) {
		s.want(s.call("POST", "/v1/topics/jobs", armored(signEntry(t, n, topic.Entry{Topic: "jobs", Value: []byte(value)}))), 200, "")
	}
	post("old")
	address, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	open := func(path string, lastIDs ...string) *http.Response {
		r, _ := http.NewRequestWithContext(t.Context(), "GET", address+path, nil)
		r.Header["Last-Event-Id"] = lastIDs
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
	lines := bufio.NewScanner(open("/v1/topic-stream/jobs?last=0").Body)
	post("new")
	var ids []string
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "data: ") {
		if id, is := strings.CutPrefix(lines.Text(), "id: "); is {
			ids = append(ids, id)
		}
	}
	if e := decode[api.TopicEntry](t, []byte(strings.TrimPrefix(lines.Text(), "data: "))); string(e.Value) != "new" || fmt.Sprint(ids) != "[1 2]" {
		t.Errorf("the first entry is %q, after the ids %v", e.Value, ids)
	}
	for _, path := range []string{"/v1/topic-stream/jobs", "/v1/log/stream"} {
		if status := open(path, "1", "2").StatusCode; status != 400 {
			t.Errorf("%s with two ids: %d", path, status)
		}
	}
}

// The value is too large for an answer to hold it while it is in the log.
func TestALargeCurrentValueIsServed(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Retain.Blocks = 1 }, nil)
	n := c.Nodes[0]
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	e := signEntry(t, n, topic.Entry{Topic: "a", Value: make([]byte, topic.MaxCurrent)})
	s.want(s.call("POST", "/v1/topics/a", armored(e)), 200, "")
	testnet.Eventually(t, "pruning", func() bool { s.call("POST", "/v1/values", "filler"); return n.First() > 1 })
	w := s.call("GET", "/v1/topics/a", "")
	s.want(w, 200, "")
	if got := decode[api.TopicPage](t, w.Body.Bytes()).Entries[0]; got.Pruned || len(got.Value) != topic.MaxCurrent {
		t.Errorf("pruned: %v, with %d bytes", got.Pruned, len(got.Value))
	}
	most := "/v1/topic-values?places=0" + strings.Repeat(",1", topics.MaxWanted-1)
	if w := s.call("GET", most, ""); w.Code != 200 || w.Body.Len() < topic.MaxCurrent {
		t.Errorf("status %d, with %d bytes", w.Code, w.Body.Len())
	}
	for _, path := range []string{most + ",1", "/v1/topic-values", "/v1/topic-values?places=0,x"} {
		s.want(s.call("GET", path, ""), 400, "numbers with commas")
	}
}
