// Package access controls who may use the API of a node. It has named tokens with
// roles, and the certificate of the API.
//
// A [Token] is 32 random bytes in text form. A node stores only a [Grant] for each: the
// SHA-256 of the token, the name of its holder, and the role. A token has 256 bits of
// randomness, so nobody can guess it, and the hash needs no salt and no slow function.
//
// A member token works at all nodes. It is signed by a member's key, and [Members] checks it.
//
// Roles include each other: [Operate] includes [App], which includes [Submit], which
// includes [Read].
//
// [File] reads a file again after a change. So a new token or a renewed certificate
// takes effect without a restart.
package access

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"strings"
)

// Role says what a token may be used for. Each role includes the lower ones.
type Role int

// The roles. The zero value allows nothing.
const (
	Nobody  Role = iota
	Read         // read the log, blocks, decisions, status and metrics
	Submit       // submit values
	App          // attest topics that begin with the token's name and a slash
	Operate      // vote and propose for the node, make backups, change the log level, use the profiler
)

var names = [...]string{Nobody: "nobody", Read: "read", Submit: "submit", App: "app", Operate: "operate"}

// Roles returns the names of the roles that a token can have.
func Roles() []string { return names[Read:] }

func (r Role) String() string {
	if r < Nobody || r > Operate {
		return fmt.Sprintf("Role(%d)", int(r))
	}
	return names[r]
}

// ParseRole returns the role with this name. A token cannot have the role Nobody.
func ParseRole(text string) (Role, error) {
	for r := Read; r <= Operate; r++ {
		if names[r] == text {
			return r, nil
		}
	}
	return Nobody, fmt.Errorf("%.60q is not one of %s", text, strings.Join(Roles(), ", "))
}

// Token is a secret that clients send: "abad_" and 43 characters of base64url (RFC
// 4648, section 5), which are 256 random bits. Scanners of repositories and logs can
// find lost tokens by the prefix.
type Token string

const tokenPrefix = "abad_"

// MaxToken is the maximum length of a token that is accepted at all. Our tokens have 48
// bytes.
const MaxToken = 128

// NewToken returns a new random token.
func NewToken() Token {
	var secret [32]byte
	rand.Read(secret[:]) // never fails
	return Token(tokenPrefix + base64.RawURLEncoding.EncodeToString(secret[:]))
}

// HomeGrant is the name of the grant for [HomeToken]. No other token can have it.
const HomeGrant = "(home)"

// HomeToken returns the token with which those who can read a node's key operate that node.
func HomeToken(key ed25519.PrivateKey) Token {
	mac := hmac.New(sha256.New, key.Seed())
	mac.Write([]byte("abad/api/token/v1"))
	return Token(tokenPrefix + base64.RawURLEncoding.EncodeToString(mac.Sum(nil)))
}

var goodToken = regexp.MustCompile(`^` + tokenPrefix + `[A-Za-z0-9_-]{43}$`)

// ParseToken accepts only tokens from [NewToken]. A node stores a fast hash, which keeps no shorter secret.
func ParseToken(text string) (Token, error) {
	if Token(text).OfMember() {
		return "", errors.New("this is a member token, which all nodes accept already")
	}
	if !goodToken.MatchString(text) {
		return "", fmt.Errorf("invalid token: a token has %d characters and begins with %s", len(tokenPrefix)+43, tokenPrefix)
	}
	return Token(text), nil
}

var someToken = regexp.MustCompile(tokenPrefix + `[A-Za-z0-9_-]{43}`)

// HasToken reports whether a text contains what could be a token.
func HasToken(text string) bool { return someToken.MatchString(text) }

// Hash returns the hash that a node stores for a token.
func (t Token) Hash() Hash { return sha256.Sum256([]byte(t)) }

// Hash is the SHA-256 of a token's text.
type Hash [sha256.Size]byte

// String returns the hash in lower-case hexadecimal.
func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// ParseHash decodes 64 hexadecimal digits.
func ParseHash(text string) (h Hash, err error) {
	sum, err := hex.DecodeString(text)
	if err != nil || len(sum) != len(h) {
		return h, fmt.Errorf("%.80q is not 64 hexadecimal digits, the SHA-256 of a token", text)
	}
	return Hash(sum), nil
}

// Grant gives the holder of a token a role.
type Grant struct {
	Name string
	Role Role
	Hash Hash
	// For a member token, in place of Hash: what its issuer is called, whether that is this node, and what it says.
	Member string
	Own    bool
	Claims Claims
}

// Grants are the grants of a node.
type Grants []Grant

// MaxGrants is the maximum number of tokens for a node, because each request is
// compared with all of them.
const MaxGrants = 256

// Find returns the grant for a token. It compares every byte of every grant, so that
// the time does not reveal how close a guess was.
func (g Grants) Find(t Token) (Grant, bool) {
	hash := t.Hash()
	found := -1
	for i := range g {
		found = subtle.ConstantTimeSelect(subtle.ConstantTimeCompare(hash[:], g[i].Hash[:]), i, found)
	}
	if found < 0 || len(t) > MaxToken {
		return Grant{}, false
	}
	return g[found], true
}

// maxName is the maximum length of a name. Names appear in logs.
const maxName = 64

var goodName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._@-]*$`)

// CheckName returns an error if name is not a valid name for a token.
func CheckName(name string) error {
	if len(name) > maxName || !goodName.MatchString(name) {
		return fmt.Errorf("%.100q is not a name of 1 to %d letters, digits and . _ @ -", name, maxName)
	}
	return nil
}

// Policy says who may use an API now.
type Policy struct {
	Enforced bool // false: everybody may do everything
	Grants   Grants
	Broken   bool // their file cannot be read, so some may be missing
}

// ThisMachine is the origin of all programs on this machine. Among them can be a proxy with many
// users behind it.
const ThisMachine = "this machine"

// Origin returns how an address counts as a client: this machine, an IPv4 address, or an IPv6
// network of 64 bits, because one customer has at least that (RFC 6177, section 2).
func Origin(address string) string {
	at, err := netip.ParseAddrPort(address)
	if err != nil {
		return "unknown"
	}
	ip := at.Addr().Unmap().WithZone("")
	if ip.IsLoopback() {
		return ThisMachine
	}
	if ip.Is4() {
		return ip.String()
	}
	return netip.PrefixFrom(ip, 64).Masked().String()
}

// Loopback reports whether a host, with or without a port, is a loopback address or localhost (RFC 6761, section 6.3).
func Loopback(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	} else if len(host) > 1 && host[0] == '[' && host[len(host)-1] == ']' {
		host = host[1 : len(host)-1]
	}
	addr, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && addr.Unmap().IsLoopback()
}
