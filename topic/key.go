package topic

import (
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
)

const keyType = "ssh-ed25519"

// ErrKeyType means that a key is not an Ed25519 key.
var ErrKeyType = errors.New("only Ed25519 keys (ssh-ed25519) can write to topics")

// Key is the Ed25519 public key of a writer.
type Key [ed25519.PublicKeySize]byte

// KeyOf returns the public key of a signer. The error is an [ErrKeyType].
func KeyOf(signer crypto.Signer) (Key, error) {
	public, is := signer.Public().(ed25519.PublicKey)
	if !is || len(public) != len(Key{}) {
		return Key{}, ErrKeyType
	}
	return Key(public), nil
}

// ParseKey reads a key as a .pub file has it: "ssh-ed25519 AAAA...", and perhaps a comment. It refuses a text with several
// keys. [abad/topic/sshkey.ParsePublic] reads those, and other forms.
func ParseKey(text string) (Key, error) {
	fields := strings.Fields(text)
	if len(fields) > 2 && len(anyKey.FindAllStringIndex(text, 2)) > 1 { // the second would pass for a comment
		return Key{}, errors.New("it has several keys where one belongs: each needs a line of its own")
	}
	if len(fields) >= 2 {
		blob, err := base64.StdEncoding.DecodeString(fields[1])
		if kind, _ := cutString(blob); err == nil && string(kind) == fields[0] {
			return parseKeyBlob(blob)
		}
	}
	return Key{}, notAKey(text)
}

func parseKeyBlob(blob []byte) (Key, error) {
	kind, rest := cutString(blob)
	switch name := string(kind); {
	case strings.Contains(name, "-cert-"):
		return Key{}, fmt.Errorf("it is a certificate of type %.40q, not the key itself: %w", kind, ErrKeyType)
	case strings.HasPrefix(name, "sk-"):
		return Key{}, fmt.Errorf("the key is on a security token, and of type %.40q: %w", kind, ErrKeyType)
	case name != keyType:
		return Key{}, fmt.Errorf("the key is of type %.40q: %w", kind, ErrKeyType)
	}
	if key, rest := cutString(rest); len(key) == len(Key{}) && len(rest) == 0 {
		return Key(key), nil
	}
	return Key{}, errors.New("the Ed25519 key is truncated or malformed")
}

// blob returns the key as SSH sends it (RFC 8709, section 4).
func (k Key) blob() []byte { return appendStrings(nil, []byte(keyType), k[:]) }

// String returns the key as a .pub file has it, without a comment.
func (k Key) String() string { return keyType + " " + base64.StdEncoding.EncodeToString(k.blob()) }

// Fingerprint returns what ssh-keygen -l prints for the key.
func (k Key) Fingerprint() string {
	sum := sha256.Sum256(k.blob())
	return "SHA256:" + base64.RawStdEncoding.EncodeToString(sum[:])
}

// MarshalText returns [Key.String].
func (k Key) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText accepts exactly what [Key.MarshalText] returns.
func (k *Key) UnmarshalText(text []byte) (err error) {
	if *k, err = ParseKey(string(text)); err == nil && k.String() != string(text) {
		err = errors.New("the key has a comment or extra white space")
	}
	return err
}
