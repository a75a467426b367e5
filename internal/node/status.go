package node

import (
	"context"
	"fmt"
	"time"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/internal/replica"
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

// NewStatus begins a status with what is the same everywhere in a cluster. Lists are empty and not
// nil, which would be null in JSON.
func NewStatus(q bft.Quorum, cluster bft.Hash, ended bft.Ended, rules bft.Rules) Status {
	s := api.Status{
		Nodes: q.All(), Faulty: q.Faulty(), Cluster: cluster, Era: ended.Era(), Ended: append([]bft.Tip{}, ended...), Rules: rules,
		Peers: []api.Peer{}, Open: []api.Epoch{},
	}
	if rules < bft.NewestRules {
		s.NewRules = bft.NewestRules
	}
	return Status{Status: s}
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

// Status returns the state of the node.
func (n *Node) Status(ctx context.Context) (s Status, err error) {
	if err := n.driver.do(ctx, func() { s = n.status() }); err != nil {
		return s, err
	}
	s.First = n.First() // reads the store, for which the driver should not wait
	return s, nil
}

// status runs on the driver's goroutine.
func (n *Node) status() Status {
	d, log, counts := n.driver, n.driver.replica.Log(), n.driver.history.counted()
	s := NewStatus(n.quorum, n.config.Cluster, n.config.Ended, n.config.Rules)
	s.Node, s.Started, s.MaxValue = n.config.Self, n.started, n.config.Limits.MaxValue
	s.Height, s.Hash, s.Certified = log.Height(), log.Hash(), d.head.certified.Load()
	s.Waiting, s.Orphans, s.Queued = log.Waiting(), log.Orphans(), n.batcher.queuedBytes()
	s.Values, s.Coins = counts.Values, counts.Coins
	s.Skew = d.skew.value().Seconds()
	if muted := log.Muted(); muted > max(s.Height, n.config.Ended.Last().Height) {
		s.Silent, s.Stuck, s.Converted = muted, d.replica.Stuck(), d.converted
	}
	if claimed := max(d.follower.credibleHeight(), n.config.Ended.Last().Height); claimed > s.Height {
		s.Behind = claimed - s.Height
		s.Left = d.follower.progress.eta(s.Height, claimed)
	}
	for _, e := range log.Open() {
		s.Open = append(s.Open, api.Epoch{Epoch: e, Decided: countDecided(log.Slots(e))})
	}
	up := 1
	stats := n.transport.Stats()
	s.Since = make([]time.Time, n.quorum.All())
	for id := range n.quorum.IDs() {
		if id == n.config.Self {
			continue
		}
		p, position := stats.Peers[id], d.follower.position(id)
		if p.Up {
			up++
		}
		s.Since[id] = p.Since
		s.Peers = append(s.Peers, api.Peer{
			Node: id, Addr: n.config.Peers[id].Addr, Up: p.Up, RTT: milliseconds(p.RTT), Error: p.LastError,
			Height: position.Committed, Certified: position.Certified, Faults: d.faults.count(id),
		})
	}
	s.SetChecks(n.checks(s.Status, up, d.hasStarted(), d.head.over())...)
	return s
}

func countDecided(slots []acs.Slot) (count int) {
	for _, s := range slots {
		if s.Decided {
			count++
		}
	}
	return count
}

// checks returns the conditions for this node to decide: it knows what it has said, it has links to
// enough peers, and it is not far behind. up counts the linked nodes, this one included. begun says
// whether the node takes part, and over whether its era has ended.
func (n *Node) checks(s api.Status, up int, begun, over bool) []api.ReadyCheck {
	memory := api.ReadyCheck{Name: "memory", OK: s.Silent == 0, Text: "the node knows what it has said"}
	if !begun {
		memory.OK, memory.Text = false, fmt.Sprintf("the node is new: %d of the others must confirm that before it says anything", n.quorum.Amplify())
	}
	if s.Silent > 0 {
		memory.Text = fmt.Sprintf("the store was lost: so as not to contradict itself, the node is silent until it has block %d. The others make these blocks by themselves, and it has %d", s.Silent, s.Height)
	}
	if s.Silent == replica.Forgotten {
		memory.Text = fmt.Sprintf("the store was lost: so as not to contradict itself, the node is silent until %d of the others have said how far they are", n.quorum.Wait()-1)
	}
	if s.Stuck {
		memory.Text = fmt.Sprintf("more nodes have lost their stores than the %d that may fail, so their silence cannot end by itself: run abad reopen", s.Faulty)
	}
	if s.Stuck && s.Converted != nil {
		memory.Text = convertedText
	}
	allowed := uint64(n.config.Epochs) // a node that keeps up may lack this many
	last := n.config.Ended.Last().Height
	caughtUp := api.ReadyCheck{Name: "caught_up", OK: s.Behind <= allowed && s.Height >= last, Text: fmt.Sprintf("the node is %d blocks behind, and may be %d", s.Behind, allowed)}
	if s.Height < last {
		caughtUp.Text = fmt.Sprintf("the log goes on after block %d, and the node has block %d: it looks for a node that has them all", last, s.Height)
	}
	if over {
		caughtUp.OK, caughtUp.Text = false, fmt.Sprintf("the era has ended with block %d, and the node is on its way to the next one", s.Height)
	}
	return []api.ReadyCheck{
		memory,
		{Name: "peers", OK: up >= n.quorum.Wait(), Text: fmt.Sprintf("the node sees %d of %d nodes, itself among them, and needs %d", up, s.Nodes, n.quorum.Wait())},
		caughtUp,
	}
}

// milliseconds is how the API gives a duration.
func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
