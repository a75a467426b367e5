// Package health describes how a node or a follower is, in the same words for both.
package health

import (
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/names"
)

// Status is the state of a node or a follower at one moment: the document of /v1/status, and the
// few things that others show.
type Status struct {
	api.Status
	Checks  []api.ReadyCheck // the conditions for Ready, for /readyz; see [Status.SetChecks]
	Since   []time.Time      // in roster order: since when a peer is up or down, for /v1/members; zero: it was not here yet
	Left    time.Duration    // estimated time to catch up, for metrics; 0: not behind, or unknown
	Orphans int              // waiting batches of other authors that recent blocks have left out, for metrics
}

// New begins a status with what is the same everywhere in a cluster. Lists are empty and not
// nil, which would be null in JSON.
func New(q bft.Quorum, cluster bft.Hash, ended bft.Ended, rules bft.Rules) Status {
	s := api.Status{
		Nodes: q.All(), Faulty: q.Faulty(), Cluster: cluster, Era: ended.Era(), Ended: append([]bft.Tip{}, ended...), Rules: rules,
		Peers: []api.Peer{}, Open: []api.Epoch{},
	}
	if rules < bft.NewestRules {
		s.NewRules = bft.NewestRules
	}
	return Status{Status: s}
}

// SetNames sets the names of the members, after Node.
func (s *Status) SetNames(list names.List) {
	if list.Any() {
		s.Name, s.Names = list.Of(s.Node), list
	}
}

// SetChecks sets the conditions for being ready, and what follows from them: Ready and Unready.
func (s *Status) SetChecks(checks ...api.ReadyCheck) {
	s.Checks, s.Unready = checks, nil
	for _, c := range checks {
		if !c.OK {
			s.Unready = append(s.Unready, c.Text)
		}
	}
	s.Ready = len(s.Unready) == 0
}
