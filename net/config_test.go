package net

import (
	"strings"
	"testing"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

func TestConfigNamesTheField(t *testing.T) {
	c := newCluster(t, 3, nil)
	good := c.config(1)
	if _, err := New(good); err != nil {
		t.Fatal(err)
	}
	for want, spoil := range map[string]func(*Config){
		"Peers: ":                 func(c *Config) { c.Peers = nil },
		"Self: ":                  func(c *Config) { c.Self = 3 },
		"Self: node -1":           func(c *Config) { c.Self = -1 },
		"Key: an Ed25519 private": func(c *Config) { c.Key = nil },
		"Key: is not the key of":  func(c *Config) { c.Self = 2 },
		"Peers[2].Key: an":        func(c *Config) { c.Peers[2].Key = []byte("short") },
		"Peers[2].Key: is also":   func(c *Config) { c.Peers[2].Key = c.Peers[0].Key },
		"Peers[0].Addr: ":         func(c *Config) { c.Peers[0].Addr = "no port" },
		"Listen: ":                func(c *Config) { c.Peers[1].Addr = "" },
	} {
		conf := good
		conf.Peers = append([]Peer(nil), good.Peers...)
		spoil(&conf)
		if _, err := New(conf); err == nil || !strings.Contains(err.Error(), "net config: "+want) {
			t.Errorf("%s: error %v", want, err)
		}
	}
	good.Peers = append([]Peer(nil), good.Peers...)
	good.Peers[2].Addr = "" // no node here dials it
	if _, err := New(good); err != nil {
		t.Error(err)
	}
}

// A restarted process can reset the connections of the previous one, and no others,
// because the key is always derived from the node's own key.
func TestResetKey(t *testing.T) {
	c := newCluster(t, 2, nil)
	var keys []quic.StatelessResetKey
	for _, id := range []bft.ID{0, 1, 1} {
		who, err := newIdentity(c.config(id))
		if err != nil {
			t.Fatal(err)
		}
		key, err := who.resetKey()
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, *key)
	}
	if keys[1] != keys[2] || keys[0] == keys[1] {
		t.Errorf("keys %x", keys)
	}
}

func TestShort(t *testing.T) {
	for in, want := range map[string]int{"": 0, strings.Repeat("x", maxText): maxText, strings.Repeat("x", maxText+1): maxText} {
		if got := short(in); len(got) != want {
			t.Errorf("%d became %d", len(in), len(got))
		}
	}
}

// An idle link outlives the pauses between its empty frames, however many nodes there are.
func TestIdleLinksLive(t *testing.T) {
	for _, nodes := range []int{4, 100, bft.MaxNodes} {
		c := Config{Peers: make([]Peer, nodes)}.withDefaults()
		if pause := 2 * c.Timing.KeepAlive; pause < 2*time.Second || pause >= c.Timing.IdleTimeout {
			t.Errorf("%d nodes: a link can be silent for %v, and ends after %v", nodes, pause, c.Timing.IdleTimeout)
		}
	}
}
