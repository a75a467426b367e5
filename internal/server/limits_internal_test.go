package server

import "testing"

// Clients can never use the files and the memory that the node itself needs.
func TestCapacity(t *testing.T) {
	for _, c := range []struct {
		files, memory uint64
		want          int
	}{
		{1 << 63, 1 << 63, 10240}, {16384, 1 << 40, 10240}, {8192, 1 << 40, 4096}, {1024, 1 << 40, 512},
		{1 << 20, 1 << 30, 4096}, {1 << 20, 128 << 20, 512}, {0, 0, 1},
	} {
		if got := connectionsFor(c.files, c.memory); got != c.want {
			t.Errorf("%d files and %d bytes: %d connections, want %d", c.files, c.memory, got, c.want)
		}
	}
}
