package home

import (
	"crypto/x509"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestTheCertificateFollowsTheAPI(t *testing.T) {
	dirs, err := CreateOnFreePorts(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	h, err := Load(dirs[0])
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := h.Certificate(func(error) {})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(h.Dir, ClusterFile)
	original, _ := os.ReadFile(path)
	original = regexp.MustCompile(`(?m)^ *api *=.*$`).ReplaceAll(original, nil)
	for _, c := range []struct{ api, host string }{
		{`"api.alice.example:7500"`, "api.alice.example"},
		{`"https://192.0.2.1:7500"`, "192.0.2.1"},
		{`"[2001:db8::1]:7500"`, "2001:db8::1"},
		{`"half an edit`, "2001:db8::1"},
	} {
		if err := replaceFile(path, regexp.MustCompile(`(?m)^\[\[node\]\]`).ReplaceAll(original, []byte("$0\napi = "+c.api)), 0o644); err != nil {
			t.Fatal(err)
		}
		leaf, err := x509.ParseCertificate(certificate.Get().Certificate[0])
		if err != nil {
			t.Fatal(err)
		}
		if err := leaf.VerifyHostname(c.host); err != nil {
			t.Errorf("api = %s: %v", c.api, err)
		}
	}
}
