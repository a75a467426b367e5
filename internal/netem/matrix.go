package netem

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"abad/internal/base/text"
)

// Matrix holds measured round-trip times between places.
type Matrix struct {
	Places []string
	RTT    [][]float64 // milliseconds, from the row's place to the column's
}

//go:embed regions.csv
var regions string

// Regions returns ten regions of a public cloud on five continents, see regions.csv.
func Regions() Matrix {
	m, err := ReadMatrix(strings.NewReader(regions))
	if err != nil {
		panic(fmt.Sprintf("netem: internal error: regions.csv: %v", err))
	}
	return m
}

// Network puts node i into place i. If there are more nodes than places, it starts again with the
// first place. A one-way delay is half the round-trip time.
func (m Matrix) Network(nodes int) Network {
	var n Network
	for i := range nodes {
		row := make([]float64, nodes)
		for j := range row {
			row[j] = m.RTT[i%len(m.Places)][j%len(m.Places)] / 2
		}
		n.Delay = append(n.Delay, row)
	}
	return n
}

// ReadMatrix reads round-trip times in milliseconds from a [text.Table]. The places are named in the first row, in the first
// column, or in both. An empty cell has the time of the way back, or 0 on the diagonal. Whatever could mean two things is an error.
func ReadMatrix(r io.Reader) (Matrix, error) {
	var rows []text.Row
	data, err := readText(r)
	if err == nil {
		rows, err = text.Table(data)
	}
	if err != nil {
		return Matrix{}, fmt.Errorf("the matrix: %w", err)
	}
	if len(rows) == 0 {
		return Matrix{}, errors.New("the matrix is empty")
	}
	g, err := findGrid(dropMargin(dropTitles(rows)))
	if err != nil {
		return Matrix{}, err
	}
	if err := g.square(); err != nil {
		return Matrix{}, err
	}
	times, err := g.times()
	if err != nil {
		return Matrix{}, err
	}
	return Matrix{g.places, times}, nil
}

// grid is a table whose names have been told apart from its times.
type grid struct {
	places    []string
	rows      []text.Row // one for each place, without its name
	namedOnce bool       // so no name shows that rows and columns have the same order
}

func filled(cell string) bool { return cell != "" }

// dash reports whether a cell has what people write on the diagonal.
func dash(cell string) bool {
	return slices.Contains([]string{"-", "--", "n/a"}, strings.ToLower(text.Normal(cell)))
}

var numeral = regexp.MustCompile(`^[-+]?[.,]?[0-9][0-9.,]*([eE][-+]?[0-9]+)?$`)

func numeric(cell string) bool { return numeral.MatchString(withoutUnit(cell)) }

func withoutUnit(cell string) string { return text.Trim(strings.TrimSuffix(cell, "ms")) }

// word reports whether a cell cannot be meant as a time.
func word(cell string) bool { return filled(cell) && !numeric(cell) && !dash(cell) }

func allWords(cells []string) bool {
	return !slices.ContainsFunc(cells, func(cell string) bool { return !word(cell) })
}

func sameName(a, b string) bool { return strings.EqualFold(text.Normal(a), text.Normal(b)) }

// counted reports whether the cells count from 0 or 1, as pandas and R label what has no name.
func counted(cells []string) bool {
	for i, cell := range cells {
		if !(cells[0] == "0" && cell == strconv.Itoa(i) || cells[0] == "1" && cell == strconv.Itoa(i+1)) {
			return false
		}
	}
	return len(cells) > 1
}

// trimEnd returns a row without the empty cells at its end.
func trimEnd(cells []string) []string {
	for len(cells) > 0 && cells[len(cells)-1] == "" {
		cells = cells[:len(cells)-1]
	}
	return cells
}

// remark reports whether a row has one cell of text, like a title or a note.
func remark(row text.Row) bool {
	cells := trimEnd(row.Cells)
	return slices.IndexFunc(cells, filled) == len(cells)-1 && word(cells[len(cells)-1])
}

// dropTitles drops the remarks above a row of names. Above times, a remark could be a place.
func dropTitles(rows []text.Row) []text.Row {
	i := slices.IndexFunc(rows, func(row text.Row) bool { return !remark(row) })
	if i > 0 && slices.ContainsFunc(rows[i].Cells[slices.IndexFunc(rows[i].Cells, filled)+1:], word) {
		return rows[i:]
	}
	return rows
}

