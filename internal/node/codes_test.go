package node

import (
	"errors"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/net"
)

// Releases 112e69c and 34f4a9ca know by its text that a peer lacks a batch. It never changes.
func TestReleasedTexts(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 2)
		c.startAll()
		ask := func(body []byte) (no *net.AnswerError) {
			eventually(t, "the peer refuses", func() bool {
				_, err := c.nodes[0].peers.Request(t.Context(), 1, wire.AskBatch, body, mempool.UsualSize, nil)
				return errors.As(err, &no)
			})
			return no
		}
		if no := ask(make([]byte, len(bft.Hash{}))); no.Code != net.CodeNotFound || !strings.Contains(no.Text, "not in the store") {
			t.Errorf("a batch that is not there: %+v", *no)
		}
		if no := ask(nil); no.Code != net.CodeOther {
			t.Errorf("a malformed request: %+v", *no)
		}
	})
}
