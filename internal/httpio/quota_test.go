package httpio

import (
	"testing"

	"abad/internal/base/access"
)

func tokenOfBob(i int) string {
	return ClientOf(access.Grant{Member: "bob", Name: "billing", Claims: access.Claims{Terms: access.Terms{Issued: int64(i)}}})
}

// However a token fills a quota, its member's next token finds room, and all of them leave room for others.
func TestTokensShareTheirMembersRoom(t *testing.T) {
	for name, c := range map[string]struct {
		q            *Quota
		piece        int64
		growing      bool // the first token's pieces are of one request
		first, total int64
	}{
		"one by one":     {NewQuota("", 64), 1, false, 16, 32},
		"a large answer": {NewQuota("", 64), 32, false, 32, 40},
		"a large body":   {NewIncomingBodies(64).Quota, 1, true, 32, 40},
	} {
		fill := func(client string, piece int64, growing bool) (n int64) {
			for held := int64(0); c.q.acquire(client, held, piece); {
				if n += piece; growing {
					held = n
				}
			}
			return n
		}
		first, second := fill(tokenOfBob(0), c.piece, c.growing), fill(tokenOfBob(1), 1, false)
		for i := range 50 {
			fill(tokenOfBob(2+i), 1, false)
		}
		if first != c.first || second < 4 || c.q.Used() != c.total {
			t.Errorf("%s: the first gets %d, the second %d, and all %d", name, first, second, c.q.Used())
		}
	}
}

// Many small bodies are not one large request. The other client holds all that it may.
func TestOneTokensBodiesLeaveRoomBesideABusyClient(t *testing.T) {
	q := NewIncomingBodies(64).Quota
	fill := func(client string) (n int) {
		for q.acquire(client, 0, 1) {
			n++
		}
		return n
	}
	if busy, first, second := fill("busy"), fill(tokenOfBob(0)), fill(tokenOfBob(1)); busy != 32 || first != 8 || second != 4 {
		t.Errorf("the busy client gets %d, and the tokens %d and %d", busy, first, second)
	}
}
