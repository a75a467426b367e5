// Package nettest has helpers for tests of clusters on the loopback interface.
package nettest

import (
	"testing"

	"abad/internal/base/freeport"
)

// FreePorts reserves n consecutive ports that are free for UDP and TCP, until the test
// ends. It returns the first one.
func FreePorts(t testing.TB, n int) (first int) {
	t.Helper()
	first, err := freeport.Reserve(n)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { freeport.Release(first) })
	return first
}

// FreeAddrs returns the addresses of n free ports.
func FreeAddrs(t testing.TB, n int) (addrs []string) {
	t.Helper()
	first := FreePorts(t, n)
	for i := range n {
		addrs = append(addrs, freeport.Addr(first+i))
	}
	return addrs
}
