package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"iter"

	"github.com/urfave/cli/v2"

	"abad/batch"
	"abad/internal/text"
)

// errLine marks a value that this program refuses itself. The values after it can still
// be submitted.
var errLine = errors.New("not a value")

// givenValues iterates over the values to submit: the arguments, the lines of standard input
// for "-", or a file. It ends after any error other than [errLine].
func givenValues(c *cli.Context) (iter.Seq2[[]byte, error], error) {
	file := c.String("file")
	switch {
	case c.IsSet("file") && c.NArg() > 0:
		return nil, usagef("--file and values on the command line exclude each other")
	case c.IsSet("file"):
		data, err := readValue(file)
		if err != nil {
			return nil, err
		}
		return func(yield func([]byte, error) bool) { yield(data, nil) }, nil
	case c.NArg() == 0:
		return nil, hintf(usagef("no value"), "abad submit hello, or abad submit - to read one value per line")
	case c.NArg() == 1 && c.Args().First() == text.Dash:
		in, err := text.Open(text.Dash)
		return valueLines(in), err
	}
	return func(yield func([]byte, error) bool) {
		for _, arg := range c.Args().Slice() {
			if !yield([]byte(arg), nil) {
				return
			}
		}
	}, nil
}

// readValue reads a file as a value. It reads no more than the largest possible value,
// because the file may be a disk.
func readValue(name string) ([]byte, error) {
	f, err := text.Open(name)
	if err != nil {
		return nil, fmt.Errorf("--file: %w", err)
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, batch.MaxSize+1))
	if err != nil {
		return nil, fmt.Errorf("--file: %w", err)
	}
	if len(data) > batch.MaxSize {
		return nil, fmt.Errorf("--file: %s is longer than any value can be, %d bytes", text.FileName(name), batch.MaxSize)
	}
	return data, nil
}

// oneValue returns the value that an argument gives, or for "-" the text of standard input, as the shell's $(...)
// would pass it.
func oneValue(arg string) ([]byte, error) {
	if arg != text.Dash {
		return []byte(arg), nil
	}
	data, err := text.Read(text.Dash, batch.MaxSize)
	if data = bytes.TrimRight(data, "\n"); err == nil && len(data) == 0 {
		err = errors.New("standard input has no value")
	}
	return data, err
}

// valueLines iterates over the lines of r that say something, without their ends.
func valueLines(r io.Reader) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		in := bufio.NewReaderSize(text.Decode(r), 64<<10)
		for {
			line, err := readLine(in)
			if err == io.EOF {
				return
			}
			if err == nil && len(bytes.TrimSpace(line)) == 0 {
				continue
			}
			if !yield(line, err) || err != nil && !errors.Is(err, errLine) {
				return
			}
		}
	}
}

// readLine returns a copy of one line. If the line is longer than any value, readLine
// skips it and returns an [errLine].
func readLine(in *bufio.Reader) ([]byte, error) {
	var line []byte
	size := 0
	for {
		part, err := in.ReadSlice('\n')
		if size += len(part); size <= batch.MaxSize {
			line = append(line, part...)
		}
		switch {
		case err == bufio.ErrBufferFull:
			continue
		case err == io.EOF && size > 0:
		case err != nil:
			return nil, err
		}
		if size > batch.MaxSize {
			return nil, fmt.Errorf("%w: a line of %d bytes, and %d are possible", errLine, size, batch.MaxSize)
		}
		return bytes.TrimSuffix(bytes.TrimSuffix(line, []byte{'\n'}), []byte{'\r'}), nil
	}
}
