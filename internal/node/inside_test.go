package node

import (
	"fmt"
	"reflect"
	"strings"
	"sync"
	"unsafe"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/node/mempool"
	"abad/internal/protocol/outcome"
)

// inside returns a field of a part by its path, for a test that injects a fault there or watches what no client can see.
func inside[T any](part any, path string) *T { return field(part, path).Addr().Interface().(*T) }

func field(part any, path string) reflect.Value {
	v := reflect.ValueOf(part)
	for name := range strings.SplitSeq(path, ".") {
		v = reflect.Indirect(v).FieldByName(name)
		v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
	}
	return v
}

// locked calls a function while it holds the mutex at a path.
func locked[T any](part any, mutex string, do func() T) T {
	mu := inside[sync.Mutex](part, mutex)
	mu.Lock()
	defer mu.Unlock()
	return do()
}

// The store's keys are part of its format, so tests spell them out.

func outcomeKey(t outcome.Topic) string { return fmt.Sprintf("outcome/%d/%s", t.Kind, t.Name) }

func signedKey(key *coin.PublicKey) string { return "beacons-signed-" + bft.Sum(key.Bytes()).String() }

// logged reports whether a node has read an outcome of the topic.
func logged(n *Node, t outcome.Topic) bool {
	_, err := n.store.Meta(outcomeKey(t))
	return err == nil
}

// resolved reports whether a ticket has its result.
func resolved(t *mempool.Ticket) bool { return pace.Closed(*inside[chan struct{}](t, "result.known")) }
