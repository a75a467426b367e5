package cli_test

import (
	"context"
	"sync"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/lab/attack"
)

// equivocate HOME API... contradicts itself in the name of the last member, which is stopped, until the node at each API has seen it.
func equivocate(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: equivocate HOME API...")
	}
	liar, err := attack.NewMember(ts.MkAbs(args[0]))
	ts.Check(err)
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	running.Go(func() { _ = liar.Run(ctx) })
	lied := uint64(0)
	for _, url := range args[1:] {
		node, err := client.New(client.Config{URL: url})
		ts.Check(err)
		defer node.Close()
		for ; ; ts.Check(pace.Sleep(ctx, 50*time.Millisecond)) {
			s, err := node.Status(ctx)
			ts.Check(err)
			if s.Peers[len(s.Peers)-1].Faults > 0 {
				break
			}
			if s.Height >= lied {
				lied = s.Height + 1
				liar.Equivocate(lied)
			}
		}
	}
}
