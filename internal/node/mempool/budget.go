package mempool

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/topic"
)

// Each member may add so many bytes to this node's disk at once, and as many again each day. A node votes only for
// headers whose batches it has. So it keeps a member to its budget by taking no more of them, which is always safe.
//
// A correct member does not get that far: it asks its peers what is left, and refuses its clients. But it also lists the
// orphans of others, so what is pulled for it has an account of its own, which its clients do not depend on.

const (
	// unlimited is more than any disk, and leaves room for sums.
	unlimited = math.MaxInt64 / 4
	// batchOverhead is about what the records and the votes for a batch take on the disk.
	batchOverhead = 512
	// Peers get a 1/slackPart more than they are told, and minSlack at least. That is for what is under way while the
	// budget shrinks, and for the records of votes, which no budget holds back at their own node.
	slackPart = 4
	MinSlack  = 1 << 20
)

var (
	// ErrBudget is an [ErrBusy] that can last: the node's clients have used up what it may add to the disks of the cluster.
	ErrBudget = fmt.Errorf("%w: this member has exhausted its byte quota", ErrBusy)

	errOverdrawn = errors.New("the peer has exhausted its byte quota")
)

// Budget says how many bytes a member may add.
type Budget struct {
	Size     int64 // at once, and again each day
	Left     int64
	Refunded int64 // by pruning, since the start of the process
	// Wait is how long it takes until something is left, if nothing is pruned. Peers do not say what a member owes them, so
	// for their part it is an estimate.
	Wait time.Duration
}

// budget keeps the accounts of all members at this node, and what peers say of this node's. The zero value has no limit.
type budget struct {
	self   bft.ID
	quorum bft.Quorum
	demand pace.Broadcast // clients have submitted values lately

	mu       sync.Mutex
	size     int64 // of each account; 0: not measured
	accounts pace.Budget[account]
	refused  map[bft.ID]uint64 // batches
	stalled  int               // see [budget.setStalled]
	lent     bft.IDSet         // proposers whose batches were shelved

	spent     int64 // by this node's clients since the start
	refunded  int64 // to them
	submitted bool  // since the last refill
	grants    map[bft.ID]grant
	granted   grant     // the one that this node goes by
	repaid    time.Time // when what was last spent beyond that is paid back
}

// grant is what a peer lets this node add.
type grant struct {
	size  int64
	until int64 // [budget].spent can rise to this
}

var noLimit = grant{unlimited, unlimited}

func newBudget(self bft.ID, quorum bft.Quorum) *budget {
	return &budget{self: self, quorum: quorum, refused: map[bft.ID]uint64{}, grants: map[bft.ID]grant{}, granted: noLimit}
}

// refill sets the size of the accounts, and gives back what the time is worth.
func (b *budget) refill(size int64, now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.size = min(max(size, 1), unlimited)
	b.accounts.Refill(b.size, now)
	if b.submitted {
		b.submitted = false
		b.demand.Signal()
	}
}

// refund gives back bytes that pruning has deleted.
func (b *budget) refund(bytes int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	before := b.accounts.Used(account{id: b.self})
	b.accounts.Refund(bytes)
	b.refunded += before - b.accounts.Used(account{id: b.self})
}

// admits reports whether a peer's batch can be taken on an account now.
func (b *budget) admits(of account) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.decide(of)
}

func (b *budget) decide(of account) bool {
	if !b.overdrawn(of) || of.pulled && b.rank(of.id) < b.stalled {
		return true
	}
	b.refused[of.id]++
	return false
}

// costOf returns what a checked batch is charged, in bytes.
func costOf(data []byte) int {
	cost := len(data)
	for _, v := range batch.Values(data) {
		cost += int(topic.Cost(v.Payload))
	}
	return cost
}

// take charges a peer's batch, or returns [errOverdrawn]. One that a block needs is never refused. lent says that the
// batch was only taken because the log stands still.
func (b *budget) take(of account, bytes int, needed bool) (lent bool, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !needed && !b.decide(of) {
		return false, errOverdrawn
	}
	if lent = !needed && b.overdrawn(of); lent {
		b.lent.Add(of.id)
	}
	b.accounts.Add(of, int64(bytes)+batchOverhead)
	return lent, nil
}

