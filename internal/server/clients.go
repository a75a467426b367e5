package server

import (
	"strconv"
	"strings"

	"abad/internal/base/access"
)

// tokenClient and a token's name are a client. All others are known by [access.Origin].
const tokenClient = "token "

// Clients that begin so are all tokens of this node's member, and of another one. No name of a token has a space.
const (
	ownClient   = tokenClient + "of this member"
	guestClient = tokenClient + "of member "
)

// tokenMark stands between a member and one of its tokens in the name of a client. It is the mark by which package
// logstore tells a group of clients.
const tokenMark = "\x00"

// clientOf returns whose quotas a grant uses. A member cannot get more by issuing more tokens, and each of them gets only a
// part. A token that replaces another of the same name does not inherit its use.
func clientOf(g access.Grant) string {
	issued := strconv.FormatInt(g.Claims.Terms.Issued, 36)
	switch {
	case g.Member == "":
		return tokenClient + g.Name
	case g.Own:
		return ownClient + tokenMark + issued + " " + g.Name
	}
	return guestClient + g.Member + tokenMark + issued + " " + g.Name
}

// accountOf returns a client without the token, if that is a member's. Logs and metrics know only accounts.
func accountOf(client string) (account string, shared bool) {
	account, _, shared = strings.Cut(client, tokenMark)
	return account, shared
}