// dropMargin drops the empty columns to the left of a table.
func dropMargin(rows []text.Row) []text.Row {
	margin := len(rows[0].Cells)
	for _, row := range rows {
		margin = min(margin, slices.IndexFunc(row.Cells, filled))
	}
	return dropColumns(rows, margin)
}

func dropColumns(rows []text.Row, n int) (rest []text.Row) {
	for _, row := range rows {
		rest = append(rest, text.Row{Line: row.Line, Cells: row.Cells[n:]})
	}
	return rest
}

func firstColumn(rows []text.Row) (cells []string) {
	for _, row := range rows {
		cells = append(cells, row.Cells[0])
	}
	return cells
}

// findGrid finds out where a table has its names.
func findGrid(rows []text.Row) (grid, error) {
	head := trimEnd(rows[0].Cells)
	// A mistyped time must not turn the first row into names: the error would be about the size of the table.
	hasTimes := !slices.ContainsFunc(head[1:], word) || len(head) == len(rows)+1 && slices.ContainsFunc(head, numeric)
	switch {
	case !slices.ContainsFunc(rows, func(row text.Row) bool { return len(row.Cells) > 1 }) && !numeric(rows[len(rows)-1].Cells[0]):
		return grid{}, errors.New("the matrix has only one column: separate its cells with commas, semicolons or tabs")
	case unnamed(rows):
		return grid{}, fmt.Errorf("line %d of the matrix has times, and not names: begin with a line that names the places, like a,b,c", rows[0].Line)
	case hasTimes && allWords(firstColumn(rows)):
		if i := slices.IndexFunc(rows, remark); i >= 0 {
			return grid{}, fmt.Errorf("line %d of the matrix has no times: if it is a title or a note, put # before it; if it is a place, write 0 on its diagonal", rows[i].Line)
		}
		return grid{firstColumn(rows), dropColumns(rows, 1), true}, nil
	case len(rows) == 1:
		return grid{}, errors.New("the matrix has names, but no times")
	}
	return belowNames(rows[0], rows[1:])
}

// unnamed reports whether the first row has only times. A symmetric table without names would pass for a smaller one with
// numbers as names. But places may be counted after an empty cell.
func unnamed(rows []text.Row) bool {
	head := trimEnd(rows[0].Cells)
	if dash(head[0]) && len(rows) > 1 && !slices.ContainsFunc(rows[1].Cells, dash) {
		return false // the dash fills the corner, since the diagonal has none
	}
	return !slices.ContainsFunc(head, word) && !(head[0] == "" && counted(head[1:]))
}

// belowNames returns the grid of a table whose first row has names. The other rows may begin with theirs.
func belowNames(header text.Row, rows []text.Row) (grid, error) {
	head, first := trimEnd(header.Cells), rows[0].Cells[0]
	places, labeled := head[1:], true
	switch {
	case head[0] == "" || len(head) > 1 && sameName(first, head[1]):
	case sameName(first, head[0]): // R writes no cell for the corner
		places = head
	case !word(first) || len(rows) == len(head) && numeric(rows[len(rows)-1].Cells[0]):
		places, labeled = head, false
	}
	if len(places) == 0 || slices.Contains(places, "") {
		return grid{}, fmt.Errorf("line %d of the matrix does not name a place in each column; if it is a title, put # before it", header.Line)
	}
	for len(rows) > len(places) && remark(rows[len(rows)-1]) {
		rows = rows[:len(rows)-1]
	}
	if len(rows) != len(places) {
		return grid{}, fmt.Errorf("the matrix has %d places in line %d, and %d rows below it: each place needs one row; put # before titles and notes", len(places), header.Line, len(rows))
	}
	if !labeled {
		return grid{places, rows, true}, nil
	}
	labels, times := firstColumn(rows), dropColumns(rows, 1)
	switch {
	case head[0] == "" && counted(labels) && allWords(places):
		return grid{places, times, true}, nil
	case head[0] == "" && counted(places) && allWords(labels):
		return grid{labels, times, true}, nil
	}
	for i, label := range labels {
		if !sameName(label, places[i]) {
			return grid{}, fmt.Errorf("line %d of the matrix begins with %.60q instead of %.60q: the rows need the names and the order of the columns", rows[i].Line, label, places[i])
		}
	}
	return grid{places, times, false}, nil
}

