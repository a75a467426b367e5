package access

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
)

// A member token is signed by the key of a member's node, so every node can check it at once. The member also signs a
// list of its tokens, which the nodes pass on. A token is revoked if a later list lacks it.

// Issuer is a member of a cluster.
type Issuer struct {
	_       struct{} `cbor:",toarray"`
	Cluster bft.Hash
	Key     bft.Hash // its Ed25519 public key
}

// IssuerOf returns the issuer with a node's key.
func IssuerOf(cluster bft.Hash, key ed25519.PublicKey) Issuer {
	return Issuer{Cluster: cluster, Key: bft.Hash(key)}
}

// Terms say what a member token is for. Times are in Unix microseconds.
type Terms struct {
	_       struct{} `cbor:",toarray"`
	Name    string
	Role    Role
	Issued  int64
	Expires int64 // 0: never
	Brief   bool  // a command has made it for itself, and it is on no list
}

// Expired reports whether the token's time is over.
func (t Terms) Expired(now time.Time) bool { return t.Expires != 0 && now.UnixMicro() >= t.Expires }

// check refuses what no correct member signs. Every node sees the token, and a faulty one can use it at the others. With a
// higher role it could attest or vote for them.
func (t Terms) check() error {
	if t.Role != Read && t.Role != Submit {
		return fmt.Errorf("a member token can only read or submit, and this one has the role %s", t.Role)
	}
	return CheckName(t.Name)
}

// Claims are a member token without its signature.
type Claims struct {
	_      struct{} `cbor:",toarray"`
	Issuer Issuer
	Terms  Terms
}

const (
	tokenDomain = "abad/token/v1\x00"
	listDomain  = "abad/token-list/v1\x00"
	// maxMemberToken has room for the longest name.
	maxMemberToken = 512
	// MaxTokenList has room for [MaxGrants] tokens with the longest names, in bytes.
	MaxTokenList = 24 << 10
)

var tokenText = base64.RawURLEncoding.Strict()

func sign(key ed25519.PrivateKey, domain string, v any) []byte {
	body := codec.Marshal(v)
	return append(body, ed25519.Sign(key, append([]byte(domain), body...))...)
}

// unpack decodes what [sign] returns, and does not check the signature.
func unpack(signed []byte, v any) bool {
	return len(signed) > ed25519.SignatureSize && codec.UnmarshalCanonical(signed[:len(signed)-ed25519.SignatureSize], v) == nil
}

func (i Issuer) hasSigned(domain string, signed []byte) bool {
	end := len(signed) - ed25519.SignatureSize
	return ed25519.Verify(i.Key[:], append([]byte(domain), signed[:end]...), signed[end:])
}

// Sign returns the token.
func (c Claims) Sign(key ed25519.PrivateKey) Token {
	return Token(tokenPrefix + tokenText.EncodeToString(sign(key, tokenDomain, c)))
}

// OfMember reports whether a token is meant as a member token, since others are shorter.
func (t Token) OfMember() bool {
	return len(t) > len(tokenPrefix)+64 && strings.HasPrefix(string(t), tokenPrefix)
}

var errDamagedToken = errors.New("the token is damaged or incomplete")

// Claims returns what a member token says, if its issuer has signed it.
func (t Token) Claims() (c Claims, err error) {
	if !t.OfMember() || len(t) > maxMemberToken {
		return c, errDamagedToken
	}
	signed, err := tokenText.DecodeString(string(t[len(tokenPrefix):]))
	if err != nil || !unpack(signed, &c) || !c.Issuer.hasSigned(tokenDomain, signed) {
		return Claims{}, errDamagedToken
	}
	return c, c.Terms.check()
}

// String returns the claims as a text that is no secret.
func (c Claims) String() string { return tokenText.EncodeToString(codec.Marshal(c)) }

// ParseClaims reverses [Claims.String].
func ParseClaims(text string) (c Claims, ok bool) {
	data, err := tokenText.DecodeString(text)
	ok = err == nil && codec.UnmarshalCanonical(data, &c) == nil
	return c, ok
}

// TokenList has the tokens of a member that were valid at a time. The zero value is for a member without any.
type TokenList struct {
	Issuer Issuer  `cbor:"0,keyasint"`
	Time   int64   `cbor:"1,keyasint"`
	Tokens []Terms `cbor:"2,keyasint,omitempty"`

	signed []byte
}

// Bytes returns the list with its signature.
func (l TokenList) Bytes() []byte { return l.signed }

// Revokes reports whether the issuer has taken a token back.
func (l TokenList) Revokes(t Terms) bool { return t.Issued <= l.Time && !slices.Contains(l.Tokens, t) }

// After returns a time for the next list or token. It is later than this list even if the clock was set back.
func (l TokenList) After(now time.Time) int64 { return max(now.UnixMicro(), l.Time+1) }

// SignList returns a new list.
func (i Issuer) SignList(key ed25519.PrivateKey, at int64, tokens []Terms) TokenList {
	l := TokenList{Issuer: i, Time: at, Tokens: tokens}
	l.signed = sign(key, listDomain, l)
	return l
}

// newer also orders two lists of the same time, so that all nodes keep the same one.
func (l TokenList) newer(than TokenList) bool {
	return l.Time > than.Time || l.Time == than.Time && bytes.Compare(l.signed, than.signed) > 0
}

// Join returns the later of a member's two lists, or a new one if that has a token which the earlier one revokes. This happens
// when a home from a backup has signed one of them.
func (l TokenList) Join(other TokenList, key ed25519.PrivateKey) TokenList {
	if other.newer(l) {
		l, other = other, l
	}
	if !slices.ContainsFunc(l.Tokens, other.Revokes) {
		return l
	}
	return l.Issuer.SignList(key, l.Time+1, slices.DeleteFunc(slices.Clone(l.Tokens), other.Revokes)) // a still later list prevails
}

// TokenLists has the newest list of each member.
type TokenLists map[Issuer]TokenList

// ErrTokenList says that somebody has sent what no member has signed.
var ErrTokenList = errors.New("the list of tokens is damaged or forged")

// Add keeps a list if it is newer and its issuer is wanted, and reports whether it was.
func (ls TokenLists) Add(signed []byte, wanted func(Issuer) bool) (bool, error) {
	l := TokenList{signed: signed}
	switch {
	case len(signed) > MaxTokenList || !unpack(signed, &l) || len(l.Tokens) > MaxGrants:
		return false, ErrTokenList
	case !wanted(l.Issuer) || !l.newer(ls[l.Issuer]):
		return false, nil
	case !l.Issuer.hasSigned(listDomain, signed):
		return false, ErrTokenList
	}
	ls[l.Issuer] = l
	return true, nil
}

// Merge keeps the lists of others that are newer.
func (ls TokenLists) Merge(others TokenLists) {
	for issuer, l := range others {
		if l.newer(ls[issuer]) {
			ls[issuer] = l
		}
	}
}

// Signed returns all lists, in the same order everywhere.
func (ls TokenLists) Signed() [][]byte {
	all := make([][]byte, 0, len(ls))
	for _, l := range ls {
		all = append(all, l.signed)
	}
	slices.SortFunc(all, bytes.Compare)
	return all
}
