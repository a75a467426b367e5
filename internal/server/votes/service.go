package votes

import (
	"context"
	"net/http"
	"strings"

	"abad/internal/httpio"
	"abad/internal/log/health"
	"abad/internal/node/attester"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
)

// Node is what votes, proposals and statements need from a node.
type Node interface {
	// These are the node's own votes on one-shot decisions, see [outcomes.Service]. The errors are those of
	// package decision.
	Vote(ctx context.Context, name string, value bool) error
	Decision(ctx context.Context, name string) (decision.Status, error)
	WaitDecision(ctx context.Context, name string) (decision.Status, error)
	Decisions(ctx context.Context, from, limit int) ([]decision.Status, int, error)
	PruneDecision(ctx context.Context, name string) error

	// These are the node's own proposals. The errors are those of package agree and of a submission.
	Propose(ctx context.Context, name string, value []byte) (agree.Agreement, error)
	Agreement(name string) (agree.Agreement, error)
	WaitAgreement(ctx context.Context, name string) (agree.Agreement, error)

	// These are what the node itself says on topics, and what f+1 nodes do. The errors are those of
	// package attest.
	Attest(topic string, value []byte) error
	Attestation(ctx context.Context, topic string) (attester.Attestation, error)
	WaitAttestation(ctx context.Context, topic string) (attester.Attestation, error)

	Limits() mempool.Limits
	Status(ctx context.Context) (health.Status, error)
	// KeyIn is the public key that the cluster had in an era.
	KeyIn(era uint64) []byte
}

// Config is what a [Service] needs.
type Config struct {
	Node Node
	// Explain returns the answer for an error of the node, or nil if the error is not for clients.
	Explain func(error) *httpio.Problem
	// These quotas are shared with other parts. A proposal counts as a waiting submission until it is in the log, and a
	// request that waits for a result as a watcher.
	Waiting, Watchers *httpio.Quota
	Bodies            *httpio.IncomingBodies
}

// Service serves decisions, agreements and attestations.
type Service struct {
	node     Node
	explain  func(error) *httpio.Problem
	waiting  *httpio.Quota
	watchers *httpio.Quota
	bodies   *httpio.IncomingBodies
}

// New starts nothing.
func New(conf Config) *Service {
	return &Service{node: conf.Node, explain: conf.Explain, waiting: conf.Waiting, watchers: conf.Watchers, bodies: conf.Bodies}
}

// mayHaveActed reports whether a call to the node that has returned err, which can be nil, may have an effect.
func (s *Service) mayHaveActed(err error) bool {
	if err == nil {
		return true
	}
	p := s.explain(err)
	return p == nil || !p.Refuses()
}

// nameAsAsked returns the name for an answer. Released clients in Go refuse an answer with another spelling than their own.
func nameAsAsked(r *http.Request, name string) string {
	if strings.HasPrefix(r.UserAgent(), "Go-http-client/") {
		return r.PathValue("name")
	}
	return name
}
