package home

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/release"
	"abad/internal/text"
)

// Card introduces a member to the others who found a cluster with it. As text it is
// ADDRESS/KEY, where KEY has 72 hexadecimal digits: the node's public key, and a checksum
// of the whole card.
type Card struct {
	Key  ed25519.PublicKey
	Addr string // host:port (UDP) for peers
}

// MaxFounders is the number of members that can found a cluster. With more, the commitments
// of one member are too large for a broadcast.
const MaxFounders = 108

// cardCheck is the size of the checksum in bytes.
const cardCheck = 4

func (c Card) check() []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "abad/card/v1/%s/%x", c.Addr, []byte(c.Key)))
	return sum[:cardCheck]
}

// String returns the text of the card.
func (c Card) String() string { return fmt.Sprintf("%s/%x%x", c.Addr, []byte(c.Key), c.check()) }

// ParseCard reads the text of a card.
func ParseCard(card string) (c Card, err error) {
	if _, err := release.Text("the card", []byte(card)); err != nil {
		return c, err
	}
	card = text.Trim(card)
	address, digits, ok := strings.Cut(card, "/")
	data, err := hex.DecodeString(digits)
	if !ok || err != nil || len(data) != ed25519.PublicKeySize+cardCheck {
		return c, fmt.Errorf("%.300q is not a card, which is ADDRESS/KEY with %d hexadecimal digits in KEY", card, 2*(ed25519.PublicKeySize+cardCheck))
	}
	c = Card{Key: data[:ed25519.PublicKeySize], Addr: address}
	if !slices.Equal(c.check(), data[ed25519.PublicKeySize:]) {
		return c, fmt.Errorf("a letter of the card is wrong: %.300q", card)
	}
	return c, checkAddress(address, false)
}

// cardLines returns the text that [ParseCards] reads.
func cardLines(cards []Card) (lines []byte) {
	for _, c := range cards {
		lines = fmt.Appendln(lines, c)
	}
	return lines
}

// ParseCards reads a file with a card on each line, in any order. It ignores empty lines and
// everything after a #. It returns the cards in the order of the nodes. Errors contain the
// file name and the line.
func ParseCards(file string, data []byte) (cards []Card, err error) {
	cards, err = parseCards(file, data)
	slices.SortFunc(cards, func(a, b Card) int { return cmp.Compare(a.Addr, b.Addr) })
	return cards, err
}

// parseCards leaves the cards in the order of the file.
func parseCards(file string, data []byte) (cards []Card, err error) {
	if data, err = release.Text(file, data); err != nil {
		return nil, err
	}
	keys, places := map[string]int{}, map[string]int{}
	for number, line := range text.Lines(data) {
		c, err := ParseCard(line)
		if err == nil && keys[string(c.Key)] > 0 {
			err = fmt.Errorf("the same member as in line %d", keys[string(c.Key)])
		}
		if err == nil && places[addressKey(c.Addr)] > 0 {
			err = fmt.Errorf("the same address as in line %d: %s", places[addressKey(c.Addr)], c.Addr)
		}
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, number, err)
		}
		keys[string(c.Key)], places[addressKey(c.Addr)] = number, number
		cards = append(cards, c)
	}
	switch {
	case len(cards) == 0:
		return nil, fmt.Errorf("%s: no card", file)
	case len(cards) > MaxFounders:
		return nil, fmt.Errorf("%s: %d cards, and at most %d members can found a cluster", file, len(cards), MaxFounders)
	}
	return cards, nil
}

// errNotListed: a founder needs its own card in the list.
var errNotListed = errors.New("this node's own card is not among them")

// clusterOf returns the name of the cluster that the members found. It covers everything that
// they must agree on beforehand, so members with different lists cannot connect.
func clusterOf(cards []Card, rules bft.Rules) bft.Hash {
	w := struct {
		Domain string     `cbor:"0,keyasint"`
		Window uint64     `cbor:"1,keyasint"`
		Cards  [][]string `cbor:"2,keyasint"`
		Rules  bft.Rules  `cbor:"3,keyasint,omitempty"`
	}{Domain: "abad/founding/v1", Window: uint64(DefaultWindow), Rules: rules}
	for _, c := range cards {
		w.Cards = append(w.Cards, []string{c.Addr, hex.EncodeToString(c.Key)})
	}
	return bft.Sum(codec.Marshal(w))
}
