package server_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/certtest"
)

func memberKey(i int) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i)}, ed25519.SeedSize))
}

func issuer(i int) access.Issuer {
	return access.IssuerOf(bft.Hash{1}, memberKey(i).Public().(ed25519.PublicKey))
}

func memberToken(i int, name string) string {
	return "Bearer " + string(access.Claims{Issuer: issuer(i), Terms: access.Terms{Name: name, Role: access.Submit, Issued: 1}}.Sign(memberKey(i)))
}

// revocation returns the body that revokes all tokens of a member.
func revocation(i int) string {
	body, _ := json.Marshal(api.TokenLists{Lists: [][]byte{issuer(i).SignList(memberKey(i), 2, nil).Bytes()}})
	return string(body)
}

// ofThreeMembers makes a server that of member 0.
func ofThreeMembers(conf *server.Config) {
	names := map[access.Issuer]string{}
	for i := range 3 {
		names[issuer(i)] = fmt.Sprint("node ", i)
	}
	conf.Policy = func() access.Policy { return access.Policy{Enforced: true} }
	var own []access.Terms
	for i := range 5 {
		own = append(own, access.Terms{Name: fmt.Sprint("token", i), Role: access.Submit, Issued: 1})
	}
	stored := access.TokenLists{issuer(0): issuer(0).SignList(memberKey(0), 1, own)}
	conf.Issuers = access.NewMembers(access.MembersConfig{
		Cluster: bft.Hash{1}, Self: issuer(0), Names: names,
		Stored: func() access.TokenLists { return stored }, Store: func(access.TokenLists) error { return nil },
	})
}

// A member gets no more by issuing more tokens, and the other members together leave the node's own its half.
func TestQuotasCountByMember(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, ofThreeMembers)
		s.log.SetBudget(mempool.Budget{Size: 4000})
		for member, values := range []int{4, 2, 2} {
			for i := range values + 1 {
				w := s.call("POST", "/v1/values", strings.Repeat("x", 500), "Authorization", memberToken(member, fmt.Sprint("token", i)))
				if i < values {
					s.want(w, 200, "")
				} else {
					s.want(w, 429, "quota")
				}
			}
		}
	})
}

func TestRevocationEndsSessionsAndStreams(t *testing.T) {
	s := serve(t, ofThreeMembers)
	c := s.call("POST", "/v1/session", "", "Authorization", memberToken(1, "web")).Result().Cookies()[0]
	s.want(s.call("POST", "/v1/values", "x", "Cookie", c.Name+"="+c.Value), 200, "")
	other := access.Claims{Issuer: issuer(2), Terms: access.Terms{Name: "web", Role: access.Operate, Issued: 1}}
	s.want(s.call("GET", "/v1/status", "", "Cookie", c.Name+"=~"+other.String()+c.Value[strings.Index(c.Value, ":"):]), 401, "a token is required")
	s.want(s.call("POST", "/v1/token-lists", revocation(1), "Authorization", memberToken(2, "any")), 204, "")
	s.want(s.call("GET", "/v1/status", "", "Cookie", c.Name+"="+c.Value), 401, "revoked by node 1")

	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, ofThreeMembers)
		defer p.end()
		events, body := p.events("Authorization: "+memberToken(1, "web")), revocation(1)
		p.want(p.dial(head("POST", "/v1/token-lists", fmt.Sprint("Content-Length: ", len(body)), "Authorization: "+memberToken(2, "any"))+body), 204, "")
		if time.Sleep(2 * time.Second); !events.ended.Load() {
			t.Error("the stream goes on")
		}
	})
}

// A node with certificate files serves both the clients that trust those, and the clients with cluster.toml.
func TestTwoCertificates(t *testing.T) {
	chain, key := certtest.Files(t, t.TempDir(), "api", time.Now().Add(time.Hour))
	var own *access.File[*tls.Certificate]
	file, err := access.OpenCertificate(chain, key, func(error) {})
	if err == nil {
		own, err = access.Open(func(*tls.Certificate) (*tls.Certificate, error) { return access.MemberCertificate(memberKey(0)) }, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New(), TLS: access.ServerTLS(file, own)})
	roots, _ := access.Trusted(chain)
	for _, conf := range []client.Config{{URL: url, RootCAs: roots}, {URL: url, Members: access.Pin(url, memberKey(0).Public().(ed25519.PublicKey))}} {
		c, err := client.New(conf)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if _, err := c.Status(t.Context()); err != nil {
			t.Error(err)
		}
	}
}
