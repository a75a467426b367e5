package c2sp

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/text"
)

const (
	proofName   = "c2sp.org/tlog-proof@"
	proofHeader = proofName + "v1"
	// MaxProof limits a proof, in bytes: a note, the hashes, and extra data as long as a leaf.
	MaxProof = 2 * MaxNote
	// maxHashes is the longest path in a tree.
	maxHashes = 63
)

// Proof shows that a leaf is in the tree of a checkpoint. It does not contain the leaf.
type Proof struct {
	Index  int64
	Hashes tlog.RecordProof
	Note   []byte
}

// Bytes returns the text of the proof.
func (p Proof) Bytes() []byte {
	return appendPath(fmt.Appendf(nil, "%s\nindex %d\n", proofHeader, p.Index), p.Hashes, p.Note)
}

// IsProof reports whether a clean text claims to be such a proof, of any version.
func IsProof(data []byte) bool { return bytes.HasPrefix(bytes.TrimSpace(data), []byte(proofName)) }

// garbledDashes is what becomes of the dash before a signature in code pages 1252, 437 and 850 of Windows, and in ASCII.
var garbledDashes = []string{"\x97", "â€”", "ΓÇö", "ÔÇö", "--"}

// ParseProof reads a proof, as people save it. It drops extra data, which nobody has signed.
func ParseProof(data []byte) (p Proof, err error) {
	if len(data) > MaxProof {
		return p, fmt.Errorf("a proof has at most %d bytes", MaxProof)
	}
	var tidy strings.Builder
	for line := range strings.Lines(text.Trim(string(text.Clean(data)))) {
		line = text.Trim(line)
		if dash, rest, _ := strings.Cut(line, " "); slices.Contains(garbledDashes, dash) {
			line = "— " + rest
		}
		tidy.WriteString(line + "\n")
	}
	header, rest, _ := strings.Cut(tidy.String(), "\n")
	if header != proofHeader {
		return p, fmt.Errorf("the proof begins with %.40q, and not with %s", header, proofHeader)
	}
	if extra, has := strings.CutPrefix(rest, "extra "); has {
		extra, rest, _ = strings.Cut(extra, "\n")
		if _, err := base64.StdEncoding.DecodeString(extra); err != nil {
			return p, fmt.Errorf("the extra data of the proof: %w", err)
		}
	}
	p.Index, p.Hashes, p.Note, err = parsePath("index", rest)
	return p, err
}

// Verify checks that the proof is of this leaf, and returns its checkpoint.
func (p Proof) Verify(policy *Policy, leaf []byte) (Signed, error) {
	s, err := policy.Open(p.Note)
	if err != nil {
		return Signed{}, err
	}
	if tlog.CheckRecord(p.Hashes, s.N, s.Hash, p.Index, tlog.RecordHash(leaf)) != nil {
		return Signed{}, ErrLeaf
	}
	return s, nil
}

// ErrLeaf says that a proof's checkpoint is valid, and the rest is not.
var ErrLeaf = errors.New("the proof is not of this value, or its index or hashes were changed")

// Request asks a witness to cosign a checkpoint.
type Request struct {
	Old    int64          // the size of the last tree that the witness has cosigned
	Hashes tlog.TreeProof // from there
	Note   []byte
}

// Bytes returns the body of add-checkpoint.
func (r Request) Bytes() []byte {
	return appendPath(fmt.Appendf(nil, "old %d\n", r.Old), r.Hashes, r.Note)
}

// ParseRequest undoes [Request.Bytes].
func ParseRequest(data []byte) (r Request, err error) {
	r.Old, r.Hashes, r.Note, err = parsePath("old", string(data))
	return r, err
}

func appendPath(data []byte, hashes []tlog.Hash, note []byte) []byte {
	for _, h := range hashes {
		data = fmt.Appendln(data, h)
	}
	return append(append(data, '\n'), note...)
}

// parsePath reads what proofs and requests share: a line with a keyword and a number, hashes, an empty line and a note.
func parsePath(keyword, data string) (number int64, hashes []tlog.Hash, note []byte, err error) {
	head, tail, found := strings.Cut(data, "\n\n")
	lines := strings.SplitN(head, "\n", 1+maxHashes+1)
	digits, named := strings.CutPrefix(lines[0], keyword+" ")
	switch {
	case !named:
		return 0, nil, nil, fmt.Errorf("%.40q is not a line like \"%s 12\"", lines[0], keyword)
	case !found:
		return 0, nil, nil, errors.New("no empty line and checkpoint follow the hashes")
	case len(lines) > 1+maxHashes:
		return 0, nil, nil, fmt.Errorf("there are more than %d hashes", maxHashes)
	}
	if number, err = ParseSize(digits); err != nil {
		return 0, nil, nil, fmt.Errorf("%s: %w", keyword, err)
	}
	for _, line := range lines[1:] {
		h, err := parseHash(line)
		if err != nil {
			return 0, nil, nil, err
		}
		hashes = append(hashes, h)
	}
	return number, hashes, []byte(tail), nil
}
