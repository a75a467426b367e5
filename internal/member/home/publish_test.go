package home

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/text"
	"abad/internal/testing/certtest"
)

// secured makes a cluster with TLS, and returns its homes and the directory for clients.
func secured(t *testing.T) (homes []string, operator string) {
	t.Helper()
	dir := t.TempDir()
	homes = create(t, CreateOptions{Dir: dir, Nodes: 4, Hosts: []string{"10.0.0.1", "10.0.0.2", "10.0.0.3", "d.example"}, TLS: true})
	return homes, filepath.Join(dir, OperatorDir)
}

func edit(t *testing.T, path, old, text string) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(data), old) {
		t.Fatalf("no %q in %s: %v", old, path, err)
	}
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(data), old, text)), 0o600); err != nil {
		t.Fatal(err)
	}
}

func publish(t *testing.T, dir, operator string) Published {
	t.Helper()
	p, err := Publish(dir, operator, "")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// accepted fails unless clients with the files in operator can use the API of a home at this host.
func accepted(t *testing.T, dir, operator, host string) {
	t.Helper()
	o, ok := ReadOperator(operator)
	conf, err := ReadConfig(dir)
	if !ok || err != nil {
		t.Fatal(ok, err)
	}
	c, err := access.LoadCertificate(conf.Access.Certificate, conf.Access.Key)
	if err != nil {
		t.Fatal(err)
	}
	data, err := text.Read(o.CA, maxTOML)
	roots := x509.NewCertPool()
	if err != nil || !roots.AppendCertsFromPEM(data) {
		t.Fatalf("%v\n%s", err, data)
	}
	if _, err := c.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: host}); err != nil {
		t.Errorf("%s: %v", dir, err)
	}
	grants, err := ReadTokens(conf.Access.Tokens)
	if g, ok := grants.Find(access.Token(o.Token)); !ok || g.Role != access.Submit {
		t.Errorf("%s: the token of clients is %+v, %v", dir, g, err)
	}
}

// contents returns all files below some directories.
func contents(t *testing.T, dirs ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, dir := range dirs {
		entries, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			if !e.IsDir() {
				data, err := os.ReadFile(filepath.Join(dir, e.Name()))
				if err != nil {
					t.Fatal(err)
				}
				all[filepath.Join(dir, e.Name())] = string(data)
			}
		}
	}
	return all
}

func TestPublishAMovedNode(t *testing.T) {
	homes, operator := secured(t)
	before := contents(t, homes[1], operator)
	if p := publish(t, homes[1], operator); p != (Published{URL: "https://10.0.0.2:7500"}) {
		t.Errorf("nothing to do: %+v", p)
	}
	if !maps.Equal(before, contents(t, homes[1], operator)) {
		t.Error("there was nothing to do, and files have changed")
	}

	edit(t, filepath.Join(homes[1], ClusterFile), "10.0.0.2", "10.0.0.9")
	if p := publish(t, homes[1], operator); p != (Published{URL: "https://10.0.0.9:7500", Renewed: true}) {
		t.Errorf("%+v", p)
	}
	for i, host := range []string{"10.0.0.1", "10.0.0.9", "10.0.0.3", "d.example"} {
		accepted(t, homes[i], operator, host)
	}
	o, _ := ReadOperator(operator)
	if got := strings.Join(o.URLs, ","); got != "https://10.0.0.1:7500,https://10.0.0.9:7500,https://10.0.0.3:7500,https://d.example:7500" {
		t.Error(got)
	}
	data, err := os.ReadFile(o.CA)
	if n := strings.Count(string(data), "BEGIN"); n != 4 || err != nil {
		t.Errorf("clients trust %d certificates, %v", n, err)
	}
}

