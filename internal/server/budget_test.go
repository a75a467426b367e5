package server_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/internal/access"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/server/apitest"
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
}
