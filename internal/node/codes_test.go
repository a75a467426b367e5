package node

import (
	"errors"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/testnet"
	"abad/internal/wire"
	"abad/net"
)

// Releases 112e69c and 34f4a9ca know by its text that a peer lacks a batch. It never changes.
func TestReleasedTexts(t *testing.T) {
	c := newCluster(t, 2)
	c.startAll()
	ask := func(body []byte) (no *net.AnswerError) {
		eventually(t, "the peer refuses", func() bool {
			_, err := c.nodes[0].peers.Request(t.Context(), 1, wire.AskBatch, body, usualSize, nil)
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
}

// The text of a refusal counts only where there is no code.
func TestWhichRefusalsSayThatABatchIsGone(t *testing.T) {
	n, err := New(newCluster(t, 4).confs[3])
	if err != nil {
		t.Fatal(err)
	}
	defer n.store.Close()
	c := n.catchUp
	for id := range bft.ID(3) {
		c.positions.set(id, net.Position{Committed: 1, Certified: 1})
		c.positions.answers = func(bft.ID) bool { return true }
	}
	for no, gone := range map[net.AnswerError]bool{
		{Code: net.CodeNotFound, Text: "other words"}:             true,
		{Code: net.CodeNone, Text: "batch 00: not in the store"}:  true,
		{Code: net.CodeNone, Text: "other words"}:                 false,
		{Code: net.CodeOther, Text: "batch 00: not in the store"}: false,
		{Code: 255, Text: "other words"}:                          false,
	} {
		c.conf.Batches.(*Pool).fetcher.puller.via = testnet.Always(nil, &no)
		if _, err := c.pull(t.Context(), 1, bft.Hash{}); err == nil || errors.Is(err, errGone) != gone {
			t.Errorf("%+v: %v", no, err)
		}
	}
}
