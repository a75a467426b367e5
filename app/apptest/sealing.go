package apptest

import (
	"context"
	"math/rand/v2"
	"sync"
	"testing"

	"abad/api"
	"abad/app"
	"abad/coin"
	"abad/seal"
)

// Name is the name that an application has in these tests.
const Name = "test"

// signer has the whole key of the cluster.
var signer = sync.OnceValue(func() *coin.Key {
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		panic("apptest: internal error: " + err.Error())
	}
	key, err := coin.NewKey(group, secrets[0])
	if err != nil {
		panic("apptest: internal error: " + err.Error())
	}
	return key
})

// Key returns the key of the cluster in these tests. It is always the same.
func Key() *coin.PublicKey { return signer().Group().PublicKey() }

// Envelope seals a text in the name of its owner, until the application calls [app.Tx.Reveal] with this topic and value.
func Envelope(topic string, value []byte, owner string, text []byte) []byte {
	return seal.To(Key(), seal.Statement{Topic: Name + "/" + topic, Value: value}, owner, text)
}

// Sealed wraps the body of a command, so that the application gets it with [app.Command].Sealed.
func Sealed(body any) any { return sealed{body} }

type sealed struct{ body any }

func keyOf(context.Context, uint64) (*coin.PublicKey, error) { return Key(), nil }

// certify ends a block with the certificates that a machine waits for, if they are to come now.
func certify(t testing.TB, b app.Block, m *app.Machine, now func() bool) app.Block {
	t.Helper()
	list, err := m.Reveals()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range list {
		if now() {
			at := api.Position{Block: b.Height, Index: b.Values}
			signature := signer().Sign(r.Statement.Message()) // the only share is the signature
			b.Certificates, b.Values = append(b.Certificates, app.Certificate{At: at, For: r.ID, Signature: signature}), b.Values+1
		}
	}
	return b
}
