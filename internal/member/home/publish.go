package home

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/base/text"
)

// Published is the API of a node that other machines can use.
type Published struct {
	URL     string
	Renewed bool // it has a new certificate
	Foreign bool // it has a certificate that abad has not made. That one stays
	Restart bool // config.toml has changed, and a node reads it when it starts
	Revoked bool // it had the token of the clients, and does not accept it again
}

// ErrNoHost says that nobody knows where clients reach a follower.
var ErrNoHost = errors.New("a follower has no address")

// Publish lets other machines use the API of a home, as [Create] does with TLS. The home gets what it lacks: a
// certificate for the host, and the token of operator. Then operator, an [OperatorDir], gets the API's URL and the
// certificate. It is made if it does not exist. The default host is that of the node's present address. After an error
// nothing has changed.
func Publish(dir, operator, host string) (p Published, err error) {
	if err := finishTransaction(dir); err != nil {
		return p, err
	}
	settings, conf, err := promiseCertificate(dir)
	if err != nil {
		return p, err
	}
	m, err := membersOf(dir)
	if err != nil {
		return p, err
	}
	switch {
	case host != "":
		host, err = bareHost(host)
	case m.self < 0:
		err = ErrNoHost
	default:
		host, _, err = net.SplitHostPort(m.cards[m.self].Addr)
	}
	if err != nil {
		return p, err
	}
	_, port, err := net.SplitHostPort(conf.API)
	if err != nil {
		return p, err
	}
	if !exists(operator) {
		if err := os.MkdirAll(operator, 0o700); err != nil {
			return p, err
		}
		defer os.Remove(operator) // if it is still empty
	}
	end, err := begin(append([]string{operator, dir}, tokenDirs(conf.Access.Tokens)...)...) // somebody may run this for all nodes at once
	if err != nil {
		return p, err
	}
	defer end()
	o, known, err := m.operator(operator)
	if err != nil {
		return p, err
	}
	p.URL = "https://" + net.JoinHostPort(host, port)
	api := newSpot(host, "", port, true, false).api
	if slices.Contains(o.URLs, "https://"+conf.API) && conf.API != net.JoinHostPort(host, port) {
		api, conf.API = net.JoinHostPort(host, port), "" // it listens where the node was
	}
	before := o.URLs
	o.URLs = m.urls(before, known, host, port)
	if settings, err = publicConfig(dir, settings, conf, api); err != nil {
		return p, err
	}
	trusted, err := access.ReadPEM(o.CA)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return p, err
	}
	var t transaction
	t.dirs = []string{filepath.Clean(operator)} // first: without its token, the next try after a crash would make another one
	if p.Revoked, err = t.admit(conf.Access.Tokens, access.Token(o.Token), certified(conf.Access.Certificate, trusted)); err != nil {
		return p, err
	}
	if trusted, err = p.certify(&t, dir, conf.Access, host, port, trusted); err != nil {
		return p, err
	}
	path := filepath.Join(dir, ConfigFile)
	if old, err := read(path, maxTOML, false); err != nil || !bytes.Equal(text.Clean(old), settings) {
		p.Restart = true
		t.put(path, settings, modeOf(ConfigFile))
	}
	gone := slices.DeleteFunc(slices.Clone(before), func(url string) bool { return slices.Contains(o.URLs, url) })
	if err := m.tell(&t, operator, o, distrust(trusted, gone)); err != nil {
		return p, err
	}
	if err := t.commit(); err != nil || m.roster == nil {
		return p, err
	}
	return p, discard(filepath.Join(operator, membersFile))
}

// promiseCertificate returns the text and the settings of config.toml. If that is refused because it opens the API
// without a certificate, they name one.
func promiseCertificate(dir string) (settings []byte, conf Config, err error) {
	conf, err = ReadConfig(dir)
	if err != nil && !errors.Is(err, errPlain) {
		return nil, conf, err
	}
	path := filepath.Join(dir, ConfigFile)
	settings, failed := read(path, maxTOML, false)
	if settings = text.Clean(settings); err == nil || failed != nil {
		return settings, conf, failed
	}
	settings = withCertificate(settings)
	conf, err = ParseConfig(path, settings)
	conf.Access = conf.Access.In(dir)
	return settings, conf, err
}

func withCertificate(settings []byte) []byte {
	return setLine(setLine(settings, "access", "certificate", certificateFile), "access", "key", certificateKeyFile)
}

