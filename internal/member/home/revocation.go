package home

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"abad/internal/base/access"
	"abad/internal/base/release"
	"abad/internal/base/text"
)

// history has the tokens that came with a bundle or an [OperatorDir], or were revoked. [Adopt] and [Publish] run again and
// again with the same tokens, and without it would bring back what an operator has taken away.
type history struct {
	tokens  map[access.Hash]past
	adopted bool // tokens has those of the last bundle. Earlier releases did not record them
}

type past struct {
	revoked bool        // by a command, or in the bundle. Otherwise it was only given
	bundled access.Role // in the last bundle; Nobody: it was not there
}

// historySuffix makes the path of the history from that of the tokens.
const historySuffix = ".history"

// readHistory returns an empty history if there is no file.
func readHistory(tokens string) (history, error) {
	h, path := history{tokens: map[access.Hash]past{}}, tokens+historySuffix
	data, err := read(path, maxRoster, false)
	if errors.Is(err, fs.ErrNotExist) {
		return h, nil
	}
	if err == nil {
		data, err = release.Text(path, data)
	}
	if err != nil {
		return h, err
	}
	for number, line := range text.Lines(data) {
		if line == "adopted" {
			h.adopted = true
			continue
		}
		words := strings.Fields(line)
		if len(words) != 3 || words[1] != "given" && words[1] != "revoked" {
			return h, fmt.Errorf("%s:%d: the line is damaged", path, number)
		}
		hash, err := access.ParseHash(words[0])
		p := past{revoked: words[1] == "revoked"}
		if err == nil && words[2] != access.Nobody.String() {
			p.bundled, err = access.ParseRole(words[2])
		}
		if err != nil {
			return h, fmt.Errorf("%s:%d: %w", path, number, err)
		}
		h.tokens[hash] = p
	}
	return h, nil
}

func (h history) encode() []byte {
	lines := []byte("# Tokens that abad adopt and abad access do not add again: SHA-256, state, role in the last bundle.\n")
	if h.adopted {
		lines = append(lines, "adopted\n"...)
	}
	for _, hash := range slices.SortedFunc(maps.Keys(h.tokens), func(a, b access.Hash) int { return bytes.Compare(a[:], b[:]) }) {
		state := "given"
		if h.tokens[hash].revoked {
			state = "revoked"
		}
		lines = fmt.Appendln(lines, hash, state, h.tokens[hash].bundled)
	}
	return lines
}

// bars reports whether a token that the home does not have must stay out. lost says that the whole file of
// tokens is gone, which revokes none in particular.
func (h history) bars(hash access.Hash, lost bool) bool {
	p, known := h.tokens[hash]
	return p.revoked || known && !lost
}

// merge returns the tokens of a home after a bundle: each side's changes since the last one count. barred
// are those of the bundle that stay out.
func (h history) merge(own, bundled access.Grants, lost bool) (merged, barred access.Grants) {
	merged = slices.Clone(own)
	for hash, p := range h.tokens {
		if p.bundled != access.Nobody && indexOf(bundled, hash) < 0 {
			h.tokens[hash] = past{revoked: true}
			merged = slices.DeleteFunc(merged, func(g access.Grant) bool { return g.Hash == hash })
		}
	}
	for _, g := range bundled {
		before, at := h.tokens[g.Hash], indexOf(merged, g.Hash)
		if at < 0 && h.bars(g.Hash, lost) {
			h.tokens[g.Hash], barred = past{revoked: true, bundled: g.Role}, append(barred, g)
			continue
		}
		h.tokens[g.Hash] = past{bundled: g.Role}
		if at >= 0 && before.bundled == g.Role {
			continue // the home may have given it another role
		}
		// A new token under an old name replaces the old one.
		merged = append(slices.DeleteFunc(merged, func(old access.Grant) bool { return old.Hash == g.Hash || old.Name == g.Name }), g)
	}
	return merged, barred
}

func indexOf(grants access.Grants, hash access.Hash) int {
	return slices.IndexFunc(grants, func(g access.Grant) bool { return g.Hash == hash })
}
