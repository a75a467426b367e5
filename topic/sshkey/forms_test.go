package sshkey

import (
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"

	"abad/topic"
)

// pair is a key for the forms that need no program.
type pair struct {
	topic.Key
	private ed25519.PrivateKey
}

func newPair(seed string) pair {
	private := ed25519.NewKeyFromSeed([]byte(strings.Repeat(seed, 32)[:32]))
	return pair{must(topic.KeyOf(private)), private}
}

func armored(kind string, data []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: data}))
}

func (p pair) blob() string { return strings.Fields(p.String())[1] }

func (p pair) privateForms() map[string]string {
	der, url := must(x509.MarshalPKCS8PrivateKey(p.private)), base64.RawURLEncoding.EncodeToString
	openssh := must(ssh.MarshalPrivateKey(p.private, "")).Bytes
	return map[string]string{
		"openssh": armored("OPENSSH PRIVATE KEY", openssh), "pkcs8": armored("PRIVATE KEY", der), "der": string(der), "base64": base64.StdEncoding.EncodeToString(der),
		"in-a-mail":   "Here it is:\n\n" + armored("PRIVATE KEY", der) + "\nRegards\n",
		"both-halves": p.String() + "\n" + armored("OPENSSH PRIVATE KEY", openssh),
		"jwk":         fmt.Sprintf(`{"crv":"Ed25519","d":%q,"ext":true,"key_ops":["sign"],"kty":"OKP","x":%q}`, url(p.private.Seed()), url(p.Key[:])),
	}
}

func (p pair) publicForms() map[string]string {
	der := must(x509.MarshalPKIXPublicKey(p.private.Public()))
	return map[string]string{
		"comment": p.String() + " key #1, new\n", "quoted": `"` + p.String() + `"`, "blob": p.blob(),
		"allowed_signers": `"Ann Lee,ann@example.org" namespaces="git,abad-*" ` + p.String(),
		"spki":            armored("PUBLIC KEY", der), "der": string(der), "base64": base64.StdEncoding.EncodeToString(der),
		"rfc4716": "---- BEGIN SSH2 PUBLIC KEY ----\nComment: \"a long \\\ncomment\"\n" + p.blob()[:64] + "\n" + p.blob()[64:] + "\n---- END SSH2 PUBLIC KEY ----\n",
		"jwk":     fmt.Sprintf(`{"kty":"OKP","crv":"Ed25519","x":%q}`, base64.RawURLEncoding.EncodeToString(p.Key[:])),
		"keygen":  fmt.Sprintf(`{"fingerprint":%q,"key":%q}`, p.Fingerprint(), p.Key), "array": fmt.Sprintf("[%q]", p.Key),
	}
}

func TestFormsThatAreRead(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newPair("a")
	for name, content := range a.privateForms() {
		signsAs(t, a.Key, write(name, content), nil)
	}
	for _, forms := range []map[string]string{a.privateForms(), a.publicForms()} {
		for name, content := range forms {
			if keys, err := ReadPublic(write(name, content)); err != nil || !slices.Equal(keys, []topic.Key{a.Key}) {
				t.Errorf("%s: %v, %v", name, keys, err)
			}
		}
	}
}

// Whichever two files are joined, and however, neither key is lost.
func TestSeveralKeys(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("SSH_AUTH_SOCK", "")
	forms := func(p pair) []string {
		return slices.Concat(slices.Collect(maps.Values(p.privateForms())), slices.Collect(maps.Values(p.publicForms())), []string{p.String()})
	}
	a, b := newPair("a"), newPair("b")
	for _, first := range forms(a) {
		for _, second := range forms(b) {
			for _, between := range []string{"\n", " ", ""} {
				both := strings.TrimSuffix(first, "\n") + between + second
				if keys, err := ParsePublic([]byte(both)); err == nil && len(keys) != 2 {
					t.Errorf("%q has the keys %v", both, keys)
				}
			}
		}
	}
	if _, err := topic.ParseKey(a.String() + " ann\n" + b.String()); err == nil || !strings.Contains(err.Error(), "several keys") {
		t.Errorf("two lines: %v", err)
	}
	two := write("two", a.privateForms()["openssh"]+b.privateForms()["pkcs8"])
	refuses(t, two, nil, "has 2 keys")
	if keys, err := ReadPublic(two); err != nil || !slices.Equal(keys, []topic.Key{a.Key, b.Key}) {
		t.Errorf("two blocks: %v, %v", keys, err)
	}
}

