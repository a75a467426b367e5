package signer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
)

// If every node signed, combined and verified every beacon, that would cost a fifth of a small block. So the nodes form a line, by
// their numbers. The first one makes a group of beacons with the shares of the next f. These copy and verify it. The others copy it
// from those f+1, and need not verify what all of them agree on. A node that gets nothing from those before it passes them over, and
// so makes the beacons itself.

const (
	// BeaconPause is how long new blocks wait for more, to share a group with them.
	BeaconPause = time.Second
	// beaconHold is how long a request waits for a block or its beacon.
	beaconHold = 2 * BeaconPause
	// passOverTime is how long a peer that has failed has no place in the line.
	passOverTime = time.Minute
	// shareCost is the processor time of a share, and sharePause the time per share in which a peer's budget allows that.
	shareCost, sharePause = 250 * time.Microsecond, 3 * time.Millisecond
)

var errGroup = fmt.Errorf("a group has 1 to %d blocks, from block 1 on", beacons.MaxGroup)

// line is what a node remembers of its peers' part in making beacons.
type line struct {
	released atomic.Int32 // see [Signer.Released]

	mu     sync.Mutex
	failed map[bft.ID]time.Time // when it last did
	signed map[bft.ID]uint64    // the last block for which it has got a share
}

func (l *line) passOver(id bft.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.failed[id] = time.Now()
}

// firstTime reports whether a peer asks only for shares that it has not got before.
func (l *line) firstTime(id bft.ID, r peers.BeaconsRequest) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	last, asked := l.signed[id]
	l.signed[id] = max(last, r.To)
	return asked && r.From > last
}

// Released returns how many peers did not know the request for shares when this node last tried to make beacons.
func (c *Signer) Released() int { return int(c.line.released.Load()) }

// neighbors returns the peers before this node in the line, and those after it.
func (c *Signer) neighbors() (before, after []bft.ID) {
	c.line.mu.Lock()
	defer c.line.mu.Unlock()
	for id := range c.peers.Others() {
		switch {
		case !c.peers.Answers(id) || time.Since(c.line.failed[id]) < passOverTime:
		case id < c.peers.Self:
			before = append(before, id)
		default:
			after = append(after, id)
		}
	}
	return before, after
}

// FetchBeacons is the Fetch of a node's [beacons.Config].
func (c *Signer) FetchBeacons(ctx context.Context, g *beacons.Group) {
	present := g.Key == c.keys.Present
	if present && !g.Urgent {
		c.copyInLine(ctx, g)
	}
	var heard, released bft.IDSet
	if !g.Done() && !(present && g.New) {
		heard, released = c.copyFromAll(ctx, g)
	}
	switch {
	case g.Done():
	case c.head.Unconfirmed(): // a backup may have blocks that the log has yet to reach
	case present:
		c.makeBeacons(ctx, g)
	default:
		c.recoverBeacons(ctx, g, heard.Len()+1 >= c.peers.Quorum.All(), released.Len() > 0)
	}
}

// request returns the request for all that a group lacks.
func request(g *beacons.Group) peers.BeaconsRequest {
	missing := g.Missing()
	return peers.BeaconsRequest{From: missing[0], To: missing[len(missing)-1]}
}

// byHeight returns the signatures in the answer to a request.
func byHeight(r peers.BeaconsRequest, answer [][]byte) map[uint64][]byte {
	found := map[uint64][]byte{}
	for i, sig := range answer {
		if h := r.From + uint64(i); len(sig) > 0 && h <= r.To {
			found[h] = sig
		}
	}
	return found
}

// askEach asks some peers at once, and returns their answers. One that fails has an empty one.
func (c *Signer) askEach(ctx context.Context, kind peers.Request[peers.BeaconsRequest, [][]byte], ids []bft.ID, r peers.BeaconsRequest) []map[uint64][]byte {
	ctx, cancel := context.WithTimeout(ctx, beaconHold+c.peers.Patience())
	defer cancel()
	answers := make([]map[uint64][]byte, len(ids))
	var asking sync.WaitGroup
	for i, id := range ids {
		asking.Go(func() {
			answer, _ := kind.Ask(ctx, c.peers, id, r)
			answers[i] = byHeight(r, answer)
		})
	}
	asking.Wait()
	return answers
}

