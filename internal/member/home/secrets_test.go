package home

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"os"
	"path/filepath"
	"testing"
)

// spellings returns all forms in which a file could contain a secret.
func spellings(secret []byte) [][]byte {
	list := [][]byte{secret, []byte(hex.EncodeToString(secret))}
	for skip := range 3 { // base64 encodes three bytes at a time, from wherever the secret begins
		text := base64.RawStdEncoding.EncodeToString(append(make([]byte, skip), secret...))
		list = append(list, []byte(text[4:len(text)-4])) // the part that does not depend on neighbouring bytes
	}
	return list
}

// A home never contains the secret of another node. Nodes may run on machines that only
// their own operators trust.
func TestNoHomeHasAnothersSecret(t *testing.T) {
	dirs := create(t, CreateOptions{Nodes: 4, Hosts: []string{"a.example", "b.example", "c.example", "d.example"}})
	const each = 3
	var secrets [][]byte // the key of node 0 and both parts of its row, then those of node 1, and so on
	for _, dir := range dirs {
		h, err := Load(dir)
		if err != nil {
			t.Fatal(err)
		}
		row, _, ok := h.CoinKey.Secret().Row()
		if !ok {
			t.Fatalf("%s has no row of the key", dir)
		}
		secrets = append(secrets, h.NodeKey.Seed(), row.Bytes()[:32], row.Bytes()[32:])
	}
	for i, dir := range dirs {
		var all []byte
		err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
			if err != nil || e.IsDir() {
				return err
			}
			data, err := os.ReadFile(path)
			all = append(all, bytes.ReplaceAll(data, []byte("\n"), nil)...)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		for j, secret := range secrets {
			found := false
			for _, s := range spellings(secret) {
				found = found || bytes.Contains(all, s)
			}
			if found != (j/each == i) {
				t.Errorf("home %d: has secret %d of node %d: %v", i, j%each, j/each, found)
			}
		}
	}
}
