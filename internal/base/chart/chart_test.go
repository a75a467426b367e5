package chart

import (
	"fmt"
	"math"
	"testing"
)

// Each case is named by its ticks, and by where the last point lies on an axis of 500 pixels.
func TestScale(t *testing.T) {
	for want, c := range map[string]struct {
		log    bool
		values []float64
	}{
		"[0 50 100 150 200 250 300] 500":     {false, []float64{20, math.Inf(1), 300}},
		"[2 5 10 20 50] 250":                 {true, []float64{3, 0, 40, math.NaN(), 10}},
		"[0.01 0.1 1 10 100 1000 10000] 250": {true, []float64{0.05, 3000, 10}},
	} {
		chart := Chart{Y: Axis{Log: c.log}}
		for _, v := range c.values {
			chart.Add("", 1, v)
		}
		var ys []float64
		for _, p := range chart.visible(chart.Series[0]) {
			ys = append(ys, p.Y)
		}
		ticks, place := chart.Y.scale(ys, 0, 500)
		if got := fmt.Sprintf("%v %.0f", ticks, place(ys[len(ys)-1])); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
