package client_test

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
)

func ipOf(i int) netip.Addr { return netip.AddrFrom4([4]byte{192, 0, 2, byte(i)}) }

// naming returns a client for which each name has an address for each of these nodes.
func naming(t *testing.T, conf client.Config, nodes ...http.Handler) (*client.Client, *told) {
	notices := new(told)
	conf.URL, conf.Notify = "localhost:0", notices.add
	c := connect(t, conf)
	c.SetResolver(func(string) (ips []netip.Addr) {
		for i := range nodes {
			ips = append(ips, ipOf(i))
		}
		return ips
	})
	c.SetTransports(func(ip netip.Addr) http.RoundTripper { return wires{nodes[ip.As4()[3]]} })
	return c, notices
}

func TestMovesOnWithinAName(t *testing.T) {
	tier.Slow(t)
	for fault, bad := range badAddresses {
		for name, job := range jobs {
			if strings.HasPrefix(name, "Submit") && (fault == "has pruned" || fault == "says 403" || strings.HasPrefix(fault, "is a proxy") || fault == "is older") {
				continue // that is the refusal of the client's only node
			}
			synctest.Test(t, func(t *testing.T) {
				log := logOf(t, "a", "b")
				good := nodeWith(log)
				c, notices := naming(t, client.Config{}, bad(t, good), good, good, good)
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				began := time.Now()
				err := job(ctx, c, log)
				if said := notices.has(func(n client.Notice) bool { return n.Next != "" }); err != nil || said == (fault == "is down") || time.Since(began) > 15*time.Second {
					t.Errorf("%s, if the first address %s: %v after %s, with the notices %v", name, fault, err, time.Since(began), notices.list)
				}
			})
		}
	}
}

// Like localhost, where a node listens only at one of two addresses.
func TestDeadAddressHidesNoAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for status, node := range map[int]http.Handler{404: cutOff(logOf(t, "a")), 401: replying(401, api.Error{Error: "no"}), 503: replying(503, api.Error{Error: "no"})} {
			for _, nodes := range [][]http.Handler{{nil, node}, {node, nil}} {
				c, _ := naming(t, client.Config{Attempts: 1}, nodes...)
				_, err := c.Header(t.Context(), 5)
				if refused, ok := errors.AsType[*client.Error](err); !ok || refused.Status != status {
					t.Errorf("%v instead of status %d", err, status)
				}
			}
		}
	})
}

// An address that is cut off must not deny a block in the name of one that is up to date.
func TestNameDeniesOnlyAsAWhole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pruned := except(nodeWith(logOf(t, "a", "b")), replying(410, api.Error{Error: "no", Code: api.CodePruned}))
		c, _ := naming(t, client.Config{}, pruned, except(reporting(api.Status{Nodes: 4, Height: 2, Unready: []string{"no"}}), replying(404, api.Error{Error: "no"})))
		_, err := c.Header(t.Context(), 2)
		if refused, ok := errors.AsType[*client.Error](err); !ok || refused.Status == 404 {
			t.Error(err)
		}
	})
}

func TestNameHasOneVoice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		liar := reporting(api.Status{Nodes: 4, Ready: true, Height: 99})
		c, _ := naming(t, client.Config{Others: []string{"127.0.0.1:0"}}, liar, liar, liar)
		c.SetTransport(wires{nil})
		c.SetResolver(func(string) []netip.Addr { return []netip.Addr{ipOf(0), ipOf(1), ipOf(2)} })
		height, err := c.Fresh(t.Context())
		refused, ok := errors.AsType[*client.Error](err)
		if !ok || refused.Code != api.CodeNotFresh || !strings.Contains(refused.Message, "requires 2 nodes") || !errors.Is(err, client.ErrUnreachable) {
			t.Errorf("height %d, %v", height, err)
		}
	})
}

func TestNameGetsOtherAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := naming(t, client.Config{}, nil, nil, nodeWith(logOf(t, "a")))
		var first atomic.Int32
		c.SetResolver(func(string) []netip.Addr { return []netip.Addr{ipOf(int(first.Load())), ipOf(int(first.Load()) + 1)} })
		if _, err := c.Status(t.Context()); !errors.Is(err, client.ErrUnreachable) {
			t.Fatal(err)
		}
		first.Store(1)
		time.Sleep(time.Minute)
		if _, err := c.Status(t.Context()); err != nil {
			t.Error(err)
		}
	})
}

func TestTLSVerifiesTheName(t *testing.T) {
	node := nodeWith(apitest.New())
	s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { // its certificate has example.com, and the address
		r.Host = "localhost"
		node.ServeHTTP(w, r)
	}))
	defer s.Close()
	roots, at := x509.NewCertPool(), netip.MustParseAddrPort(s.Listener.Addr().String())
	roots.AddCert(s.Certificate())
	for host, trusted := range map[string]bool{"example.com": true, "log.test": false} {
		c := connect(t, client.Config{URL: fmt.Sprintf("https://%s:%d", host, at.Port()), RootCAs: roots, Attempts: 1})
		c.SetResolver(func(string) []netip.Addr { return []netip.Addr{netip.IPv6Loopback(), at.Addr()} })
		_, err := c.SubmitID(t.Context(), client.NewID(), []byte("x"))
		if trusted != (err == nil) || err != nil && (!strings.Contains(err.Error(), "does not trust") || errors.As(err, new(*client.Unsettled))) {
			t.Errorf("%s: %v", host, err)
		}
	}
}
