package text

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// separators are what spreadsheets put between the cells of a row.
const separators = ",;\t"

// List returns the elements of a list with commas, semicolons or tabs, on several lines, or in an array of JSON,
// without blanks and quotes around them. Blanks separate only URLs. It leaves out empty elements.
func List(text string) (list []string) {
	if array, ok := jsonList([]byte(text)); ok {
		return array
	}
	for part := range strings.FieldsFuncSeq(Unquote(text), func(r rune) bool { return strings.ContainsRune(separators+"\n\r", r) }) {
		part = Unquote(part)
		if words := strings.Fields(part); !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(w, "://") }) {
			list = append(list, words...)
		} else {
			list = append(list, part)
		}
	}
	return list
}

func jsonList(data []byte) (list []string, ok bool) {
	ok = bytes.HasPrefix(bytes.TrimSpace(data), []byte("[")) && JSON(data, &list) == nil
	return list, ok
}

// Column returns the addresses in a file: one on each line, all on one as in [List], or an array of JSON. It fails if
// there are several on several lines, as in a table from a spreadsheet: nobody can tell which column is meant. It also
// fails if the first line looks like a header, which could be the name of a host too.
func Column(data []byte) (list []string, err error) {
	if start := bytes.TrimSpace(bytes.TrimPrefix(bytes.TrimSpace(data), []byte("["))); bytes.HasPrefix(start, []byte("{")) {
		return nil, errors.New("it contains JSON objects, not one name per line")
	}
	if array, ok := jsonList(data); ok {
		return array, nil
	}
	lines, first, table := 0, 0, 0
	for number, line := range Lines(data) {
		if strings.Contains(line, " = ") {
			return nil, fmt.Errorf("line %d is a TOML setting, not an address", number)
		}
		elements := List(line)
		if len(elements) == 0 {
			continue
		}
		if lines++; lines == 1 {
			first = number
		}
		list, table = append(list, elements...), max(table, len(elements))
	}
	switch {
	case lines > 1 && table > 1:
		return nil, errors.New("it contains a table, not one name per line")
	case lines > 1 && isHeader(list[0], list[1:]):
		return nil, fmt.Errorf("line %d, %.60q, looks like a header: delete it, or if it is an address, put all on one line with commas", first, list[0])
	}
	return list, nil
}

// headers are what people, and tools like kubectl and Export-Csv, call a column of addresses.
var headers = []string{
	"addr", "address", "api", "endpoint", "fqdn", "host", "hostname", "ip", "ipaddress", "machine", "member", "name", "node", "server", "url",
}

// isHeader reports whether the first element of a column is a usual header, or a mere word above full addresses.
func isHeader(first string, rest []string) bool {
	word := func(s string) bool { return !strings.ContainsAny(s, ".:") }
	if first = strings.ToLower(first); !word(first) || first == "localhost" {
		return false
	}
	bare := strings.NewReplacer(" ", "", "_", "", "-", "").Replace(first)
	return slices.ContainsFunc(headers, func(h string) bool { return bare == h || bare == h+"s" || bare == h+"es" }) ||
		!slices.ContainsFunc(rest, word) && strings.Trim(first, "0123456789") != ""
}

// Row is a row of a table.
type Row struct {
	Line  int // from 1
	Cells []string
}

// These limits are several times what a table of 256 nodes needs. Without them, a file of tiny cells takes eighty times its size.
const (
	maxRows       = 4096
	maxSeparators = 1 << 19
)

var (
	quoted   = regexp.MustCompile(`"[^"]*"`)
	declared = regexp.MustCompile(`^\s*"?sep=([,;|\t])"?[,;\t]*\n`) // Excel's first line
)

// separator returns the separator that a table declares, or else the one that most of its lines have. Commas lose a tie,
// because beside another separator they are decimal.
func separator(data []byte) rune {
	if match := declared.FindSubmatch(data); match != nil {
		return rune(match[1][0])
	}
	lines := map[rune]int{}
	for _, line := range Lines(data) {
		bare := strings.ReplaceAll(quoted.ReplaceAllString(line, ""), ",\t", ",") // such a tab only aligns
		for _, r := range separators {
			if strings.ContainsRune(bare, r) {
				lines[r]++
			}
		}
	}
	best := ','
	for _, r := range "\t;" {
		if lines[r] >= max(1, lines[best]) {
			best = r
		}
	}
	return best
}

// Table reads CSV (RFC 4180) with commas, semicolons or tabs. It leaves out empty rows, lines that begin with #,
// Excel's line sep=, and blanks around cells. Rows can differ in length.
func Table(data []byte) (rows []Row, err error) {
	data = Clean(data)
	in := csv.NewReader(bytes.NewReader(data))
	in.Comma = separator(data)
	if bytes.Count(data, []byte{byte(in.Comma)}) > maxSeparators {
		return nil, fmt.Errorf("it has more than %d cells", maxSeparators)
	}
	in.Comment, in.FieldsPerRecord, in.TrimLeadingSpace = '#', -1, in.Comma != '\t'
	for {
		cells, err := in.Read()
		if err == io.EOF {
			return rows, nil
		} else if err != nil {
			return nil, err
		}
		for i := range cells {
			cells[i] = Trim(cells[i])
		}
		if all := strings.Join(cells, ""); all != "" && strings.TrimRight(all, separators+"|") != "sep=" {
			if len(rows) == maxRows {
				return nil, fmt.Errorf("it has more than %d rows", maxRows)
			}
			line, _ := in.FieldPos(0)
			rows = append(rows, Row{line, cells})
		}
	}
}
