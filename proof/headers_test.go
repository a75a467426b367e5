package proof

import (
	"encoding/json"
	"fmt"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/testing/tier"
	"abad/ledger"
	old "abad/testdata/releases/112e69c"
)

const headersDigest = "12d57ce2ccffa0501edc493bb7f7b926028c2fe3f122bd2bfec698f3c2e436f6"

// endorsed returns a document whose block is proved by the certificate so many blocks later, in the proof or beside it.
func endorsed(t *testing.T, headers int, beside bool) (*coin.PublicKey, api.Proof) {
	data := build(1, []byte("value"))
	w, v := newWorld(t, data), batch.At(data, 0)
	p := must(New(w.block, w.certificate, data, 0))
	e, last := new(Endorsement), p.Header
	for range headers {
		last = ledger.BlockHeader{Version: 1, Epoch: last.Epoch + 1, Previous: last.Hash()}
		e.Headers = append(e.Headers, last)
	}
	key, sign := newSigner()
	if e.Certificate = sign(coin.BlockMessage(last.Hash())); !beside {
		p.Headers, p.Certificate, e = e.Headers, e.Certificate, nil
	}
	return key, api.Proof{Block: p.Header.Epoch, ID: v.ID, Value: v.Payload, Proof: p.Encode(), Endorsement: e.Encode()}
}

// headerVectors returns the frozen vectors with headers, and chains at the limit and beyond it.
func headerVectors(t *testing.T) []vector {
	vectors := readFrozen(t, "testdata/headers.json", headersDigest)
	for headers, step := range map[int]Step{MaxHeaders: "", MaxHeaders + 1: StepEncoding} {
		for _, beside := range []bool{false, true} {
			key, document := endorsed(t, headers, beside)
			name := fmt.Sprintf("%d headers, in the endorsement: %v", headers, beside)
			vectors = append(vectors, vector{name, "value", key.String(), must(json.Marshal(document)), verdict{Step: step}})
		}
	}
	return vectors
}

func TestHeaders(t *testing.T) {
	for _, v := range headerVectors(t) {
		if got := v.judge(); got.String() != v.verdict.String() {
			t.Errorf("%s: %v, want %v", v.Name, got, v.verdict)
		}
	}
}

func TestHeadersInJavaScript(t *testing.T) {
	tier.Slow(t)
	bothSay(t, headerVectors(t))
}

func TestAReleasedCheckerRefusesHeaders(t *testing.T) {
	for headers, holds := range []bool{true, false} {
		key, document := endorsed(t, headers, false)
		if err := old.Check(key, must(json.Marshal(document))); (err == nil) != holds {
			t.Errorf("%d headers: %v", headers, err)
		}
	}
}

func TestABlockWithAnEndorsement(t *testing.T) {
	key, document := endorsed(t, 2, true)
	h := must(Decode(document.Proof)).Header
	b := api.Block{Height: h.Epoch, Hash: h.Hash(), Version: h.Version, Root: h.Root, Values: h.Values, Endorsement: document.Endorsement}
	if err := CheckBlock(key, b); err != nil {
		t.Error(err)
	}
	h.Time++
	b.Time, b.Hash = h.Time, h.Hash()
	if err := CheckBlock(key, b); StepOf(err) != StepHeaders {
		t.Errorf("another time: %v", err)
	}
}