// copyInLine waits for the beacons at the first peers before this node.
func (c *Signer) copyInLine(ctx context.Context, g *beacons.Group) {
	before, _ := c.neighbors()
	before = before[:min(len(before), c.peers.Quorum.Amplify())]
	r := request(g)
	r.Await = min(g.Due, r.To)
	answers := c.askEach(ctx, peers.AskBeacons, before, r)
	if len(answers) >= c.peers.Quorum.Amplify() { // one of them is correct, and has only true beacons
		agreed := maps.Clone(answers[0])
		for _, other := range answers[1:] {
			maps.DeleteFunc(agreed, func(h uint64, sig []byte) bool { return !bytes.Equal(sig, other[h]) })
		}
		g.Accept(agreed)
	}
	for i, id := range before {
		if answers[i][r.Await] == nil || !g.Done() && !c.offer(g, id, answers[i]) {
			c.line.passOver(id)
		}
	}
}

// offer gives a group a peer's beacons, and reports whether they are true.
func (c *Signer) offer(g *beacons.Group, from bft.ID, found map[uint64][]byte) bool {
	err := g.Offer(found)
	if err != nil {
		c.peers.Faults.Record(bft.Fault{Peer: from, Why: err})
	}
	return err == nil
}

// copyFromAll takes the beacons that any peer has. It returns the peers that have answered, and those of them that do not know
// the request.
func (c *Signer) copyFromAll(ctx context.Context, g *beacons.Group) (heard, released bft.IDSet) {
	r := request(g)
	_ = c.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		answer, err := peers.AskBeacons.Ask(ctx, c.peers, id, r)
		if err != nil && !peers.Refused(err) {
			return nil, err
		}
		return func() bool {
			if err != nil {
				released.Add(id)
			}
			// A correct peer may pass on false ones from a backup. It has the true ones, if any, once it has verified these.
			if g.Offer(byHeight(r, answer)) == nil {
				heard.Add(id)
			}
			return g.Done()
		}, nil
	})
	return heard, released
}

// makeBeacons signs what a group lacks, and combines that with the shares of f peers.
func (c *Signer) makeBeacons(ctx context.Context, g *beacons.Group) {
	r := request(g)
	m := &groupMaker{signer: c, heights: g.Missing(), shares: map[bft.ID]map[uint64][]byte{}}
	if !g.New && !g.Urgent && pace.Sleep(ctx, time.Duration(r.To-r.From)*sharePause) != nil {
		return
	}
	before, after := c.neighbors()
	next := slices.Concat(after, before)
	next = next[:min(len(next), c.peers.Quorum.Faulty())]
	if g.Urgent {
		next = nil // one of them may hang
	}
	for i, shares := range c.askEach(ctx, peers.AskBeaconShares, next, r) {
		if !m.add(next[i], shares) {
			c.line.passOver(next[i])
		}
	}
	released := m.complete(ctx)
	c.line.released.Store(int32(released))
	if g.Accept(m.beacons); m.beacons == nil && released > 0 {
		c.certifyEach(ctx, g)
	}
}

// SignBeacons is the SignBeacons of a node's [logstore.ReaderConfig].
func (c *Signer) SignBeacons(ctx context.Context, heights []uint64) map[uint64][]byte {
	if c.head.Unconfirmed() {
		return nil
	}
	m := &groupMaker{signer: c, heights: heights, shares: map[bft.ID]map[uint64][]byte{}}
	m.complete(ctx)
	return m.beacons
}

// groupMaker makes the beacons of some blocks from the shares of this node and of f peers.
type groupMaker struct {
	signer  *Signer
	heights []uint64
	msgs    [][]byte // these three are set when there are enough peers
	batch   coin.Batch
	own     [][]byte
	from    []bft.ID // peers whose shares are not known to be bad
	shares  map[bft.ID]map[uint64][]byte
	beacons map[uint64][]byte
}

// add takes a peer's shares, if it has one for each block and has given none before.
func (m *groupMaker) add(from bft.ID, shares map[uint64][]byte) bool {
	if m.shares[from] != nil || slices.ContainsFunc(m.heights, func(h uint64) bool { return shares[h] == nil }) {
		return false
	}
	m.from, m.shares[from] = append(m.from, from), shares
	return true
}

