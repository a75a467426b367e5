package node

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"abad/coin"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/ledger"
)

// A liar cannot make a follower read more than the largest frame.
func TestFramesAreLimited(t *testing.T) {
	if _, err := readFrame(strings.NewReader("\x00\x00\x00\x09x"), 8); err == nil || !strings.Contains(err.Error(), "at most 8") {
		t.Errorf("a frame over the limit: %v", err)
	}
}

// No bytes from a peer can make a follower panic, or take a block that nothing proves.
func FuzzOffer(f *testing.F) {
	var frame bytes.Buffer
	if err := writeFrame(&frame, codec.Marshal(offer{First: 1, Last: 1, Blocks: []certifiedBlock{{Block: (&ledger.Block{}).Encode()}}})); err != nil {
		f.Fatal(err)
	}
	f.Add(frame.Bytes())
	f.Add([]byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0})
	group, _, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		o, err := ReadOffer(bytes.NewReader(data), ledger.Config{}, logstore.Keys{Present: group.PublicKey()}, 1)
		if err == nil && len(o.Blocks) > 0 {
			t.Fatalf("%x is proved", data)
		}
	})
}

// A node that was led into the next era may have no certificate of the last one's end. Then a follower has
// to learn of the next era first.
func TestEndOfAnEraWithoutCertificate(t *testing.T) {
	group, _, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	var frame bytes.Buffer
	last := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: 1, Last: true, Root: ledger.MerkleRoot(nil)}}
	if err := writeFrame(&frame, codec.Marshal(offer{First: 1, Last: 1, Blocks: []certifiedBlock{{Block: last.Encode()}}})); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadOffer(&frame, ledger.Config{}, logstore.Keys{Present: group.PublicKey()}, 1); !errors.Is(err, ledger.ErrEra) {
		t.Errorf("%v, want ErrEra", err)
	}
}
