package proof

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"abad/api"
	"abad/batch"
	"abad/internal/base/codec"
)

// named lists the members that docs/proofs.md names, and encoded those of them that hold CBOR.
var (
	named = map[string][]string{
		"value":       {"block", "index", "id", "value", "key", "proof", "index_proof"},
		"text":        {"block", "index", "id", "value", "key", "proof", "index_proof", "opening"},
		"decision":    {"name", "value", "proof", "proof.cluster", "proof.era", "proof.key", "proof.certificate"},
		"attestation": {"topic", "value", "certificate"},
		"beacon":      {"round", "signature", "randomness"},
		"eras":        {"links", "key"},
	}
	encoded = map[string][]string{"value": {"proof", "proof", "index_proof"}, "text": {"proof", "proof", "index_proof"}, "eras": {"links"}}
)

func members(v vector) (document map[string]any) {
	d := json.NewDecoder(bytes.NewReader(v.Document))
	d.UseNumber()
	must(0, d.Decode(&document))
	return document
}

// changer makes one change to a good vector.
type changer struct {
	*rand.Rand
	good []vector // whose members it borrows
}

func oneOf[T any](c changer, list ...T) T { return list[c.IntN(len(list))] }

func (c changer) change(v vector) vector {
	document, what := members(v), ""
	if names := encoded[v.Kind]; names != nil && c.IntN(4) > 0 {
		what = oneOf(c, names...)
		text, _ := document[what].(string)
		if data := must(base64.StdEncoding.DecodeString(text)); len(data) == 0 || c.IntN(2) == 0 {
			document[what], what = c.bytes(data), "the bytes of "+what
		} else {
			var item any
			must(0, codec.Unmarshal(data, &item))
			document[what], what = codec.Marshal(c.item(item)), "a field of "+what
		}
	} else {
		what = oneOf(c, named[v.Kind]...)
		object, other, name := document, members(oneOf(c, c.good...)), what
		if inner, ok := strings.CutPrefix(what, "proof."); ok {
			object, name = document["proof"].(map[string]any), inner
		}
		if c.IntN(10) == 0 {
			delete(object, name)
		} else {
			object[name] = c.member(object[name], other[name])
		}
	}
	return vector{Name: v.Name + ", " + what, Kind: v.Kind, Key: v.Key, Document: must(json.Marshal(document))}
}

func (c changer) bytes(data []byte) []byte {
	if len(data) == 0 {
		return []byte{byte(c.Uint32())}
	}
	i, j := c.IntN(len(data)), c.IntN(len(data))
	switch c.IntN(8) {
	case 0:
		return data[:i]
	case 1:
		return slices.Delete(data, i, min(i+1+c.IntN(4), len(data)))
	case 2:
		return slices.Insert(data, oneOf(c, i, len(data)), byte(c.Uint32()))
	case 3:
		data[i], data[j] = data[j], data[i]
	case 4: // heads of CBOR: long, indefinite, a tag, null, a float
		data[i] = oneOf[byte](c, 0x18, 0x1b, 0x5b, 0x5f, 0x9b, 0x9f, 0xbf, 0xc2, 0xf6, 0xf9)
	default:
		data[i] ^= 1 << c.IntN(8)
	}
	return data
}

// item changes one place in decoded CBOR.
func (c changer) item(item any) any {
	anything := oneOf[any](c, nil, true, false, 0, 1, -1, math.MinInt64, "text", 1.5, []byte{}, []byte{1}, make([]byte, 32), []any{}, []any{nil}, map[any]any{})
	if c.IntN(16) == 0 {
		return anything
	}
	switch item := item.(type) {
	case uint64:
		return oneOf(c, item+1, item-1, item^1<<c.IntN(64), item+1<<16, item+1<<32, item+1<<53, 0, 4096, 4097, math.MaxUint32, math.MaxUint64)
	case []byte:
		return c.bytes(item)
	case []any:
		if len(item) == 0 {
			break
		}
		i, j := c.IntN(len(item)), c.IntN(len(item))
		switch c.IntN(8) {
		case 0:
			return slices.Delete(item, i, i+1)
		case 1:
			return slices.Insert(item, j, item[i])
		case 2:
			item[i], item[j] = item[j], item[i]
		default:
			item[i] = c.item(item[i])
		}
		return item
	case map[any]any:
		keys := slices.SortedFunc(maps.Keys(item), func(a, b any) int { return int(a.(uint64)) - int(b.(uint64)) })
		i, j := oneOf(c, keys...), oneOf(c, keys...)
		switch c.IntN(16) {
		case 0:
			delete(item, i)
		case 1:
			item[uint64(c.IntN(14))] = anything
		case 2:
			item[i], item[j] = item[j], item[i]
		default:
			item[i] = c.item(item[i])
		}
		return item
	}
	return anything
}

