package text

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"iter"
	"strings"
)

const (
	// LineBuffer is the memory that [JSONLines] needs for lines that are not longer.
	LineBuffer = 16 << 10
	// signatureSize is enough for [Container].
	signatureSize = 512
)

// Line is a line of JSON Lines that is not blank.
type Line struct {
	Number int    // from 1, as an editor counts
	Text   []byte // without blanks at its ends; valid until the next line
	Err    error  // why there is no text: a [LongLineError] or an [ErrNotText]
}

// JSONLines iterates over the lines of a stream that has a JSON document on each, as [NewReader] reads it. Unlike
// [Split] it leaves it to [StrictJSONLine] to judge their bytes. Lines of more than most bytes are skipped without
// being kept. grow is asked before more memory than [LineBuffer] is taken, with the number of further bytes.
//
// An error is about the whole stream, and ends it: one of r or of grow, or an [ErrNotText].
func JSONLines(r io.Reader, most int, grow func(bytes int) error) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		source := &decoder{in: bufio.NewReaderSize(r, signatureSize)}
		in := lineReader{in: bufio.NewReaderSize(&reader{in: source}, LineBuffer), most: most, grow: grow}
		for number, last := 1, false; !last; number++ {
			text, size, err := in.next()
			if last = err == io.EOF; last {
				err = nil
			}
			if err == nil && number == 1 && !source.wide && bytes.IndexByte(text, 0) >= 0 && wideASCII.Match(text) {
				err = checkLine(number, text, false)
			}
			if err != nil {
				yield(Line{}, err)
				return
			}
			line := Line{Number: number}
			if size > most {
				line.Err = &LongLineError{size, most}
			} else if source.wide { // the decoder has replaced what it could not read
				line.Err = checkLine(number, text, true)
			}
			if line.Err == nil {
				line.Text = bytes.TrimSpace(bytes.TrimPrefix(text, []byte(bom)))
				if len(line.Text) == 0 || last && len(line.Text) == 1 && line.Text[0] == endOfFile {
					continue
				}
			}
			if !yield(line, nil) {
				return
			}
		}
	}
}

// lineReader copies only the lines that are longer than its buffer.
type lineReader struct {
	in   *bufio.Reader
	most int
	grow func(int) error
	long []byte
}

// next returns a line without its end, and its size. If that is over the limit, the text means nothing. The
// last line comes with io.EOF.
func (r *lineReader) next() (text []byte, size int, err error) {
	r.long = r.long[:0]
	for {
		part, err := r.in.ReadSlice('\n')
		more := err == bufio.ErrBufferFull
		if err == nil {
			part = part[:len(part)-1]
		}
		if size += len(part); !more && (size == len(part) || size > r.most) {
			return part, size, err
		}
		if size > r.most {
			continue
		}
		if size > cap(r.long) {
			room := min(2*size, r.most)
			if err := r.grow(room - cap(r.long)); err != nil {
				return nil, size, err
			}
			r.long = append(make([]byte, 0, room), r.long...)
		}
		if r.long = append(r.long, part...); !more {
			return r.long, size, err
		}
	}
}

// StrictJSONLine is [StrictJSON] for one of many lines. Its errors name no line.
func StrictJSONLine(line []byte, into any) error {
	err := StrictJSON(line, into)
	if err == nil {
		return nil
	}
	if rest, named := strings.CutPrefix(err.Error(), "line 1 "); named {
		return errors.New("it " + rest)
	}
	return err
}
