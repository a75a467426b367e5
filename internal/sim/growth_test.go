package sim

import (
	"flag"
	"io"
	"testing"

	"abad/internal/base/chart"
	"abad/internal/base/system"
)

var growth = flag.String("growth.png", "", "draw how the cost of a block grows with the number of nodes, as in the documentation")

// A node's share of the messages and frames for a block grows like n, and not faster.
func TestGrowth(t *testing.T) {
	sizes := []int{4, 8, 16}
	if *growth != "" {
		sizes = []int{4, 7, 10, 16, 25, 32, 49, 64, 100}
	}
	p := chart.Chart{Title: "what a node sends for a block", X: chart.Axis{Label: "nodes", Log: true}, Y: chart.Axis{Log: true}}
	for _, n := range sizes {
		c, err := Measure(n, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		x, share := float64(n), 1/float64(n)
		t.Logf("%3d nodes: %4.0f messages, %4.0f frames and %4.0f KB for each node and block", n, c.Messages*share, c.Frames*share, c.Bytes*share/1000)
		p.Add("messages", x, c.Messages*share)
		p.Add("frames", x, c.Frames*share)
		p.Add("KB", x, c.Bytes*share/1000)
		if most := 8 * x; c.Messages*share > most {
			t.Errorf("%d nodes: %.0f messages for each node and block, want %.0f at most", n, c.Messages*share, most)
		}
	}
	if *growth == "" {
		return
	}
	if err := system.WriteFile(*growth, func(w io.Writer) error { return chart.PNG(w, 1200, 675, p) }); err != nil {
		t.Fatal(err)
	}
}