// members are those of a cluster, as a home knows them.
type members struct {
	cards  []Card
	self   bft.ID  // -1 for a follower, which knows no cards
	roster *Roster // nil while they have no key yet, or the node joins them
}

// membersOf does not read config.toml, which may be about to change.
func membersOf(dir string) (m members, err error) {
	if err := checkFormats(dir); err != nil {
		return m, err
	}
	if exists(filepath.Join(dir, ClusterFile)) {
		h := &Home{Dir: dir}
		if err = h.loadRoster(); err == nil {
			err = h.loadNodeKey()
		}
		return members{h.Roster.Cards(), h.Self, &h.Roster}, err
	}
	key, err := readNodeKey(filepath.Join(dir, NodeKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return members{self: -1}, nil
	}
	if err != nil {
		return m, err
	}
	list, founders := new(Change), filepath.Join(dir, FoundersFile)
	data, err := read(founders, maxTOML, false)
	if err == nil {
		list.Members, _, err = parseFounders(founders, data)
	} else if errors.Is(err, fs.ErrNotExist) {
		list, err = ReadChange(dir)
	}
	if list == nil && err == nil {
		_, err = Load(dir) // it says what is missing
	}
	if err != nil {
		return m, err
	}
	if m = (members{cards: list.Members, self: place(list.Members, key)}); m.self < 0 {
		return m, errNotListed
	}
	return m, nil
}

// operator reads an [OperatorDir], or begins a new one. known are the members whose URLs it has, in their order.
func (m members) operator(dir string) (o Operator, known []Card, err error) {
	o, ok := ReadOperator(dir)
	if !ok {
		entries, err := os.ReadDir(dir)
		foreign := func(e fs.DirEntry) bool { return !stray(e) }
		if err == nil && slices.ContainsFunc(entries, foreign) {
			return o, nil, fmt.Errorf("%s contains other files, but no %s for clients", dir, EnvFile)
		}
		return Operator{Token: string(access.NewToken()), CA: filepath.Join(dir, caFile)}, nil, nil
	}
	roster := filepath.Join(dir, ClusterFile)
	if data, err := read(roster, maxRoster, false); err == nil {
		r, err := ParseRoster(roster, data)
		if err != nil {
			return o, nil, err
		}
		if m.roster != nil && r.Cluster != m.roster.Cluster {
			return o, nil, fmt.Errorf("%s is for clients of another cluster", dir)
		}
		if m.roster != nil && r.Ended.Era() > m.roster.Ended.Era() {
			return o, nil, fmt.Errorf("%s has a newer membership than this home: start the node, and try again when it has caught up", dir)
		}
		known = r.Cards()
	}
	list := filepath.Join(dir, membersFile)
	if data, err := read(list, maxTOML, false); err == nil {
		if known, err = parseCards(list, data); err != nil {
			return o, nil, err
		}
	}
	return o, known, nil
}

// urls returns the URLs of all members. Those who are not among the known ones most likely use the port of this
// node too.
func (m members) urls(old []string, known []Card, host, port string) (urls []string) {
	if m.self < 0 && len(old) > 0 {
		return old // a follower takes no values
	}
	if m.self < 0 {
		return []string{"https://" + net.JoinHostPort(host, port)}
	}
	for i, card := range m.cards {
		at := slices.IndexFunc(known, func(k Card) bool { return k.Key.Equal(card.Key) || k.Addr == card.Addr })
		its, _, _ := net.SplitHostPort(card.Addr)
		switch {
		case bft.ID(i) == m.self:
			urls = append(urls, "https://"+net.JoinHostPort(host, port))
		case at >= 0 && at < len(old):
			urls = append(urls, old[at])
		case card.API != "":
			urls = append(urls, card.URL())
		default:
			urls = append(urls, "https://"+net.JoinHostPort(its, port))
		}
	}
	return urls
}

// tell writes into an [OperatorDir] what clients have to know.
func (m members) tell(t *transaction, dir string, o Operator, trusted []byte) error {
	env, err := text.Read(filepath.Join(dir, EnvFile), maxTOML)
	if errors.Is(err, fs.ErrNotExist) {
		var path string
		path, err = filepath.Abs(dir)
		env = o.env(path)
		t.put(filepath.Join(dir, ".gitignore"), []byte("*\n"), 0o644)
	}
	if err != nil {
		return err
	}
	if m.roster == nil && m.self >= 0 {
		t.put(filepath.Join(dir, membersFile), cardLines(m.cards), 0o644)
	}
	if m.roster != nil {
		r := *m.roster
		r.Nodes = slices.Clone(r.Nodes)
		for i := range r.Nodes {
			r.Nodes[i].API = ""
			if u, err := url.Parse(o.URLs[i]); err == nil && !local(u.Hostname()) {
				r.Nodes[i].API = u.Host
			}
		}
		t.put(filepath.Join(dir, ClusterFile), r.Encode(), 0o644)
	}
	t.put(filepath.Join(dir, caFile), trusted, 0o644)
	env, err = o.renew(env)
	t.put(filepath.Join(dir, EnvFile), env, 0o600)
	return err
}

// admit adds the token of an [OperatorDir] to a file, unless that has it, or it was revoked there. again says that
// the directory knows the node, which therefore had the token, even if an earlier release has recorded nothing.
func (t *transaction) admit(path string, token access.Token, again bool) (revoked bool, err error) {
	grants, err := ReadTokens(path)
	lost := errors.Is(err, fs.ErrNotExist)
	if err != nil && !lost {
		return false, err
	}
	h, err := readHistory(path)
	if _, ok := grants.Find(token); ok || err != nil {
		return false, err
	}
	if h.bars(token.Hash(), lost) || again && !lost {
		return true, nil
	}
	if len(grants) == access.MaxGrants {
		return false, fmt.Errorf("%s has %d tokens already, which is the limit", path, access.MaxGrants)
	}
	g := operatorGrant(token)
	for i := 2; slices.ContainsFunc(grants, func(other access.Grant) bool { return other.Name == g.Name }); i++ {
		g.Name = fmt.Sprintf("%s-%d", operatorToken, i) // somebody may still use the token of a lost directory
	}
	h.tokens[g.Hash] = past{bundled: h.tokens[g.Hash].bundled}
	t.put(path, encodeTokens(append(grants, g)), 0o600)
	t.put(path+historySuffix, h.encode(), 0o600)
	return false, nil
}

// certified reports whether the certificate in a file is by abad, and among the trusted ones or signed by one.
func certified(path string, trusted []byte) bool {
	data, _ := read(path, maxRoster, false) // certify reports errors
	block, _ := pem.Decode(data)
	if block == nil {
		return false
	}
	own, err := x509.ParseCertificate(block.Bytes)
	if err != nil || !madeHere(own) {
		return false
	}
	for block, rest := pem.Decode(trusted); block != nil; block, rest = pem.Decode(rest) {
		if c, err := x509.ParseCertificate(block.Bytes); err == nil && (c.Equal(own) || own.CheckSignatureFrom(c) == nil) {
			return true
		}
	}
	return false
}

// renewBefore is how long a certificate must be valid, or it gets a successor. The alert comes two weeks before
// the end.
const renewBefore = 30 * 24 * time.Hour

// certify gives a home a new certificate for the host, unless clients that trust these certificates accept the
// present one. It returns what they have to trust then.
func (p *Published) certify(t *transaction, dir string, a Access, host, port string, trusted []byte) ([]byte, error) {
	chain, key := filepath.Join(dir, certificateFile), filepath.Join(dir, certificateKeyFile)
	var old *x509.Certificate
	data, err := text.ReadBytes(cmp.Or(a.Certificate, chain), maxRoster)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if block := firstCertificate(text.Clean(data)); block != nil {
		old, _ = x509.ParseCertificate(block.Bytes) // a damaged one is as good as none
	}
	if a.Certificate != "" && a.Certificate != chain || old != nil && !madeHere(old) {
		p.Foreign = true
		return trusted, nil
	}
	if old != nil {
		after := trust(trusted, old, nil)
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(after)
		_, err := old.Verify(x509.VerifyOptions{Roots: roots, DNSName: host, CurrentTime: time.Now().Add(renewBefore)})
		if _, wrong := access.LoadCertificate(chain, key); err == nil && wrong == nil {
			return after, nil
		}
	}
	certificate, secret, err := newCertificate(host, port)
	if err != nil {
		return nil, err
	}
	p.Renewed = true
	t.put(key, secret, 0o600)
	t.put(chain, certificate, 0o644)
	block, _ := pem.Decode(certificate)
	made, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return nil, err
	}
	return trust(trusted, made, old), nil
}

