package net

import (
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// alpn is the name of the wire format. Each version has another name, so nodes with
// different versions cannot complete a handshake.
const alpn = "abad/1"

// protocols returns the names that this program accepts, the best one first. The number after
// alpn says which rules of the log both ends know. So a member learns what the programs of the
// others know. A program without such numbers picks the plain name. It is refused where the log has
// newer rules than it knows.
func protocols(least bft.Rules) []string {
	var list []string
	for r := bft.NewestRules; r > 0 && r >= least; r-- {
		list = append(list, alpn+"+"+strconv.Itoa(int(r)))
	}
	if least == 0 {
		list = append(list, alpn)
	}
	return list
}

// rulesOf returns the newest rules that both ends of a connection know.
func rulesOf(protocol string) (bft.Rules, bool) {
	i := slices.Index(protocols(0), protocol)
	return bft.NewestRules - bft.Rules(max(i, 0)), i >= 0
}

// identity has this node's certificate and the keys of the roster.
type identity struct {
	self bft.ID
	name string // of the links, see [Config].Name
	cert tls.Certificate
	ids  map[string]bft.ID // by public key
	key  ed25519.PrivateKey

	protocols []string
}

func newIdentity(c Config) (*identity, error) {
	cert, err := certificate(c.Key, c.Ended.Era())
	if err != nil {
		return nil, fmt.Errorf("net config: Key: %w", err)
	}
	offered := protocols(c.Rules)
	if c.protocols != nil {
		offered = c.protocols
	}
	ids := make(map[string]bft.ID, len(c.Peers))
	for i, p := range c.Peers {
		ids[string(p.Key)] = bft.ID(i)
	}
	return &identity{self: c.Self, name: c.Name, cert: cert, ids: ids, key: c.Key, protocols: offered}, nil
}

// Certificate makes a certificate for a key, because Go's TLS has no other way to show a
// key. Only the key is used. The dates are those of RFC 5280, section 4.1.2.5, for "no
// well-defined expiration".
func Certificate(key ed25519.PrivateKey) (tls.Certificate, error) { return certificate(key, 1) }

// certificate has the node's era as its serial number, because a node whose key is refused gets
// nothing else, see [ErrGoneOn]. Release 112e69c always says 1.
func certificate(key ed25519.PrivateKey, era uint64) (tls.Certificate, error) {
	template := &x509.Certificate{
		SerialNumber: new(big.Int).SetUint64(era),
		Subject:      pkix.Name{CommonName: "abad"},
		NotBefore:    time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC),
		NotAfter:     time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("sign a TLS certificate: %w", err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, nil
}

// eraOf returns the era that a peer has shown in its [certificate], or 0 if that is no era.
func eraOf(state tls.ConnectionState) uint64 {
	if len(state.PeerCertificates) == 0 || !state.PeerCertificates[0].SerialNumber.IsUint64() {
		return 0
	}
	return state.PeerCertificates[0].SerialNumber.Uint64()
}

// accepting returns the TLS configuration for incoming connections. Higher nodes dial
// links, and a lower one can only probe.
func (i *identity) accepting() *tls.Config {
	conf := i.tls()
	conf.ClientAuth = tls.RequireAnyClientCert
	conf.VerifyConnection = func(state tls.ConnectionState) error {
		id, err := i.peer(state)
		if err == nil && id == i.self {
			err = &refusal{CauseKey, fmt.Sprintf("the key of node %d itself", id)}
		}
		return err
	}
	return conf
}

// dialing returns the TLS configuration for a connection to this peer.
func (i *identity) dialing(peer bft.ID) *tls.Config {
	conf := i.tls()
	conf.VerifyConnection = func(state tls.ConnectionState) error {
		id, err := i.peer(state)
		if err == nil && id != peer {
			err = &refusal{CauseKey, fmt.Sprintf("node %d answers at the address of node %d", id, peer)}
		}
		return err
	}
	return conf
}

func (i *identity) tls() *tls.Config {
	return &tls.Config{
		MinVersion:   tls.VersionTLS13,
		NextProtos:   i.protocols,
		Certificates: []tls.Certificate{i.cert},
		ServerName:   i.name,
		// Chains, names and dates mean nothing in self-signed certificates.
		// VerifyConnection checks the key instead, after TLS has proved that the peer
		// owns it. It would also run for resumed sessions, but there are none without
		// tickets.
		InsecureSkipVerify:     true,
		SessionTicketsDisabled: true,
	}
}

// peer returns the node whose key the other side has proved to own.
func (i *identity) peer(state tls.ConnectionState) (bft.ID, error) {
	if _, known := rulesOf(state.NegotiatedProtocol); !known {
		return 0, &refusal{CauseHandshake, fmt.Sprintf("protocol %q", state.NegotiatedProtocol)}
	}
	if len(state.PeerCertificates) == 0 {
		return 0, errors.New("no TLS certificate")
	}
	key, ok := state.PeerCertificates[0].PublicKey.(ed25519.PublicKey)
	if !ok {
		return 0, &refusal{CauseKey, fmt.Sprintf("a key of type %T", state.PeerCertificates[0].PublicKey)}
	}
	id, ok := i.ids[string(key)]
	if !ok {
		return 0, &refusal{CauseKey, fmt.Sprintf("key %x is not in the membership", []byte(key))}
	}
	return id, nil
}

// resetKey returns the key for stateless resets. It is the same after a restart. So the
// node can reset the connections of its previous process (RFC 9000, section 10.3.2),
// and its peers dial again at once instead of after an idle timeout.
func (i *identity) resetKey() (*quic.StatelessResetKey, error) {
	secret, err := hkdf.Key(sha256.New, i.key.Seed(), nil, "abad/net/reset/v1", len(quic.StatelessResetKey{}))
	if err != nil {
		return nil, fmt.Errorf("derive the reset key: %w", err)
	}
	return (*quic.StatelessResetKey)(secret), nil
}
