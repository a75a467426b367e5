package member

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/access"
	"abad/internal/follow"
	"abad/internal/home"
	"abad/internal/server"
	"abad/internal/server/apitest"
	"abad/internal/testnet"
	"abad/internal/tier"
)

var quiet = slog.New(slog.DiscardHandler)

func issue(t *testing.T, h *home.Home, name string) access.Token {
	t.Helper()
	token, err := h.IssueMemberToken(nil, name, access.Read, 0)
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// copyLists serves the lists of from, and returns those of a follower that has just started to copy them.
func copyLists(t *testing.T, r home.Roster, from *access.Members, token access.Token) *access.Members {
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New(), Issuers: from, Policy: func() access.Policy { return access.Policy{Enforced: token != ""} }})
	source, err := client.New(client.Config{URL: url, Token: string(token)})
	if err != nil {
		t.Fatal(err)
	}
	to := issuers(t.TempDir(), r, nil, 1, 0, quiet)
	var following sync.WaitGroup
	following.Go(func() { followTokenLists(t.Context(), to, []follow.Peer{{Name: url, API: source}}, quiet) })
	t.Cleanup(func() { following.Wait(); source.Close() })
	return to
}

// verdict does not wait for sources.
func verdict(m *access.Members, token access.Token) error {
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	_, err := m.Check(ended, token)
	return err
}

// The chain hangs on a node that was down during the revocation, and none of its links requires tokens.
func TestARevocationPassesAChainOfFollowers(t *testing.T) {
	tier.Slow(t)
	homes := newHomes(t, 4)
	h := load(t, homes[0])
	kept, leaked := issue(t, h, "kept"), issue(t, h, "leaked")
	list, err := h.RevokeMemberToken(nil, "leaked")
	if err != nil {
		t.Fatal(err)
	}
	node := issuers(homes[1], h.Roster, load(t, homes[1]).NodeKey, 1, 0, quiet)
	last := node
	for range 3 {
		last = copyLists(t, h.Roster, last, "")
	}
	if _, err := last.Check(t.Context(), leaked); !errors.Is(err, access.ErrUninformed) {
		t.Fatalf("before the node has heard from a peer: %v", err)
	}
	if err := node.Heard(t.Context(), "0", [][]byte{list.Bytes()}); err != nil {
		t.Fatal(err)
	}
	testnet.Eventually(t, "the valid token works", func() bool { return verdict(last, kept) == nil })
	if err := verdict(last, leaked); !errors.Is(err, access.ErrRevoked) {
		t.Errorf("the revoked token: %v", err)
	}
}

// A follower whose own token is revoked gets no more lists, so neither it nor those behind it go by the old ones.
func TestAFollowerThatIsRefusedTakesNoMemberTokens(t *testing.T) {
	tier.Slow(t)
	h := load(t, newHomes(t, 1)[0])
	leaked := issue(t, h, "leaked")
	first := copyLists(t, h.Roster, issuers(h.Dir, h.Roster, h.NodeKey, 0, 0, quiet), leaked)
	last := copyLists(t, h.Roster, first, "")
	testnet.Eventually(t, "the token works", func() bool { return verdict(last, leaked) == nil })
	if _, err := h.RevokeMemberToken(nil, "leaked"); err != nil {
		t.Fatal(err)
	}
	testnet.Eventually(t, "the token ends", func() bool { return verdict(first, leaked) != nil && verdict(last, leaked) != nil })
}

// The only node that runs has restarted, so it takes a revocation but does not pass it on.
func TestAFollowerWhoseOnlyRunningSourceWaits(t *testing.T) {
	tier.Slow(t)
	h := load(t, newHomes(t, 4)[0])
	leaked := issue(t, h, "leaked")
	follower := issuers(t.TempDir(), h.Roster, nil, 3, 1, quiet)
	var sources []follow.Peer
	for i := range 4 {
		source := http.NotFoundHandler() // it does not run
		if i == 0 {
			source = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				w.WriteHeader(http.StatusServiceUnavailable)
				_ = json.NewEncoder(w).Encode(api.Error{Error: "it waits", Code: api.CodeNotReady})
			})
		}
		served := httptest.NewServer(source)
		t.Cleanup(served.Close)
		c, err := client.New(client.Config{URL: served.URL})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		sources = append(sources, follow.Peer{Name: served.URL, API: c})
		if err := follower.Heard(t.Context(), served.URL, nil); err != nil { // before the outage
			t.Fatal(err)
		}
	}
	var following sync.WaitGroup
	following.Go(func() { followTokenLists(t.Context(), follower, sources, quiet) })
	t.Cleanup(following.Wait)
	testnet.Eventually(t, "the token ends", func() bool { return errors.Is(verdict(follower, leaked), access.ErrUninformed) })
}

// A home from a backup revokes a token while the nodes with a later list are down.
func TestARevocationInDoubtBringsNothingBack(t *testing.T) {
	h := load(t, newHomes(t, 4)[0])
	first, second := issue(t, h, "first"), issue(t, h, "second")
	backup, _ := home.ReadTokenLists(h.Dir)
	kept := issue(t, h, "kept")
	later, err := h.RevokeMemberToken(nil, "first")
	if err != nil {
		t.Fatal(err)
	}
	for name, join := range map[string]func(*access.Members) error{
		"the node": func(node *access.Members) error { return node.Heard(t.Context(), "1", [][]byte{later.Bytes()}) },
		"a command": func(*access.Members) error {
			_, err := h.IssueMemberToken(access.TokenLists{later.Issuer: later}, "next", access.Read, 0)
			return err
		},
	} {
		h.Dir = t.TempDir()
		if _, err := h.RevokeInDoubt(backup, string(kept)); !errors.Is(err, home.ErrNoToken) {
			t.Errorf("a token that the list cannot revoke: %v", err)
		}
		if _, err := h.RevokeInDoubt(backup, "second"); err != nil {
			t.Fatal(err)
		}
		node := issuers(h.Dir, h.Roster, h.NodeKey, 0, 0, quiet)
		if err := join(node); err != nil {
			t.Fatal(err)
		}
		peer := issuers(t.TempDir(), h.Roster, nil, 0, 0, quiet)
		if err := peer.Take(t.Context(), append(node.Lists().Signed(), later.Bytes())); err != nil {
			t.Fatal(err)
		}
		for token, want := range map[access.Token]error{first: access.ErrRevoked, second: access.ErrRevoked, kept: nil} {
			if c, _ := token.Claims(); !errors.Is(verdict(peer, token), want) {
				t.Errorf("%s joins the lists: token %s gets %v", name, c.Terms.Name, verdict(peer, token))
			}
		}
	}
}