// firstCertificate returns nil if a text has none. It is lenient, because what it misses may be replaced.
func firstCertificate(data []byte) *pem.Block {
	blocks, _ := text.PEM(data)
	if i := slices.IndexFunc(blocks, func(b *pem.Block) bool { return b.Type == "CERTIFICATE" }); i >= 0 {
		return blocks[i]
	}
	block, _ := pem.Decode(data)
	return block
}

// madeHere reports whether a certificate is by abad, and not one that the operator has brought.
func madeHere(c *x509.Certificate) bool {
	return slices.Contains(c.Subject.Organization, certificateOwner) || strings.HasPrefix(c.Issuer.CommonName, "abad cluster ") // of the first releases
}

// trust returns the certificates that clients trust, with that of a node in the place of its predecessor.
func trust(trusted []byte, node, before *x509.Certificate) (after []byte) {
	there := !slices.Contains(node.Subject.Organization, certificateOwner) // an authority of the first releases has signed it
	for block, rest := pem.Decode(trusted); block != nil; block, rest = pem.Decode(rest) {
		c, err := x509.ParseCertificate(block.Bytes)
		if err == nil && (c.Equal(node) || c.Equal(before) || madeHere(c) && !c.IsCA && c.Subject.CommonName == node.Subject.CommonName) {
			if there {
				continue
			}
			there, block.Bytes = true, node.Raw
		}
		after = append(after, encodeCertificate(block.Bytes)...)
	}
	if !there {
		after = append(after, encodeCertificate(node.Raw)...)
	}
	return after
}

