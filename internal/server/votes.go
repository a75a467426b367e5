package server

import (
	"context"
	"net/http"
	"strings"

	"abad/internal/log/health"
	"abad/internal/node/attester"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
)

// votesNode is what votes, proposals and statements need from a node.
type votesNode interface {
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

// votesConfig is what a [votesService] needs.
type votesConfig struct {
	Node votesNode
	// Explain returns the answer for an error of the node, or nil if the error is not for clients.
	Explain func(error) *problem
	// These quotas are shared with other parts. A proposal counts as a waiting submission until it is in the log, and a
	// request that waits for a result as a watcher.
	Waiting, Watchers *quota
	Bodies            *incomingBodies
}

// votesService serves decisions, agreements and attestations.
type votesService struct {
	node     votesNode
	explain  func(error) *problem
	waiting  *quota
	watchers *quota
	bodies   *incomingBodies
}

// newVotesService starts nothing.
func newVotesService(conf votesConfig) *votesService {
	return &votesService{node: conf.Node, explain: conf.Explain, waiting: conf.Waiting, watchers: conf.Watchers, bodies: conf.Bodies}
}

// mayHaveActed reports whether a call to the node that has returned err, which can be nil, may have an effect.
func (s *votesService) mayHaveActed(err error) bool {
	if err == nil {
		return true
	}
	p := s.explain(err)
	return p == nil || !p.refuses()
}

// nameAsAsked returns the name for an answer. Released clients in Go refuse an answer with another spelling than their own.
func nameAsAsked(r *http.Request, name string) string {
	if strings.HasPrefix(r.UserAgent(), "Go-http-client/") {
		return r.PathValue("name")
	}
	return name
}
