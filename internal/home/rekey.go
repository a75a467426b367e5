package home

import (
	"crypto/ed25519"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// NextKeyFile has the node key that replaces the present one with a change of the members.
const NextKeyFile = "next-node.key"

// NextKey returns that key, or nil if there is none.
func NextKey(dir string) (ed25519.PrivateKey, error) {
	key, err := readNodeKey(filepath.Join(dir, NextKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return key, err
}

// NextCard makes the next key of this node from random, if there is none yet, and returns its card.
func (h *Home) NextCard(random io.Reader) (Card, error) {
	key, err := NextKey(h.Dir)
	if err != nil {
		return Card{}, err
	}
	if key == nil {
		if key, err = newNodeKey(random); err != nil {
			return Card{}, err
		}
		text, err := encodeNodeKey(key)
		if err != nil {
			return Card{}, err
		}
		if err := replaceFile(filepath.Join(h.Dir, NextKeyFile), text, modeOf(NextKeyFile)); err != nil {
			return Card{}, err
		}
	}
	return Card{Key: key.Public().(ed25519.PublicKey), Addr: h.Roster.Nodes[h.Self].Addr}, nil
}

// switchToNextKey replaces the node's key if the roster has the next one.
func (h *Home) switchToNextKey() error {
	key, err := NextKey(h.Dir)
	if key == nil || err != nil {
		return err
	}
	if _, ours := h.Roster.Index(key.Public().(ed25519.PublicKey)); !ours {
		return nil
	}
	if err := os.Rename(filepath.Join(h.Dir, NextKeyFile), filepath.Join(h.Dir, NodeKeyFile)); err != nil {
		return err
	}
	return syncDir(h.Dir)
}
