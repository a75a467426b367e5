package flp

import (
	"fmt"
	"image/color"
	"io"
	"math"
	"slices"
	"text/tabwriter"

	"abad/internal/base/chart"
)

// tailRows is the number of random rounds in the table of the tail.
const tailRows = 10

// Print writes the tables.
func (r Report) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "coin\tn\tliars\truns\tdecided\tcut off\trandom rounds\t95 % interval\ttheory\tall rounds\tlongest\t")
	for _, c := range r.Cells {
		mean, interval, theory := "-", "-", "forever"
		if c.Mean != nil {
			mean, interval = short(c.Mean.Value), short(c.Mean.Low)+" to "+short(c.Mean.High)
		}
		if c.Theory > 0 {
			theory = short(c.Theory)
		}
		fmt.Fprintf(w, "%v\t%d\t%d\t%d\t%d\t%d\t%s\t%s\t%s\t%s\t%d\t\n", c.Coin, c.Nodes, c.Liars, c.Runs, c.Runs-c.CutOff, c.CutOff,
			mean, interval, theory, short(float64(c.Rounds)/float64(c.Runs)), c.Longest)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return r.printTail(out)
}

// printTail compares the tail of the common coin with a geometric distribution.
func (r Report) printTail(out io.Writer) error {
	cells := r.of(Common)
	if len(cells) == 0 {
		return nil
	}
	fmt.Fprintf(out, "\nshare of runs with a common coin that are undecided after so many random rounds\n\n")
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprint(w, "rounds\ttheory\t")
	for _, c := range cells {
		fmt.Fprintf(w, "n=%d\t", c.Nodes)
	}
	fmt.Fprintln(w)
	for k := 1; k <= tailRows; k++ {
		fmt.Fprintf(w, "%d\t%.4f\t", k, math.Ldexp(1, -k))
		for _, c := range cells {
			fmt.Fprintf(w, "%.4f\t", c.Undecided(k))
		}
		fmt.Fprintln(w)
	}
	return w.Flush()
}

// of returns the cells with one kind of coin.
func (r Report) of(coin Coin) []Cell {
	return slices.DeleteFunc(slices.Clone(r.Cells), func(c Cell) bool { return c.Coin != coin })
}

// short prints x with three digits, or with all digits before the point.
func short(x float64) string {
	switch {
	case x >= 100:
		return fmt.Sprintf("%.0f", x)
	case x >= 10:
		return fmt.Sprintf("%.1f", x)
	}
	return fmt.Sprintf("%.2f", x)
}

// PNG draws the means for each number of nodes, and the tail of the common coin.
func (r Report) PNG(out io.Writer) error { return chart.PNG(out, 975, 825, r.means(), r.tail()) }

var marks = map[Coin]chart.Series{
	None:   {Name: "no coin: undecided when the run was cut off", Color: color.Black, Mark: "▲"},
	Local:  {Name: "a local coin per node: mean, 95 % interval", Color: chart.Colors[1], Mark: "●"},
	Common: {Name: "the common coin: mean, 95 % interval", Color: chart.Colors[0], Mark: "●"},
}

// means plots the random rounds until the decision, by n, beside the theory. If no run decided, it plots their length.
func (r Report) means() chart.Chart {
	p := chart.Chart{
		Title: "How long a worst-case scheduler can prevent a decision",
		X:     chart.Axis{Label: "nodes"}, Y: chart.Axis{Label: "random rounds until the decision", Log: true},
	}
	for _, coin := range Coins() {
		means := marks[coin]
		theory := chart.Series{Name: "its theory", Color: means.Color, Line: chart.Dashed}
		for _, c := range r.of(coin) {
			x, y := float64(c.Nodes), float64(c.Longest/4)
			if c.Mean != nil {
				y, theory.Points = c.Mean.Value, append(theory.Points, chart.Point{X: x, Y: c.Theory})
				interval := []chart.Point{{X: x, Y: c.Mean.Low}, {X: x, Y: c.Mean.High}}
				p.Series = append(p.Series, chart.Series{Color: means.Color, Line: chart.Solid, Mark: "—", Points: interval})
			}
			means.Points = append(means.Points, chart.Point{X: x, Y: y})
		}
		p.Series = append(p.Series, means, theory)
	}
	return p
}

// tail plots the share of runs that are still undecided, by random rounds.
func (r Report) tail() chart.Chart {
	p := chart.Chart{Title: "The tail with the common coin", X: chart.Axis{Label: "random rounds"}, Y: chart.Axis{Label: "share of runs still undecided", Log: true}}
	last := 1.0
	for i, c := range r.of(Common) {
		s := chart.Series{Name: fmt.Sprintf("n = %d, %d runs", c.Nodes, c.Runs), Color: marks[Common].Color, Mark: chart.Marks[i%len(chart.Marks)]}
		for k := 0; k <= len(c.Ended) && c.Undecided(k) > 0; k++ { // the remaining runs were cut off
			s.Points, last = append(s.Points, chart.Point{X: float64(k), Y: c.Undecided(k)}), max(last, float64(k))
		}
		p.Series = append(p.Series, s)
	}
	theory := []chart.Point{{X: 0, Y: 1}, {X: last, Y: math.Exp2(-last)}}
	p.Series = append(p.Series, chart.Series{Name: "one half to the power of k", Color: color.Black, Line: chart.Dashed, Points: theory})
	return p
}
