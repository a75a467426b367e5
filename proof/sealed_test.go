package proof

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"slices"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/ledger"
	"abad/seal"
)

// sealedBy returns a sealed value without its signature.
func sealedBy(sender [32]byte, id seal.KeyID, opens *coin.PublicKey) []byte {
	capsule, key := opens.Encapsulate(coin.OpeningMessage(sender))
	head := slices.Concat([]byte("abad/sealed/v1"), id[:], make([]byte, 16), sender[:], capsule)
	block, _ := aes.NewCipher(key[:])
	gcm, _ := cipher.NewGCM(block)
	return gcm.Seal(slices.Clone(head), make([]byte, gcm.NonceSize()), append([]byte("bid\x80"), make([]byte, 60)...), head)
}

// twoFaced returns a value that names one key, and that a signature by another one opens.
func twoFaced(named, opens *coin.PublicKey) []byte {
	sender, secret, _ := ed25519.GenerateKey(nil)
	data := sealedBy([32]byte(sender), seal.IDOf(named), opens)
	return append(data, ed25519.Sign(secret, data)...)
}

func TestCheckText(t *testing.T) {
	var keys [3]*coin.PublicKey // of the eras 1 to 3
	var sign [3]func([]byte) []byte
	for i := range keys {
		group, secrets, err := coin.Deal(1, 1, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		key, err := coin.NewKey(group, secrets[0])
		if err != nil {
			t.Fatal(err)
		}
		keys[i], sign[i] = group.PublicKey(), key.Sign // the only share is the key
	}
	var links []Link
	for i, next := range keys[1:] {
		l := Link{Key: next.Bytes(), Header: ledger.BlockHeader{Era: uint64(i + 1), Last: true}}
		l.Header.Next = ledger.NextEra(l.Key, l.Members)
		l.Certificate = sign[i](coin.BlockMessage(l.Header.Hash()))
		links = append(links, l)
	}
	// The value is in era 2, and the proof is made in era 3.
	for name, c := range map[string]struct {
		known, sealed, opened int
		id                    batch.ValueID
		twoFaced              bool
		want                  error
	}{
		"the key of its era": {known: 1, sealed: 1, opened: 1},
		"an older key":       {known: 0, sealed: 1, opened: 1},
		"a younger key":      {known: 2, sealed: 1, opened: 1, want: ErrOtherKey},
		"expired":            {known: 0, sealed: 0, opened: 0, want: ErrOtherKey},
		"another opening":    {known: 1, sealed: 1, opened: 2, want: ErrInvalid},
		"a sender's own key": {known: 1, sealed: 1, opened: 2, twoFaced: true, want: ErrInvalid},
		"another id":         {known: 1, sealed: 1, opened: 1, id: batch.ValueID{1}, want: ErrInvalid},
	} {
		payload := seal.New(keys[c.sealed], c.id, []byte("bid"))
		if c.twoFaced {
			payload = twoFaced(keys[c.sealed], keys[c.opened])
		}
		v, err := seal.Parse(batch.Value{ID: c.id, Payload: payload})
		if err != nil {
			t.Fatal(err)
		}
		data := build(0, payload)
		block := newWorld(t, data).block
		block.Header.Era = 2
		p, err := New(block, sign[2](coin.BlockMessage(block.Hash())), data, 0)
		if err != nil {
			t.Fatal(err)
		}
		p.Links = links
		document, opening := api.Proof{Block: block.Header.Epoch, Value: payload, Proof: p.Encode()}, sign[c.opened](v.Message())
		if text, err := CheckText(keys[c.known], document, opening); !errors.Is(err, c.want) || err == nil && string(text) != "bid" {
			t.Errorf("%s: %q, %v", name, text, err)
		}
		document.Value = seal.New(keys[c.sealed], c.id, []byte("bid"))
		if _, err := KeyAt(keys[c.known], document); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s, and another value: %v", name, err)
		}
	}
}