// distrust leaves out the certificates of nodes that clients no longer use. Their machines may be in wrong hands.
func distrust(trusted []byte, urls []string) (after []byte) {
	for block, rest := pem.Decode(trusted); block != nil; block, rest = pem.Decode(rest) {
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil || !madeHere(c) || c.IsCA || !slices.ContainsFunc(urls, func(url string) bool {
			return commonName(strings.TrimPrefix(url, "https://")) == c.Subject.CommonName
		}) {
			after = append(after, encodeCertificate(block.Bytes)...)
		}
	}
	return after
}

// publicConfig returns config.toml for an API with TLS.
func publicConfig(dir string, before []byte, conf Config, api string) ([]byte, error) {
	path := filepath.Join(dir, ConfigFile)
	text := before
	if host, _, err := net.SplitHostPort(conf.API); conf.API == "" || err == nil && local(host) && conf.API != api {
		text = setLine(text, "", "api", api)
	}
	if conf.Access.Certificate == "" {
		text = withCertificate(text)
	}
	if bytes.Equal(text, before) {
		return text, nil
	}
	after, err := ParseConfig(path, text)
	if err != nil || after.Access.Certificate == "" || after.API != "" && after.API != api && after.API != conf.API {
		return nil, fmt.Errorf("%s cannot be edited automatically: set api = %q there, and in [access] certificate = %q and key = %q", path, api, certificateFile, certificateKeyFile)
	}
	return text, nil
}

// setLine sets a key in the text of a TOML file, in a table or, without one, before all tables. If the key is
// commented out, its line is used.
func setLine(text []byte, table, key, value string) []byte {
	set := fmt.Appendf(nil, "%s = %q\n", key, value)
	lines := bytes.SplitAfter(append(bytes.TrimRight(text, "\n"), '\n'), []byte("\n"))
	in, start, at := "", -1, -1
	if table == "" {
		start = 0
	}
	for i, line := range lines {
		word, _, _ := strings.Cut(strings.TrimSpace(string(line)), "=")
		if name, header := strings.CutPrefix(word, "["); header {
			name, _, _ = strings.Cut(name, "]")
			if in = strings.TrimSpace(name); in == table {
				start = i + 1
			}
		}
		if in == table && strings.Trim(word, "# \t") == key && strings.Contains(string(line), "=") {
			if at = i; word[0] != '#' {
				break
			}
		}
	}
	switch {
	case at >= 0:
		lines[at] = set
	case start >= 0:
		lines = slices.Insert(lines, start, set)
	default:
		lines = append(lines, fmt.Appendf(nil, "\n[%s]\n", table), set)
	}
	return bytes.Join(lines, nil)
}
