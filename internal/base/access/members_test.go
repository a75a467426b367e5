package access_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/access"
)

var cluster = bft.Hash{1}

// org is a member that issues tokens.
type org struct {
	access.Issuer
	key ed25519.PrivateKey
}

func orgNumber(i byte, cluster bft.Hash) org {
	key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{i}, ed25519.SeedSize))
	return org{access.IssuerOf(cluster, key.Public().(ed25519.PublicKey)), key}
}

func (o org) token(t access.Terms) access.Token {
	return access.Claims{Issuer: o.Issuer, Terms: t}.Sign(o.key)
}

func (o org) list(at int64, tokens ...access.Terms) [][]byte {
	return [][]byte{o.SignList(o.key, at, tokens).Bytes()}
}

var alice, bob, former = orgNumber(1, cluster), orgNumber(2, cluster), orgNumber(3, cluster)

// disk keeps the lists of one node.
type disk struct {
	lists  access.TokenLists
	writes int
	err    error
}

func (d *disk) members(sources int) *access.Members {
	return access.NewMembers(access.MembersConfig{
		Cluster: cluster, Names: map[access.Issuer]string{alice.Issuer: "alice", bob.Issuer: "bob"}, Sources: sources,
		Stored: func() access.TokenLists { return d.lists },
		Store: func(newer access.TokenLists) error {
			if d.writes++; d.err == nil {
				d.lists = maps.Clone(newer)
			}
			return d.err
		},
	})
}

var billing = access.Terms{Name: "billing", Role: access.Submit, Issued: 10}

func TestWhyAMemberTokenIsRefused(t *testing.T) {
	m, good := new(disk).members(0), alice.token(billing)
	if g, err := m.Check(t.Context(), good); err != nil || g.Member != "alice" || g.Name != "billing" || g.Role != access.Submit {
		t.Fatal(g, err)
	}
	for want, token := range map[string]access.Token{
		"another cluster": orgNumber(1, bft.Hash{2}).token(billing),
		"former member":   former.token(billing),
		"has expired":     alice.token(access.Terms{Name: "a", Role: access.Read, Issued: 1, Expires: time.Now().UnixMicro()}),
		"role operate":    alice.token(access.Terms{Name: "a", Role: access.Operate, Issued: 1}),
		"role app":        alice.token(access.Terms{Name: "a", Role: access.App, Issued: 1}),
		"is not a name":   alice.token(access.Terms{Name: "a\nb", Role: access.Read, Issued: 1}),
		"damaged":         org{alice.Issuer, bob.key}.token(billing),
		"incomplete":      good[:len(good)-1],
	} {
		if _, err := m.Check(t.Context(), token); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

func TestRevocation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d disk
		m, later := d.members(0), access.Terms{Name: "billing", Role: access.Submit, Issued: 30}
		step := func(what string, lists [][]byte, taken error, terms access.Terms, want error) {
			t.Helper()
			if err := m.Take(t.Context(), lists); !errors.Is(err, taken) {
				t.Errorf("%s: Take: %v", what, err)
			}
			if _, err := m.Check(t.Context(), alice.token(terms)); !errors.Is(err, want) {
				t.Errorf("%s: %v", what, err)
			}
		}
		step("listed", alice.list(10, billing), nil, billing, nil)
		step("another member's list", bob.list(20), nil, billing, nil)
		step("a forged list", org{alice.Issuer, bob.key}.list(20), access.ErrTokenList, billing, nil)
		step("a list for another cluster", orgNumber(1, bft.Hash{2}).list(20), nil, billing, nil)
		step("revoked", alice.list(20), nil, billing, access.ErrRevoked)
		step("the old list again", alice.list(10, billing), nil, billing, access.ErrRevoked)
		step("newer than the list", nil, nil, later, nil)
		m = d.members(0)
		step("after a restart", nil, nil, billing, access.ErrRevoked)
		d.err = errors.New("disk full")
		step("on a full disk", alice.list(40), d.err, later, access.ErrRevoked)
	})
}

