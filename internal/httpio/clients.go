package httpio

import (
	"strconv"
	"strings"

	"abad/internal/base/access"
)

// TokenClient and a token's name are a client. All others are known by [access.Origin].
const TokenClient = "token "

// Clients that begin so are all tokens of this node's member, and of another one. No name of a token has a space.
const (
	ownClient   = TokenClient + "of this member"
	GuestClient = TokenClient + "of member "
)

// TokenMark stands between a member and one of its tokens in the name of a client. It is the mark by which package
// logstore tells a group of clients.
const TokenMark = "\x00"

// ClientOf returns whose quotas a grant uses. A member cannot get more by issuing more tokens, and each of them gets only a
// part. A token that replaces another of the same name does not inherit its use.
func ClientOf(g access.Grant) string {
	issued := strconv.FormatInt(g.Claims.Terms.Issued, 36)
	switch {
	case g.Member == "":
		return TokenClient + g.Name
	case g.Own:
		return ownClient + TokenMark + issued + " " + g.Name
	}
	return GuestClient + g.Member + TokenMark + issued + " " + g.Name
}

// AccountOf returns a client without the token, if that is a member's. Logs and metrics know only accounts.
func AccountOf(client string) (account string, shared bool) {
	account, _, shared = strings.Cut(client, TokenMark)
	return account, shared
}