// complete asks all peers for the shares that are still needed. It returns how many of them do not know the request.
func (m *groupMaker) complete(ctx context.Context) (released int) {
	if m.combine() {
		return 0
	}
	c, r := m.signer, peers.BeaconsRequest{From: m.heights[0], To: m.heights[len(m.heights)-1]}
	_ = c.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		answer, err := peers.AskBeaconShares.Ask(ctx, c.peers, id, r)
		if peers.Refused(err) {
			return func() bool { released++; return false }, nil
		}
		return func() bool { return m.add(id, byHeight(r, answer)) && m.combine() }, err
	})
	return released
}

// combine reports whether the beacons are made. It drops the shares of peers that have a bad one.
func (m *groupMaker) combine() bool {
	c := m.signer
	for m.beacons == nil && len(m.from)+1 >= c.key.Threshold() {
		if m.own == nil {
			m.msgs = c.beaconMessages(m.heights)
			m.batch = c.key.NewBatch(m.msgs)
			m.own = m.batch.Sign()
		}
		used := m.from[:c.key.Threshold()-1]
		shares := make([][]coin.Share, len(m.heights))
		for i, h := range m.heights {
			shares[i] = []coin.Share{{From: c.key.ID(), Sig: m.own[i]}}
			for _, id := range used {
				shares[i] = append(shares[i], coin.Share{From: id, Sig: m.shares[id][h]})
			}
		}
		sigs, err := m.batch.Combine(shares)
		if err != nil {
			had := len(m.from)
			if m.from = slices.DeleteFunc(m.from, m.lies); len(m.from) == had {
				return false
			}
			continue
		}
		m.beacons = map[uint64][]byte{}
		for i, h := range m.heights {
			m.beacons[h] = sigs[i]
		}
	}
	return m.beacons != nil
}

// lies reports whether a peer has given a bad share, and counts that against it.
func (m *groupMaker) lies(id bft.ID) bool {
	c := m.signer
	var shares [][]byte
	for _, h := range m.heights {
		shares = append(shares, m.shares[id][h])
	}
	err := c.key.Group().ShareKey(id).VerifyAll(m.msgs, shares)
	if err != nil {
		c.peers.Faults.Record(bft.Fault{Peer: id, Why: errors.Join(coin.ErrBadShare, err)})
		c.line.passOver(id)
	}
	return err != nil
}

func (c *Signer) beaconMessages(heights []uint64) (msgs [][]byte) {
	for _, h := range heights {
		msgs = append(msgs, coin.BeaconMessage(c.keys.Round(h)))
	}
	return msgs
}

// heightsOf returns the blocks that a peer asks for.
func heightsOf(r peers.BeaconsRequest) (heights []uint64, err error) {
	if r.From == 0 || r.To < r.From || r.To-r.From >= beacons.MaxGroup {
		return nil, errGroup
	}
	for i := range r.To - r.From + 1 {
		heights = append(heights, r.From+i)
	}
	return heights, nil
}

// serveBeacons gives a peer the beacons that this node has. A peer that waits in the line gets only verified ones.
func (c *Signer) serveBeacons(ctx context.Context, _ bft.ID, r peers.BeaconsRequest) (found [][]byte, err error) {
	heights, err := heightsOf(r)
	if err == nil && r.Await > 0 {
		ctx, cancel := context.WithTimeout(ctx, beaconHold)
		defer cancel()
		_ = c.reader.WaitBeacon(ctx, r.Await)
	}
	for _, h := range heights {
		beacon, known := c.reader.StoredBeacon(h)
		if !known && r.Await == 0 {
			beacon = logstore.UnverifiedBeacon(c.store, h)
		}
		found = append(found, beacon)
	}
	return found, err
}

// serveBeaconShares signs the beacons of durable blocks for a peer: all that it asks for, or none.
func (c *Signer) serveBeaconShares(ctx context.Context, from bft.ID, r peers.BeaconsRequest) ([][]byte, error) {
	heights, err := heightsOf(r)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, beaconHold)
	defer cancel()
	if c.keys.Of(r.From) != c.keys.Present || c.reader.WaitHeight(ctx, r.To) != nil {
		return nil, nil
	}
	if !c.line.firstTime(from, r) { // the growth of the log limits the rest
		c.peers.Charge(from, time.Duration(len(heights))*shareCost)
	}
	return c.key.NewBatch(c.beaconMessages(heights)).Sign(), nil
}
