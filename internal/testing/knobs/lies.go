package knobs

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
)

// Lies is how a Byzantine node treats its peers. With the zero value it follows the protocol.
type Lies struct {
	Answers    map[byte]Lie `json:",omitempty"` // by the kind of request
	NoVotes    bool         `json:",omitempty"`
	NoBatches  bool         `json:",omitempty"` // it lists batches, and sends none unasked
	OldBatches bool         `json:",omitempty"` // it lists batches that a block has taken
	HugeBatch  bool         `json:",omitempty"` // it lists a batch that needs all of the log's memory, and again when a peer lags
}

// Replays reports whether the node lists batches that its peers may have seen before.
func (l Lies) Replays() bool { return l.OldBatches || l.HugeBatch }

// Lie is a way to treat a request.
type Lie string

const (
	Refuse Lie = "refuse"
	Deny   Lie = "deny" // that it has the record
	Ignore Lie = "ignore"
	Delay  Lie = "delay"
	Garble Lie = "garble"
)

// Answer answers a peer's request as the [Lies] say. notFound is the error for [Deny].
func Answer(ctx context.Context, kind byte, notFound error, honest func() ([]byte, error)) ([]byte, error) {
	switch Read().Lies.Answers[kind] {
	case Refuse:
		return nil, errors.New("a lie")
	case Deny:
		return nil, notFound
	case Ignore:
		<-ctx.Done()
		return nil, ctx.Err()
	case Delay:
		if err := pace.Sleep(ctx, rand.N(4*time.Second)); err != nil {
			return nil, err
		}
	case Garble:
		answer, err := honest()
		if answer = bytes.Clone(answer); len(answer) > 0 {
			answer[rand.N(len(answer))] ^= 1 << rand.N(8)
		}
		return answer, err
	}
	return honest()
}

// seen has the batches that the Byzantine nodes of this process have made.
var seen struct {
	sync.Mutex
	batches [][]byte
	huge    []byte
}

// OldBatch notes a new batch of the node, and sometimes returns an old one to list again.
func OldBatch(made []byte) []byte {
	k := Read()
	if !k.Byzantine {
		return nil
	}
	seen.Lock()
	defer seen.Unlock()
	seen.batches = append(seen.batches, bytes.Clone(made))
	if k.Lies.HugeBatch && k.Repeats {
		if seen.huge == nil {
			seen.huge = repeatValue(batch.At(made, 0), k.Limits.Values)
			return seen.huge
		}
		if k.PeerLags {
			return seen.huge
		}
	}
	if !k.Lies.OldBatches || !k.Repeats || rand.N(8) > 0 {
		return nil
	}
	return seen.batches[rand.N(1+len(seen.batches)/4)]
}

// repeatValue returns a batch with so many copies of a value, or nil if it is large enough to be a sealed one.
func repeatValue(v batch.Value, count int) []byte {
	if len(v.Payload) > 64 {
		return nil
	}
	b := batch.NewBuilder([16]byte{})
	for range count {
		b.Add(v)
	}
	return b.Bytes()
}
