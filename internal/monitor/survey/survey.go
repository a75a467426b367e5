// Package survey checks a whole cluster. It asks each node for its status and for its
// view of the others, and lists the problems.
//
// It does not rely on what a single node says about another. A link is up if both ends
// say so. If a node does not answer here, but its peers have links to it, only its API
// is out of reach. Nodes commit a block at different times, so hashes are compared at a
// height that all nodes have.
package survey

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/names"
)

// Target is a node to ask.
type Target struct {
	Name   string // the URL, as the operator wrote it
	Client *client.Client
	// Node is the expected index of the node. -1: not known.
	Node int
	// Cluster is the expected name of the cluster. Zero: not known.
	Cluster bft.Hash
}

// Answer is the answer of one node, or the error.
type Answer struct {
	Name   string
	Node   int // index in the roster; -1: not known
	Took   time.Duration
	Status api.Status // valid if Err is nil
	Err    error
}

// Survey has the answers of all nodes from about the same time.
type Survey struct {
	Time    time.Time
	Answers []Answer // in the order of the targets
	// Common is the highest block that all answering nodes have. Hashes has its hash at
	// each node, or zero if the node did not return it.
	Common uint64
	Hashes []bft.Hash
	Names  names.List // of the members, see [Survey.fillNames]
}

// Patience is how long to wait for one node. An API answers within milliseconds. It
// gives up after five seconds if its own node is stuck.
const Patience = 6 * time.Second

// Ask asks all nodes for their status at the same time.
func Ask(ctx context.Context, targets []Target) Survey {
	s := Survey{Time: time.Now(), Answers: make([]Answer, len(targets)), Hashes: make([]bft.Hash, len(targets))}
	var asking sync.WaitGroup
	for i, t := range targets {
		asking.Go(func() { s.Answers[i] = ask(ctx, t) })
	}
	asking.Wait()
	s.fillIndexes()
	s.fillNames()
	return s
}

// fillIndexes finds the indexes of nodes that did not answer. If all nodes were asked, and
// the answers are in roster order, the index is the position in the list.
func (s *Survey) fillIndexes() {
	if len(s.Answers) != s.Nodes() {
		return
	}
	for i, a := range s.Answers {
		if a.Node >= 0 && a.Node != i {
			return
		}
	}
	for i := range s.Answers {
		s.Answers[i].Node = i
	}
}

// fillNames takes the names that most nodes report, so that a faulty one cannot pass for another.
func (s *Survey) fillNames() {
	var best api.Status
	votes, most := map[string]int{}, 0
	for _, a := range s.Answers {
		if a.Err != nil {
			continue
		}
		list := fmt.Sprintf("%q", a.Status.Names)
		if votes[list]++; votes[list] > most {
			best, most = a.Status, votes[list]
		}
	}
	s.Names = slices.Clone(best.Names)
	for _, a := range s.Answers {
		elsewhere := a.Err == nil && (a.Status.Cluster != best.Cluster || a.Status.Era != best.Era)
		if id := bft.ID(a.Node); elsewhere && s.Names.Of(id) != "" && s.Names.Of(id) != a.Status.Name {
			s.Names[id] = "" // there the number is another member's
		}
	}
}

// Label returns what a sentence calls a node: "alice", or else "node 2".
func (s *Survey) Label(node int) string { return s.Names.Label(bft.ID(node)) }

// ErrStranger says that the address of a node belongs to another one.
var ErrStranger = errors.New("a different node responds at that address")

// Check compares who answers with who is expected. The error is an [ErrStranger].
func (t Target) Check(st api.Status) error {
	switch {
	case !t.Cluster.IsZero() && !st.Cluster.IsZero() && st.Cluster != t.Cluster:
		return fmt.Errorf("%w: it is in cluster %s, and not in %s", ErrStranger, st.Cluster.Short(), t.Cluster.Short())
	case t.Node >= 0 && st.Node >= 0 && int(st.Node) != t.Node:
		return fmt.Errorf("%w: it is node %d, and not node %d", ErrStranger, st.Node, t.Node)
	}
	return nil
}

// patiently returns the context for one request. It leaves time to print what the other nodes say before ctx ends.
func patiently(ctx context.Context) (context.Context, context.CancelFunc) {
	limit := Patience
	if end, ok := ctx.Deadline(); ok {
		limit = min(limit, (time.Until(end) / 2).Round(time.Millisecond))
	}
	return context.WithTimeoutCause(ctx, limit, fmt.Errorf("it took more than %v to answer", limit))
}

func ask(ctx context.Context, t Target) Answer {
	limited, cancel := patiently(ctx)
	defer cancel()
	began := time.Now()
	a := Answer{Name: t.Name, Node: t.Node}
	status, err := t.Client.Status(limited)
	a.Took = time.Since(began)
	switch {
	case err != nil:
		a.Err = err
	case t.Check(status) != nil:
		a.Err = t.Check(status)
	case status.Node == -1:
		a.Err = errors.New("it is a read-only follower, not a node of the cluster")
	case !plausible(status):
		a.Err = errors.New("its status is inconsistent: node, number of nodes and peers do not match")
	default:
		a.Node, a.Status = int(status.Node), status
	}
	return a
}

// plausible refuses a status that contradicts itself. The node may be faulty.
func plausible(s api.Status) bool {
	if s.Nodes < 1 || s.Nodes > bft.MaxNodes || int(s.Node) >= s.Nodes || len(s.Peers) != s.Nodes-1 {
		return false
	}
	if q, err := bft.NewQuorum(s.Nodes); err != nil || q.Faulty() != s.Faulty {
		return false
	}
	for i, p := range s.Peers {
		want := i
		if i >= int(s.Node) {
			want++
		}
		if int(p.Node) != want {
			return false
		}
	}
	return true
}

// Compare asks all answering nodes for the hash of the highest common block. With it,
// [Survey.Problems] finds different logs.
func (s *Survey) Compare(ctx context.Context, targets []Target) {
	s.Common = 0
	first := true
	for _, a := range s.Answers {
		if a.Err == nil && (first || a.Status.Height < s.Common) {
			s.Common, first = a.Status.Height, false
		}
	}
	if s.Common == 0 {
		return
	}
	var asking sync.WaitGroup
	for i, t := range targets {
		if s.Answers[i].Err != nil {
			continue
		}
		asking.Go(func() {
			limited, cancel := patiently(ctx)
			defer cancel()
			if b, err := t.Client.Block(limited, s.Common); err == nil {
				s.Hashes[i] = b.Hash
			}
		})
	}
	asking.Wait()
}
