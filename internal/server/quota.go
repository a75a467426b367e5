package server

import "abad/internal/pace"

// quota is a limited resource that all clients share, such as waiting requests, readers or bytes.
type quota struct {
	pace.Quota
	name string // in metrics and logs
}

func newPlaces(name string, limit int64) *quota {
	return &quota{Quota: pace.Quota{Limit: limit}, name: name}
}

// full returns the answer for a client that gets nothing.
func (p *quota) full(what string) *problem { return busy(what).because(p.name) }

// reservation is what one request has taken from a quota. While it has anything, its connection
// counts as served.
type reservation struct {
	of     *quota
	client string
	conn   *conn
	n      int64
}

func (p *quota) reserve(w *reply) *reservation {
	return &reservation{of: p, client: w.client, conn: w.conn}
}

func (s *reservation) take(n int64) bool {
	if !s.of.Acquire(s.client, n) {
		return false
	}
	if s.n == 0 {
		s.conn.serve(1)
	}
	s.n += n
	return true
}

// release returns everything.
func (s *reservation) release() {
	if s.n > 0 {
		s.of.Release(s.client, s.n)
		s.conn.serve(-1)
		s.n = 0
	}
}
