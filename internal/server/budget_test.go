package server_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// A token that has used up its budget leaves the others theirs. Time and pruning give it back.
func TestTokenBudget(t *testing.T) {
	tokens, policy := holders()
	for name, c := range map[string]struct{ member, token int64 }{"by default": {member: 4000}, "as set": {1 << 30, 2000}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := servePipes(t, func(conf *server.Config) { conf.Policy, conf.Limits.TokenBytes = policy, c.token })
				defer p.end()
				p.log.SetBudget(mempool.Budget{Size: c.member})
				takes := func(role access.Role, values int) {
					t.Helper()
					request := head("POST", "/v1/values", "Content-Length: 500", "Authorization: Bearer "+tokens[role]) + strings.Repeat("x", 500)
					for range values {
						p.want(p.dial(request), 200, "")
					}
					p.want(p.dial(request), 429, "this token has exhausted its byte")
				}
				takes(access.Submit, 4)
				time.Sleep(12 * time.Hour)
				takes(access.Submit, 2)
				p.log.SetBudget(mempool.Budget{Size: c.member, Refunded: 500})
				takes(access.Submit, 1)
				takes(access.Operate, 4)
			})
		})
	}
}

// Each route says when a quota takes values again, to the second. A stream waits only if that is soon.
func TestQuotaSaysWhen(t *testing.T) {
	tokens, policy := holders()
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(conf *server.Config) { conf.Policy, conf.Limits.TokenBytes = policy, 2000 })
		defer p.end()
		token := "Authorization: Bearer " + tokens[access.Submit]
		post := func(path, body string) net.Conn {
			return p.dial(head("POST", path, fmt.Sprint("Content-Length: ", len(body)), token) + body)
		}
		// The first line takes one byte less than a quota and a half.
		_, lines := p.answer(post("/v1/bulk", textLines(strings.Repeat("x", 2999-batch.Overhead), "y")))
		if !strings.Contains(lines, `"retry_after":43200`) {
			t.Errorf("a line: %s", lines)
		}
		resp, err := http.ReadResponse(bufio.NewReader(post("/v1/values", "x")), nil)
		if err != nil {
			t.Fatal(err)
		}
		if body, _ := io.ReadAll(resp.Body); resp.Header.Get("Retry-After") != "43200" || !strings.Contains(string(body), "try again in 12h0m0s") {
			t.Errorf("a value: %v %s", resp.Header, body)
		}
		stream := p.values(token)
		value := api.AppendValue(nil, valueID(0), []byte("x"))
		fmt.Fprintf(stream.conn, "%x\r\n%s\r\n", len(value), value) // at once: a pipe has no buffer, and the server reads no further
		stream.want("-429")
		if stream.wantEnd(); stream.resp.Trailer.Get("Retry-After") != "43200" {
			t.Errorf("a stream: %v", stream.resp.Trailer)
		}
		time.Sleep(12*time.Hour - 2*time.Second)
		stream = p.values(token)
		stream.send("x")
		stream.want("2.0")
		stream.close()
	})
}

// Clients without a token have all of the member's budget, and hear when that is used up.
func TestMemberBudget(t *testing.T) {
	c := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Limits.MemberBytes = 10_000 }, nil)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(c.Nodes[0]) })
	value := strings.Repeat("x", 6000)
	for range 2 {
		s.want(s.call("POST", "/v1/values", value), 200, "")
	}
	w := s.call("POST", "/v1/values", value)
	if s.want(w, 429, "this member has exhausted its byte"); failure(t, w.Body.Bytes()).Code != api.CodeOverBudget || w.Header().Get("Retry-After") == "" {
		t.Errorf("%v %s", w.Header(), w.Body)
	}
	// More than 2,000 of 10,000 bytes are owed.
	if seconds, _ := strconv.Atoi(w.Header().Get("Retry-After")); seconds < 4*3600 || seconds > 8*3600 {
		t.Errorf("Retry-After: %d", seconds)
	}
}
