package home

import (
	"crypto/ed25519"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// A node gets its next key in the era whose members have that key, and not before.
func TestNextKey(t *testing.T) {
	c := newChanging(t)
	h := c.homes[1]
	card, err := h.NextCard(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := h.NextCard(rand.Reader); err != nil || again.String() != card.String() {
		t.Errorf("a second command makes another key: %s, %v", again, err)
	}
	if info, err := os.Stat(filepath.Join(h.Dir, NextKeyFile)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
	if err := Enter(h.Dir, c.to, nil); err != nil { // the members want something else first
		t.Fatal(err)
	}
	if now, err := LoadWithoutShare(h.Dir); err != nil || !now.NodeKey.Equal(h.NodeKey) {
		t.Fatalf("another change gives the node its next key: %v", err)
	}
	members := c.to.Roster.Cards()
	members[1] = card
	change := Change{After: c.to.Roster.Hash(), Members: members}
	if f := change.Founding(h.Dir, h.NodeKey, h.Config); f == nil || f.Self != 1 || !f.NodeKey.Public().(ed25519.PublicKey).Equal(card.Key) {
		t.Errorf("the node does not take part with its next key: %+v", f)
	}
	c.to.Roster.Nodes[1].Key = card.Key
	if err := Enter(h.Dir, c.to, nil); err != nil {
		t.Fatal(err)
	}
	now, err := LoadWithoutShare(h.Dir)
	if err != nil || now.Self != 1 || !now.NodeKey.Public().(ed25519.PublicKey).Equal(card.Key) {
		t.Errorf("the node has not got its next key: %v", err)
	}
	if next, err := NextKey(h.Dir); next != nil || err != nil {
		t.Errorf("the next key is still there: %v", err)
	}
}

// A node keeps the key that abad rekey of the first release gave it, until the members change.
func TestOldRekey(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 4})[2]
	before, err := Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	text, err := encodeNodeKey(private)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, NodeKeyFile), text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	replace(t, dir, ClusterFile, "index = 2\n", fmt.Sprintf("index = 2\nnew_key = \"%x\"\n", []byte(public)))
	h, err := Load(dir)
	if err != nil || h.Self != 2 || h.Roster.Hash() != before.Roster.Hash() || !h.Links().Peers[2].Key.Equal(public) {
		t.Fatalf("%+v, %v", h, err)
	}
	again, err := ParseRoster("again", h.Roster.Encode())
	if err != nil || !again.Nodes[2].Key.Equal(public) {
		t.Errorf("%+v, %v", again, err)
	}
}
