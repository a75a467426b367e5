package server_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/node/attester"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/server"
	"abad/internal/server/submit"
	"abad/topic"
)

// undeciding is a node that stores what it is told, in a cluster that stalls.
type undeciding struct{ server.Node }

func untilEnded(ctx context.Context) error {
	<-ctx.Done()
	return context.Cause(ctx)
}

func (undeciding) Vote(ctx context.Context, name string, _ bool) error {
	if name == "slow" {
		return untilEnded(ctx)
	}
	return nil
}

func (undeciding) WaitDecision(ctx context.Context, _ string) (decision.Status, error) {
	return decision.Status{}, untilEnded(ctx)
}

func (undeciding) Propose(ctx context.Context, _ string, _ []byte) (agree.Agreement, error) {
	return agree.Agreement{}, untilEnded(ctx)
}

func (undeciding) Attest(string, []byte) error { return nil }

func (undeciding) Attestation(ctx context.Context, _ string) (attester.Attestation, error) {
	return attester.Attestation{}, untilEnded(ctx)
}

func TestAcceptedWritesAreNotRefused(t *testing.T) {
	token := access.NewToken()
	auth := "Authorization: Bearer " + string(token)
	with := func(role access.Role) *access.Policy {
		return &access.Policy{Enforced: true, Grants: access.Grants{{Name: "guest", Role: role, Hash: token.Hash()}}}
	}
	for name, c := range map[string]struct {
		before, after *access.Policy
		retry         int
	}{
		"removed":         {with(access.Operate), &access.Policy{Enforced: true}, 401},
		"the first token": {&access.Policy{}, &access.Policy{Enforced: true}, 401},
		"a lower role":    {with(access.Operate), with(access.Read), 403},
	} {
		for path, body := range map[string]string{
			"/v1/values":              "x",
			"/v1/bulk":                `{"text": "x"}`,
			"/v1/decisions/slow":      `{"vote": true}`,
			"/v1/decisions/a?wait=1m": `{"vote": true}`,
			"/v1/agreements/a":        "x",
			"/v1/attestations/a":      "x",
		} {
			t.Run(name+path, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					var policy atomic.Pointer[access.Policy]
					policy.Store(c.before)
					p := servePipes(t, func(conf *server.Config) {
						conf.Node = undeciding{conf.Node}
						conf.Policy = func() access.Policy { return *policy.Load() }
					})
					defer p.end()
					p.log.Hold()
					request := head("POST", path, auth, fmt.Sprint("Content-Length: ", len(body))) + body
					waiting, stream := p.dial(request), p.values(auth)
					stream.send("y")
					synctest.Wait()

					policy.Store(c.after)
					p.want(waiting, 503, "may still take effect")
					stream.want("-503")
					p.want(p.dial(request), c.retry, "token")
				})
			})
		}
	}
}

// roomForOne is a node that is busy after one value.
type roomForOne struct {
	server.Node
	full atomic.Bool
}

func (n *roomForOne) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	if n.full.Swap(true) {
		return nil, mempool.ErrBusy
	}
	return n.Node.Enqueue(came, vs[0])
}

func TestPartlyAcceptedEntriesAreNotRefused(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = &roomForOne{Node: server.Of(n)} })
	first := signEntry(t, n, topic.Entry{Topic: "a", Value: []byte("1")}).Encode()
	second := signEntry(t, n, topic.Entry{Topic: "a", Value: []byte("2")}).Encode()
	s.want(s.call("POST", "/v1/topics", group(first, second)), 503, "may still take effect")
	s.want(s.call("POST", "/v1/topics", group(second)), 429, "too many")
}
