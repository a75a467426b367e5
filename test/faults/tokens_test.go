package faults

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/member/home"
)

// operatorToken comes with all requests of the tests. A node without tokens ignores it.
var operatorToken = access.NewToken()

// revokedTokens is in a tally.
const revokedTokens = "revoked tokens"

// memberToken is one with which clients write.
type memberToken struct {
	token  access.Token
	issuer *process
	until  time.Time
}

// tokens are those of a trial.
type tokens struct {
	r       *rand.Rand
	current *memberToken
	revoked []*memberToken
}

// rotateToken revokes the clients' member token when its time has come, whatever is under way, and issues the next one.
func (t *trial) rotateToken() {
	s := &t.tokens
	if s.r == nil || s.current != nil && time.Now().Before(s.current.until) {
		return
	}
	if s.current != nil {
		t.revoke(s.current)
		s.current = nil
	}
	p := oneOf(s.r, t.with(plain)...)
	if h, err := home.LoadWithoutShare(p.home); err == nil && t.canEdit(p) { // a new member has no cluster yet
		token, err := h.IssueMemberToken(nil, fmt.Sprint("client", s.r.Uint32()), access.Submit, 0)
		if err == nil { // or its disk is full
			s.current = &memberToken{token, p, time.Now().Add(between(s.r, time.Second, 5*time.Second))}
			t.workload.guest.Store(t.newGuest(token, p))
		}
	}
}

// newGuest returns a client with all addresses, or only the issuer's. Only the latter takes a refusal as final.
func (t *trial) newGuest(token access.Token, issuer *process) *target {
	if t.tokens.r.IntN(2) == 0 {
		return newTargetWith(t.t, token, t.keys[0], everybody, someOf(t.tokens.r, len(t.members), t.memberURLs())...)
	}
	guest := newTargetWith(t.t, token, t.keys[0], issuer.name, issuer.url)
	issuer.guests = append(issuer.guests, guest)
	return guest
}

// canEdit reports whether a command would get the lock of a home.
func (t *trial) canEdit(p *process) bool { return p.frozen == 0 }

// revoke tells some nodes, and leaves the others to learn it from their peers.
func (t *trial) revoke(m *memberToken) {
	h, err := home.LoadWithoutShare(m.issuer.home)
	if err != nil || !t.canEdit(m.issuer) {
		return
	}
	list, err := h.RevokeMemberToken(nil, string(m.token))
	if err != nil {
		return
	}
	t.note("%s revokes a token", m.issuer.name)
	t.tokens.revoked = append(t.tokens.revoked, m)
	for _, p := range someOf(t.tokens.r, oneOf(t.tokens.r, 0, 1, len(t.members)), t.members) {
		t.background.Go(func() {
			briefly(func(ctx context.Context) error {
				return p.client.SendTokenLists(ctx, api.TokenLists{Lists: [][]byte{list.Bytes()}})
			})
		})
	}
}

// checkTokens wants every copy to refuse what a correct member has revoked, and to take a token that is valid.
func (t *trial) checkTokens() {
	gets := func(m *memberToken, want int) {
		for _, p := range append(t.with(plain, fragile), t.followers()...) {
			holder := newTargetWith(t.t, m.token, nil, p.name, p.url).plain
			t.try(fmt.Sprint("status ", want, " for a token of ", m.issuer.name, " at ", p.name), func(ctx context.Context) error {
				_, err := holder.Status(ctx)
				if refusal, is := errors.AsType[*client.Error](err); is && refusal.Status == want || err == nil && want == http.StatusOK {
					return nil
				}
				return fmt.Errorf("its error is: %v", err)
			})
		}
	}
	for _, m := range t.tokens.revoked {
		if m.issuer.role != departed { // it may have told nobody
			gets(m, http.StatusUnauthorized)
			t.total[revokedTokens]++
		}
	}
	if m := t.tokens.current; m != nil && m.issuer.leaves {
		gets(m, http.StatusUnauthorized)
	} else if m != nil {
		gets(m, http.StatusOK)
	}
}