// The first releases signed all certificates with a key that they did not keep.
func TestPublishForAReleasedCluster(t *testing.T) {
	homes, operator := secured(t)
	authority, key := x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "abad cluster 01234567"}, NotAfter: time.Now().AddDate(1, 0, 0),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}, newKey(t)
	var signed []byte
	for i, host := range []string{"10.0.0.1", "10.0.0.2"} {
		own := newKey(t)
		der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
			SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: host}, NotAfter: time.Now().AddDate(1, 0, 0), IPAddresses: []net.IP{net.ParseIP(host)},
		}, &authority, own.Public(), key)
		secret, wrong := x509.MarshalPKCS8PrivateKey(own)
		if err != nil || wrong != nil {
			t.Fatal(err, wrong)
		}
		put(t, filepath.Join(homes[i], certificateFile), encodeCertificate(der))
		put(t, filepath.Join(homes[i], certificateKeyFile), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}))
	}
	signed, err := x509.CreateCertificate(rand.Reader, &authority, &authority, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	put(t, filepath.Join(operator, caFile), encodeCertificate(signed))

	if p := publish(t, homes[0], operator); p.Renewed {
		t.Error("a good certificate was replaced")
	}
	edit(t, filepath.Join(homes[1], ClusterFile), "10.0.0.2", "10.0.0.9")
	if p := publish(t, homes[1], operator); !p.Renewed {
		t.Error("the certificate of another address was not replaced")
	}
	accepted(t, homes[0], operator, "10.0.0.1")
	accepted(t, homes[1], operator, "10.0.0.9")
}

func newKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func put(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestPublishMakesWhatIsLost(t *testing.T) {
	for _, name := range []string{certificateFile, certificateKeyFile, TokensFile} {
		homes, operator := secured(t)
		if err := os.Remove(filepath.Join(homes[2], name)); err != nil {
			t.Fatal(err)
		}
		if p := publish(t, homes[2], operator); p.Renewed != (name != TokensFile) || p.Restart {
			t.Errorf("without %s: %+v", name, p)
		}
		accepted(t, homes[2], operator, "10.0.0.3")
		data, err := os.ReadFile(filepath.Join(operator, caFile))
		if n := strings.Count(string(data), "BEGIN"); n != 4 || err != nil {
			t.Errorf("without %s: clients trust %d certificates, %v", name, n, err)
		}
	}
	homes, operator := secured(t)
	put(t, filepath.Join(homes[2], certificateFile), encodeCertificate([]byte("no certificate")))
	if p := publish(t, homes[2], operator); !p.Renewed {
		t.Errorf("with a damaged certificate: %+v", p)
	}
	accepted(t, homes[2], operator, "10.0.0.3")
	if err := os.RemoveAll(operator); err != nil {
		t.Fatal(err)
	}
	for i, host := range []string{"10.0.0.1", "10.0.0.2", "10.0.0.3", "d.example"} {
		publish(t, homes[i], operator)
		accepted(t, homes[i], operator, host)
	}
	if grants, err := ReadTokens(filepath.Join(homes[0], TokensFile)); len(grants) != 2 {
		t.Errorf("the token of the lost directory went: %v, %v", grants, err)
	}
	if o, _ := ReadOperator(operator); len(o.URLs) != 4 || o.URLs[3] != "https://d.example:7500" {
		t.Errorf("%v", o.URLs)
	}
}

// A crash while the directory for clients is being made leaves some of its files. The next run makes the rest.
func TestPublishGoesOnAfterACrash(t *testing.T) {
	homes, operator := secured(t)
	for _, only := range []string{".gitignore", EnvFile} {
		begun := filepath.Join(t.TempDir(), OperatorDir)
		if err := os.Mkdir(begun, 0o700); err != nil {
			t.Fatal(err)
		}
		data, err := os.ReadFile(filepath.Join(operator, only))
		if err != nil {
			t.Fatal(err)
		}
		put(t, filepath.Join(begun, only), data)
		publish(t, homes[0], begun)
		accepted(t, homes[0], begun, "10.0.0.1")
	}
}

// A certificate that ends soon gets a successor, unless its operator brought it.
func TestPublishRenews(t *testing.T) {
	homes, operator := secured(t)
	path := filepath.Join(homes[0], certificateFile)
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	block, _ := pem.Decode(data)
	old, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		t.Fatal(err)
	}
	old.NotAfter = time.Now().Add(renewBefore - time.Hour)
	key := newKey(t)
	old.PublicKey = key.Public()
	der, err := x509.CreateCertificate(rand.Reader, old, old, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	put(t, path, encodeCertificate(der))
	put(t, filepath.Join(homes[0], certificateKeyFile), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}))
	if p := publish(t, homes[0], operator); !p.Renewed {
		t.Error("it ends within a month")
	}
	accepted(t, homes[0], operator, "10.0.0.1")

	certtest.Files(t, homes[0], "api", time.Now().Add(time.Hour))
	before := contents(t, homes[0])
	if p := publish(t, homes[0], operator); !p.Foreign || p.Renewed || !maps.Equal(before, contents(t, homes[0])) {
		t.Errorf("the operator's own certificate: %+v", p)
	}
}

