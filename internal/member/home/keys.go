package home

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/text"
)

// Types of the PEM blocks (RFC 7468) in the two key files.
const (
	nodeKeyType = "PRIVATE KEY" // PKCS #8, as openssl genpkey writes it
	coinKeyType = "ABAD COIN KEY SHARE"
)

func newNodeKey(random io.Reader) (ed25519.PrivateKey, error) {
	seed := make([]byte, ed25519.SeedSize) // GenerateKey does not use our reader any more
	if _, err := io.ReadFull(random, seed); err != nil {
		return nil, fmt.Errorf("generate a node key: %w", err)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

func readNodeKey(path string) (ed25519.PrivateKey, error) {
	data, err := read(path, maxKey, true)
	if err != nil {
		return nil, err
	}
	key, err := parseNodeKey(tidy(data))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return key, nil
}

// keyIn returns the key in a file. If there is none, it makes one from random, unless that is nil.
func keyIn(path string, random io.Reader) (ed25519.PrivateKey, error) {
	key, err := readNodeKey(path)
	if random == nil || !errors.Is(err, fs.ErrNotExist) {
		return key, err
	}
	if key, err = newNodeKey(random); err != nil {
		return nil, err
	}
	text, err := encodeNodeKey(key)
	if err != nil {
		return nil, err
	}
	return key, replaceFile(path, text, 0o600)
}

// parseNodeKey decodes node.key.
func parseNodeKey(data []byte) (ed25519.PrivateKey, error) {
	der, err := parsePEM(nodeKeyType, data)
	if err != nil {
		return nil, err
	}
	key, err := x509.ParsePKCS8PrivateKey(der)
	if err != nil {
		return nil, errors.New("not a PKCS #8 key") // the error of x509 could contain the secret
	}
	private, ok := key.(ed25519.PrivateKey)
	if !ok {
		return nil, fmt.Errorf("not an Ed25519 key but %T", key)
	}
	again, err := encodeNodeKey(private)
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(again, data) {
		return nil, errNotPlain
	}
	return private, nil
}

func encodeNodeKey(key ed25519.PrivateKey) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	return pem.EncodeToMemory(&pem.Block{Type: nodeKeyType, Bytes: der}), nil
}

// parseCoinKey decodes coin.key.
func parseCoinKey(data []byte) (secret coin.Secret, err error) {
	data = bytes.TrimPrefix(data, []byte(shareFormats[rulesOfShare(data)]))
	wire, err := parsePEM(coinKeyType, data)
	if err != nil {
		return secret, err
	}
	if err := secret.UnmarshalBinary(wire); err != nil {
		return secret, err
	}
	again, err := encodeCoinKey(secret)
	if err == nil && !bytes.Equal(again, data) {
		err = errNotPlain
	}
	return secret, err
}

func encodeCoinKey(secret coin.Secret) ([]byte, error) {
	wire, err := secret.MarshalBinary()
	if err != nil {
		return nil, err
	}
	return pem.EncodeToMemory(&pem.Block{Type: coinKeyType, Bytes: wire}), nil
}

// shareFormats begin coin.key, by the rules of its era. An earlier release takes cluster.toml for one with the newest rules
// that it knows, and only this keeps it from running a node by those.
var shareFormats = [bft.NewestRules + 1]string{2: "format 3\n", 3: "format 4\n"}

// rulesOfShare returns the rules that coin.key shows, or 0.
func rulesOfShare(data []byte) bft.Rules {
	return bft.Rules(max(0, slices.IndexFunc(shareFormats[:], func(f string) bool { return f != "" && bytes.HasPrefix(data, []byte(f)) })))
}

// shareFile returns coin.key for an era with these rules.
func shareFile(secret coin.Secret, rules bft.Rules) ([]byte, error) {
	key, err := encodeCoinKey(secret)
	return append([]byte(shareFormats[rules]), key...), err
}

// errNotPlain is for changes that PEM decoders ignore. If a key file is not exactly as
// this package writes it, it was damaged, or contains more than the key.
var errNotPlain = errors.New("the file must contain exactly one plain PEM block in lines of 64 characters: it was edited, or is damaged")

// tidy undoes what editors, shells and secret stores do to a text file.
func tidy(data []byte) (plain []byte) {
	for line := range strings.Lines(string(text.Clean(data))) {
		if line = text.Trim(line); line != "" {
			plain = append(append(plain, line...), '\n')
		}
	}
	return plain
}

func parsePEM(kind string, data []byte) ([]byte, error) {
	block, _ := pem.Decode(data)
	if block == nil {
		_, err := text.PEM(data)
		if err = cmp.Or(text.Check(data), err); err != nil {
			return nil, fmt.Errorf("no PEM block %q: %w", kind, err)
		}
		return nil, fmt.Errorf("no PEM block %q: it is damaged, or not a key file", kind)
	}
	if block.Type != kind {
		return nil, fmt.Errorf("found PEM block %.60q, expected %q", block.Type, kind)
	}
	return block.Bytes, nil
}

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
	key, err := keyIn(filepath.Join(h.Dir, NextKeyFile), random)
	if err != nil {
		return Card{}, err
	}
	card := h.Roster.Nodes[h.Self].Card()
	card.Key = key.Public().(ed25519.PublicKey)
	return card, nil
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
	return move(filepath.Join(h.Dir, NextKeyFile), filepath.Join(h.Dir, NodeKeyFile))
}
