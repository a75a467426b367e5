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

	"github.com/cloudflare/circl/sign/mldsa/mldsa44"
	"golang.org/x/mod/sumdb/note"
)

// Kind says what a key signs. It is the signature type of signed-note.
type Kind byte

const (
	LogKey      Kind = 0x01 // a checkpoint
	CosignerKey Kind = 0x04 // a checkpoint and the time
	mldsaKey    Kind = 0x06 // a tree, the time and the signer's name, with ML-DSA-44. Logs and witnesses can have one
)

func (k Kind) String() string {
	if k == LogKey {
		return "log"
	}
	return "witness"
}

// size is that of a public key, in bytes.
func (k Kind) size() int {
	if k == mldsaKey {
		return mldsa44.PublicKeySize
	}
	return ed25519.PublicKeySize
}

// maxName limits the name of a key or a log, in bytes. Cosignatures with ML-DSA have room for no more.
const maxName = 255

// Key is a public key with its name. It is a [note.Verifier].
type Key struct {
	name   string
	kind   Kind
	public string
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
func NewKey(name string, kind Kind, public []byte) (Key, error) {
	if err := CheckName(name); err != nil {
		return Key{}, err
	}
	sum := sha256.Sum256(append(append([]byte(name), '\n', byte(kind)), public...))
	return Key{name, kind, string(public), binary.BigEndian.Uint32(sum[:])}, nil
}

// ParseKey undoes [Key.String]. It takes an Ed25519 key of this kind, or an ML-DSA-44 key.
func ParseKey(text string, kind Kind) (Key, error) {
	parts := strings.SplitN(text, "+", 3)
	data, err := base64.StdEncoding.DecodeString(parts[len(parts)-1])
	switch {
	case len(parts) != 3 || err != nil || len(data) == 0:
		return Key{}, fmt.Errorf("%.60q is not a key like NAME+ID+BASE64", text)
	case Kind(data[0]) != kind && Kind(data[0]) != mldsaKey:
		return Key{}, fmt.Errorf("the key of %.60q has type %d, and a %s needs type %d (Ed25519) or %d (ML-DSA-44)", parts[0], data[0], kind, byte(kind), byte(mldsaKey))
	case len(data) != 1+Kind(data[0]).size():
		return Key{}, fmt.Errorf("the key of %.60q has %d bytes, and not %d", parts[0], len(data)-1, Kind(data[0]).size())
	}
	k, err := NewKey(parts[0], Kind(data[0]), data[1:])
	if err == nil && k.String() != text {
		err = fmt.Errorf("the key of %q is corrupt: its id does not match its name and its bytes", k.name)
	}
	return k, err
}

// String returns the key as others write it, a vkey.
func (k Key) String() string {
	return fmt.Sprintf("%s+%08x+%s", k.name, k.id, base64.StdEncoding.EncodeToString(append([]byte{byte(k.kind)}, k.public...)))
}

func (k Key) Name() string    { return k.name }
func (k Key) KeyHash() uint32 { return k.id }

// Of reports whether this is the public half of a private key.
func (k Key) Of(private ed25519.PrivateKey) bool {
	return ed25519.PublicKey(k.public).Equal(private.Public())
}

// Verify checks a signature of a text.
func (k Key) Verify(text, signature []byte) bool {
	if k.kind == LogKey {
		return ed25519.Verify([]byte(k.public), text, signature)
	}
	if len(signature) < 8 || binary.BigEndian.Uint64(signature) > math.MaxInt64 {
		return false
	}
	time, signature := binary.BigEndian.Uint64(signature), signature[8:]
	if k.kind == CosignerKey {
		return ed25519.Verify([]byte(k.public), cosigned(time, text), signature)
	}
	var public mldsa44.PublicKey
	c, err := ParseCheckpoint(string(text))
	return err == nil && len(c.Origin) <= maxName && len(signature) == mldsa44.SignatureSize && public.UnmarshalBinary([]byte(k.public)) == nil &&
		mldsa44.Verify(&public, cosignedTree(k.name, time, c), nil, signature)
}

// cosignedTree returns what an ML-DSA-44 key signs (tlog-cosignature, cosigned_message). That leaves out extension lines.
func cosignedTree(name string, time uint64, c Checkpoint) []byte {
	short := func(data []byte, s string) []byte { return append(append(data, byte(len(s))), s...) }
	data := binary.BigEndian.AppendUint64(short([]byte("subtree/v1\n\x00"), name), time)
	data = binary.BigEndian.AppendUint64(short(data, c.Origin), 0) // a checkpoint begins with the first leaf
	return append(binary.BigEndian.AppendUint64(data, uint64(c.N)), c.Hash[:]...)
}

func cosigned(time uint64, text []byte) []byte {
	return fmt.Appendf(nil, "cosignature/v1\ntime %d\n%s", time, text)
}

// Signer is an Ed25519 key with its private half.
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
