package access_test

import (
	"encoding/pem"
	"os"
	"strings"
	"testing"
	"time"

	"abad/internal/base/access"
	"abad/internal/testing/certtest"
)

func TestCertificate(t *testing.T) {
	dir := t.TempDir()
	chain, key := certtest.Files(t, dir, "good", time.Now().Add(time.Hour))
	if c, err := access.LoadCertificate(chain, key); err != nil || c.Leaf == nil {
		t.Fatal(c, err)
	}
	old, oldKey := certtest.Files(t, dir, "old", time.Now().Add(-time.Hour))
	for _, c := range []struct{ chain, key, why string }{
		{old, oldKey, " expired on "},
		{chain, oldKey, "does not match"},
		{dir + "/none", key, "no such file"},
		{key, key, "good.key"},
	} {
		if _, err := access.LoadCertificate(c.chain, c.key); err == nil || !strings.Contains(err.Error(), c.why) {
			t.Errorf("%s: %v", c.why, err)
		}
	}
}

// No certificate of a chain or a bundle is left out silently.
func TestJoinedCertificates(t *testing.T) {
	dir := t.TempDir()
	chain, key := certtest.Files(t, dir, "leaf", time.Now().Add(time.Hour))
	other, _ := certtest.Files(t, dir, "other", time.Now().Add(time.Hour))
	first, _ := os.ReadFile(chain)
	second, _ := os.ReadFile(other)
	a, b := string(first), string(second)
	lines := strings.SplitAfter(b, "\n")
	block, _ := pem.Decode(first)
	for text, why := range map[string]string{
		"\ufeff" + a + "\ufeff" + b:                  "",
		strings.TrimSpace(a) + b:                     "",
		a + strings.ReplaceAll("\n"+b, "\n", "\n  "): "",
		b + a:       "the chain is in the wrong order",
		a + b[:100]: "has no END line",
		a + lines[0] + strings.Join(lines[2:], ""): "block 2 is not a complete certificate",
		string(block.Bytes):                        "is in DER",
	} {
		if err := os.WriteFile(chain, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		c, err := access.LoadCertificate(chain, key)
		if why == "" && (err != nil || len(c.Certificate) != 2) || why != "" && (err == nil || !strings.Contains(err.Error(), why)) {
			t.Errorf("%q: %v, want %q", text, err, why)
		}
		if _, err := access.Trusted(chain); (err == nil) != (why == "" || text == b+a) {
			t.Errorf("%q as a bundle: %v", text, err)
		}
	}
}
