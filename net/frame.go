package net

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"

	"abad/internal/base/codec"
)

const (
	// maxFrame limits the body of a frame, in bytes. A peer can make a node allocate
	// this much with four bytes. The largest message of a correct node is a full
	// header, which has less than 1 MiB.
	maxFrame = 4 << 20
	// MaxMessage is the size of the largest message that fits into a frame, in bytes.
	MaxMessage = maxFrame - 64
	// frameTarget is the size from which messages go to the next frame. A receiver can
	// handle a frame only when it is complete.
	frameTarget = 256 << 10
	// frameMessages limits the messages in a frame that this node sends. It is far
	// below the limit of package codec.
	frameMessages = 4096
	// lengthSize is the size of the length before a frame.
	lengthSize = 4
)

// frame is the body of all frames except for the first.
type frame struct {
	_         struct{} `cbor:",toarray"`
	Committed uint64
	Certified uint64
	Msgs      [][]byte
}

// joinedFrame is the same with [Position].Joined.
type joinedFrame struct {
	_         struct{} `cbor:",toarray"`
	Committed uint64
	Certified uint64
	Msgs      [][]byte
	Joined    uint64
}

const frameFields = 3

// appendFrame appends a frame with this body to buf. With a single write, a small frame
// needs only one packet.
func appendFrame(buf, body []byte) []byte {
	buf = binary.BigEndian.AppendUint32(buf, uint32(len(body)))
	return append(buf, body...)
}

// appendMessages is appendFrame for the body that has a position and messages.
func appendMessages(buf []byte, pos Position, msgs [][]byte) []byte {
	at := len(buf)
	buf = codec.BeginArray(append(buf, make([]byte, lengthSize)...), frameFields+int(min(pos.Joined, 1)))
	buf = codec.BeginSlice(codec.AppendUint(codec.AppendUint(buf, pos.Committed), pos.Certified), msgs)
	for _, m := range msgs {
		buf = codec.AppendBytes(buf, m)
	}
	if pos.Joined > 0 {
		buf = codec.AppendUint(buf, pos.Joined)
	}
	binary.BigEndian.PutUint32(buf[at:], uint32(len(buf)-at-lengthSize))
	return buf
}

// decodeFrame returns messages that share no memory with the body.
func decodeFrame(body []byte) (Position, [][]byte, error) {
	r := codec.NewReader(bytes.Clone(body))
	r.Expect(r.Array() == frameFields)
	pos := Position{Committed: codec.ReadUint[uint64](&r), Certified: codec.ReadUint[uint64](&r)}
	var msgs [][]byte
	if !r.Null() {
		msgs = make([][]byte, r.Array())
	}
	for i := range msgs {
		msgs[i] = r.Bytes()
	}
	if r.Done() {
		return pos, msgs, nil
	}
	if j := new(joinedFrame); codec.Unmarshal(body, j) == nil {
		return Position{j.Committed, j.Certified, j.Joined}, j.Msgs, nil
	}
	var f frame
	if err := codec.Unmarshal(body, &f); err != nil {
		return Position{}, nil, violationf("frame: %w", err)
	}
	return Position{Committed: f.Committed, Certified: f.Certified}, f.Msgs, nil
}

// readFrame reads the body of the next frame. It uses buf if that is large enough. If
// the stream ends between frames, the error is io.EOF.
func readFrame(r *bufio.Reader, buf []byte, limit int) ([]byte, error) {
	var length [lengthSize]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return nil, cutOff("frame length", err)
	}
	size := binary.BigEndian.Uint32(length[:])
	if size == 0 || size > uint32(limit) {
		return nil, violationf("frame of %d bytes, limit %d", size, limit)
	}
	if int(size) > cap(buf) {
		buf = make([]byte, size)
	}
	buf = buf[:size]
	if _, err := io.ReadFull(r, buf); err != nil {
		return nil, midway("frame body", err)
	}
	return buf, nil
}

// cutOff turns a clean end in the middle of something into a violation, because a
// correct writer ends its stream only after complete data.
func cutOff(what string, err error) error {
	if err == io.ErrUnexpectedEOF {
		return violationf("%s: %w", what, err)
	}
	if err == io.EOF {
		return err
	}
	return fmt.Errorf("%s: %w", what, err)
}

// exactly reads the announced number of bytes. It is a violation if the stream ends
// earlier or later.
type exactly struct {
	r      io.Reader
	left   int64
	ended  bool
	broken error // the violation, if there is one
}

func (e *exactly) Read(p []byte) (int, error) {
	if e.broken != nil {
		return 0, e.broken
	}
	if e.left == 0 {
		return 0, e.end()
	}
	n, err := e.r.Read(p[:min(int64(len(p)), e.left)])
	e.left -= int64(n)
	if err == io.EOF {
		e.ended = true
		if err = nil; e.left > 0 {
			e.broken = violationf("body truncated %d bytes before its end: %w", e.left, io.ErrUnexpectedEOF)
			err = e.broken
		} else if n == 0 {
			err = io.EOF
		}
	}
	return n, err
}

func (e *exactly) end() error {
	if e.ended {
		return io.EOF
	}
	var one [1]byte
	n, err := io.ReadFull(e.r, one[:])
	if n > 0 {
		e.broken = violationf("trailing data after the body")
		return e.broken
	}
	e.ended = err == io.EOF
	return err
}
