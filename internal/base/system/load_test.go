package system

import "testing"

func TestLoad(t *testing.T) {
	var l Load
	for _, c := range []struct {
		stat string
		want float64
	}{
		{"cpu  10 0 10 80 0 0 0 0 0 0\ncpu0 1 2 3 4\n", 0.2},
		{"cpu  60 5 30 85 10 5 5 0 0 0\n", 0.8},
		{"cpu  60 5 30 85 10 5 5 0 0 0\n", 0},
		{"", 0},
	} {
		if l.count(c.stat); l.part != c.want {
			t.Errorf("%q: %v, want %v", c.stat, l.part, c.want)
		}
	}
}