func TestFormsThatAreNamed(t *testing.T) {
	a := newPair("a\x93")
	token := ssh.Marshal(struct{ Type, Key, Application string }{ssh.KeyAlgoSKED25519, string(a.Key[:]), "ssh:"})
	onToken := opensshMagic + string(ssh.Marshal(struct {
		Cipher, KDF, Options string
		Keys                 uint32
		Public, Private      []byte
	}{"none", "none", "", 1, token, nil}))
	encrypted := must(asn1.Marshal(struct {
		Algorithm pkix.AlgorithmIdentifier
		Data      []byte
	}{pkix.AlgorithmIdentifier{Algorithm: asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 5, 13}}, a.private}))
	certificate := &ssh.Certificate{Key: must(ssh.NewPublicKey(a.private.Public())), ValidPrincipals: []string{"ann"}}
	must(0, certificate.SignCert(strings.NewReader(strings.Repeat("n", 64)), must(ssh.NewSignerFromKey(a.private))))
	for content, want := range map[string]string{
		`restrict,command="a b" ` + a.String():                   "option restrict",
		`from="10.0.0.1" ` + a.String():                          "option from",
		`ann cert-authority ` + a.String():                       "option cert-authority",
		`ann valid-before="20270101" ` + a.String():              "option valid-before",
		`ann namespaces="git" ` + a.String():                     "option namespaces",
		`ann namespaces="*,!abad-entry" ` + a.String():           "option namespaces",
		`ann unheard-of ` + a.String():                           "known option",
		"|1|c2FsdA==|aGFzaA== " + a.String():                     "known_hosts",
		"[a.example]:2222 " + a.String():                         "known_hosts",
		"@revoked a.example " + a.String():                       "known_hosts",
		string(encrypted):                                        "encrypted key in DER",
		a.String()[:60]:                                          "truncated",
		"256 " + a.Fingerprint() + " ann (ED25519)":              "fingerprint",
		string(ssh.MarshalAuthorizedKey(certificate)):            "certificate",
		armored("OPENSSH PRIVATE KEY", []byte(onToken)):          "security token",
		armored("ENCRYPTED PRIVATE KEY", a.private):              "is encrypted",
		armored("PGP PUBLIC KEY BLOCK", a.Key[:]):                "GPG",
		armored("CERTIFICATE", a.Key[:]):                         "X.509",
		"PuTTY-User-Key-File-3: ssh-ed25519\nEncryption: none\n": "PuTTY",
		"age1" + strings.Repeat("q", 58):                         "age",
		hex.EncodeToString(a.private.Seed()):                     "raw bytes",
		string(a.private.Seed()):                                 "raw bytes",
		`{"name":"audit","policy":{}}`:                           "policy.writers",
	} {
		if _, err := ParsePublic([]byte(content)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: the error is %v, want %q", content, err, want)
		}
	}
}

