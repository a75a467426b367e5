package home

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"abad/api"
	"abad/internal/codec"
	"abad/internal/release"
	"abad/proof"
)

// Eras returns what this home tells strangers about the keys of the cluster.
func (h *Home) Eras() (api.Eras, error) {
	i, err := h.Introduction()
	return i.Document(), err
}

// Document returns the introduction as a document of the API.
func (i Introduction) Document() api.Eras {
	r := i.Roster
	e := api.Eras{Era: r.Ended.Era(), Key: r.Group.PublicKey().String(), Before: []api.Era{}, Links: codec.Marshal(i.Links), Roster: string(r.Encode())}
	for n, last := range r.Ended {
		before := api.Era{Era: uint64(n + 1), Nodes: len(r.Nodes), Key: r.KeyIn(uint64(n + 1)).String(), Last: last}
		if n < len(r.Former) {
			before.Nodes = r.Former[n].Nodes
		}
		e.Before = append(e.Before, before)
	}
	return e
}

// ReadEras reads what somebody says about the keys of a cluster. It checks only the form.
func ReadEras(e api.Eras) (i Introduction, err error) {
	var links []proof.Link
	if err := codec.Unmarshal(e.Links, &links); err != nil {
		return i, fmt.Errorf("links between the eras: %w", err)
	}
	return ParseIntroduction(codec.Marshal(introductionWire{[]byte(e.Roster), links}))
}

// WriteFollowed makes the home of a follower remember an era.
func (h *Home) WriteFollowed(i Introduction) error {
	return replaceFile(filepath.Join(h.Dir, introductionFile), i.Encode(), 0o644)
}

// ReadFollowed returns that era, or nil if there is none or the file is damaged: the nodes can tell it again.
func (h *Home) ReadFollowed() (*Introduction, error) {
	path := filepath.Join(h.Dir, introductionFile)
	data, err := read(path, maxRoster, false)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	i, err := ParseIntroduction(data)
	if newer, ok := errors.AsType[*release.NewerError](err); ok {
		newer.What = path
		return nil, newer
	}
	if err != nil {
		return nil, nil
	}
	return &i, nil
}
