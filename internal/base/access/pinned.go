package access

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"math/big"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"
)

// A node's key, which cluster.toml pins, is the certificate authority of its own API and of no other. So clients need no
// further file, and no member can pose as another.

// askForPinned is the protocol name (RFC 7301) with which a client asks a node that has another certificate too. It is
// never chosen, and a proxy with a public certificate ignores it.
const askForPinned = "abad-member"

// The certificates are as good as the key. The end is that of RFC 5280, section 4.1.2.5, for no expiration.
var (
	validFrom  = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	validUntil = time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
)

func authority(member ed25519.PublicKey) *x509.Certificate {
	return &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: hex.EncodeToString(member)}, SubjectKeyId: member[:20],
		NotBefore: validFrom, NotAfter: validUntil, KeyUsage: x509.KeyUsageCertSign, IsCA: true, BasicConstraintsValid: true,
	}
}

// MemberCA returns a member's key as a trust anchor in PEM, for programs that take nothing else. Nobody checks the
// signature of an anchor (RFC 5280, section 6.1.1), so any key can make it.
func MemberCA(member ed25519.PublicKey) ([]byte, error) {
	ca := authority(member)
	der, err := x509.CreateCertificate(rand.Reader, ca, ca, member, ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), err
}

// MemberCertificate returns the certificate of a node's API, for this machine and these hosts. It is the same after a
// restart. Its key is not the node's own, because browsers do not support Ed25519 there.
func MemberCertificate(key ed25519.PrivateKey, hosts ...string) (*tls.Certificate, error) {
	secret, err := hkdf.Key(sha256.New, key.Seed(), nil, "abad/api/certificate/v1", 32)
	if err != nil {
		return nil, err
	}
	secret[0] &= 0x7f // below the order of the curve
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), secret)
	if err != nil {
		return nil, err
	}
	leaf := &x509.Certificate{
		Subject: pkix.Name{CommonName: "abad"}, NotBefore: validFrom, NotAfter: validUntil, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	hosts = append([]string{"localhost", "127.0.0.1", "::1"}, hosts...)
	slices.Sort(hosts)
	serial := sha256.New() // browsers refuse two certificates with one number
	for _, host := range slices.Compact(hosts) {
		serial.Write([]byte(host + " "))
		if ip := net.ParseIP(host); ip != nil {
			leaf.IPAddresses = append(leaf.IPAddresses, ip)
		} else if host != "" {
			leaf.DNSNames = append(leaf.DNSNames, host)
		}
	}
	leaf.SerialNumber = new(big.Int).SetBytes(serial.Sum(nil)[:16])
	der, err := x509.CreateCertificate(rand.Reader, leaf, authority(key.Public().(ed25519.PublicKey)), private.Public(), key)
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private}, err
}

// ServerTLS returns the configuration for the API: TLS 1.3 with the latest certificate from files, or with the member's.
// One of them can be nil. It offers HTTP/1.1; package server adds HTTP/2 where its limits allow.
func ServerTLS(files, member *File[*tls.Certificate]) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13,
		NextProtos: []string{"http/1.1"},
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			if files == nil || member != nil && slices.Contains(hello.SupportedProtos, askForPinned) {
				return member.Get(), nil
			}
			return files.Get(), nil
		},
	}
}

// ClientTLS returns the configuration for the API at a host. It accepts a certificate that the member has signed, or one
// for the host that roots vouch for. Without a member only the latter; without roots, those of the system count.
func ClientTLS(host string, member ed25519.PublicKey, roots *x509.CertPool) *tls.Config {
	conf := &tls.Config{MinVersion: tls.VersionTLS13, ServerName: host, RootCAs: roots}
	if len(member) != ed25519.PublicKeySize {
		return conf
	}
	conf.NextProtos, conf.InsecureSkipVerify = []string{"http/1.1", askForPinned}, true
	conf.VerifyConnection = func(state tls.ConnectionState) error {
		chain := state.PeerCertificates // never empty at a client
		if ed25519.Verify(member, chain[0].RawTBSCertificate, chain[0].Signature) {
			return nil
		}
		options := x509.VerifyOptions{DNSName: host, Roots: roots, Intermediates: x509.NewCertPool()}
		for _, c := range chain[1:] {
			options.Intermediates.AddCert(c)
		}
		if _, err := chain[0].Verify(options); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: chain, Err: err}
		}
		return nil
	}
	return conf
}

// HostPort returns the address of an https URL in the form by which a client knows the members.
func HostPort(u *url.URL) string {
	return net.JoinHostPort(strings.ToLower(u.Hostname()), cmp.Or(u.Port(), "443"))
}

// Pin returns the members of a client that uses one node.
func Pin(address string, member ed25519.PublicKey) map[string]ed25519.PublicKey {
	u, err := url.Parse(address)
	if err != nil {
		return nil // the client says what is wrong
	}
	return map[string]ed25519.PublicKey{HostPort(u): member}
}

// SignedByMember reports whether a certificate is from [MemberCertificate], with whatever key.
func SignedByMember(c *x509.Certificate) bool {
	key, _ := hex.DecodeString(c.Issuer.CommonName)
	return len(key) == ed25519.PublicKeySize && ed25519.Verify(key, c.RawTBSCertificate, c.Signature)
}
