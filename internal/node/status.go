package node

import (
	"context"
	"fmt"
	"time"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/health"
	"abad/internal/node/peers"
	"abad/internal/node/transfer"
	"abad/internal/protocol/replica"
)

// Status is the state of a node at one moment.
type Status = health.Status

// Status returns the state of the node.
func (n *Node) Status(ctx context.Context) (s Status, err error) {
	err = n.driver.do(ctx, func() { s = n.status() })
	if why := n.Halted(); why != nil && ctx.Err() == nil {
		s, err = n.haltedStatus(why)
	}
	if err != nil {
		return s, err
	}
	n.Describe(&s.Status) // reads the store, for which the driver should not wait
	s.Integrity, s.Unopened = n.copy.Repairer.Status(), n.copy.Unsealer.Unopened()
	topics, checks := n.copy.Topics.Status()
	s.Topics = topics
	if n.catchUp.Filling() && s.Halted == "" {
		checks = append(checks, api.ReadyCheck{Name: "values", Text: fmt.Sprintf("the node is fetching the values that its peers retain, newest first: at block %d", s.First-1)})
	}
	s.SetChecks(append(s.Checks, checks...)...)
	return s, nil
}

// status runs on the driver's goroutine.
func (n *Node) status() Status {
	d, log, s := n.driver, n.driver.replica.Log(), n.baseStatus()
	s.Height, s.Hash, s.Certified = log.Height(), log.Hash(), d.head.Certified()
	s.Waiting, s.Orphans, s.Queued = log.Waiting(), log.Orphans(), n.Mempool.QueuedBytes()
	s.Skew, s.IDTime = d.skew.value().Seconds(), n.Mempool.IDTime()
	if muted := log.Muted(); muted > max(s.Height, n.config.Ended.Last().Height) {
		s.Silent, s.Stuck, s.Converted = muted, d.replica.Stuck(), d.converted
	}
	if claimed := max(d.peers.Positions.Credible().Certified, n.config.Ended.Last().Height); claimed > s.Height {
		s.Behind = claimed - s.Height
		s.Left = n.catchUp.Left(s.Height, claimed)
	}
	for _, e := range log.Open() {
		s.Open = append(s.Open, api.Epoch{Epoch: e, Decided: countDecided(log.Slots(e))})
	}
	up := 1
	for _, p := range s.Peers {
		if p.Up {
			up++
		}
	}
	s.Blocked = n.transfer.Progress().Blocked
	s.SetChecks(n.checks(s.Status, up, d.head.HasStarted(), pace.Closed(n.rollback.Cleared()), d.head.Over())...)
	return s
}

// baseStatus returns the part of the status that does not need the driver.
func (n *Node) baseStatus() Status {
	d, counts := n.driver, n.driver.history.counted()
	s := health.New(n.quorum, n.config.Cluster, n.config.Ended, n.config.Rules)
	s.Node, s.Started, s.MaxValue = n.config.Self, n.head.Created(), n.config.Limits.MaxValue
	s.SetNames(n.config.Names)
	s.AccusationTrouble = n.config.Accusations.Trouble()
	s.Values, s.Coins = counts.Values, counts.Coins
	stats := n.peers.Stats()
	s.Since = make([]time.Time, n.quorum.All())
	for id := range n.peers.Others() {
		p, position := stats.Peers[id], d.peers.Positions.Of(id)
		s.Since[id] = p.Since
		s.Peers = append(s.Peers, api.Peer{
			Node: id, Name: n.config.Names.Of(id), Addr: n.config.Peers[id].Addr, Up: p.Up, RTT: milliseconds(p.RTT), Error: p.LastError,
			Height: position.Committed, Certified: position.Certified, Faults: d.peers.Faults.Accused(id),
		})
	}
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
// whether the node takes part, cleared whether its peers have found no rollback, and over whether its era has ended.
func (n *Node) checks(s api.Status, up int, begun, cleared, over bool) []api.ReadyCheck {
	memory := api.ReadyCheck{Name: "memory", OK: s.Silent == 0, Text: "the node has a record of its own votes"}
	if up >= n.quorum.Wait() && !cleared {
		memory.OK, memory.Text = false, "before voting, the node is checking with its peers whether its store was rolled back"
	}
	if !begun {
		memory.OK, memory.Text = false, fmt.Sprintf("the node is new: %d of its peers must confirm that before it votes", n.quorum.Amplify())
	}
	if s.Silent > 0 {
		memory.Text = fmt.Sprintf("the store was lost: the node is recovering and does not vote until it has block %d. Its peers commit these blocks automatically, and it has %d", s.Silent, s.Height)
	}
	if s.Silent == replica.Forgotten {
		memory.Text = fmt.Sprintf("the store was lost: the node is recovering and does not vote until %d of its peers have reported their progress", n.quorum.Wait()-1)
	}
	if s.Silent > 0 && s.Blocked != "" {
		memory.Text = "the store was lost"
	}
	if s.Stuck {
		memory.Text = fmt.Sprintf("more nodes have lost their stores than the %d that may fail, so they cannot recover automatically: run abad reopen", s.Faulty)
	}
	if s.Stuck && s.Converted != nil {
		memory.Text = convertedText
	}
	allowed := uint64(n.config.Epochs) // a node that keeps up may lack this many
	last := n.config.Ended.Last().Height
	caughtUp := api.ReadyCheck{Name: "caught_up", OK: s.Behind <= allowed && s.Height >= last, Text: fmt.Sprintf("the node is %d blocks behind, at most %d allowed", s.Behind, allowed)}
	if s.Height < last {
		caughtUp.Text = fmt.Sprintf("the log continues after block %d, but the node has only block %d: it is looking for a peer that has them all", last, s.Height)
	}
	if s.Blocked != "" {
		caughtUp.OK, caughtUp.Text = false, haltText(transfer.ErrPruned)+". It cannot recover, because "+s.Blocked
	}
	if over {
		caughtUp.OK, caughtUp.Text = false, fmt.Sprintf("the era has ended with block %d, and the node is moving to the next one", s.Height)
	}
	return []api.ReadyCheck{
		memory,
		{Name: "peers", OK: up >= n.quorum.Wait(), Text: fmt.Sprintf("the node reaches %d of %d nodes, including itself, and needs %d", up, s.Nodes, n.quorum.Wait())},
		caughtUp,
	}
}

// milliseconds is how the API gives a duration.
func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

const convertedText = "the store is from the first release, which used another protocol: once all nodes run this release, abad reopen --cluster shows how to continue the log"

// serveHoldings tells a peer with a damaged store whether this node can help to replace it, see [offline.AwaitReplacement].
func (n *Node) serveHoldings(ctx context.Context, _ bft.ID, _ peers.Nothing) (peers.Holdings, error) {
	if n.Halted() != nil {
		return peers.Holdings{}, nil
	}
	s, err := n.Status(ctx)
	votes := s.Halted == "" && s.Silent == 0
	return peers.Holdings{Votes: votes, Whole: votes && s.Ready && s.First == 1 && s.Integrity.Corrupt == 0}, err
}
