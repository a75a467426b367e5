package proof

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/topic"
)

// vector is a document, and what a checker has to say about it. docs/proofs.md has the format.
type vector struct {
	Name     string          `json:"name"`
	Kind     string          `json:"kind"`
	Key      string          `json:"key"`
	Document json.RawMessage `json:"document"`
	verdict
}

type verdict struct {
	Step        Step   `json:"step,omitempty"`
	OtherSigner bool   `json:"other_signer,omitempty"`
	OtherKey    bool   `json:"other_key,omitempty"`
	IndexProved bool   `json:"index_proved,omitempty"`
	Text        []byte `json:"text,omitempty"`

	Complete bool          `json:"complete,omitempty"`
	Count    uint64        `json:"count,omitempty"`
	Policy   *topic.Policy `json:"policy,omitempty"`

	Era           uint64        `json:"era,omitempty"`
	Range         Range         `json:"range,omitzero"`
	Numbers       []uint64      `json:"numbers,omitempty"`
	Missing       uint64        `json:"missing,omitempty"`
	Changes       int           `json:"changes,omitempty"`
	InitialPolicy *topic.Policy `json:"initial_policy,omitempty"`
}

func (v verdict) String() string { return string(must(json.Marshal(v))) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// checkAs decodes a document for a check.
func checkAs[T any](key *coin.PublicKey, data []byte, check func(*coin.PublicKey, T) error) error {
	var document T
	if err := json.Unmarshal(data, &document); err != nil {
		return StepEncoding.failf("%w", err)
	}
	return check(key, document)
}

// judge returns what the Go checker says.
func (v vector) judge() (got verdict) {
	type opened struct {
		api.Proof
		Opening string `json:"opening"`
	}
	var key *coin.PublicKey
	if v.Key != "" {
		key = must(coin.ParsePublicKey(must(hex.DecodeString(v.Key))))
	}
	var err error
	switch v.Kind {
	case "value":
		err = checkAs(key, v.Document, func(key *coin.PublicKey, p api.Proof) error {
			got.IndexProved = len(p.IndexProof) > 0
			return CheckValue(key, p)
		})
	case "text":
		err = checkAs(key, v.Document, func(key *coin.PublicKey, p opened) error {
			opening, err := hex.DecodeString(p.Opening)
			if err != nil {
				return StepEncoding.failf("%w", err)
			}
			got.IndexProved = len(p.IndexProof) > 0
			got.Text, err = CheckText(key, p.Proof, opening)
			return err
		})
	case "decision":
		err = checkAs(key, v.Document, CheckDecision)
	case "attestation":
		err = checkAs(key, v.Document, CheckAttestation)
	case "beacon":
		err = checkAs(key, v.Document, CheckBeacon)
	case "eras":
		err = checkAs(key, v.Document, func(key *coin.PublicKey, e api.Eras) error { _, err := CheckKey(key, e); return err })
	case "topic":
		got, err = judgeTopic(key, v.Document)
	case "range":
		got, err = judgeRange(key, v.Document)
	case "pages":
		got, err = judgePages(key, v.Document)
	default:
		panic("no such kind: " + v.Kind)
	}
	if err == nil {
		return got
	}
	got = verdict{Step: StepOf(err), OtherSigner: errors.Is(err, ErrOtherSigner), OtherKey: errors.Is(err, ErrOtherKey)}
	if got.OtherKey == (got.Step != "") || errors.Is(err, ErrInvalid) != (got.Step != "") {
		panic("an error without a step: " + err.Error())
	}
	return got
}

// vectorsDigest freezes the vectors: checkers elsewhere rely on them.
const vectorsDigest = "8298bdd608ece48c3216805c57f9ff3b40cd690baef0754700faab6ff988e9b7"

func readVectors(t testing.TB) []vector { return readFrozen(t, "testdata/vectors.json", vectorsDigest) }

func readFrozen(t testing.TB, path, frozen string) (list []vector) {
	data := must(os.ReadFile(path))
	if digest := bft.Sum(bytes.ReplaceAll(data, []byte("\r"), nil)).String(); digest != frozen {
		t.Fatalf("the vectors have changed, to %s: put new ones into a new file", digest)
	}
	if err := json.Unmarshal(data, &list); err != nil {
		t.Fatal(err)
	}
	return list
}

func TestVectors(t *testing.T) {
	for _, v := range readVectors(t) {
		if got := v.judge(); got.String() != v.verdict.String() {
			t.Errorf("%s: %v, want %v", v.Name, got, v.verdict)
		}
	}
}
