package proof

import (
	"errors"
	"fmt"

	"abad/coin"
	"abad/internal/base/codec"
	"abad/ledger"
)

// MaxHeaders limits the number of headers between a block and the certificate that proves it. A log has at most
// [ledger.MaxUncertified] consecutive blocks without a certificate. The rest is room to reach a certificate by a later
// key. In a small cluster, this many headers take 800 kB.
const MaxHeaders = 4096

// headersFormat is the format of a proof with headers. It makes earlier releases ask for a newer one.
const headersFormat = 4

// Endorsement proves a block with a certificate of that block or of a later one. Nodes send it when too few of them are
// available to sign anew.
type Endorsement struct {
	Headers     []ledger.BlockHeader `cbor:"0,keyasint,omitempty"` // of the next blocks, up to the one that is signed
	Certificate []byte               `cbor:"1,keyasint"`
	Links       []Link               `cbor:"2,keyasint,omitempty"` // up to the key that has signed
}

// Encode returns the bytes of the endorsement, or nil if there is none.
func (e *Endorsement) Encode() []byte {
	if e == nil {
		return nil
	}
	return codec.Marshal(e)
}

// decodeEndorsement returns nil for no bytes.
func decodeEndorsement(data []byte) (*Endorsement, error) {
	if len(data) == 0 {
		return nil, nil
	}
	e := new(Endorsement)
	if err := decode("the endorsement", data, e); err != nil {
		return nil, StepEncoding.failf("%w", err)
	}
	return e, checkLength(e.Headers)
}

func checkLength(headers []ledger.BlockHeader) error {
	if len(headers) > MaxHeaders {
		return StepEncoding.failf("%d headers, at most %d", len(headers), MaxHeaders)
	}
	return nil
}

// verify checks that a block is in the log. named is the key that the document names, or "".
func (e *Endorsement) verify(trusted *coin.PublicKey, named string, block ledger.BlockHeader) (chain, error) {
	height, hash := block.Epoch, block.Hash()
	for _, next := range e.Headers {
		if next.Previous != hash {
			return chain{}, StepHeaders.failf("block %d does not follow block %d", next.Epoch, height)
		}
		height, hash = next.Epoch, next.Hash()
	}
	signs := func(key *coin.PublicKey) error {
		if err := key.Verify(coin.BlockMessage(hash), e.Certificate); err != nil {
			return fmt.Errorf("block %d is not certified by this key: %w", height, err)
		}
		return nil
	}
	c, err := follow(trusted, e.Links)
	if len(c.keys) == 1 && errors.Is(err, coin.ErrBadSignature) && signedByOther(trusted, named, signs) {
		err = StepKey.failf("%w", ErrOtherSigner)
	}
	if err != nil {
		return c, withSignature(err, signs)
	}
	return c, withSignature(checkSigner(c.last(), named, signs), signs)
}
