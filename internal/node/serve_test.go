package node

import (
	"testing"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/wire"
	"abad/net"
)

// A peer gets a tenth of a processor for its requests, and package net knows what they cost.
func TestRequestsAreCharged(t *testing.T) {
	c := newCluster(t, 4)
	c.start(0)
	asker, err := net.New(net.Config{Self: 3, Key: c.confs[3].NodeKey, Peers: c.confs[3].Peers, Cluster: c.confs[3].Cluster, Rules: c.confs[3].Rules, Log: c.confs[3].Log})
	if err != nil {
		t.Fatal(err)
	}
	ctx, done := within(t), make(chan error, 1)
	go func() { done <- asker.Run(t.Context()) }()
	t.Cleanup(func() { <-done })
	eventually(t, "the link is up", func() bool { return asker.MinRTT(0) > 0 })
	// The first 200 ms of work are free.
	const requests = 80
	least := (requests - 1 - 200/4) * 4 * 10 * time.Millisecond
	began := time.Now()
	for range requests {
		if _, err := asker.Request(ctx, bft.ID(0), wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: 1}), 1<<20, nil); err != nil {
			t.Fatal(err)
		}
	}
	if took := time.Since(began); took < least {
		t.Errorf("%d requests for blocks took %v, less than %v", requests, took, least)
	}
}
