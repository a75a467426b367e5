package c2sp

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/mod/sumdb/note"
)

// Kind says what a key signs. It is the signature type of signed-note.
type Kind byte

const (
	LogKey      Kind = 0x01 // a checkpoint
	CosignerKey Kind = 0x04 // a checkpoint and the time
)

func (k Kind) String() string {
	if k == LogKey {
		return "log"
	}
	return "witness"
}

// maxName limits the name of a key or a log, in bytes. Cosignatures with ML-DSA have room for no more.
const maxName = 255

// Key is a public key with its name. It is a [note.Verifier].
type Key struct {
	name   string
	kind   Kind
	public [ed25519.PublicKeySize]byte
	id     uint32
}

// CheckName checks the name of a key or a log. In a policy, # begins a comment.
func CheckName(name string) error {
	unfit := func(r rune) bool { return r == '+' || r == '#' || unicode.IsSpace(r) || !unicode.IsGraphic(r) }
	if name == "" || len(name) > maxName || !utf8.ValidString(name) || strings.ContainsFunc(name, unfit) {
		return fmt.Errorf("%.60q is not a valid name: use 1 to %d bytes, without spaces, + or #", name, maxName)
	}
	return nil
}

// NewKey returns a key. The name of a log's key is its origin.
func NewKey(name string, kind Kind, public ed25519.PublicKey) (Key, error) {
	if err := CheckName(name); err != nil {
		return Key{}, err
	}
	sum := sha256.Sum256(append(append([]byte(name), '\n', byte(kind)), public...))
	return Key{name, kind, [ed25519.PublicKeySize]byte(public), binary.BigEndian.Uint32(sum[:])}, nil
}

// ParseKey undoes [Key.String].
func ParseKey(text string, kind Kind) (Key, error) {
	parts := strings.SplitN(text, "+", 3)
	data, err := base64.StdEncoding.DecodeString(parts[len(parts)-1])
	switch {
	case len(parts) != 3 || err != nil || len(data) == 0:
		return Key{}, fmt.Errorf("%.60q is not a key like NAME+ID+BASE64", text)
	case Kind(data[0]) != kind:
		return Key{}, fmt.Errorf("the key of %.60q has type %d, and a %s needs type %d (Ed25519)", parts[0], data[0], kind, byte(kind))
	case len(data) != 1+ed25519.PublicKeySize:
		return Key{}, fmt.Errorf("the key of %.60q has %d bytes, and not %d", parts[0], len(data)-1, ed25519.PublicKeySize)
	}
	k, err := NewKey(parts[0], kind, data[1:])
	if err == nil && k.String() != text {
		err = fmt.Errorf("the key of %q is corrupt: its id does not match its name and its bytes", k.name)
	}
	return k, err
}

// String returns the key as others write it, a vkey.
func (k Key) String() string {
	return fmt.Sprintf("%s+%08x+%s", k.name, k.id, base64.StdEncoding.EncodeToString(append([]byte{byte(k.kind)}, k.public[:]...)))
}

func (k Key) Name() string    { return k.name }
func (k Key) KeyHash() uint32 { return k.id }

// Of reports whether this is the public half of a private key.
func (k Key) Of(private ed25519.PrivateKey) bool {
	return ed25519.PublicKey(k.public[:]).Equal(private.Public())
}

// Verify checks a signature of a text.
func (k Key) Verify(text, signature []byte) bool {
	if k.kind == CosignerKey {
		if len(signature) < 8 || binary.BigEndian.Uint64(signature) > math.MaxInt64 {
			return false
		}
		text, signature = cosigned(binary.BigEndian.Uint64(signature), text), signature[8:]
	}
	return ed25519.Verify(k.public[:], text, signature)
}

func cosigned(time uint64, text []byte) []byte {
	return fmt.Appendf(nil, "cosignature/v1\ntime %d\n%s", time, text)
}

// Signer is a key with its private half.
type Signer struct {
	Key
	Private ed25519.PrivateKey
}

// NewSigner is [NewKey] for a private key.
func NewSigner(name string, kind Kind, private ed25519.PrivateKey) (Signer, error) {
	k, err := NewKey(name, kind, private.Public().(ed25519.PublicKey))
	return Signer{k, private}, err
}

// Sign signs a checkpoint, now.
func (s Signer) Sign(c Checkpoint) note.Signature {
	data, text := binary.BigEndian.AppendUint32(nil, s.id), []byte(c.String())
	if s.kind == CosignerKey {
		now := uint64(max(time.Now().Unix(), 1)) // 0 would mean that there is no time
		data, text = binary.BigEndian.AppendUint64(data, now), cosigned(now, text)
	}
	data = append(data, ed25519.Sign(s.Private, text)...)
	return note.Signature{Name: s.name, Hash: s.id, Base64: base64.StdEncoding.EncodeToString(data)}
}

// CosignedAt returns the time in a cosignature that was checked.
func CosignedAt(s note.Signature) time.Time {
	data, err := base64.StdEncoding.DecodeString(s.Base64)
	if err != nil || len(data) < 12 {
		return time.Time{}
	}
	return time.Unix(int64(binary.BigEndian.Uint64(data[4:])), 0) // after the id of the key
}
