package abad_test

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"io"
	"testing"

	"abad"
	"abad/api"
	"abad/internal/testing/testnet"
	"abad/topic"
)

// stuckSigner is an SSH agent that waits for a confirmation.
type stuckSigner struct {
	crypto.Signer
	asked func()
	done  <-chan struct{}
}

func (s stuckSigner) Sign(io.Reader, []byte, crypto.SignerOpts) ([]byte, error) {
	s.asked()
	<-s.done
	return nil, io.EOF
}

func TestTopics(t *testing.T) {
	homes, err := abad.NewCluster(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	n, err := abad.Open(homes[0], abad.Options{Output: io.Discard, NoAPI: true})
	if err != nil {
		t.Fatal(err)
	}
	ctx, signer := t.Context(), ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	stop := testnet.Go(t, n.Run)

	claim := topic.Entry{Topic: "names/x", Value: []byte("mine"), IfCount: new(uint64)}
	if r, err := n.Append(ctx, signer, claim); err != nil || r.Number != 1 {
		t.Fatal(r, err)
	}
	if r, err := n.Append(ctx, signer, claim); !errors.Is(err, topic.ErrConditionFailed) || r.Count != 1 {
		t.Fatal(r, err)
	}
	brief, cancel := context.WithCancel(ctx)
	defer cancel()
	if _, err := n.Append(brief, stuckSigner{signer, cancel, ctx.Done()}, claim); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if list, err := n.Topics(ctx, "names/", ""); err != nil || len(list.Topics) != 1 || list.Topics[0].Count != 1 {
		t.Fatal(list, err)
	}
	if page, err := n.ProveTopic(ctx, api.TopicQuery{Topic: "names/y"}); err != nil || page.Count != 0 || page.Proof == nil {
		t.Fatal(page, err)
	}
	var values string
	for e, err := range n.FollowTopic(ctx, api.TopicQuery{Topic: claim.Topic}) {
		switch values += string(e.Value); {
		case err != nil && (values != "minelater" || !errors.Is(err, abad.ErrStopped)):
			t.Fatal(values, err)
		case e.Number == 1:
			if _, err := n.Append(ctx, signer, topic.Entry{Topic: claim.Topic, Value: []byte("later")}); err != nil {
				t.Fatal(err)
			}
		case e.Number == 2:
			stop()
		}
	}
}
