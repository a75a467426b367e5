package app

import (
	"net"
	"net/http"
	"sync"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/pace"
)

// Limits of a host. A user sends each command to several hosts. One address can have half of everything else.
const (
	maxWaiting  = 1024 // commands
	maxOfUser   = slots
	maxLive     = 256            // answers that follow the state
	maxLate     = 256            // previews, and questions that wait for a block
	maxCopying  = 4              // snapshots on their way
	maxSending  = 16 * MaxAnswer // bytes of answers that readers have not taken yet
	maxThinking = 8              // questions and previews that the application works on; others wait
	// maxConnections leaves room for those that ask briefly. Each takes a file descriptor, and
	// without these the state cannot be written.
	maxConnections = 2048
)

// newQuota limits how many requests are under way, in total and for each user. A user is a public key or an
// address. This machine can have all places, because a proxy on it speaks for many.
func newQuota(most, each int64) *pace.Quota {
	return &pace.Quota{Limit: most, Share: func(user string) int64 {
		if user == access.ThisMachine {
			return most
		}
		return each
	}}
}

// writeWait is how long a reader can take for a piece of an answer. One that reads nothing would
// keep the answer in memory, and the host from stopping. Tests make it short.
var writeWait = 30 * time.Second

// pieceBytes is small, so that a slow reader can take a long answer.
const pieceBytes = 64 << 10

// steady writes to a reader who has to take each piece in time.
type steady struct{ http.ResponseWriter }

func (s steady) Write(data []byte) (sent int, err error) {
	for n := 0; err == nil && sent < len(data); sent += n {
		_ = http.NewResponseController(s.ResponseWriter).SetWriteDeadline(time.Now().Add(writeWait)) // not possible in some tests
		n, err = s.ResponseWriter.Write(data[sent:min(len(data), sent+pieceBytes)])
	}
	return sent, err
}

// Unwrap is for [http.ResponseController].
func (s steady) Unwrap() http.ResponseWriter { return s.ResponseWriter }

// crowd closes new connections while there are too many. Its method is for [http.Server.ConnState].
type crowd struct {
	places *pace.Quota
	mu     sync.Mutex
	open   map[net.Conn]bool
}

func newCrowd(most int64) *crowd {
	return &crowd{places: newQuota(most, most/2), open: map[net.Conn]bool{}}
}

func (c *crowd) track(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	from := access.Origin(conn.RemoteAddr().String())
	switch {
	case state == http.StateNew && c.places.Acquire(from, 1):
		c.open[conn] = true
	case state == http.StateNew:
		conn.Close()
	case c.open[conn] && (state == http.StateClosed || state == http.StateHijacked):
		delete(c.open, conn)
		c.places.Release(from, 1)
	}
}
