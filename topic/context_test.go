package topic

import (
	"testing"

	"abad/bft"
)

// A server recovers from a panic in a handler, but not from one in another goroutine.
func TestASignerPanicsInTheCaller(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("there is no panic")
		}
	}()
	SignContext(t.Context(), nil, Entry{Cluster: bft.Hash{1}, Topic: "a", Value: []byte("x")})
}