// A home without TLS gets it, however its config.toml looks.
func TestPublishSettings(t *testing.T) {
	for name, change := range map[string]func(string) string{
		"as it was made": func(text string) string { return text },
		"empty":          func(string) string { return "" },
		"no line end":    func(string) string { return `api = "127.0.0.1:7500"` },
		"other tables":   func(string) string { return "[log]\nlevel = \"warn\"\n[access] # who\norigins = []\n[store]\n" },
		"twice":          func(string) string { return "# api = \"a\"\napi = \"127.0.0.1:7500\"\n# api = \"b\"\n" },
	} {
		homes := create(t, CreateOptions{Nodes: 1, Hosts: []string{"10.0.0.1"}})
		path := filepath.Join(homes[0], ConfigFile)
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		put(t, path, []byte(change(string(text))))
		operator := filepath.Join(t.TempDir(), "new", OperatorDir)
		if p := publish(t, homes[0], operator); p != (Published{URL: "https://10.0.0.1:7500", Renewed: true, Restart: true}) {
			t.Errorf("%s: %+v", name, p)
		}
		accepted(t, homes[0], operator, "10.0.0.1")
		h, err := Load(homes[0])
		if err != nil || h.Config.API != ":7500" {
			t.Errorf("%s: API at %q, %v", name, h.Config.API, err)
		}
		if name == "other tables" && h.Config.Log.Level.String() != "WARN" {
			t.Errorf("%s: other settings are gone", name)
		}
	}
}

// Who opens the API before it has a certificate gets one, although the node would not start.
func TestPublishAnOpenAPI(t *testing.T) {
	homes := create(t, CreateOptions{Nodes: 1, Hosts: []string{"10.0.0.1"}})
	edit(t, filepath.Join(homes[0], ConfigFile), "127.0.0.1:7500\"\n", "10.0.0.1:7500\"\n")
	if _, err := Load(homes[0]); !errors.Is(err, errPlain) {
		t.Fatal(err)
	}
	operator := filepath.Join(t.TempDir(), OperatorDir)
	if p := publish(t, homes[0], operator); p != (Published{URL: "https://10.0.0.1:7500", Renewed: true, Restart: true}) {
		t.Errorf("%+v", p)
	}
	accepted(t, homes[0], operator, "10.0.0.1")
	if h, err := Load(homes[0]); err != nil || h.Config.API != "10.0.0.1:7500" {
		t.Errorf("%+v, %v", h, err)
	}
}

// An API that listens at the node's address alone moves with the node.
func TestPublishMovesTheAPI(t *testing.T) {
	homes, operator := secured(t)
	edit(t, filepath.Join(homes[1], ConfigFile), "api = \":7500\"", "api = \"10.0.0.2:7500\"")
	if p := publish(t, homes[1], operator); p.Restart {
		t.Errorf("nothing has moved: %+v", p)
	}
	edit(t, filepath.Join(homes[1], ClusterFile), "10.0.0.2", "10.0.0.9")
	if p := publish(t, homes[1], operator); !p.Restart {
		t.Errorf("%+v", p)
	}
	if conf, err := ReadConfig(homes[1]); err != nil || conf.API != "10.0.0.9:7500" {
		t.Errorf("%q, %v", conf.API, err)
	}
}

