package httpio

import "sync"

// Quota is a limited resource that all clients share, such as waiting requests, readers or bytes. As in [pace.Quota], an
// account can hold no more than it leaves free, unless it holds nothing yet. The same goes for a token within its member's account.
type Quota struct {
	Name  string // in metrics and logs
	Limit int64

	mu       sync.Mutex
	used     int64
	accounts map[string]int64
	tokens   map[string]map[string]int64 // of members, by account and client
}

// NewQuota returns a quota of limit units for all clients together.
func NewQuota(name string, limit int64) *Quota {
	return &Quota{Name: name, Limit: limit, accounts: map[string]int64{}, tokens: map[string]map[string]int64{}}
}

// acquire gives n units to a client's request, if it can have them. It never waits. What the request has held so far does not count
// against its token, because one request may need all that an account can have.
func (q *Quota) acquire(client string, held, n int64) bool {
	account, shared := AccountOf(client)
	q.mu.Lock()
	defer q.mu.Unlock()
	had, free := q.accounts[account], q.Limit-q.used-n
	allows := func(had int64) bool {
		left, own := free-had-n, q.tokens[account][client]-held // left counts twice: a unit taken is also one less that is free
		return left >= 0 && (own <= 0 || 2*(own+n) <= left)
	}
	if free < 0 || had > 0 && !allows(had) && !allows(had-q.excess(account, client)) {
		return false
	}
	q.used += n
	q.accounts[account] += n
	if shared {
		if q.tokens[account] == nil {
			q.tokens[account] = map[string]int64{}
		}
		q.tokens[account][client] += n
	}
	return true
}

// excess returns by how much a large request has taken another token of an account beyond its part. That does not count
// against this client, or one token could shut out the others after all.
func (q *Quota) excess(account, client string) (most int64) {
	for other, n := range q.tokens[account] {
		if other != client {
			most = max(most, n-q.Limit/4)
		}
	}
	return most
}

// release returns n units that the client has acquired.
func (q *Quota) release(client string, n int64) {
	account, shared := AccountOf(client)
	q.mu.Lock()
	defer q.mu.Unlock()
	q.used -= n
	if tokens := q.tokens[account]; shared {
		if tokens[client] -= n; tokens[client] == 0 {
			delete(tokens, client)
		}
	}
	if q.accounts[account] -= n; q.accounts[account] == 0 {
		delete(q.accounts, account)
	}
}

// Used returns how many units all clients hold.
func (q *Quota) Used() int64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.used
}

// Full returns the answer for a client that gets nothing.
func (q *Quota) Full(what string) *Problem { return Busy(what).Because(q.Name) }

// Reservation is what one request has taken from a quota. While it has anything, its connection
// counts as served.
type Reservation struct {
	of     *Quota
	client string
	conn   *conn
	n      int64
}

// Reserve returns an empty reservation for a request.
func (q *Quota) Reserve(w *Reply) *Reservation {
	return &Reservation{of: q, client: w.Client, conn: w.conn}
}

// ReserveUnserved returns an empty reservation with which no connection counts as served.
func (q *Quota) ReserveUnserved(client string) Reservation { return Reservation{of: q, client: client} }

// Held returns how many units it has.
func (r *Reservation) Held() int64 { return r.n }

// Acquire adds n units, if the client can have them. It never waits.
func (r *Reservation) Acquire(n int64) bool {
	if !r.of.acquire(r.client, r.n, n) {
		return false
	}
	if r.n == 0 {
		r.conn.addSeats(1)
	}
	r.n += n
	return true
}

// Release returns everything.
func (r *Reservation) Release() {
	if r.n > 0 {
		r.of.release(r.client, r.n)
		r.conn.addSeats(-1)
		r.n = 0
	}
}
