package topic

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"fmt"
)

// SignContext is like [Sign], but stops waiting for the signer when ctx ends.
func SignContext(ctx context.Context, signer crypto.Signer, e Entry) (*Signed, error) {
	if _, inMemory := signer.(ed25519.PrivateKey); inMemory {
		return Sign(signer, e)
	}
	// A crypto.Signer takes no context, and an agent or a hardware key can wait forever.
	type result struct {
		signed   *Signed
		err      error
		panicked any
	}
	done := make(chan result, 1)
	go func() {
		var r result
		defer func() { r.panicked = recover(); done <- r }()
		r.signed, r.err = Sign(signer, e)
	}()
	select {
	case r := <-done:
		if r.panicked != nil { // here the caller can recover
			panic(r.panicked)
		}
		return r.signed, r.err
	case <-ctx.Done():
		return nil, fmt.Errorf("the signer has not answered: %w", context.Cause(ctx))
	}
}
