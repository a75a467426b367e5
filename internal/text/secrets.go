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
