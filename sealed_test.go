package abad_test

import (
	"errors"
	"io"
	"slices"
	"testing"

	"abad"
	"abad/api"
	"abad/batch"
	"abad/internal/testing/testnet"
)

func TestSealed(t *testing.T) {
	homes, err := abad.NewCluster(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	n, err := abad.Open(homes[0], abad.Options{Output: io.Discard, NoAPI: true})
	if err != nil {
		t.Fatal(err)
	}
	ctx := t.Context()
	testnet.Go(t, n.Run)

	for size, want := range map[int]error{0: abad.ErrEmpty, batch.MaxValue/2 - 1: nil, batch.MaxValue / 2: abad.ErrTooLarge} {
		if _, err := n.Seal(make([]byte, size)); !errors.Is(err, want) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
	kept, err := n.Seal([]byte("kept"))
	if err != nil {
		t.Fatal(err)
	}
	var last abad.Receipt
	var receipts []api.Sealed
	note := func(r abad.Receipt, err error) {
		if err != nil {
			t.Fatal(err)
		}
		last, receipts = r, append(receipts, r.Sealed)
	}
	note(n.SubmitSealed(ctx, []byte("bid")))
	note(n.Submit(ctx, kept.Payload))
	note(n.SubmitID(ctx, kept.ID, kept.Payload))
	note(n.SubmitID(ctx, n.NewID(), kept.Payload))
	note(n.Submit(ctx, []byte("plain")))
	if want := []api.Sealed{api.SealedOpen, api.SealedOpen, api.SealedOpen, api.SealedForged, ""}; !slices.Equal(receipts, want) {
		t.Errorf("the receipts say %q", receipts)
	}
	var log []string
	for block, err := range n.Blocks(ctx, 1) {
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range block.Values {
			log = append(log, string(v.Sealed)+":"+string(v.Content()))
		}
		if block.Height == last.Block {
			break
		}
	}
	if !slices.Equal(log, []string{"open:bid", "open:kept", "forged:", ":plain"}) {
		t.Errorf("the log is %q", log)
	}
}
