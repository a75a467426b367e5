// Package release refuses what a newer release has written, before anything else in it is read. So the
// user hears what to do, and not the first thing that this release does not understand.
//
// A text has the number of its format in a line of its own, before all tables: "format = 2" or "format 2".
// A CBOR map has it under the key -1. Without a number, the format is 1.
package release

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/fxamacker/cbor/v2"

	"abad/internal/base/text"
)

// Format is the newest format that this release reads. All kinds of files share the numbers, so one number says
// enough. The store and the links between nodes have their own.
//
//	2  next-members.txt with the line keep-key; the snapshot of an application under rules 1
//	3  coin.key in an era with rules 2 of the log
//	4  a proof with headers; coin.key in an era with rules 3
//	5  cluster.toml and lists of identities with the names or API addresses of members
const Format = 5

// NewerError says that only a newer release can read something.
type NewerError struct {
	What          string // the path of a file, or what else it is
	Format, Known uint64
}

func (e *NewerError) Error() string {
	return fmt.Sprintf("%s was written by a newer release (format %d, this program supports %d): run that release", e.What, e.Format, e.Known)
}

func check(what string, format uint64) error {
	if format > Format {
		return &NewerError{what, format, Format}
	}
	return nil
}

var (
	tableLine  = regexp.MustCompile(`(?m)^[ \t]*\[`)
	formatLine = regexp.MustCompile(`(?m)^[ \t]*format[ \t]*[ \t=][ \t]*([1-9][0-9]{0,8})[ \t]*(#.*)?$`)
)

// Text returns a text as [text.Clean] does and without its format, for readers that expect neither. All lines keep
// their numbers. The error is a [NewerError].
func Text(what string, data []byte) ([]byte, error) {
	data = text.Clean(data)
	head := data
	if at := tableLine.FindIndex(data); at != nil {
		head = data[:at[0]]
	}
	at := formatLine.FindSubmatchIndex(head)
	if at == nil {
		return data, nil
	}
	format, _ := strconv.ParseUint(string(data[at[2]:at[3]]), 10, 64) // at most nine digits
	return append(data[:at[0]:at[0]], data[at[1]:]...), check(what, format)
}

// CBOR checks the format of a map. Data that is none has no format, and its reader says what is wrong. The error
// is a [NewerError].
func CBOR(what string, data []byte) error {
	var head struct {
		Format uint64 `cbor:"-1,keyasint"`
	}
	if _, err := cbor.UnmarshalFirst(data, &head); err != nil {
		return nil
	}
	return check(what, head.Format)
}
