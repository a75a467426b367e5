package member

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/testing/tier"
	"abad/net"
)

// A stance changes what a peer knows. h is the home of the node that asks, which is the last one.
type stance func(t *testing.T, peer *net.Config, h *home.Home)

// knows is in the same era as the node.
func knows(*testing.T, *net.Config, *home.Home) {}

// stranger does not know the node's key, and shows no later era: it is behind, has a wrong key, or is of release 112e69c.
func stranger(_ *testing.T, peer *net.Config, h *home.Home) { peer.Peers = peer.Peers[:h.Self] }

// ahead is in a later era, and knows the node. It has no roster that the node could believe.
func ahead(_ *testing.T, peer *net.Config, h *home.Home) {
	peer.Ended = append(bft.Ended{}, h.Roster.Ended...)
	peer.Ended = append(peer.Ended, bft.Tip{Height: 60, Hash: bft.Sum([]byte("the last block"))})
}

// gone is in a later era without the node.
func gone(t *testing.T, peer *net.Config, h *home.Home) {
	ahead(t, peer, h)
	stranger(t, peer, h)
}

// rekeyed is in a later era, in which the node has its next key.
func rekeyed(t *testing.T, peer *net.Config, h *home.Home) {
	ahead(t, peer, h)
	card, err := h.NextCard(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	peer.Peers[h.Self].Key = card.Key
}

// withPeers returns the last node of a cluster, which is not open. Of the others, only the links run.
func withPeers(t *testing.T, peers ...stance) *Node {
	t.Helper()
	dirs := newHomes(t, len(peers)+1)
	h := load(t, dirs[len(peers)])
	runPeers(t, dirs, h, peers...)
	return newNode(h, Options{Output: io.Discard})
}

func runPeers(t *testing.T, dirs []string, h *home.Home, peers ...stance) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	t.Cleanup(func() { cancel(); running.Wait() })
	for i, take := range peers {
		conf := load(t, dirs[i]).Links()
		take(t, &conf, h)
		peer, err := net.New(conf)
		if err != nil {
			t.Fatal(err)
		}
		running.Go(func() { _ = peer.Run(ctx) })
		<-peer.Listening()
	}
}

// leaves runs a member until it ends by itself.
func leaves(t *testing.T, dir string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := Run(ctx, dir, Options{NoAPI: true, Output: io.Discard}, nil); !errors.Is(err, ErrLeft) {
		t.Errorf("it does not leave: %v", err)
	}
	if kept := secrets(t, dir); kept != nil {
		t.Errorf("it has left, and keeps %q", kept)
	}
}

// The others have gone on before the removed node had the last certificate. Here it has not even a block, and has
// never heard them.
func TestRemovedNodeThatIsBehindLeaves(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	leaves(t, withPeers(t, gone, stranger, gone).Home.Dir)
}

func TestRemovedNodeWithoutShareLeaves(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	dirs := newHomes(t, 4)
	r := load(t, dirs[3]).Roster
	next := r.Next(home.Change{Members: r.Cards()}, r.Group, bft.Tip{Height: 30, Hash: r.Cluster})
	if err := errors.Join(home.Enter(dirs[3], home.Introduction{Roster: next}, nil), os.Remove(filepath.Join(dirs[3], home.CoinKeyFile))); err != nil {
		t.Fatal(err)
	}
	h, err := home.LoadWithoutShare(dirs[3])
	if err != nil {
		t.Fatal(err)
	}
	runPeers(t, dirs, h, gone, gone, stranger)
	leaves(t, h.Dir)
}

func TestRunningNodeStays(t *testing.T) {
	damage := func(t *testing.T, peer *net.Config, h *home.Home) { // the last peer does that
		rekeyed(t, peer, h)
		if err := os.WriteFile(filepath.Join(h.Dir, home.NextKeyFile), []byte("?"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for name, peers := range map[string][]stance{
		"all have a wrong key for it":                   {stranger, stranger, stranger},
		"f lie, and the rest have a wrong key":          {gone, gone, stranger, stranger, stranger, stranger},
		"f lie, and the rest are ahead":                 {gone, ahead, ahead},
		"they know its next key":                        {rekeyed, rekeyed, gone},
		"cannot read this node's share of the next key": {rekeyed, rekeyed, damage},
	} {
		t.Run(name, func(t *testing.T) {
			dirs := newHomes(t, len(peers)+1)
			n, err := Open(dirs[len(peers)], Options{NoAPI: true, Output: io.Discard})
			if err != nil {
				t.Fatal(err)
			}
			runPeers(t, dirs, n.Home, peers...)
			if said := n.whileRunning().look(t.Context()); said.event != "" {
				t.Error(said.event)
			}
			ctx, cancel := context.WithCancel(t.Context())
			cancel()
			if err := n.Run(ctx); err != nil { // closes the store
				t.Error(err)
			}
			load(t, n.Home.Dir) // with its share
		})
	}
}

// A peer that does not know this node may still be in an earlier era, before this node joined. With f faulty
// ones it cannot make the node believe that it has left.
func TestPeersThatAreBehindDoNotEndANode(t *testing.T) {
	n := withPeers(t, stranger, stranger, stranger)
	over := new(node.Over)
	over.Met.Add(0)
	if said := n.afterEnd(over, nil).look(t.Context()); said.event != "" {
		t.Errorf("only one of them has been in this era, and the node ends: %v", said.event)
	}
	over.Met.Add(1)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if said, err := n.afterEnd(over, nil).run(ctx); said.event != dismissed {
		t.Errorf("%q, %v", said.event, err)
	}
}

// The operator has given up another key for this node. That the others do not know this key means nothing.
func TestGivenUpKeyDoesNotEndANode(t *testing.T) {
	n := withPeers(t, stranger, knows, knows)
	if _, err := n.Home.NextCard(rand.Reader); err != nil {
		t.Fatal(err)
	}
	over := &node.Over{Met: others(4, 3)}
	if said := n.afterEnd(over, nil).look(t.Context()); said.event != "" {
		t.Errorf("only one of them does not know the node, and the node ends: %v", said.event)
	}
}

func TestOnlyPeersThatStayQuietAreMissing(t *testing.T) {
	q, err := bft.NewQuorum(16)
	if err != nil {
		t.Fatal(err)
	}
	const pause = 1024 * time.Millisecond
	var unlinked bft.IDSet
	unlinked.Add(15)
	for _, c := range []struct {
		quiet int // so many peers
		since time.Duration
		want  int
	}{{14, pause - 1, 1}, {4, pause, 1}, {5, pause, 6}} {
		got := missingOf(q, unlinked, func(id bft.ID) time.Duration { return c.since * time.Duration(one(int(id) < c.quiet)) })
		if got.Len() != c.want || !got.Has(15) {
			t.Errorf("%d peers are quiet for %v: %d are missing, want %d", c.quiet, c.since, got.Len(), c.want)
		}
	}
}
