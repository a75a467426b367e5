package text_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"

	"abad/internal/base/text"
)

func TestWhatIsNoPrivateKey(t *testing.T) {
	sum := sha256.Sum256(nil)
	for _, harmless := range []string{
		"", "cluster.toml", "/home/alice/Documents/abad/cluster/node0/ca", "SHA256:" + base64.RawStdEncoding.EncodeToString(sum[:]), strings.Repeat("ab", 96), strings.Repeat("ab", 16),
		"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl", "MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=",
	} {
		if text.MayBePrivateKey(harmless) {
			t.Errorf("%q is taken for a key", harmless)
		}
	}
}

func TestWithhold(t *testing.T) {
	seed := fmt.Sprintf("%X", sha256.Sum256([]byte("a seed")))
	text.Withhold(seed)
	text.Withhold("an ordinary argument")
	message := fmt.Sprintf("%.20q, an ordinary argument, %s", seed, strings.ToLower(seed[30:]))
	if got := text.Conceal(message); got != `"[redacted]", an ordinary argument, [redacted]` {
		t.Error(got)
	}
	if got := text.Redact(message); got != message {
		t.Errorf("a stranger could tell that this is withheld: %s", got)
	}
}

// Each form has its own key, so that hiding one does not hide another.
func TestWithholdKeysAsProgramsPrintThem(t *testing.T) {
	digits := base64.StdEncoding.EncodeToString
	for name, form := range map[string]func(seed []byte) (given, secret string){
		"Go's bytes": func(seed []byte) (string, string) { return fmt.Sprint(seed), fmt.Sprint(seed) },
		"Node's Buffer": func(seed []byte) (string, string) {
			list := strings.ReplaceAll(fmt.Sprint(seed), " ", ",")
			return `{"type":"Buffer","data":` + list + "}", list
		},
		"Python's dict": func(seed []byte) (string, string) {
			d := base64.RawURLEncoding.EncodeToString(seed)
			return "{'kty': 'OKP', 'crv': 'Ed25519', 'd': '" + d + "'}", d
		},
		"Python's bytes": func(seed []byte) (string, string) {
			escaped := `\x` + strings.ReplaceAll(fmt.Sprintf("% x", seed), " ", `\x`)
			return "b'" + escaped + "'", strconv.Quote(escaped)
		},
		"base32": func(seed []byte) (string, string) {
			return base32.StdEncoding.EncodeToString(seed), base32.StdEncoding.EncodeToString(seed)
		},
		"base64 twice": func(seed []byte) (string, string) {
			twice := digits([]byte(digits(seed) + "\n"))
			return twice, twice
		},
		"with its type": func(seed []byte) (string, string) { return "ed25519:" + digits(seed), digits(seed) },
		"in a URL": func(seed []byte) (string, string) {
			block, _ := ssh.MarshalPrivateKey(ed25519.NewKeyFromSeed(seed), "")
			escaped := url.QueryEscape(string(pem.EncodeToMemory(block)))
			return escaped, escaped[40 : len(escaped)-40]
		},
	} {
		seed := sha256.Sum256([]byte(name))
		given, secret := form(seed[:])
		text.Withhold(given)
		said := text.Conceal(fmt.Sprintf("%q", given))
		for i := range len(secret) - 12 {
			if strings.Contains(said, secret[i:i+12]) {
				t.Errorf("%s: %s", name, said)
				break
			}
		}
	}
}
