package mempool

import (
	"errors"
	"slices"
	"sync"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/seal"
)

// A sealed value costs its sender little, and every node a millisecond. Those who come later wait for that, and so does
// the end of the era. So each author may have only so many that are not open yet. This follows the speed of the
// machines by itself.
const (
	// MaxSealed is how many sealed values a batch can have. Correct nodes make no others, and vouch for none.
	MaxSealed = 128
	// OwnSealed is how many of its clients' sealed values a node has under way: a quarter of a second's work.
	OwnSealed = 256
	// PeerSealed is the same for each account of a peer: what the open headers of a correct one can list.
	PeerSealed = OwnSealed + ledger.MaxSealedOrphans
	// trickleRate is how many values a second are pulled beyond that while there is nothing to open. An account can be
	// full of what headers have listed that stayed out. If nobody could vouch for any header, no block would make room.
	trickleRate = 512
)

var errSealed = errors.New("too many sealed values from this peer are pending")

// countSealed returns how many values of a checked batch claim to be sealed.
func countSealed(data []byte) (count int) {
	for _, v := range batch.Values(data) {
		if seal.Is(v.Payload) {
			count++
		}
	}
	return count
}

// sealedLoad counts the sealed values of each account, from their arrival until they are open.
type sealedLoad struct {
	opens bool // the rules of this era open sealed values; otherwise peers may know no limit

	mu      sync.Mutex
	counts  map[account]int
	trickle map[account]pace.Bucket
	placed  []placedLoad // in blocks that are not unsealed yet, oldest first
	through uint64       // the last block that is
}

type placedLoad struct {
	account
	count  int
	height uint64
}

func newSealedLoad(opens bool) *sealedLoad {
	return &sealedLoad{opens: opens, counts: map[account]int{}, trickle: map[account]pace.Bucket{}}
}

// never reports whether no correct node vouches for a batch with so many sealed values.
func (l *sealedLoad) never(count int) bool { return l.opens && count > MaxSealed }

// admits reports whether a peer's batch with so many sealed values can be taken now.
func (l *sealedLoad) admits(of account, count int, now time.Time) bool {
	if count == 0 || !l.opens {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	bucket := l.trickle[of]
	switch {
	case l.never(count):
		return false
	case l.counts[of]+count <= PeerSealed:
		return true
	case !of.pulled || len(l.placed) > 0 || bucket.Delay(pullPause, now) > 0:
		return false
	}
	bucket.Add(time.Duration(count)*time.Second/trickleRate, now)
	l.trickle[of] = bucket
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
		l.release(0)
	}
}

// unsealed records that so many more values are open, and all up to a block. Each opening makes room for a value, even
// if it is of a block that no account knows. So a node that was away votes while it catches up, and falls no further behind.
func (l *sealedLoad) unsealed(height uint64, opened int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.through = height
	l.release(opened)
}

func (l *sealedLoad) release(opened int) {
	for i := range l.placed {
		p := &l.placed[i]
		done := min(p.count, opened)
		if opened -= done; p.height <= l.through {
			done = p.count
		}
		p.count -= done
		l.counts[p.account] -= done
	}
	l.placed = slices.DeleteFunc(l.placed, func(p placedLoad) bool { return p.count == 0 })
}
