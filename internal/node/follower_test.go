package node

import "testing"

// If one node claims to be far ahead, nobody believes it. If two of four do, it must be true.
func TestFarBehind(t *testing.T) {
	f := unstarted(t).driver.catchUp
	epochs := uint64(f.epochs)
	for name, c := range map[string]struct {
		certified []uint64 // what the peers claim
		want      bool
	}{
		"nobody":     {[]uint64{0, 0, 0}, false},
		"one boasts": {[]uint64{0, 0, 1 << 40}, false},
		"two":        {[]uint64{0, epochs + 1, 1 << 40}, true},
		"not far":    {[]uint64{epochs, epochs, 1 << 40}, false},
	} {
		for i, height := range c.certified {
			f.positions[i+1].Certified = height
		}
		if got := f.farBehind(); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
