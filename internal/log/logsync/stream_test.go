package logsync

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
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
	if err := writeFrame(&frame, codec.Marshal(head{First: 1, Last: 1, Blocks: []RawBlock{{Block: (&ledger.Block{}).Encode()}}})); err != nil {
		f.Fatal(err)
	}
	f.Add(frame.Bytes())
	f.Add([]byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0})
	group, _, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		o, err := readHead(bytes.NewReader(data), bft.Ended{}.Era(), 1)
		if err != nil || len(o.Blocks) == 0 {
			return
		}
		if _, err := Verify(ledger.Config{}, logstore.Keys{Present: group.PublicKey()}, 1, o.Blocks); err == nil {
			t.Fatalf("%x is proved", data)
		}
	})
}

// A node that was led into the next era may have no certificate of the last one's end. Then a follower has
// to learn of the next era first.
func TestEndOfAnEraWithoutCertificate(t *testing.T) {
	var frame bytes.Buffer
	last := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: 1, Last: true, Root: ledger.MerkleRoot(nil)}}
	if err := writeFrame(&frame, codec.Marshal(head{First: 1, Last: 1, Blocks: []RawBlock{{Block: last.Encode()}}})); err != nil {
		t.Fatal(err)
	}
	if _, err := readHead(&frame, last.Header.Era, 1); !errors.Is(err, ledger.ErrEra) {
		t.Errorf("%v, want ErrEra", err)
	}
}

// A stream has the batches that were asked for. A peer may take its time for each, and so may the reader.
func TestStream(t *testing.T) {
	l := forge(t, 3, 0)
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for i, b := range l.blocks {
		err = errors.Join(err, s.PutBatch(b.Batches[0].Digest, 0, l.batches[i]),
			s.Commit([]store.Block{{Height: b.Height(), Record: b.Encode(), Taken: logstore.Digests(b.Block)}}, nil),
			s.PutCertificate(b.Height(), b.Certificate.Encode()))
	}
	var sent bytes.Buffer
	if err := errors.Join(err, Log{Store: s, Certified: 3}.Send(&sent, 1, 2)); err != nil {
		t.Fatal(err)
	}
	const patience = time.Second
	last := sent.Len() - len(l.batches[2]) - 4 // where the last frame begins
	forged := slices.Clone(sent.Bytes()[last:])
	forged[len(forged)-1] ^= 1
	for name, c := range map[string]struct {
		delay time.Duration
		frame []byte
		want  string // the error
	}{
		"in time":       {patience - 1, sent.Bytes()[last:], ""},
		"too late":      {patience + 1, sent.Bytes()[last:], "too slow"},
		"another value": {0, forged, "digest mismatch"},
		"no values":     {0, make([]byte, 4), "does not have the values"},
	} {
		synctest.Test(t, func(t *testing.T) {
			in, out := io.Pipe()
			o, err := Receive(t.Context(), Request{From: 1}, l.rules.Ended.Era(), patience, func(ctx context.Context) (io.ReadCloser, error) {
				context.AfterFunc(ctx, func() { out.CloseWithError(ctx.Err()) })
				go out.Write(sent.Bytes()[:last])
				return in, nil
			})
			if err != nil || len(o.Blocks) != 3 || o.First != 1 || o.Last != 3 {
				t.Fatalf("%s: %+v, %v", name, o, err)
			}
			defer o.Stream.Close()
			time.Sleep(time.Hour)
			if data, names, err := o.Stream.Batch(l.blocks[1].Batches[0]); err != nil || !bytes.Equal(data, l.batches[1]) || len(names) != 1 {
				t.Fatalf("%s: %d names, %v", name, len(names), err)
			}
			time.Sleep(time.Hour)
			defer time.AfterFunc(c.delay, func() { out.Write(c.frame) }).Stop()
			if _, _, err := o.Stream.Batch(l.blocks[2].Batches[0]); (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
}

// A peer that does not even begin its answer has the time to wait for a block, and the patience.
func TestStreamNeverBegins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		_, err := Receive(t.Context(), Request{From: 1, Wait: time.Minute}, 1, time.Second, func(ctx context.Context) (io.ReadCloser, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		})
		if took := time.Since(began); !errors.Is(err, ErrSlow) || took != time.Minute+time.Second {
			t.Errorf("%v after %v", err, took)
		}
	})
}
