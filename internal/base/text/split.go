package text

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"iter"
	"slices"
	"unicode/utf8"
)

// LongLineError stands for a line over the limit. The lines after it can still be read.
type LongLineError struct{ Size, Most int }

func (e *LongLineError) Error() string {
	return fmt.Sprintf("a line of %d bytes exceeds the limit of %d", e.Size, e.Most)
}

// Split iterates over the lines of a stream whose lines are data, as they arrive. It leaves out blank lines, line ends
// and byte order marks, and keeps all other bytes. So a \r alone ends a line only if no \n comes within most bytes.
//
// It ends after any error but a [LongLineError]. An [ErrNotText] comes before the first line, if the bytes that have
// arrived by then show it. warn hears once of each reason to doubt that a line is what its writer meant.
func Split(r io.Reader, most int, warn func(string)) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		source := decode(r)
		in := bufio.NewReaderSize(source, headSize)
		var warned []string
		for number := 1; ; number++ {
			line, err := readLine(in, most)
			if number == 1 && bytes.IndexByte(line, '\n') < 0 && bytes.IndexByte(line, '\r') >= 0 && (err == nil || err == io.EOF) {
				rest := io.Reader(in)
				if err == io.EOF {
					rest = bytes.NewReader(nil) // a terminal would be read again
				}
				in = bufio.NewReaderSize(&reader{in: io.MultiReader(bytes.NewReader(line), rest)}, headSize)
				line, err = readLine(in, most)
			}
			last := err == io.EOF
			if err == nil || last {
				// In the middle of a text, one odd line must not end a stream that runs for days.
				if err = checkLine(number, line, source.wide); number > 1 && !source.wide && !wideASCII.Match(line) {
					err = nil
				}
			}
			if err == nil && number == 1 {
				err = checkAhead(line, in, source.wide)
			}
			size := len(line)
			for err == nil && size > most && !last && line[len(line)-1] != '\n' {
				if line, err = readLine(in, most); err == io.EOF {
					last, err = true, nil
				}
				size += len(line)
			}
			if err != nil {
				yield(nil, err)
				return
			}
			if last && number > 1 && string(line) == string(endOfFile) {
				return
			}
			line = bytes.TrimPrefix(bytes.TrimSuffix(bytes.TrimSuffix(line, []byte{'\n'}), []byte{'\r'}), []byte(bom))
			if size > most {
				line, err = nil, &LongLineError{size, most}
			} else if why := doubt(number, line); why != "" && !slices.Contains(warned, why) {
				warned = append(warned, why)
				warn(fmt.Sprintf("line %d %s", number, why))
			}
			if (err != nil || len(bytes.TrimSpace(line)) > 0) && !yield(line, err) || last {
				return
			}
		}
	}
}

// readLine returns a copy of the next line with its end. It stops early once it has more than most bytes.
func readLine(in *bufio.Reader, most int) (line []byte, err error) {
	for len(line) <= most {
		part, err := in.ReadSlice('\n')
		if line = append(line, part...); err != bufio.ErrBufferFull {
			return line, err
		}
	}
	return line, nil
}

// checkAhead checks what has arrived with the first line: binary data can begin like a text.
func checkAhead(first []byte, in *bufio.Reader, wide bool) error {
	ahead, _ := in.Peek(in.Buffered())
	whole := max(bytes.LastIndexByte(ahead, '\n'), bytes.LastIndexByte(ahead, 0)) + 1 // the rest may end within a letter
	return checkLines(slices.Concat(first, ahead[:whole]), wide)
}

// doubt says why a line may be something else than one datum, or returns "".
func doubt(number int, line []byte) string {
	switch {
	case bytes.IndexByte(line, 0) >= 0:
		return "has a NUL byte"
	case !utf8.Valid(line):
		return "is not UTF-8"
	case bytes.IndexByte(line, '\r') >= 0:
		return "has a carriage return (CR) within it"
	case bytes.Contains(line, []byte(bom)):
		return "has a byte order mark within it, as where two files were joined"
	case number == 1 && (string(line) == "{" || string(line) == "["):
		return "looks like the start of JSON on several lines"
	}
	return ""
}
