package client_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"testing"

	"abad/client"
	"abad/internal/base/access"
)

// A member's key vouches for its own address only. Otherwise a faulty member that controls the network could pose as f+1.
func TestPinnedCertificates(t *testing.T) {
	alice, bob := ed25519.NewKeyFromSeed(make([]byte, 32)), ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, 32))
	public := func(key ed25519.PrivateKey) ed25519.PublicKey { return key.Public().(ed25519.PublicKey) }
	serve := func(key ed25519.PrivateKey) *httptest.Server {
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, `{"level":"info"}`) }))
		s.Config.ErrorLog = log.New(io.Discard, "", 0)
		if key != nil {
			own, err := access.MemberCertificate(key)
			if err != nil {
				t.Fatal(err)
			}
			s.TLS = &tls.Config{Certificates: []tls.Certificate{*own}}
		}
		s.StartTLS()
		t.Cleanup(s.Close)
		return s
	}
	ofBob, other, proxy := serve(bob), serve(bob), serve(nil)
	members := map[string]ed25519.PublicKey{
		ofBob.Listener.Addr().String(): public(bob), other.Listener.Addr().String(): public(alice), proxy.Listener.Addr().String(): public(alice),
	}
	authority, anchor := x509.NewCertPool(), x509.NewCertPool()
	authority.AddCert(proxy.Certificate())
	pem, _ := access.MemberCA(public(bob))
	anchor.AppendCertsFromPEM(pem)
	for name, c := range map[string]struct {
		conf    client.Config
		trusted bool
	}{
		"its own address":        {client.Config{URL: ofBob.URL, Members: members}, true},
		"another's address":      {client.Config{URL: other.URL, Members: members}, false},
		"no cluster.toml":        {client.Config{URL: ofBob.URL}, false},
		"the member's CA":        {client.Config{URL: ofBob.URL, RootCAs: anchor}, true},
		"a public certificate":   {client.Config{URL: proxy.URL, Members: members, RootCAs: authority}, true},
		"an unknown certificate": {client.Config{URL: proxy.URL, Members: members}, false},
	} {
		_, err := connect(t, c.conf).LogLevel(t.Context())
		if _, refused := errors.AsType[*tls.CertificateVerificationError](err); c.trusted && err != nil || !c.trusted && !refused {
			t.Errorf("%s: %v", name, err)
		}
	}
}
