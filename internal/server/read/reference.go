package read

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"abad/api"
	"abad/internal/httpio"
)

// An answer never holds a large value. A short reference stands in for it, and is expanded piece by piece from the cache
// of blocks that all readers share. So a reader needs the same memory whatever it reads, and however long it takes.

// InlineBytes is the largest value that an answer holds itself: a piece in base64.
const InlineBytes = httpio.PieceBytes / 4 * 3

// reference names Size bytes of a part of a value, which end Tail bytes before that part does.
type reference struct {
	Mark [18]byte
	At   api.Position
	Part part
	Size uint32
	Tail uint16
}

// part is one of the things that are as large as a value.
type part uint16

const (
	payloadPart part = iota
	textPart         // of a sealed value
	slicePart        // of its batch, in a proof
)

// referenceBytes is the size of a reference. Like that of the mark, it is a multiple of three, so base64 adds no padding.
const referenceBytes = 42

// referenceMark begins every reference. It never leaves this process, so no client's value can pass for one.
var (
	referenceMark = [18]byte([]byte(rand.Text()))
	encodedMark   = base64.StdEncoding.AppendEncode(nil, referenceMark[:])
)

// refer returns what to put into a document in place of a part, or of its end.
func refer(at api.Position, of part, data []byte) []byte {
	return reference{At: at, Part: of, Size: uint32(len(data))}.encode()
}

func (r reference) encode() []byte {
	r.Mark = referenceMark
	encoded, _ := binary.Append(nil, binary.BigEndian, r) // its size is fixed
	return encoded
}

// withoutSlice returns an encoded proof with a reference in place of its slice. That begins and ends where a group of
// base64 does, so up to two bytes of the slice stay on each side.
func withoutSlice(at api.Position, encoded, slice []byte) []byte {
	start := bytes.Index(encoded, slice)
	begin, end := (start+2)/3*3, (start+len(slice))/3*3
	ref := reference{At: at, Part: slicePart, Size: uint32(end - begin), Tail: uint16(start + len(slice) - end)}
	return slices.Concat(encoded[:begin], ref.encode(), encoded[end:])
}

// byReference returns an entry with references in place of its value and its text.
func byReference(e api.Entry) api.Entry {
	if e.Value = refer(e.Position(), payloadPart, e.Value); len(e.Text) > 0 {
		e.Text = refer(e.Position(), textPart, e.Text)
	}
	return e
}

// cutReference splits JSON around its first reference.
func cutReference(document []byte) (before []byte, ref reference, after []byte, found bool) {
	at := bytes.Index(document, encodedMark)
	if at < 0 {
		return document, ref, nil, false
	}
	end := at + referenceBytes/3*4
	encoded, _ := base64.StdEncoding.AppendDecode(nil, document[at:end]) // refer has made it
	var decoded reference
	_, _ = binary.Decode(encoded, binary.BigEndian, &decoded)
	return document[:at], decoded, document[end:], true
}

// answerExpanded answers with JSON that may have references.
func (s *Service) answerExpanded(ctx context.Context, w *httpio.Reply, document []byte) error {
	document = append(document, '\n')
	size := 0
	for rest := document; len(rest) > 0; {
		before, ref, after, _ := cutReference(rest)
		size, rest = size+len(before)+base64.StdEncoding.EncodedLen(int(ref.Size)), after
	}
	httpio.SetHeaders(w, "application/json")
	w.Header()["Content-Length"] = []string{strconv.Itoa(size)}
	if size == len(document) {
		_, err := w.Write(document)
		return err
	}
	return s.expand(ctx, w, document)
}

var pieces = sync.Pool{New: func() any { return new([httpio.PieceBytes]byte) }}

// expand writes JSON with the values in place of their references.
func (s *Service) expand(ctx context.Context, w *httpio.Reply, document []byte) error {
	for {
		before, ref, after, found := cutReference(document)
		if !found {
			_, err := w.Write(document)
			return err
		}
		if err := s.sendValue(ctx, w, before, ref); err != nil {
			return err
		}
		document = after
	}
}

// sendValue writes before, and then a value in base64. If it cannot be read at all, the answer can still be an error.
func (s *Service) sendValue(ctx context.Context, w *httpio.Reply, before []byte, ref reference) error {
	buf := pieces.Get().(*[httpio.PieceBytes]byte)
	defer pieces.Put(buf)
	for sent := 0; sent < int(ref.Size); sent += InlineBytes {
		piece, err := s.appendPiece(ctx, buf[:0], ref, sent)
		if err != nil && w.Status != 0 { // it has been pruned, for example; nothing can follow a part of a value
			if ctx.Err() == nil {
				w.LogCutOff("api cut off a reader because its value is no longer readable", "value", ref.At.String(), "err", err)
			}
			panic(http.ErrAbortHandler)
		}
		if err == nil && sent == 0 {
			_, err = w.Write(before)
		}
		if err == nil {
			_, err = w.Write(piece)
		}
		if err != nil {
			return cannotRead(s.source, err)
		}
	}
	return nil
}

// appendPiece appends the piece of a value that follows so many bytes.
func (s *Service) appendPiece(ctx context.Context, buf []byte, ref reference, sent int) ([]byte, error) {
	data, err := s.reader.content(ctx, ref.At, ref.Part)
	if err != nil {
		return nil, err
	}
	data = data[len(data)-int(ref.Tail)-int(ref.Size)+sent : len(data)-int(ref.Tail)]
	return base64.StdEncoding.AppendEncode(buf, data[:min(len(data), InlineBytes)]), nil
}
