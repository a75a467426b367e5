package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/unseal"
	"abad/internal/wire"
	"abad/seal"
)

// unsealing ties the unsealer to this node's links and driver.
func (n *Node) unsealing() unseal.Config {
	d := n.driver
	return unseal.Config{
		Reader: n.Reader, Store: n.store, Keys: n.keys, Key: n.config.CoinKey, Log: n.config.Log,
		Peers: slices.Collect(n.peers.others()), Ask: n.peers.askOpenings, Plain: d.intake.plain.has,
		Lied: func(peer bft.ID, why error) { d.faults.record(bft.Fault{Peer: peer, Why: why}) },
		Passed: func(ctx context.Context, height uint64, stored bool) {
			d.intake.sealed.unsealed(height)
			if stored {
				n.head.changed.Signal()
			}
			if height > 0 && height == n.head.end.Load() { // other blocks are no news for the replica
				_ = d.do(ctx, func() { d.replica.Unsealed(time.Now(), height) }) // an error means that the node is stopping
			}
		},
	}
}

func (p peers) askOpenings(ctx context.Context, peer bft.ID, names []logstore.OpeningName) (answers []unseal.Answer, err error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	data, err := p.transport.Request(ctx, peer, wire.AskOpenings, codec.Marshal(names), unseal.MaxAnswer, nil)
	if err == nil {
		err = codec.Unmarshal(data, &answers)
	}
	return answers, err
}

func (n *Node) serveOpenings(ctx context.Context, body []byte) ([]byte, error) {
	var names []logstore.OpeningName
	if err := codec.Unmarshal(body, &names); err != nil {
		return nil, fmt.Errorf("request for openings: %w", err)
	}
	answers, err := n.unsealer.Answer(ctx, names)
	return codec.Marshal(answers), err
}

// A sealed value costs its sender little, and every node a millisecond. Those who come later wait for that, and so does
// the end of the era. So each author may have only so many that are not open yet. This follows the speed of the
// machines by itself, and batches without sealed values never wait.
const (
	// maxSealed is how many sealed values a batch can have. Correct nodes make no others, and vouch for none.
	maxSealed = 128
	// ownSealed is how many of its clients' sealed values a node has under way: a quarter of a second's work.
	ownSealed = 256
	// peerSealed is the same for each account of a peer. It is more, because nodes are not equally far.
	peerSealed = 2 * ownSealed
	// sealedPause is how often a batch is pulled beyond that while there is nothing to open. A correct header can list
	// more, as orphans. If nobody could vouch for any header, no block would ever make room.
	sealedPause = pullPause
)

var errSealed = errors.New("too many sealed values of this peer wait")

// sealedLoad counts the sealed values of each account, from their arrival until they are open.
type sealedLoad struct {
	opens bool // the rules of this era open sealed values; otherwise they are values like others

	mu      sync.Mutex
	counts  map[account]int
	next    map[account]time.Time // see sealedPause
	placed  []placedLoad          // in blocks that are not unsealed yet
	through uint64                // the last block that is
}

type placedLoad struct {
	account
	count  int
	height uint64
}

func newSealedLoad(opens bool) *sealedLoad {
	return &sealedLoad{opens: opens, counts: map[account]int{}, next: map[account]time.Time{}}
}

// counted reports whether a payload counts as sealed.
func (l *sealedLoad) counted(payload []byte) bool { return l.opens && seal.Is(payload) }

// count returns how many sealed values a checked batch has.
func (l *sealedLoad) count(data []byte) (count int) {
	for _, v := range batch.Values(data) {
		if l.counted(v.Payload) {
			count++
		}
	}
	return count
}

// admits reports whether a peer's batch with so many sealed values can be taken now.
func (l *sealedLoad) admits(of account, count int, now time.Time) bool {
	if count == 0 || count > maxSealed {
		return count == 0
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.counts[of]+count <= peerSealed {
		return true
	}
	if !of.pulled || len(l.placed) > 0 || now.Before(l.next[of]) {
		return false
	}
	l.next[of] = now.Add(sealedPause)
	return true
}

// of returns the count of an account.
func (l *sealedLoad) of(a account) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.counts[a]
}

func (l *sealedLoad) add(to account, count int) {
	if count > 0 {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.counts[to] += count
	}
}

// place records that a block has values of an account.
func (l *sealedLoad) place(of account, count int, height uint64) {
	if count > 0 {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.placed = append(l.placed, placedLoad{of, count, height})
		l.release()
	}
}

// unsealed records that all values up to a block are open.
func (l *sealedLoad) unsealed(height uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.through = height
	l.release()
}

func (l *sealedLoad) release() {
	l.placed = slices.DeleteFunc(l.placed, func(p placedLoad) bool {
		if p.height <= l.through {
			l.counts[p.account] -= p.count
		}
		return p.height <= l.through
	})
}
