package attest

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
)

func deal(t *testing.T) (keys []*coin.Key) {
	t.Helper()
	group, secrets, err := coin.Deal(4, 2, bytes.NewReader(bytes.Repeat([]byte{1, 2, 3, 5}, 1<<10)))
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range secrets {
		key, err := coin.NewKey(group, s)
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, key)
	}
	return keys
}

// Two of four nodes that say the same make a certificate, whatever the others say. It is valid for
// this topic and value only.
func TestTwoOfFour(t *testing.T) {
	keys := deal(t)
	var tally Tally
	var shares []coin.Share
	for id, value := range []string{"right", "wrong", "right"} {
		s, err := Say(keys[id], "topic", []byte(value))
		if err != nil {
			t.Fatal(err)
		}
		if !tally.Add(bft.ID(id), s) || tally.Add(bft.ID(id), s) {
			t.Error("a node does not count once")
		}
		if value == "right" {
			shares = append(shares, coin.Share{From: bft.ID(id), Sig: s.Share})
		}
	}
	certificate, err := keys[3].Combine(coin.AttestedMessage("topic", []byte("right")), shares)
	if err != nil {
		t.Fatal(err)
	}
	key := keys[3].Group().PublicKey()
	if err := Verify(key, "topic", []byte("right"), certificate); err != nil {
		t.Error(err)
	}
	for what, err := range map[string]error{
		"value":       Verify(key, "topic", []byte("wrong"), certificate),
		"topic":       Verify(key, "topi", []byte("cright"), certificate),
		"certificate": Verify(key, "topic", []byte("right"), shares[0].Sig),
	} {
		if !errors.Is(err, coin.ErrBadSignature) {
			t.Errorf("another %s: %v", what, err)
		}
	}
}

// Nodes with bad shares do not count, and are not heard again.
func TestDrop(t *testing.T) {
	var tally Tally
	said := Statement{Value: []byte("v"), Share: make([]byte, coin.SignatureSize)}
	tally.Add(0, said)
	tally.Add(1, said)
	tally.Drop([]bft.ID{1})
	if tally.Add(1, said) || !tally.Heard(1) || len(tally.Said()) != 1 {
		t.Error("a dropped node is heard again")
	}
}

func TestLimits(t *testing.T) {
	key := deal(t)[0]
	for size, want := range map[int]error{0: ErrValue, 1: nil, MaxValue: nil, MaxValue + 1: ErrValue} {
		if _, err := Say(key, "t", make([]byte, size)); !errors.Is(err, want) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
	if _, err := Say(key, "a\nb", []byte("v")); !errors.Is(err, decision.ErrName) {
		t.Errorf("a bad topic: %v", err)
	}

	topics := make([]string, MaxTopics)
	for i := range topics {
		topics[i] = fmt.Sprintf("%0*d", decision.MaxName, i)
	}
	request := EncodeRequest(topics)
	if got, err := DecodeRequest(request); err != nil || !reflect.DeepEqual(got, topics) {
		t.Errorf("the largest request: %v", err)
	}
	if len(request) > 64<<10 {
		t.Errorf("package net refuses requests of %d bytes", len(request))
	}
	for what, bad := range map[string][]byte{
		"too many topics": EncodeRequest(append(topics, "x")),
		"an empty topic":  EncodeRequest([]string{""}),
		"a long topic":    EncodeRequest([]string{strings.Repeat("x", decision.MaxName+1)}),
		"a number":        codec.Marshal(1),
	} {
		if _, err := DecodeRequest(bad); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", what, err)
		}
	}

	full := Statement{Value: make([]byte, MaxValue), Share: make([]byte, coin.SignatureSize)}
	statements := make([]Statement, MaxTopics)
	for i := range statements {
		statements[i] = full
	}
	answer := EncodeAnswer(statements)
	if _, err := DecodeAnswer(answer, MaxTopics); err != nil || len(answer) > MaxAnswer {
		t.Errorf("the largest answer has %d bytes, over %d: %v", len(answer), MaxAnswer, err)
	}
	for what, bad := range map[string]Statement{
		"a long value":      {Value: make([]byte, MaxValue+1), Share: full.Share},
		"a short share":     {Value: full.Value, Share: full.Share[1:]},
		"no share":          {Value: full.Value},
		"a share, no value": {Share: full.Share},
	} {
		if _, err := DecodeAnswer(EncodeAnswer([]Statement{bad}), 1); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := DecodeAnswer(answer, MaxTopics-1); !errors.Is(err, ErrMalformed) {
		t.Errorf("more statements than topics: %v", err)
	}
}

// What is decoded has the promised form, and comes back when it is encoded and decoded again.
func FuzzDecode(f *testing.F) {
	f.Add(EncodeRequest([]string{"a", "b/c"}))
	f.Add(EncodeRequest(nil))
	f.Add(EncodeAnswer([]Statement{{}, {Value: []byte("v"), Share: make([]byte, coin.SignatureSize)}}))
	f.Fuzz(func(t *testing.T, data []byte) {
		if topics, err := DecodeRequest(data); err == nil {
			again, err := DecodeRequest(EncodeRequest(topics))
			if err != nil || len(topics) > MaxTopics || !reflect.DeepEqual(topics, again) {
				t.Errorf("%q, %q, %v", topics, again, err)
			}
		}
		if said, err := DecodeAnswer(data, 2); err == nil {
			again, err := DecodeAnswer(EncodeAnswer(said), 2)
			if err != nil || len(said) != 2 {
				t.Errorf("%v, %v, %v", said, again, err)
			}
			for i, s := range said {
				if len(s.Value) > MaxValue || s.Empty() != (len(s.Share) == 0) || !bytes.Equal(s.Value, again[i].Value) || !bytes.Equal(s.Share, again[i].Share) {
					t.Errorf("%+v, %+v", s, again[i])
				}
			}
		}
	})
}
