package pace

import "time"

const day = 24 * time.Hour

// Budget counts the bytes that each account has lately added to a disk. Time pays them back, and so does deleting.
// Unlike with a [Bucket], the rate can change. The zero value is empty. It is not safe for concurrent use.
type Budget[K comparable] struct {
	used     map[K]float64 // a small budget comes back in fractions of a byte
	refilled time.Time
}

// Used returns what an account has yet to pay back.
func (b *Budget[K]) Used(account K) int64 { return int64(b.used[account]) }

// Add charges an account.
func (b *Budget[K]) Add(account K, bytes int64) {
	if b.used == nil {
		b.used = map[K]float64{}
	}
	b.used[account] += float64(bytes)
}

// Refill gives each account back what the time since the last call is worth.
func (b *Budget[K]) Refill(perDay int64, now time.Time) {
	if !b.refilled.IsZero() {
		back := float64(perDay) * float64(max(now.Sub(b.refilled), 0)) / float64(day)
		b.change(func(used float64) float64 { return used - back })
	}
	b.refilled = now
}

// Payback returns how long it takes to pay back so many bytes, up to a year.
func Payback(bytes, perDay int64) time.Duration {
	return time.Duration(min(float64(max(bytes, 0))/float64(max(perDay, 1)), 365) * float64(day))
}

// Refund shares out bytes that were deleted. Nobody knows whose they were, so each account gets the part that it has
// of all that is used.
func (b *Budget[K]) Refund(bytes int64) {
	all := 0.0
	for _, used := range b.used {
		all += used
	}
	b.change(func(used float64) float64 { return used - float64(bytes)*used/all })
}

func (b *Budget[K]) change(to func(used float64) float64) {
	for account, used := range b.used {
		if b.used[account] = to(used); b.used[account] <= 0 {
			delete(b.used, account)
		}
	}
}
