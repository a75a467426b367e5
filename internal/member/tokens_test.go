package member

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/follow"
	"abad/internal/member/home"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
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

// serveLists returns a source. It requires a token if it gets one.
func serveLists(t *testing.T, from *access.Members, token access.Token) follow.Peer {
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New(), Issuers: from, Policy: func() access.Policy { return access.Policy{Enforced: token != ""} }})
	source, err := client.New(client.Config{URL: url, Token: string(token)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(source.Close)
	return follow.Peer{Name: url, API: source}
}

func startCopying(t *testing.T, to *access.Members, sources ...follow.Peer) {
	var following sync.WaitGroup
	following.Go(func() { followTokenLists(t.Context(), to, sources, quiet) })
	t.Cleanup(following.Wait)
}

// copyLists serves the lists of from, and returns those of a follower that has just started to copy them.
func copyLists(t *testing.T, r home.Roster, from *access.Members, token access.Token) *access.Members {
	to := issuers(t.TempDir(), r, nil, 1, 0, quiet)
	startCopying(t, to, serveLists(t, from, token))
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

// Each of three followers copies from a node and from the other two.
func TestACircleOfFollowers(t *testing.T) {
	tier.Slow(t)
	h := load(t, newHomes(t, 4)[0])
	kept, leaked := issue(t, h, "kept"), issue(t, h, "leaked")
	if _, err := h.RevokeMemberToken(nil, "leaked"); err != nil {
		t.Fatal(err)
	}
	all := []*access.Members{issuers(h.Dir, h.Roster, h.NodeKey, 0, 0, quiet)}
	for range 3 {
		all = append(all, issuers(t.TempDir(), h.Roster, nil, 2, 1, quiet))
	}
	var sources []follow.Peer
	for _, m := range all {
		sources = append(sources, serveLists(t, m, ""))
	}
	for i := 1; i < len(all); i++ {
		startCopying(t, all[i], slices.Delete(slices.Clone(sources), i, i+1)...)
	}
	for _, follower := range all[1:] {
		testnet.Eventually(t, "the valid token works", func() bool { return verdict(follower, kept) == nil })
		if err := verdict(follower, leaked); !errors.Is(err, access.ErrRevoked) {
			t.Errorf("the revoked token: %v", err)
		}
	}
}

// Only a node that has just restarted knows of a revocation. The follower's other source is cut off from it.
func TestARevocationFromASourceThatWaits(t *testing.T) {
	tier.Slow(t)
	h := load(t, newHomes(t, 4)[0])
	leaked := issue(t, h, "leaked")
	if _, err := h.RevokeMemberToken(nil, "leaked"); err != nil {
		t.Fatal(err)
	}
	waits, stale := issuers(h.Dir, h.Roster, h.NodeKey, 2, 0, quiet), issuers(t.TempDir(), h.Roster, nil, 0, 0, quiet)
	follower := issuers(t.TempDir(), h.Roster, nil, 1, 1, quiet)
	startCopying(t, follower, serveLists(t, waits, ""), serveLists(t, stale, ""))
	testnet.Eventually(t, "the token ends", func() bool { return errors.Is(verdict(follower, leaked), access.ErrRevoked) })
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

// The only node that runs has restarted, so it takes a revocation, but not the follower's own member token.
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
	startCopying(t, follower, sources...)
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
