package client

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"abad/internal/base/text"
)

// Notice reports a problem with an address, and what the client does about it. See [Config].Notify.
type Notice struct {
	URL     string
	Err     error
	Next    string // the address to which the client moves on; "": none
	Waiting bool   // there is no better address, so the client waits or tries again
	Stale   bool   // there is no better address, so the client returns an answer that may be out of date
}

// String describes the notice in one line.
func (n Notice) String() string {
	line := text.OneLine(plainly(n.URL, n.Err))
	switch {
	case n.Next != "":
		return line + "; trying " + n.Next
	case n.Waiting:
		return "still waiting: " + line
	case n.Stale:
		return "the answer may be out of date: " + line
	}
	return line
}

// plainly names a node and its error.
func plainly(url string, err error) string {
	line := err.Error()
	if refused, ok := err.(*Error); ok {
		line = refused.Message
	}
	return url + ": " + strings.TrimPrefix(line, url+": ")
}

// noticeAge is how long the client does not repeat a notice.
const noticeAge = time.Minute

type notices struct {
	to func(Notice) // [Config].Notify

	mu   sync.Mutex
	told map[string]time.Time
}

func (c *Client) notify(n Notice) {
	all := &c.whole().notices
	if all.to == nil {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	// A node chooses its texts and codes, so they are no part of the key.
	key := fmt.Sprint(n.URL, n.Next, n.Waiting, n.Stale, statusOf(n.Err), errors.Is(n.Err, ErrUnreachable))
	if last, ok := all.told[key]; !ok || time.Since(last) >= noticeAge {
		all.told[key] = time.Now()
		all.to(n)
	}
}
