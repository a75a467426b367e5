package chat

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"abad/app"
)

// Passkey is a key of WebAuthn. Its private half is in a telephone, a password manager or a
// security key, and signs only after its owner was recognized there.
type Passkey struct {
	ID     string // chosen by the device
	Key    []byte // ECDSA or RSA, in X.509's form
	Domain string // browsers use it on pages of this domain only
}

// making is what a page tells beside a new passkey. Pages of release 112e69c tell nothing.
type making struct {
	Origins       []string // of the pages on which it may be used
	Authenticator []byte   // as in [Login]
}

// credential is a passkey, and what is known of its use.
type credential struct {
	Passkey
	Origins []string `json:",omitempty"` // none: all whose host is the domain itself
	Count   uint32   `json:",omitempty"` // of its signatures, if the device counts
	Copied  *bool    `json:",omitempty"` // whether it can have a backup; nil: not known yet
}

// Passkeys are found by their owner and id. So nobody can claim somebody else's, who would then log in as
// the wrong person.
const passkeys = app.Table[credential]("passkey")

const (
	maxID      = 400 // bytes; devices take up to 128
	maxKey     = 600 // bytes; RSA with 4096 bits has 550
	maxDomain  = 253 // bytes (RFC 1035, section 2.3.4)
	maxOrigins = 64  // one for each host of the largest cluster
	minRSA     = 2048
)

var domains = regexp.MustCompile(`^[a-z0-9-]+(\.[a-z0-9-]+)*$`)

func addPasskey(tx *app.Tx, c app.Command, me string, p *Passkey, m making) error {
	if p == nil || len(p.ID) == 0 || len(p.ID) > maxID || len(p.Domain) > maxDomain || len(p.Key) > maxKey {
		return errors.New("this is no passkey")
	}
	made := credential{Passkey: *p, Origins: m.Origins}
	if c.Rules == 0 {
		passkeys.Put(tx, me+"/"+p.ID, made)
		return nil
	}
	if _, is := passkeys.In(me).Get(tx, p.ID); is {
		return errors.New("you have this passkey already")
	}
	if err := made.check(m.Authenticator); err != nil {
		return err
	}
	passkeys.In(me).Put(tx, p.ID, made)
	return nil
}

// check checks a new passkey. See W3C WebAuthn, 7.1. Its owner signs the command, and nobody asks who
// has made the device, so there is no challenge and no attestation.
func (p *credential) check(authenticator []byte) error {
	switch {
	case !p.strong():
		return fmt.Errorf("a passkey is ECDSA on P-256, or RSA with at least %d bits", minRSA)
	case !domains.MatchString(p.Domain):
		return fmt.Errorf("%.40q is no domain", p.Domain)
	case len(p.Origins) > maxOrigins:
		return fmt.Errorf("a passkey is for at most %d origins", maxOrigins)
	}
	for _, origin := range p.Origins {
		if host := secureHost(origin); !strings.HasSuffix("."+host, "."+p.Domain) {
			return fmt.Errorf("%.40q is no secure origin in the passkey's domain", origin)
		}
	}
	if authenticator == nil {
		return nil
	}
	if !p.recognized(authenticator) {
		return errors.New("the device has not recognized you for this domain")
	}
	return p.note(authenticator)
}

// strong reports whether the key is for ES256 or RS256, which the page asks for.
func (p Passkey) strong() bool {
	switch key, _ := x509.ParsePKIXPublicKey(p.Key); key := key.(type) {
	case *ecdsa.PublicKey:
		return key.Curve == elliptic.P256()
	case *rsa.PublicKey:
		return key.N.BitLen() >= minRSA && key.N.Bit(0) == 1 && key.E == 65537
	}
	return false
}

// secureHost returns the host of an origin on which browsers offer passkeys, or "".
func secureHost(origin string) string {
	u, err := url.Parse(origin)
	if err != nil || origin != u.Scheme+"://"+u.Host || len(u.Host) > maxDomain+len(":65535") {
		return ""
	}
	if u.Scheme == "https" || u.Scheme == "http" && strings.HasSuffix("."+u.Hostname(), ".localhost") {
		return u.Hostname()
	}
	return ""
}