// square gives each row one cell for each place. Where cells may be empty, only its length shows that a row has lost or
// gained a cell. So rows may differ in length only in a full table or a triangle.
func (g grid) square() error {
	n := len(g.places)
	if n > maxNodes {
		return fmt.Errorf("the matrix has %d places, and %d are possible", n, maxNodes)
	}
	full, triangle := true, true
	for i, row := range g.rows {
		cells := trimEnd(row.Cells)
		if len(cells) > n {
			return fmt.Errorf("line %d of the matrix has %d times for %d places: if commas separate the cells, times with a decimal comma need quotes", row.Line, len(cells), n)
		}
		full = full && len(cells) == n && !slices.Contains(cells, "")
		triangle = triangle && len(row.Cells) == i+1
	}
	first := g.rows[0]
	for i, row := range g.rows {
		switch {
		case full || triangle:
		case len(row.Cells) < n:
			return fmt.Errorf("line %d of the matrix has %d times for %d places", row.Line, len(row.Cells), n)
		case len(row.Cells) != len(first.Cells):
			return fmt.Errorf("lines %d and %d of the matrix differ in their number of cells: look for a missing time, or a decimal comma without quotes", first.Line, row.Line)
		}
		g.rows[i].Cells = make([]string, n)
		copy(g.rows[i].Cells, row.Cells)
		if dash(g.rows[i].Cells[i]) {
			g.rows[i].Cells[i] = ""
		}
	}
	return nil
}

// times reads the cells of a square grid.
func (g grid) times() (all [][]float64, err error) {
	marks := g.decimalMarks()
	for i, row := range g.rows {
		times := make([]float64, len(g.places))
		for j, cell := range row.Cells {
			if cell == "" {
				continue
			}
			if times[j], err = marks.parse(cell); err != nil {
				return nil, fmt.Errorf("line %d of the matrix, to %.60q: %w", row.Line, g.places[j], err)
			}
		}
		for j, cell := range row.Cells {
			if g.namedOnce && cell != "" && times[j] == 0 && times[i] > 0 {
				return nil, fmt.Errorf("line %d of the matrix has its 0 off the diagonal, so the rows may be out of order: name the places in both the first row and the first column", row.Line)
			}
		}
		all = append(all, times)
	}
	for i, row := range g.rows {
		for j, cell := range row.Cells {
			if cell != "" || i == j {
				continue
			}
			if g.rows[j].Cells[i] == "" {
				return nil, fmt.Errorf("line %d of the matrix has no time between %.60q and %.60q: write 0 if there is no delay", row.Line, g.places[i], g.places[j])
			}
			all[i][j] = all[j][i]
		}
	}
	return all, nil
}

// decimalMarks are the marks that a table uses where they cannot separate thousands.
type decimalMarks struct{ comma, point bool }

// thousands matches a number whose mark may be decimal, or may separate thousands.
var thousands = regexp.MustCompile(`^\+?[1-9][0-9]{0,2}[.,][0-9]{3}$`)

func (g grid) decimalMarks() (m decimalMarks) {
	for _, row := range g.rows {
		for _, cell := range row.Cells {
			if !thousands.MatchString(withoutUnit(cell)) {
				m.comma, m.point = m.comma || strings.Contains(cell, ","), m.point || strings.Contains(cell, ".")
			}
		}
	}
	return m
}

// parse reads a time. In 1.234 the point is decimal unless the table has decimal commas. In 1,234 the comma is decimal only
// if the table has no other kind of decimal mark.
func (m decimalMarks) parse(cell string) (float64, error) {
	number := withoutUnit(cell)
	pointed, comma := strings.Replace(number, ",", ".", 1), strings.Contains(number, ",")
	if thousands.MatchString(number) && (comma && (!m.comma || m.point) || !comma && m.comma) {
		whole := strings.Replace(pointed, ".", "", 1)
		return 0, fmt.Errorf("%q may have a decimal mark or a thousands separator: write %s0 or %s", cell, number, whole)
	}
	ms, err := strconv.ParseFloat(pointed, 64)
	if err != nil {
		return 0, fmt.Errorf("%.60q is not milliseconds like 12.5 or 12,5, without a thousands separator", cell)
	}
	if !(ms >= 0 && ms <= maxDelay) {
		return 0, fmt.Errorf("%.60q is not a time from 0 to an hour", cell)
	}
	return ms, nil
}