// member changes a member of a document. It writes none of the JSON on which docs/proofs.md lets checkers differ.
func (c changer) member(value, borrowed any) any {
	if c.IntN(4) == 0 {
		return oneOf[any](c, borrowed, borrowed, nil, true, false, 7, -1, 0.5, "", "x", map[string]any{})
	}
	switch value := value.(type) {
	case json.Number:
		n := must(value.Int64())
		return oneOf[any](c, n+1, n-1, n+1<<32, maxExact, maxExact+1, n+1<<53, json.Number("18446744073709551616"), value.String())
	case string:
		if value == "" {
			break
		}
		i, letter := c.IntN(len(value)), string(oneOf(c, []rune("0123456789abcdefAQgz+/=_é")...))
		return oneOf(c, value[:i]+letter+value[i+1:], value[:i]+letter+value[i+1:], value[:i]+letter+value[i:], value[:i], value+letter+letter, strings.ToUpper(value))
	}
	return oneOf[any](c, borrowed, true, false)
}

// saysNoMoreThan reports whether a vector that holds differs from a good one only where docs/proofs.md concludes nothing.
func (v vector) saysNoMoreThan(good vector) bool {
	index, text := v.IndexProved && good.IndexProved, !v.OtherKey
	return v.claim(index, text) == good.claim(index, text)
}

// claim returns what a document says, in one spelling, and with or without its index and its text.
func (v vector) claim(index, text bool) string {
	var d struct {
		Block, Index, Round uint64
		ID                  batch.ValueID
		Name, Topic         string
		Value, Proof        json.RawMessage
		Links               []byte
		IndexProof          []byte `json:"index_proof"`
		Key, Randomness     string

		Opening, Certificate, Signature string
	}
	must(0, json.Unmarshal(v.Document, &d))
	var data []byte
	if json.Unmarshal(d.Value, &data) == nil {
		d.Value = must(json.Marshal(data)) // base64 has spare bits
	}
	d.Opening, d.Certificate, d.Signature = strings.ToLower(d.Opening), strings.ToLower(d.Certificate), strings.ToLower(d.Signature)
	switch v.Kind {
	case "eras":
		var links []Link
		must(0, codec.Unmarshal(d.Links, &links))
		d.Links = codec.Marshal(v.changesOfKey(links))
	case "decision":
		var p api.DecisionProof
		must(0, json.Unmarshal(d.Proof, &p))
		p.Key, p.Certificate = "", strings.ToLower(p.Certificate)
		d.Proof = must(json.Marshal(p))
	case "value", "text":
		must(0, json.Unmarshal(d.Proof, &data))
		p := must(Decode(data))
		p.Links, d.Key = v.changesOfKey(p.Links), ""
		if !index {
			d.Index, d.IndexProof, p.Batches = 0, nil, 0
		}
		if !text {
			d.Opening = ""
		}
		d.Proof = must(json.Marshal(p.Encode()))
	}
	return string(must(json.Marshal(d)))
}

// changesOfKey leaves out the links that are passed over, and those that keep the key.
func (v vector) changesOfKey(links []Link) (changes []Link) {
	for _, l := range links {
		if fmt.Sprintf("%x", l.Key) == v.Key {
			changes = nil
		} else if len(changes) == 0 || !bytes.Equal(l.Key, changes[len(changes)-1].Key) {
			changes = append(changes, l)
		}
	}
	return changes
}