// signed reports whether the passkey has signed a text.
func (p Passkey) signed(text, signature []byte) bool {
	hash := sha256.Sum256(text)
	key, _ := x509.ParsePKIXPublicKey(p.Key)
	switch key := key.(type) {
	case *ecdsa.PublicKey:
		return ecdsa.VerifyASN1(key, hash[:], signature)
	case *rsa.PublicKey:
		return rsa.VerifyPKCS1v15(key, crypto.SHA256, hash[:], signature) == nil
	}
	return false
}

// Login is what a passkey has signed: the answer to navigator.credentials.get.
type Login struct {
	Name, ID      string // of the owner, and of the passkey
	Client        []byte // JSON, made by the browser
	Authenticator []byte // SHA-256 of the domain, flags, a counter
	Signature     []byte
}

// What an authenticator signs. See W3C WebAuthn, 6.1.
const (
	flagsAt, countAt, leastSigned = 32, 33, 37

	present    = 1 << 0
	verified   = 1 << 2
	mayCopy    = 1 << 3
	isCopied   = 1 << 4
	hasKey     = 1 << 6
	extensions = 1 << 7
)

// challenge is what a passkey signs to log a device in. It names the device's key, so nobody
// else can use it, and counts, so that nobody can repeat it after a log-out.
func challenge(key string, device Device) string {
	return fmt.Sprintf("chat login %s %d", key, device.Logins+1)
}

var errNotSigned = errors.New("the passkey has not signed this log-in")

// login gives a device to the passkey's owner. See W3C WebAuthn, 7.2.
func login(tx *app.Tx, c app.Command, device Device, l Login) (name string, err error) {
	p, known := passkeys.In(l.Name).Get(tx, l.ID)
	if c.Rules == 0 {
		p, known = passkeys.Get(tx, l.Name+"/"+l.ID)
	}
	var client struct{ Type, Challenge string }
	json.Unmarshal(l.Client, &client) // if it fails, the type is wrong
	text := sha256.Sum256(l.Client)
	switch {
	case !known:
		return "", errors.New("nobody here has this passkey")
	case client.Type != "webauthn.get",
		client.Challenge != base64.RawURLEncoding.EncodeToString([]byte(challenge(c.From, device))),
		!p.recognized(l.Authenticator),
		!p.signed(slices.Concat(l.Authenticator, text[:]), l.Signature):
		return "", errNotSigned
	}
	if c.Rules >= 1 {
		if err := p.use(l); err != nil {
			return "", err
		}
		passkeys.In(l.Name).Put(tx, l.ID, p)
	}
	devices.Put(tx, c.From, Device{Owner: l.Name, Logins: device.Logins + 1})
	return l.Name, nil
}

// recognized reports whether the device says that its owner was there, on a page of the passkey's domain.
func (p Passkey) recognized(authenticator []byte) bool {
	return len(authenticator) >= leastSigned && [32]byte(authenticator) == sha256.Sum256([]byte(p.Domain)) &&
		authenticator[flagsAt]&(present|verified) == present|verified
}

// use checks where and how a log-in was signed.
func (p *credential) use(l Login) error {
	var client map[string]any // a struct would also take "Origin" for "origin"
	if err := json.Unmarshal(l.Client, &client); err != nil || client["type"] != "webauthn.get" {
		return errNotSigned
	}
	origin, _ := client["origin"].(string)
	host, flags := secureHost(origin), l.Authenticator[flagsAt]
	switch {
	case host == "", !slices.Contains(p.Origins, origin) && (len(p.Origins) > 0 || host != p.Domain):
		return fmt.Errorf("the log-in was signed on a page of %.80q, which is not the chat's", origin)
	case client["crossOrigin"] != nil && client["crossOrigin"] != false, client["topOrigin"] != nil:
		return errors.New("the log-in was signed in a frame of another page")
	case flags&hasKey != 0, (flags&extensions != 0) != (len(l.Authenticator) > leastSigned):
		return errNotSigned
	}
	return p.note(l.Authenticator)
}

// note takes in what a device says of itself, unless that contradicts what it has said before.
func (p *credential) note(authenticator []byte) error {
	flags, count := authenticator[flagsAt], binary.BigEndian.Uint32(authenticator[countAt:])
	copied := flags&mayCopy != 0
	switch {
	case flags&isCopied != 0 && !copied, p.Copied != nil && *p.Copied != copied:
		return errors.New("the passkey contradicts itself on whether it has a backup")
	case p.Count > 0 && count <= p.Count:
		return errors.New("the passkey has counted this signature before: somebody may have copied it")
	}
	p.Count, p.Copied = count, &copied
	return nil
}
