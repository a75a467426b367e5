package home

import (
	"errors"
	"io/fs"
	"path/filepath"

	"abad/internal/codec"
	"abad/internal/release"
	"abad/proof"
)

// Introduction is what a node tells members that are in an earlier era.
type Introduction struct {
	Roster Roster       // as the era began: nothing that operators have edited since
	Links  []proof.Link // from each earlier key to the next one
}

type introductionWire struct {
	Roster []byte       `cbor:"0,keyasint"`
	Links  []proof.Link `cbor:"1,keyasint,omitempty"`
}

// Encode returns the bytes that [ParseIntroduction] reads.
func (i Introduction) Encode() []byte {
	return codec.Marshal(introductionWire{i.Roster.Encode(), i.Links})
}

// ParseIntroduction checks the form of an introduction.
func ParseIntroduction(data []byte) (i Introduction, err error) {
	var w introductionWire
	if err := release.CBOR("the introduction", data); err != nil {
		return i, err
	}
	if err := codec.Unmarshal(data, &w); err != nil {
		return i, err
	}
	i.Links = w.Links
	i.Roster, err = ParseRoster("roster", w.Roster)
	i.Roster.Nodes = hashedPart(i.Roster.Nodes)
	return i, err
}

// hashedPart returns the nodes without what no hash covers.
func hashedPart(nodes []Node) (list []Node) {
	for _, n := range nodes {
		list = append(list, Node{Key: n.Key, First: n.First, Addr: n.Addr})
	}
	return list
}

// introductionFile has the introduction to the present era, unless the members and the key are the first ones.
const introductionFile = "eras"

// Introduction returns what this home knows.
func (h *Home) Introduction() (i Introduction, err error) {
	data, err := read(filepath.Join(h.Dir, introductionFile), maxRoster, false)
	if errors.Is(err, fs.ErrNotExist) {
		i.Roster = h.Roster
		i.Roster.Nodes = hashedPart(h.Roster.Nodes)
		return i, nil
	}
	if err == nil {
		i, err = ParseIntroduction(data)
	}
	i.Roster.Ended = h.Roster.Ended // the log may have been reopened since
	return i, err
}
