package server

import "abad/internal/pace"

// quota is a limited resource that all clients share, such as waiting requests, readers or bytes.
type quota struct {
	pace.Quota
	name string // in metrics and logs
}

func newQuota(name string, limit int64) *quota {
	return &quota{Quota: pace.Quota{Limit: limit}, name: name}
}

// full returns the answer for a client that gets nothing.
func (q *quota) full(what string) *problem { return busy(what).because(q.name) }

// reservation is what one request has taken from a quota. While it has anything, its connection
// counts as served.
type reservation struct {
	of     *quota
	client string
	conn   *conn
	n      int64
}

func (q *quota) reserve(w *reply) *reservation {
	return &reservation{of: q, client: w.client, conn: w.conn}
}

func (r *reservation) acquire(n int64) bool {
	if !r.of.Acquire(r.client, n) {
		return false
	}
	if r.n == 0 {
		r.conn.addSeats(1)
	}
	r.n += n
	return true
}

// release returns everything.
func (r *reservation) release() {
	if r.n > 0 {
		r.of.Release(r.client, r.n)
		r.conn.addSeats(-1)
		r.n = 0
	}
}