// All nodes of a machine, or all tokens of a node, can be done at once.
func TestAtOnce(t *testing.T) {
	homes, operator := secured(t)
	for _, dir := range homes {
		if err := os.Remove(filepath.Join(dir, certificateFile)); err != nil {
			t.Fatal(err)
		}
	}
	hosts := []string{"10.0.0.1", "10.0.0.2", "10.0.0.3", "d.example"}
	var all sync.WaitGroup
	for i := range 20 {
		all.Go(func() {
			if _, err := AddToken(filepath.Join(homes[0], TokensFile), fmt.Sprint("t", i), access.Read); err != nil {
				t.Error(err)
			}
		})
	}
	for _, dir := range homes {
		all.Go(func() {
			if _, err := Publish(dir, operator, ""); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	for i, dir := range homes {
		accepted(t, dir, operator, hosts[i])
	}
	if grants, err := ReadTokens(filepath.Join(homes[0], TokensFile)); len(grants) != 21 || err != nil {
		t.Errorf("%d tokens, %v", len(grants), err)
	}
}

// A new directory for clients can be finished after a crash at any moment, or when the disk has room again, and
// the node accepts no token that nobody has.
func TestPublishAgainAfterACrash(t *testing.T) {
	homes, _ := secured(t)
	operator := filepath.Join(t.TempDir(), "new")
	if err := os.MkdirAll(operator, 0o700); err != nil {
		t.Fatal(err)
	}
	put(t, filepath.Join(operator, ".new-123"), nil)
	publish(t, homes[0], operator)
	for _, name := range []string{".gitignore", caFile, ClusterFile} {
		if err := os.Remove(filepath.Join(operator, name)); err != nil {
			t.Fatal(err)
		}
		publish(t, homes[0], operator)
		accepted(t, homes[0], operator, "10.0.0.1")
	}
	if grants, err := ReadTokens(filepath.Join(homes[0], TokensFile)); len(grants) != 2 || err != nil {
		t.Errorf("%v, %v", grants, err)
	}
}

// A copy of the directory for clients has its own certificates, even if the original is still there.
func TestPublishIntoACopy(t *testing.T) {
	homes, operator := secured(t)
	cp := filepath.Join(t.TempDir(), "it's a copy")
	if err := os.CopyFS(cp, os.DirFS(operator)); err != nil {
		t.Fatal(err)
	}
	edit(t, filepath.Join(homes[1], ClusterFile), "10.0.0.2", "10.0.0.9")
	publish(t, homes[1], cp)
	env, err := os.ReadFile(filepath.Join(cp, EnvFile))
	if want := caLine + text.Quote(filepath.Join(cp, caFile)) + "\n"; err != nil || !strings.Contains(string(env), want) {
		t.Errorf("%v\n%s\nwant %s", err, env, want)
	}
	if err := os.RemoveAll(operator); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(cp, operator); err != nil { // and back: the path of a machine that has none such stays
		t.Fatal(err)
	}
	publish(t, homes[1], operator)
	if after, err := os.ReadFile(filepath.Join(operator, EnvFile)); err != nil || string(after) != string(env) {
		t.Errorf("%v\n%s", err, after)
	}
}

// Clients no longer trust a node that has left: somebody may have stolen its machine.
func TestPublishForgetsWhoLeft(t *testing.T) {
	homes, operator := secured(t)
	dir := filepath.Join(t.TempDir(), "erin")
	card, err := NewCard(dir, Card{Addr: "e.example:7400"}, 7500, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	h, err := Load(homes[0])
	if err != nil {
		t.Fatal(err)
	}
	h.Roster.Nodes[1].Key, h.Roster.Nodes[1].Addr, h.Roster.Nodes[1].API = card.Key, card.Addr, ""
	put(t, filepath.Join(homes[0], ClusterFile), h.Roster.Encode())
	publish(t, homes[0], operator)
	o, _ := ReadOperator(operator)
	data, err := os.ReadFile(o.CA)
	if n := strings.Count(string(data), "BEGIN"); n != 3 || err != nil {
		t.Errorf("clients trust %d certificates, %v", n, err)
	}
	for i, host := range map[int]string{0: "10.0.0.1", 2: "10.0.0.3", 3: "d.example"} {
		accepted(t, homes[i], operator, host)
	}
	if o.URLs[1] != "https://e.example:7500" {
		t.Error(o.URLs)
	}
}

// A machine's clock may be ahead when it makes a certificate.
func TestCertificatesAreGoodAtOnce(t *testing.T) {
	data, _, err := newCertificate("a.example", "7500")
	if err != nil {
		t.Fatal(err)
	}
	block, _ := pem.Decode(data)
	c, err := x509.ParseCertificate(block.Bytes)
	if err != nil || c.NotBefore.After(time.Now().AddDate(0, -6, 0)) {
		t.Errorf("good from %v, %v", c.NotBefore, err)
	}
}

func TestPublishRefuses(t *testing.T) {
	homes, operator := secured(t)
	other := create(t, CreateOptions{Nodes: 1})
	full := t.TempDir()
	put(t, filepath.Join(full, "notes"), nil)
	card := filepath.Join(t.TempDir(), "erin")
	if _, err := NewCard(card, Card{Addr: "e.example:7400"}, 7500, rand.Reader); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ dir, operator, want string }{
		{other[0], operator, "is for clients of another cluster"},
		{homes[0], full, "contains other files, but no env for clients"},
		{card, operator, "has no cluster yet"},
		{full, operator, "is not the home of a node"},
	} {
		if _, err := Publish(c.dir, c.operator, ""); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v\nwant %s", err, c.want)
		}
	}
	accepted(t, homes[0], operator, "10.0.0.1")
}

// Clients can know a node by another name, and a follower has no address at all.
func TestPublishAtAnotherHost(t *testing.T) {
	homes, operator := secured(t)
	if p, err := Publish(homes[0], operator, "public.example"); err != nil || p != (Published{URL: "https://public.example:7500", Renewed: true}) {
		t.Errorf("%+v, %v", p, err)
	}
	accepted(t, homes[0], operator, "public.example")
	before, _ := ReadOperator(operator)
	if before.URLs[0] != "https://public.example:7500" {
		t.Errorf("%v", before.URLs)
	}

	mirror := filepath.Join(t.TempDir(), "mirror")
	if _, err := NewFollower(mirror, 7700); err != nil {
		t.Fatal(err)
	}
	if _, err := Publish(mirror, operator, ""); !errors.Is(err, ErrNoHost) {
		t.Errorf("%v", err)
	}
	if p, err := Publish(mirror, operator, "mirror.example"); err != nil || p != (Published{URL: "https://mirror.example:7700", Renewed: true, Restart: true}) {
		t.Errorf("%+v, %v", p, err)
	}
	accepted(t, mirror, operator, "mirror.example")
	if after, _ := ReadOperator(operator); !slices.Equal(after.URLs, before.URLs) {
		t.Errorf("clients submit to a follower: %v", after.URLs)
	}
	if conf, err := ReadConfig(mirror); err != nil || conf.API != ":7700" {
		t.Errorf("%q, %v", conf.API, err)
	}
}

// Files that an editor has saved with a byte order mark are the same files.
func TestPublishAfterAnEditor(t *testing.T) {
	homes, operator := secured(t)
	const mark = "\ufeff"
	for _, name := range []string{certificateFile, certificateKeyFile} {
		data, err := os.ReadFile(filepath.Join(homes[1], name))
		if err != nil {
			t.Fatal(err)
		}
		put(t, filepath.Join(homes[1], name), append([]byte(mark), data...))
	}
	put(t, filepath.Join(homes[1], ConfigFile), []byte(mark+"api = \"127.0.0.1:7500\"\r\n"))
	if p := publish(t, homes[1], operator); p.Renewed || !p.Restart {
		t.Errorf("%+v", p)
	}
}