func (b *budget) overdrawn(of account) bool {
	return b.size > 0 && b.accounts.Used(of) >= b.size+max(b.size/slackPart, MinSlack)
}

// setStalled says for how many turns the log has been waiting for headers. It may need one that is over the budget: faulty
// members can give a correct one many orphans, and then fall silent. So each turn lets one more proposer overdraw.
func (b *budget) setStalled(turns int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.stalled = turns
}

// rank counts the overdrawn proposers that owe less. These get their turns first, so that a faulty one gains little
// more from a stall than the correct ones need.
func (b *budget) rank(proposer bft.ID) (before int) {
	owes := b.accounts.Used(account{proposer, true})
	for id := range b.quorum.IDs() {
		if other := (account{id, true}); b.overdrawn(other) && b.accounts.Used(other) < owes {
			before++
		}
	}
	return before
}

// overdrafts returns the proposers that are overdrawn, and those that have paid back what was lent to them.
func (b *budget) overdrafts() (overdrawn, repaid bft.IDSet) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for id := range b.quorum.IDs() {
		if b.overdrawn(account{id, true}) {
			overdrawn.Add(id)
		} else if b.lent.Has(id) {
			repaid.Add(id)
		}
	}
	return overdrawn, repaid
}

// settled records that no shelved batch of a proposer is left, unless it is overdrawn again.
func (b *budget) settled(proposer bft.ID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.overdrawn(account{proposer, true}) {
		b.lent.Remove(proposer)
	}
}

// offer returns what this node tells a member. It leaves out what was pulled, which others can run up.
func (b *budget) offer(to bft.ID) Budget {
	b.mu.Lock()
	defer b.mu.Unlock()
	return Budget{Size: b.size, Left: max(b.size-b.accounts.Used(account{id: to}), 0)}
}

// setGrant records what a peer has said. This node goes by the lowest but f, so that liars cannot refuse its clients.
func (b *budget) setGrant(peer bft.ID, g grant) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.grants[peer] = g
	var sizes, untils []int64
	for id := range b.quorum.IDs() {
		g := cmp.Or(b.grants[id], noLimit)
		sizes, untils = append(sizes, g.size), append(untils, g.until)
	}
	slices.Sort(sizes)
	slices.Sort(untils)
	b.granted = grant{sizes[b.quorum.Faulty()], untils[b.quorum.Faulty()]}
}

// allowance returns how many bytes this node's clients may submit. The last value may go beyond that.
func (b *budget) allowance() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.submitted = true
	if b.size == 0 {
		return unlimited
	}
	return b.ownLeft()
}

func (b *budget) ownLeft() int64 {
	return max(min(b.size-b.accounts.Used(account{id: b.self}), b.granted.until-b.spent), 0)
}

// spend charges bytes of this node's clients.
func (b *budget) spend(bytes int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.spent += bytes
	if over := b.spent - b.granted.until; over >= 0 {
		b.repaid = time.Now().Add(pace.Payback(over+1, b.granted.size))
	}
	b.accounts.Add(account{id: b.self}, bytes)
}

func (b *budget) spentSoFar() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.spent
}

// Budget returns what this node's clients may add, by its own disk and by those of its peers.
func (p *Pool) Budget() Budget {
	b := p.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	own := Budget{Size: min(b.size, b.granted.size), Left: b.ownLeft(), Refunded: b.refunded}
	if b.size > 0 {
		own.Wait = pace.Payback(b.accounts.Used(account{id: b.self})-b.size+1, b.size)
	}
	if b.granted.until <= b.spent {
		own.Wait = max(own.Wait, time.Until(b.repaid))
	}
	return own
}

// Accounts describes the budgets of all members at this node.
type Accounts struct {
	Size    int64 // of each
	Members []Account
}

// Account says what a member has added lately, in bytes, and how often its batches were refused.
type Account struct {
	Sent, Pulled int64
	Refused      uint64
}

func (b *budget) describe() Accounts {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := Accounts{Size: b.size}
	for id := range b.quorum.IDs() {
		all.Members = append(all.Members, Account{b.accounts.Used(account{id: id}), b.accounts.Used(account{id, true}), b.refused[id]})
	}
	return all
}