// A node that was down, or whose home is from a backup, must not accept what was revoked meanwhile.
func TestTokensWaitForTheLists(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := new(disk).members(2)
		m.Heard(t.Context(), "1", nil)
		m.Heard(t.Context(), "1", nil)
		m.Heard(t.Context(), "2", [][]byte{{1}})
		if _, err := m.Check(t.Context(), alice.token(billing)); !errors.Is(err, access.ErrUninformed) {
			t.Fatal(err)
		}
		time.AfterFunc(time.Second, func() { m.Heard(t.Context(), "3", alice.list(20)) })
		if _, err := m.Check(t.Context(), alice.token(billing)); !errors.Is(err, access.ErrRevoked) {
			t.Error(err)
		}
		if _, err := m.Check(t.Context(), bob.token(billing)); err != nil {
			t.Error(err)
		}
	})
}

// A cluster of one node has no peer that could supply a lost list.
func TestALostListRevokesTheNodesOwnTokens(t *testing.T) {
	m := access.NewMembers(access.MembersConfig{
		Cluster: cluster, Self: alice.Issuer, Names: map[access.Issuer]string{alice.Issuer: "alice"}, Stored: func() access.TokenLists { return nil },
	})
	if _, err := m.Check(t.Context(), alice.token(billing)); !errors.Is(err, access.ErrRevoked) {
		t.Error(err)
	}
	if _, err := m.Check(t.Context(), alice.token(access.Terms{Name: "abad", Role: access.Read, Issued: 1, Brief: true})); err != nil {
		t.Error(err)
	}
}

func TestAMemberCannotKeepTheDiskBusy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d disk
		m := d.members(0)
		for at, end := int64(1), time.Now().Add(time.Second); at < 100 && time.Now().Before(end); at++ {
			m.Take(t.Context(), bob.list(at))
		}
		if d.writes != 11 {
			t.Errorf("%d writes in a second", d.writes)
		}
	})
}

func TestLongestTokenList(t *testing.T) {
	longest := access.Terms{Name: strings.Repeat("n", 64), Role: access.Submit, Issued: 1 << 62, Expires: 1 << 62}
	if _, err := alice.token(longest).Claims(); err != nil {
		t.Error(err)
	}
	tokens := make([]access.Terms, access.MaxGrants+1)
	for i := range tokens {
		tokens[i] = longest
	}
	all := func(access.Issuer) bool { return true }
	if added, err := (access.TokenLists{}).Add(alice.list(1<<62, tokens[1:]...)[0], all); !added {
		t.Error(err)
	}
	if _, err := (access.TokenLists{}).Add(alice.list(1<<62, tokens...)[0], all); err == nil {
		t.Error("one more is accepted")
	}
}

func FuzzMemberToken(f *testing.F) {
	token, list := alice.token(billing), alice.list(10, billing)[0]
	f.Add(string(token), list)
	f.Fuzz(func(t *testing.T, text string, signed []byte) {
		m := new(disk).members(0)
		if _, err := m.Check(t.Context(), access.Token(text)); err == nil && text != string(token) {
			t.Errorf("%q is accepted", text)
		}
		if m.Take(t.Context(), [][]byte{signed}); len(m.Lists()) > 0 && !bytes.Equal(signed, list) {
			t.Errorf("%x is accepted", signed)
		}
	})
}

// A faulty source cannot stop a follower's tokens by refusing it, and one that relents counts again.
func TestSourcesThatRefuse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := access.NewMembers(access.MembersConfig{Sources: 1, Spare: 1, Stored: func() access.TokenLists { return nil }})
		m.Heard(t.Context(), "1", nil)
		m.Refused("2")
		m.Refused("2")
		one := m.Await(t.Context())
		m.Refused("1")
		both := m.Await(t.Context())
		m.Heard(t.Context(), "2", nil)
		if again := m.Await(t.Context()); one != nil || !errors.Is(both, access.ErrUninformed) || again != nil {
			t.Errorf("one refuses: %v; both: %v; one again: %v", one, both, again)
		}
	})
}
