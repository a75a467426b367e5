package client

import (
	"errors"
	"sync/atomic"
)

// nodes has the nodes that the client can use, and the current one. All nodes have the
// same log and recognize a value by its id. So any node can take submissions and serve
// the log. Requests that concern a single node, like votes, go to the first.
type nodes struct {
	urls []string
	at   atomic.Uint32
}

// own returns the node for requests that concern a single node.
func (n *nodes) own() string { return n.urls[0] }

// current returns the current node.
func (n *nodes) current() string { return n.urls[n.at.Load()] }

// switchFrom switches to the next node if another node might not have this error. If several
// goroutines see the same node fail, only one of them switches.
func (n *nodes) switchFrom(url string, err error) (left bool) {
	var refused *Error
	if len(n.urls) == 1 || !errors.Is(err, ErrUnreachable) && !errors.Is(err, errPending) && !(errors.As(err, &refused) && refused.Passing()) {
		return false
	}
	at := n.at.Load()
	if n.urls[at] == url {
		n.at.CompareAndSwap(at, (at+1)%uint32(len(n.urls)))
	}
	return true
}

// tour counts the switches since the last success, so that the client tries all nodes
// before it pauses.
type tour struct{ left int }

func (t *tour) next(n *nodes) (waits bool) {
	t.left++
	return t.left%len(n.urls) == 0
}
