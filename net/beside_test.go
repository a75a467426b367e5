package net

import (
	"context"
	"errors"
	"testing"

	"abad/bft"
)

// Two lists of members have links at the same time, and each node uses one socket. In the second
// list the nodes have other places, and one of them has no other links.
func TestTwoRostersOnOneSocket(t *testing.T) {
	c := newCluster(t, 4, nil)
	first := c.peers[:3]
	second := []Peer{c.peers[3], c.peers[2], c.peers[0], c.peers[1]}
	var nodes, guests []*testNode
	for id := range 3 {
		conf := c.config(bft.ID(id))
		conf.Peers, conf.Roster = first, []byte{byte(id), 7}
		nodes = append(nodes, c.startWith(bft.ID(id), conf))
	}
	for id, key := range []int{3, 2, 0, 1} {
		conf := c.config(bft.ID(id))
		conf.Key, conf.Peers, conf.Cluster, conf.Name = c.keys[key], second, bft.Sum([]byte("second")), "abad-second"
		if key < 3 {
			conf.Beside = nodes[key].Transport
		}
		guests = append(guests, c.startWith(bft.ID(id), conf))
	}
	for _, list := range [][]*testNode{nodes, guests} {
		for i, from := range list {
			from.Send(Outgoing{Topic: "x", To: bft.Everyone, Msg: []byte{byte(len(list)), byte(i)}})
		}
	}
	for _, list := range [][]*testNode{nodes, guests} {
		for i, node := range list {
			heard := map[byte]bool{}
			node.until(t, "what the others say", func(e Event) bool {
				for _, msg := range e.Msgs {
					if msg[0] != byte(len(list)) || int(msg[1]) == i {
						t.Fatalf("node %d of %d hears %v", i, len(list), msg)
					}
					heard[msg[1]] = true
				}
				return len(heard) == len(list)-1
			})
		}
	}

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	conf := c.config(0)
	conf.Peers = first
	if got, err := AskRoster(ctx, conf, 2); err != nil || string(got) != "\x02\x07" {
		t.Errorf("%q, %v", got, err)
	}
	conf.Self, conf.Key, conf.Peers = 3, c.keys[3], c.peers
	if got, err := AskRoster(ctx, conf, 2); !errors.Is(err, ErrStranger) {
		t.Errorf("a stranger gets %q, %v", got, err)
	}
}

// A stranger learns whether the peer is in a later era, and a member gets the roster in any.
func TestStrangerLearnsOfALaterEra(t *testing.T) {
	c := newCluster(t, 3, nil)
	ended := bft.Ended{{Height: 1, Hash: bft.Sum([]byte("1"))}, {Height: 2, Hash: bft.Sum([]byte("2"))}}
	conf := c.config(0)
	conf.Peers, conf.Ended = c.peers[:2], ended[:1]
	c.startWith(0, conf)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for i, later := range []bool{true, false, false} {
		member, stranger := c.config(1), c.config(2)
		member.Ended, stranger.Ended = ended[:i], ended[:i]
		if _, err := AskRoster(ctx, member, 0); err != nil {
			t.Errorf("a member in era %d: %v", i+1, err)
		}
		if _, err := AskRoster(ctx, stranger, 0); !errors.Is(err, ErrStranger) || errors.Is(err, ErrGoneOn) != later {
			t.Errorf("a stranger in era %d: %v", i+1, err)
		}
	}
}

// A member that asks for the roster again and again, and never ends, takes the memory of one connection.
func TestOneRosterAtATime(t *testing.T) {
	c := newCluster(t, 2, func(conf *Config) { conf.Timing.Handshake = patience })
	c.start(0)
	var before *rawPeer
	for range 5 {
		r, err := c.rawDialFor(rosterName, 0, c.keys[1])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := r.conn.AcceptUniStream(t.Context()); err != nil { // with the answer, so the node has noticed this connection
			t.Fatal(err)
		}
		if before != nil {
			if err := before.closed(); !remoteCode(err, codeReplaced) {
				t.Errorf("the connection before ends with %v", err)
			}
		}
		before = r
	}
}
