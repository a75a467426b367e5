package net

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/base/codec"
)

func readerOf(data []byte) *bufio.Reader { return bufio.NewReader(bytes.NewReader(data)) }

func TestFrameLimits(t *testing.T) {
	largest := appendFrame(nil, make([]byte, maxFrame))
	if body, err := readFrame(readerOf(largest), nil, maxFrame); err != nil || len(body) != maxFrame {
		t.Errorf("the largest frame: %v", err)
	}
	fits := encodeFrame(Position{Committed: 1<<64 - 1, Certified: 1<<64 - 1, Joined: 1<<64 - 1}, [][]byte{make([]byte, MaxMessage)})
	if len(fits) > maxFrame {
		t.Errorf("MaxMessage makes a frame of %d bytes", len(fits))
	}
	if n := len(hello{Version: 1 << 63, Cluster: bft.Sum(nil), Node: 1 << 63, Committed: 1 << 63, Certified: 1 << 63, Ended: slices.Repeat(bft.Ended{{Height: 1 << 62, Hash: bft.Sum(nil)}}, bft.MaxEnded)}.encode()) - lengthSize; n > maxHello {
		t.Errorf("a HELLO of %d bytes, limit %d", n, maxHello)
	}
	var bad *violation
	for name, data := range map[string][]byte{
		"one too long":   appendFrame(nil, make([]byte, maxFrame+1)),
		"empty":          appendFrame(nil, nil),
		"length cut off": {0, 0, 0},
		"body truncated": {0, 0, 0, 2, 1},
		"no body":        {0, 0, 0, 2},
	} {
		if _, err := readFrame(readerOf(data), nil, maxFrame); !errors.As(err, &bad) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := readFrame(readerOf(nil), nil, maxFrame); err != io.EOF {
		t.Errorf("an end between frames: %v", err)
	}
}

func TestFrameReusesItsBuffer(t *testing.T) {
	buf := make([]byte, 0, 64)
	body, err := readFrame(readerOf(appendFrame(nil, []byte("abc"))), buf, maxFrame)
	if err != nil || string(body) != "abc" || &body[0] != &buf[:1][0] {
		t.Errorf("%q, %v", body, err)
	}
	// Messages must not share memory with the buffer, because the next frame overwrites
	// it.
	encoded := encodeFrame(Position{}, [][]byte{[]byte("message")})
	_, msgs, err := decodeFrame(encoded)
	if err != nil {
		t.Fatal(err)
	}
	clear(encoded)
	if string(msgs[0]) != "message" {
		t.Errorf("message became %q", msgs[0])
	}
}

func TestFrameWithTooManyMessages(t *testing.T) {
	_, msgs, err := decodeFrame(encodeFrame(Position{}, make([][]byte, frameMessages)))
	if err != nil || len(msgs) != frameMessages {
		t.Errorf("as many as a node sends: %d, %v", len(msgs), err)
	}
	if _, _, err := decodeFrame(encodeFrame(Position{}, make([][]byte, 1<<16+1))); err == nil {
		t.Error("more than codec allows")
	}
}

func FuzzFrame(f *testing.F) {
	f.Add(encodeFrame(Position{}, nil))
	f.Add(encodeFrame(Position{Committed: 3, Certified: 2}, [][]byte{[]byte("abc"), {}, make([]byte, 300)}))
	f.Add(encodeFrame(Position{Committed: 1 << 40, Certified: 1 << 20}, [][]byte{nil}))
	f.Add([]byte{0x82, 1, 1, 0x80})
	f.Add([]byte{0x83, 0x18, 1, 1, 0x80})
	f.Fuzz(func(t *testing.T, body []byte) {
		body = bytes.Clone(body)
		var want frame
		refused := codec.Unmarshal(body, &want)
		at, msgs, err := decodeFrame(body)
		if (err == nil) != (refused == nil) {
			t.Fatalf("the error is %v, and by reflection %v", err, refused)
		}
		if err != nil {
			return
		}
		clear(body) // the link reuses it
		if at != (Position{Committed: want.Committed, Certified: want.Certified}) || !reflect.DeepEqual(msgs, want.Msgs) {
			t.Fatalf("decoded %+v %q, and by reflection %+v", at, msgs, want)
		}
		if got, want := appendMessages([]byte{7}, at, msgs), appendFrame([]byte{7}, encodeFrame(at, msgs)); !bytes.Equal(got, want) {
			t.Fatalf("encoded %x, and by reflection %x", got, want)
		}
		at2, msgs2, err := decodeFrame(encodeFrame(at, msgs))
		if err != nil || at2 != at || len(msgs2) != len(msgs) {
			t.Fatalf("%+v %q came back as %+v %q: %v", at, msgs, at2, msgs2, err)
		}
		for i := range msgs {
			if !bytes.Equal(msgs[i], msgs2[i]) {
				t.Fatalf("%q came back as %q", msgs[i], msgs2[i])
			}
		}
	})
}

func FuzzHello(f *testing.F) {
	own := hello{Version: version, Cluster: bft.Sum(nil), Node: 0}
	f.Add(own.encode())
	f.Add(hello{Version: version, Cluster: bft.Sum(nil), Node: 5, Committed: 1 << 40, Certified: 7}.encode())
	f.Add(appendFrame(nil, codec.Marshal([]any{version, bft.Sum(nil), 5, 1, 1, bft.Ended{{Height: 1}}, 1, "of a later release"})))
	f.Add(appendFrame(nil, codec.Marshal([]any{1, bft.Sum(nil), 1, 5, 1, 1}))) // of an older one
	f.Fuzz(func(t *testing.T, data []byte) {
		h, err := readHello(readerOf(data))
		if err != nil {
			return
		}
		again, err := readHello(readerOf(h.encode()))
		if err != nil || !reflect.DeepEqual(again, h) {
			t.Fatalf("%+v came back as %+v: %v", h, again, err)
		}
		if err := h.check(own, 5); err != nil && len(err.Error()) > maxText {
			t.Fatalf("reason %q", err)
		}
	})
}

func FuzzPushHead(f *testing.F) {
	f.Add([]byte{0, 3, 'a', 'b', 'c', 0, 0, 0, 9})
	f.Fuzz(func(t *testing.T, data []byte) {
		head, size, err := readPushHead(bytes.NewReader(data), 1<<20)
		if err == nil && (len(head) > MaxHead || size < 0 || size > 1<<20) {
			t.Fatalf("a head of %d bytes, a body of %d", len(head), size)
		}
	})
}

func FuzzBlock(f *testing.F) {
	f.Add([]byte{answered, 0, 0, 0, 2, 'o', 'k'})
	f.Add([]byte{declined, 0, 0, 0, 2, 'n', 'o'})
	f.Fuzz(func(t *testing.T, data []byte) {
		first, body, err := readBlock(bytes.NewReader(data), 1000, func(int) {})
		if err == nil && (len(body) > 1000 || len(data) != requestHead+len(body) || first != data[0]) {
			t.Fatalf("%d, %d bytes of %d", first, len(body), len(data))
		}
	})
}

func TestBlockLimits(t *testing.T) {
	block := func(first byte, size int, body string) []byte {
		return append([]byte{first, 0, 0, byte(size >> 8), byte(size)}, body...)
	}
	long := strings.Repeat("x", maxText)
	for name, test := range map[string]struct {
		data  []byte
		limit int
		ok    bool
	}{
		"at the limit":         {block(answered, 3, "abc"), 3, true},
		"over the limit":       {block(answered, 3, "abc"), 2, false},
		"negative limit":       {block(answered, 1, "a"), -1, false},
		"nothing":              {block(answered, 0, ""), 0, true},
		"declined over it":     {block(declined, len(long), long), 0, true},
		"declined at length":   {block(declined, len(long)+1, long+"x"), 0, false},
		"cut off":              {block(answered, 3, "ab"), 3, false},
		"goes on":              {block(answered, 3, "abcd"), 3, false},
		"goes on from nothing": {block(answered, 0, "a"), 3, false},
		"no length":            {[]byte{answered, 0}, 3, false},
		"empty":                {nil, 3, false},
	} {
		if _, _, err := readBlock(bytes.NewReader(test.data), test.limit, func(int) {}); (err == nil) != test.ok {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPushHeadLimits(t *testing.T) {
	head := make([]byte, MaxHead)
	for name, test := range map[string]struct {
		data []byte
		ok   bool
	}{
		"largest":        {append(append([]byte{4, 0}, head...), 0, 0, 1, 0), true},
		"head too long":  {append(append([]byte{4, 1}, head...), 0, 0, 0, 0, 0), false},
		"body too large": {[]byte{0, 0, 0, 0, 1, 1}, false},
	} {
		_, size, err := readPushHead(bytes.NewReader(test.data), 256)
		if (err == nil) != test.ok || test.ok && size != 256 {
			t.Errorf("%s: %d, %v", name, size, err)
		}
	}
}

func BenchmarkFrame(b *testing.B) {
	msgs := make([][]byte, 64)
	for i := range msgs {
		msgs[i] = bytes.Repeat([]byte{byte(i)}, 60)
	}
	encoded := encodeFrame(Position{Committed: 100, Certified: 99}, msgs)
	b.Run("encode", func(b *testing.B) {
		b.ReportAllocs()
		b.SetBytes(int64(len(encoded)))
		var buf []byte
		for b.Loop() {
			buf = appendMessages(buf[:0], Position{Committed: 100, Certified: 99}, msgs)
		}
	})
	b.Run("decode", func(b *testing.B) {
		b.ReportAllocs()
		b.SetBytes(int64(len(encoded)))
		for b.Loop() {
			if _, _, err := decodeFrame(encoded); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// encodeFrame encodes the body of a frame by reflection, which defines the format.
func encodeFrame(pos Position, msgs [][]byte) []byte {
	return codec.Marshal(frame{Committed: pos.Committed, Certified: pos.Certified, Msgs: msgs})
}

// Earlier releases refuse a fourth field, so it is only there if the node votes ahead.
func TestJoinedInFrames(t *testing.T) {
	for at, want := range map[Position]string{{Committed: 2, Certified: 1}: "\x83\x02\x01\x81\x41m", {Committed: 2, Certified: 1, Joined: 9}: "\x84\x02\x01\x81\x41m\x09"} {
		body := appendMessages(nil, at, [][]byte{[]byte("m")})[lengthSize:]
		if got, msgs, err := decodeFrame(body); string(body) != want || got != at || len(msgs) != 1 || err != nil {
			t.Errorf("%+v is %x, and is read as %+v, %q, %v", at, body, got, msgs, err)
		}
	}
}
