package text_test

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"abad/internal/text"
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
