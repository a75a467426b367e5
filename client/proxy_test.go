package client_test

import (
	"cmp"
	"context"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/testing/apitest"
	"abad/topic"
)

func TestReadsWaitForABusyProxy(t *testing.T) {
	for name, test := range map[string]struct {
		status, refusals int
		retryAfter       string
		requests         int64
		body, says       string
	}{
		"busy twice":          {status: 503, refusals: 2, requests: 3},
		"busy for a second":   {status: 429, refusals: 1, retryAfter: "1", requests: 2},
		"busy for an hour":    {status: 429, refusals: 1, retryAfter: "3600", requests: 1, says: "rate limit"},
		"its node is down":    {status: 502, refusals: 100, requests: 7, says: "node behind the proxy"},
		"demands credentials": {status: 401, refusals: 100, requests: 1, says: "credentials of its own"},
		"a busy gateway":      {status: 429, refusals: 2, body: `{"error": "Rate limit exceeded"}`, requests: 3},
		"a closed gateway":    {status: 403, refusals: 100, body: `{"error": "Forbidden"}`, requests: 1, says: "access rules"},
		"a CDN's timeout":     {status: 524, refusals: 1, requests: 2},
		"a CDN without node":  {status: 521, refusals: 100, requests: 7, says: "node behind the proxy"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var requests atomic.Int64
			node := nodeWith(apitest.New())
			c := connect(t, client.Config{URL: "localhost:0"})
			c.SetTransport(wires{http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if requests.Add(1) > int64(test.refusals) {
					node.ServeHTTP(w, r)
					return
				}
				w.Header().Set("Retry-After", test.retryAfter)
				w.WriteHeader(test.status)
				io.WriteString(w, cmp.Or(test.body, "<html>"))
			})})
			_, err := c.Status(t.Context())
			if requests.Load() != test.requests || (err == nil) != (test.says == "") ||
				err != nil && (!strings.Contains(err.Error(), "a proxy at") || !strings.Contains(client.Hint(err), test.says)) {
				t.Errorf("%s: %d requests: %v (%s)", name, requests.Load(), err, client.Hint(err))
			}
		})
	}
}

// Releases up to 0.2.0 send no code.
func TestAnOldNodeIsNoProxy(t *testing.T) {
	c := connect(t, client.Config{URL: "localhost:0"})
	c.SetTransport(wires{replying(403, api.Error{Error: "no", RequestID: "1"})})
	if _, err := c.Status(t.Context()); err == nil || strings.Contains(err.Error(), "proxy") {
		t.Error(err)
	}
}

// The name of a proxy usually has an address for IPv4 and one for IPv6.
func TestReadsWaitForABusyProxyWithTwoAddresses(t *testing.T) {
	for busy, passes := range map[time.Duration]bool{2 * time.Second: true, time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			node, began := nodeWith(apitest.New()), time.Now()
			proxy := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if time.Since(began) < busy {
					saying(503, "<html>")(w, r)
				} else {
					node.ServeHTTP(w, r)
				}
			})
			c, _ := naming(t, client.Config{}, proxy, proxy)
			_, err := c.Status(t.Context())
			if (err == nil) != passes || err != nil && !strings.Contains(err.Error(), "a proxy at") || time.Since(began) > 15*time.Second {
				t.Errorf("busy for %v: %v after %v", busy, err, time.Since(began))
			}
		})
	}
}

func TestAProxyWithoutTLS13IsNamed(t *testing.T) {
	proxy := httptest.NewUnstartedServer(http.NotFoundHandler())
	proxy.TLS, proxy.Config.ErrorLog = &tls.Config{MaxVersion: tls.VersionTLS12}, log.New(io.Discard, "", 0)
	proxy.StartTLS()
	defer proxy.Close()
	roots := x509.NewCertPool()
	roots.AddCert(proxy.Certificate())
	_, err := connect(t, client.Config{URL: proxy.URL, RootCAs: roots, Attempts: 1}).SubmitID(t.Context(), client.NewID(), []byte("x"))
	if err == nil || errors.As(err, new(*client.Unsettled)) || !strings.Contains(err.Error(), "TLS 1.3") || !strings.Contains(client.Hint(err), "ssl_protocols") {
		t.Errorf("%v (%s)", err, client.Hint(err))
	}
}

// stuckSigner answers when its channel is closed.
type stuckSigner struct {
	crypto.Signer
	release chan struct{}
}

func (s stuckSigner) Sign(random io.Reader, data []byte, options crypto.SignerOpts) ([]byte, error) {
	<-s.release
	return s.Signer.Sign(random, data, options)
}

func TestATimeoutCoversSigning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		signer := stuckSigner{writerNumber(1), make(chan struct{})}
		defer close(signer.release)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := connect(t, client.Config{URL: "localhost:0"}).Append(ctx, signer, topic.Entry{Cluster: bft.Hash{1}, Topic: "a", Value: []byte("x")})
		if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "signer") {
			t.Error(err)
		}
	})
}
