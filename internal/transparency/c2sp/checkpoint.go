// Package c2sp reads and writes the texts of transparency logs, as c2sp.org specifies them: keys (signed-note,
// tlog-cosignature), checkpoints (tlog-checkpoint), policies (tlog-policy), proofs (tlog-proof) and requests to
// witnesses (tlog-witness). It signs with Ed25519, and also verifies ML-DSA-44.
package c2sp

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

const (
	// MaxNote limits a checkpoint with its signatures, in bytes. It has room for the 100 that package note reads, if they are
	// post-quantum ones of 5 kB.
	MaxNote = 512 << 10
	// MaxRequest limits a request to a witness and its answer, in bytes. These need only the signatures of one party.
	MaxRequest = 64 << 10
)

// Checkpoint says which tree a log has.
type Checkpoint struct {
	Origin string // the name of the log
	tlog.Tree
	Extension string // further lines, each with its end
}

// String returns the text that is signed.
func (c Checkpoint) String() string {
	return fmt.Sprintf("%s\n%d\n%s\n%s", c.Origin, c.N, c.Hash, c.Extension)
}

// ParseCheckpoint undoes [Checkpoint.String].
func ParseCheckpoint(text string) (c Checkpoint, err error) {
	lines := strings.SplitN(text, "\n", 4)
	if len(lines) < 4 || lines[0] == "" || !strings.HasSuffix(text, "\n") || strings.Contains(text, "\n\n") {
		return c, errors.New("a checkpoint has an origin, a size and a root, each on a line")
	}
	c.Origin, c.Extension = lines[0], lines[3]
	if c.N, err = ParseSize(lines[1]); err != nil {
		return c, fmt.Errorf("the size of the checkpoint: %w", err)
	}
	if c.Hash, err = parseHash(lines[2]); err != nil {
		return c, fmt.Errorf("the root of the checkpoint: %w", err)
	}
	return c, nil
}

// maxSize is the largest tree. Package tlog numbers two hashes for each leaf, and loops for ever if that overflows.
const maxSize = 1 << 61

// ParseSize reads a number of leaves. Each has one spelling.
func ParseSize(text string) (int64, error) {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 0 || n > maxSize || strconv.FormatInt(n, 10) != text {
		return 0, fmt.Errorf("%.40q is not a number of values", text)
	}
	return n, nil
}

func parseHash(text string) (tlog.Hash, error) {
	h, err := tlog.ParseHash(text)
	if err != nil || h.String() != text {
		return h, fmt.Errorf("%.60q is not a hash in base64", text)
	}
	return h, nil
}

// Signed is a checkpoint with signatures that are known to be good.
type Signed struct {
	Checkpoint
	Signatures []note.Signature
}

// Bytes returns the signed note.
func (s Signed) Bytes() []byte {
	data := []byte(s.String() + "\n")
	for _, signature := range s.Signatures {
		data = append(data, Line(signature)...)
	}
	return data
}

// Line returns a signature as it stands in a note.
func Line(s note.Signature) string { return "— " + s.Name + " " + s.Base64 + "\n" }

// By returns the signature of a key, if there is one.
func (s Signed) By(k Key) (note.Signature, bool) {
	i := slices.IndexFunc(s.Signatures, func(s note.Signature) bool { return s.Name == k.name && s.Hash == k.id })
	if i < 0 {
		return note.Signature{}, false
	}
	return s.Signatures[i], true
}

// ErrSignature says that a note has no signature by a known key, or a wrong one.
var ErrSignature = errors.New("the checkpoint has no valid signature")

// Unsigned returns the checkpoint in a note, and checks no signature.
func Unsigned(data []byte) (Checkpoint, error) {
	text, _, found := bytes.Cut(data, []byte("\n\n"))
	if !found {
		return Checkpoint{}, errors.New("a checkpoint ends with an empty line and signatures")
	}
	return ParseCheckpoint(string(text) + "\n")
}

// Open checks the signatures of a note by some keys, and drops all others.
func Open(data []byte, keys ...Key) (Signed, error) {
	var known []note.Verifier
	for _, k := range keys {
		known = append(known, k)
	}
	n, err := note.Open(data, note.VerifierList(known...))
	var wrong *note.InvalidSignatureError
	switch {
	case errors.As(err, &wrong):
		return Signed{}, fmt.Errorf("%w by %q: the content differs from what that key signed", ErrSignature, wrong.Name)
	case errors.As(err, new(*note.UnverifiedNoteError)), err != nil && bytes.HasSuffix(data, []byte("\n\n")) && bytes.Count(data, []byte("\n\n")) == 1:
		return Signed{}, fmt.Errorf("%w by a key of the policy", ErrSignature)
	case err != nil:
		return Signed{}, fmt.Errorf("%w: a checkpoint is UTF-8, and ends with up to 100 whole lines like \"— NAME BASE64\"", err)
	}
	c, err := ParseCheckpoint(n.Text)
	return Signed{c, n.Sigs}, err
}
