package node_test

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/follow"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/ledger"
)

func init() { node.Follow = followed }

func followed(t *testing.T, conf node.Config, n *node.Node, height uint64) (values []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	url, stop := apitest.Serve(t, server.Config{Node: server.Of(n)})
	defer stop()
	api, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer api.Close()
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	quorum, err := bft.NewQuorum(len(conf.Peers))
	if err != nil {
		t.Fatal(err)
	}
	f, err := follow.New(follow.Config{
		Keys: logstore.Keys{Present: key}, Rules: ledger.Config{Cluster: conf.Cluster, Roster: conf.Roster}, Quorum: quorum,
		Peers: []follow.Peer{{Name: url, API: api}}, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	running, end := context.WithCancel(ctx)
	done := make(chan error, 1)
	go func() { done <- f.Run(running) }()
	defer func() {
		end()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	if err := f.WaitCertificate(ctx, height); err != nil {
		t.Fatal(err)
	}
	for h := uint64(1); h <= height; h++ {
		block, err := f.Values(h)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range block {
			values = append(values, fmt.Sprintf("%d %s %s", h, v.ID, v.Payload))
		}
	}
	return values
}
