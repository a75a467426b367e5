package client

import (
	"regexp"
	"strings"
)

// tokenForm matches what abad token new prints, and most of it.
var tokenForm = regexp.MustCompile(`abad_[A-Za-z0-9_-]{32,}`)

// minSecret is the length from which a token is hidden. A shorter one is a part of many words.
const minSecret = 8

// hide removes a token, and whatever looks like one, from a text for an error.
func hide(text, token string) string {
	if len(token) >= minSecret {
		text = strings.ReplaceAll(text, token, "xxxxx")
	}
	return tokenForm.ReplaceAllLiteralString(text, "xxxxx")
}

// shownURL returns an address without the parts in which people put secrets. It need not be valid: a password can have any character.
func shownURL(address string) string {
	scheme, rest, found := strings.Cut(address, "://")
	if scheme += "://"; !found || strings.ContainsAny(scheme, "@?#") {
		scheme, rest = "", address
	}
	user, query := strings.LastIndex(rest, "@"), strings.IndexAny(rest, "?#")
	switch {
	case query >= 0 && query < user: // either is a part of the other
		return scheme + "xxxxx"
	case query >= 0:
		rest = rest[:query+1] + "xxxxx"
	}
	if user >= 0 {
		rest = "xxxxx" + rest[user:]
	}
	return scheme + rest
}

// hidden is an error whose text has lost a secret.
type hidden struct {
	error
	text string
}

func (h hidden) Error() string { return h.text }

func (h hidden) Unwrap() error { return h.error }

// discreet hides tokens in an error that repeats what a server has said.
func (c *Client) discreet(err error) error {
	if text := hide(err.Error(), c.whole().token); text != err.Error() {
		return hidden{err, text}
	}
	return err
}
