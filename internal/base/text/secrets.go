package text

import (
	"regexp"
	"strings"
)

// Redacted stands in the place of a secret.
const Redacted = "[redacted]"

// secrets match what people put where it does not belong, also after %q, and if it is cut short. The first group
// stays.
var secrets = []*regexp.Regexp{
	// The password in a URL, or a token in the place of its user.
	regexp.MustCompile(`(://)[^\s/"@:\[]*:(?:[0-9]*[^\s"0-9/,]|[/,])[^\s"]*(@)`),
	regexp.MustCompile(`(://)[^\s/",]+(@)`),
	regexp.MustCompile(`(^|[\s"',=])[^\s"',=/:@]+:[^\s"',/@]+(@[\w\[])`),
	regexp.MustCompile(`(?i)([?&#;][\w-]*(?:token|password|passwd|secret|key|auth)=)[^\s"&,\\]+()`),
	regexp.MustCompile(`(?i)(authorization(?:"?[:=] ?"?|%3A)(?:bearer|basic) +)[\w+/=.~-]{8,}()`),
	// A private key in PEM, or the line that is all of an Ed25519 key, or begins one for P-256.
	regexp.MustCompile(`(-----BEGIN [A-Z ]*(?:PRIVATE KEY|KEY SHARE)-----)(?:(?:\s|\\[nr]|\\u000[ad]|; )*[A-Za-z0-9+/=]{16,})+(?:(?:\s|\\[nr]|\\u000[ad]|; )[A-Za-z0-9+/]+=*)?()`),
	regexp.MustCompile(`()(?:MC4CAQAwBQYDK2VwBCIEI|MIGHAgEAMBMGByqGSM49|MHcCAQEE)[A-Za-z0-9+/=]+()`),
	// OpenSSH's key without its armor, and a file of PEM in base64 or hexadecimal.
	regexp.MustCompile(`()b3BlbnNzaC1rZXktdjEA[A-Za-z0-9+/=]*(?:(?:\s|\\[nr]|\\u000[ad]|; )+[A-Za-z0-9+/=]{16,})*()`),
	regexp.MustCompile(`()(?:LS0tLS1CRUdJTiB(?:PUEVOU1NI|QUklWQVRF)|(?i:2d2d2d2d2d424547494e20(?:4f50454e535348|50524956415445)|302e020100300506032b6570))[A-Za-z0-9+/=]+()`),
}

// token matches a token of package access, or enough of one. Names of metrics have no capitals.
var token = regexp.MustCompile(`abad_[A-Za-z0-9_-]{16,}`)

// Redact returns a message without tokens, passwords and private keys.
func Redact(message string) string {
	message = token.ReplaceAllStringFunc(message, func(word string) string {
		if word == strings.ToLower(word) {
			return word
		}
		return "abad_" + Redacted
	})
	for _, secret := range secrets {
		message = secret.ReplaceAllString(message, "${1}"+Redacted+"${2}")
	}
	return message
}

// minSecret is the length from which a known token is hidden. A shorter one is a part of many words.
const minSecret = 8

// Hide removes a known token, and whatever has most of one, from an error of the client. Unlike [Redact], it leaves the rest.
func Hide(message, known string) string {
	if len(known) >= minSecret {
		message = strings.ReplaceAll(message, known, "xxxxx")
	}
	return token.ReplaceAllStringFunc(message, func(word string) string {
		if len(word) < len("abad_")+32 {
			return word
		}
		return "xxxxx"
	})
}

// HideInURL returns an address without the parts in which people put secrets. It need not be valid: a password can have any character.
func HideInURL(address string) string {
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
