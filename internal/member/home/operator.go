package home

import (
	"bytes"
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/text"
)

const (
	// OperatorDir is a directory beside the homes of a cluster with TLS. It has everything
	// that a client needs to reach the nodes.
	OperatorDir = "operator"
	// EnvFile is a shell script in OperatorDir that sets ABAD_API, ABAD_CA and ABAD_TOKEN.
	EnvFile = "env"
	caFile  = "ca.crt" // the certificates of all nodes; of the first releases, that of their authority
	// membersFile has the cards of the members whose APIs EnvFile lists, while there is no roster of them.
	membersFile = "members.txt"
)

// The lines of [EnvFile] begin so.
const (
	urlsLine  = "export ABAD_API="
	caLine    = "export ABAD_CA="
	tokenLine = "export ABAD_TOKEN="
)

// export is missing in a file that was adapted for Docker or systemd.
const export = "export "

// Operator is what [OperatorDir] has for clients.
type Operator struct {
	URLs  []string // of all APIs. The roster there lacks them if the nodes serve HTTPS on one machine alone
	CA    string   // file with the certificates to trust
	Token string
}

// ReadOperator reads an [OperatorDir], or a copy of it. ok is false if dir is none.
func ReadOperator(dir string) (o Operator, ok bool) {
	env, err := text.Read(filepath.Join(dir, EnvFile), maxTOML)
	if err != nil {
		return o, false
	}
	o.CA = filepath.Join(dir, caFile)
	for _, line := range text.Lines(env) {
		line = export + strings.TrimPrefix(line, export)
		if urls, ok := strings.CutPrefix(line, urlsLine); ok {
			o.URLs = text.List(urls)
		}
		if token, ok := strings.CutPrefix(line, tokenLine); ok {
			o.Token = text.Unquote(token)
		}
	}
	return o, len(o.URLs) > 0 && o.Token != ""
}

// env returns a new [EnvFile] for an [OperatorDir] at this path.
func (o Operator) env(path string) []byte {
	return fmt.Appendf(nil, envText, text.Quote(filepath.Join(path, EnvFile)), urlsLine, strings.Join(o.URLs, ","), caLine, text.Quote(filepath.Join(path, caFile)), tokenLine, o.Token)
}

// renew replaces the URLs in an [EnvFile]. The rest may be its user's own.
func (o Operator) renew(env []byte) (changed []byte, err error) {
	ca, err := filepath.Abs(o.CA)
	if err != nil {
		return nil, err
	}
	if !bytes.Contains(env, []byte(copiedText)) { // the first releases wrote none
		env = append(append(bytes.TrimRight(env, "\n"), '\n'), copiedText...)
	}
	for line := range bytes.Lines(env) {
		trimmed := string(bytes.TrimSpace(line))
		for _, start := range []string{urlsLine, strings.TrimPrefix(urlsLine, export)} {
			if strings.HasPrefix(trimmed, start) {
				line = []byte(start + strings.Join(o.URLs, ",") + "\n")
			}
		}
		// A copy beside its original must not go on with the certificates of that one.
		if path, ok := strings.CutPrefix(trimmed, caLine); ok && path != text.Quote(ca) && exists(unquote(path)) {
			line = []byte(caLine + text.Quote(ca) + "\n")
		}
		changed = append(changed, line...)
	}
	return changed, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// envText is a new [EnvFile].
const envText = `# Read this file in a shell, and abad reaches the cluster: . %s
# The token lets its owner read the log and submit values. Keep it secret.
%s%s
%s%s
%s%s
` + copiedText

// copiedText ends an [EnvFile]. fish reads it too, so what only other shells know is in quotes.
const copiedText = `# In a copy on another machine, the certificates are beside this file:
[ -f "$ABAD_CA" ] || eval 'ABAD_CA=$(cd "$(dirname -- "${BASH_SOURCE:-${ZSH_VERSION:+$0}}")" && pwd)/ca.crt'
`

// unquote reverses [text.Quote]. Other texts stay as they are.
func unquote(word string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(word, "'"), "'"), `'\''`, "'")
}