func TestNoErrorRepeatsAKey(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newPair("the seed of a key, 32 bytes long")
	forms := a.privateForms()
	file := forms["openssh"]
	for _, key := range []string{
		file, forms["pkcs8"], forms["base64"], forms["jwk"], strings.ReplaceAll(file, "\n", " "), strings.ReplaceAll(file, "\n", `\n`), strings.Split(file, "-----")[2],
		base64.StdEncoding.EncodeToString([]byte(file)), hex.EncodeToString([]byte(forms["pkcs8"])),
		strings.ToUpper(hex.EncodeToString(a.private.Seed())), base64.StdEncoding.EncodeToString(a.private),
	} {
		_, ofLoad := Load(key, nil)
		_, ofRead := ReadPublic(key)
		_, ofSigners := ReadSigners(key)
		_, ofContent := ReadSigners(write("signers", key))
		_, ofParse := topic.ParseKey(key)
		_, ofNonce := topic.Sign(a.private, topic.Entry{Topic: "a", Value: []byte("x"), Nonce: key})
		all := errors.Join(ofLoad, ofRead, ofSigners, ofContent, ofParse, ofNonce, topic.CheckName(key)).Error()
		for piece := range slices.Chunk([]byte(key), 16) {
			if len(piece) == 16 && strings.Contains(all, string(piece)) {
				t.Errorf("%q is in: %s", piece, all)
				break
			}
		}
	}
	if _, err := Create(forms["base64"], "", nil); err == nil || strings.Contains(err.Error(), forms["base64"][20:40]) {
		t.Errorf("a key as the name of a new one: %v", err)
	}
}

func TestSigners(t *testing.T) {
	t.Chdir(t.TempDir())
	a, b := newPair("a"), newPair("b")
	rsa := "ssh-rsa " + base64.StdEncoding.EncodeToString(ssh.Marshal(struct{ Type, Rest string }{"ssh-rsa", "key"}))
	list := fmt.Sprintf("# staff\nann,ann@example.org %[1]s\n\"Ann Lee\" NameSpaces=\"abad-entr?\" %[1]s laptop\nann %[1]s\nbob namespaces=\"git\" %[2]s\ncarol %[3]s\n", a.Key, b.Key, rsa)
	for _, path := range append(copies(write("signers", list)), write("full", list+strings.Repeat(" ", maxSigners-len(list)))) {
		if names, err := ReadSigners(path); err != nil || len(names) != 1 || !slices.Equal(names[a.Key], []string{"ann", "ann@example.org", "Ann Lee"}) {
			t.Errorf("%s: %q, %v", path, names, err)
		}
	}
	for line, want := range map[string]string{
		"* cert-authority " + rsa: "line 7: the option cert-authority", `bob namespaces="git",valid-after="20270101" ` + b.String(): "valid-after",
		b.String(): "no name", "bob " + b.String() + "ann " + a.String(): "several keys", strings.Repeat(" ", maxSigners+1-len(list)): "more than",
	} {
		if _, err := ReadSigners(write("bad", list+line)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.100s: the error is %v, want %q", line, err, want)
		}
	}
}

func TestPrivateKeyBesideThePublicOne(t *testing.T) {
	begin(t)
	signsAs(t, newKey(t, "plain", ""), "plain.pub", nil)
	signsAs(t, newKey(t, "locked", "sesame"), "locked.pub", typing("sesame"))
	refuses(t, write("plain.pub", read("locked.pub")), nil, "plain is not its private key")
}

func TestUnsupportedCipher(t *testing.T) {
	begin(t)
	run(t, "ssh-keygen", "-t", "ed25519", "-a", "1", "-N", "sesame", "-Z", "aes256-gcm@openssh.com", "-f", "key")
	refuses(t, "key", func() ([]byte, error) { return nil, errors.New("it has asked") }, `"aes256-gcm@openssh.com": add it to an SSH agent`)
}

func FuzzKeys(f *testing.F) {
	for _, forms := range []map[string]string{newPair("a").privateForms(), newPair("a").publicForms()} {
		for _, content := range forms {
			f.Add([]byte(content))
		}
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if keys, err := ParsePublic(data); (err == nil) == (len(keys) == 0) {
			t.Errorf("%v, %v", keys, err)
		}
		if names, err := parseSigners(data); err != nil && names != nil {
			t.Errorf("%v, %v", names, err)
		}
	})
}