// writeOperator writes [OperatorDir] into temp. The caller then moves it to dir.
func (c *cluster) writeOperator(temp, dir string) error {
	dir, err := filepath.Abs(filepath.Join(dir, OperatorDir))
	if err != nil {
		return err
	}
	o := Operator{Token: string(c.token)}
	for _, s := range c.spots {
		o.URLs = append(o.URLs, "https://"+cmp.Or(s.publicAPI, s.api))
	}
	temp = filepath.Join(temp, OperatorDir)
	if err := os.Mkdir(temp, 0o700); err != nil {
		return err
	}
	return writeFiles(temp, []file{
		{caFile, c.certificates, 0o644},
		{ClusterFile, c.roster.Encode(), 0o644},
		{EnvFile, o.env(dir), 0o600},
		{".gitignore", []byte("*\n"), 0o644},
	})
}

const (
	certificateFile    = "api.crt" // certificate of the node's API; optional
	certificateKeyFile = "api.key"
)

// certificateYears is how long a certificate is valid.
const certificateYears = 10

// maxCommonName is the limit of RFC 5280, appendix A.1.
const maxCommonName = 64

// certificateOwner is in the certificates that this package makes.
const certificateOwner = "abad"

// newCertificate returns a certificate for the API at host:port and its key, both in PEM. The certificate is valid
// for the host and for localhost. It is signed by its own key: clients have it in [OperatorDir], so there is no
// authority whose key could be lost or stolen.
func newCertificate(host, port string) (certificate, key []byte, err error) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	secret, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		return nil, nil, err
	}
	public, err := x509.MarshalPKIXPublicKey(private.Public())
	if err != nil {
		return nil, nil, err
	}
	id := sha256.Sum256(public)
	now := time.Now()
	t := &x509.Certificate{
		// Clients look for a certificate by its subject, so each has another one.
		Subject:      pkix.Name{Organization: []string{certificateOwner}, CommonName: commonName(net.JoinHostPort(host, port)), SerialNumber: fmt.Sprintf("%x", id[:8])},
		SerialNumber: new(big.Int).SetBytes(id[:8]), SubjectKeyId: id[:20], AuthorityKeyId: id[:20],
		NotBefore: now.AddDate(-1, 0, 0), // this machine's clock may be ahead of the clients' clocks
		NotAfter:  now.AddDate(certificateYears, 0, 0),
		KeyUsage:  x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
		DNSNames:              []string{"localhost"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback},
	}
	if ip := net.ParseIP(host); ip != nil {
		t.IPAddresses = append(t.IPAddresses, ip)
	} else {
		t.DNSNames = append(t.DNSNames, host)
	}
	der, err := x509.CreateCertificate(rand.Reader, t, t, private.Public(), private)
	return encodeCertificate(der), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}), err
}

func commonName(address string) string { return address[:min(len(address), maxCommonName)] }

func encodeCertificate(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// secure returns the files that other machines need to reach the API of node i: its
// certificate with the key, and the tokens.
func (c *cluster) secure(i int) ([]file, error) {
	if c.token == "" {
		return nil, nil
	}
	host, _, err := net.SplitHostPort(c.spots[i].address)
	if err != nil {
		return nil, err
	}
	_, port, err := net.SplitHostPort(c.spots[i].api)
	if err != nil {
		return nil, err
	}
	certificate, key, err := newCertificate(host, port)
	if err != nil {
		return nil, fmt.Errorf("create a TLS certificate for %s: %w", host, err)
	}
	c.certificates = append(c.certificates, certificate...)
	return []file{
		{certificateFile, certificate, 0o644},
		{certificateKeyFile, key, 0o600},
		{TokensFile, encodeTokens(access.Grants{operatorGrant(c.token)}), 0o600},
		{TokensFile + historySuffix, history{tokens: map[access.Hash]past{c.token.Hash(): {}}}.encode(), 0o600},
	}, nil
}

// operatorToken is the name of the token in [OperatorDir]. It says what the token is for, and that it cannot operate.
const operatorToken = "client"

// operatorGrant is for the token in [OperatorDir]. Every node that a client talks to sees the token, and a
// faulty one can use it at the others. With the role operate it could vote for all of them.
func operatorGrant(token access.Token) access.Grant {
	return access.Grant{Name: operatorToken, Role: access.Submit, Hash: token.Hash()}
}
