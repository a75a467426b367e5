package topic

import (
	"errors"
	"fmt"
	"regexp"

	"abad/internal/base/text"
)

// maxForm is how much of a text is examined to name its form. Nodes parse the keys of strangers too.
const maxForm = 2 << 10

// anyKey matches an SSH key in base64, by the first letters of its type (ssh-, sk- or ecdsa), and the start of a key in
// armor, in DER as base64, or in JSON.
var anyKey = regexp.MustCompile(`AAAA[A-P](?:[HXn3]N(?:zaC1|rL)|[GWm2]VjZHNh)[A-Za-z0-9+/]*|---- ?BEGIN |BQYDK2Vw|"kty"`)

// forms are what people have in place of the line of a .pub file. The first that matches counts.
var forms = []struct {
	pattern *regexp.Regexp
	name    string
}{
	{regexp.MustCompile(`BEGIN PGP `), "an OpenPGP (GPG) key: gpg --export-ssh-key prints its SSH key, if it has one"},
	{regexp.MustCompile(`AGE-SECRET-KEY-|\bage1[a-z0-9]{58}`), "a key of age, which encrypts and cannot sign"},
	{regexp.MustCompile(`PuTTY-User-Key-File`), "a private key of PuTTY (.ppk): puttygen -L prints its public key, and puttygen -O private-openssh converts it"},
	{regexp.MustCompile(`BEGIN SSH2 ENCRYPTED`), "a private key of ssh.com (SSH2): ssh-keygen -i converts it"},
	{regexp.MustCompile(`BEGIN SSH2 PUBLIC`), "a public key in the format of RFC 4716: ssh-keygen -i converts it"},
	{regexp.MustCompile(`PRIVATE KEY-----`), "a private key: ssh-keygen -y prints its public key"},
	{regexp.MustCompile(`BEGIN CERTIFICATE`), "an X.509 certificate: openssl x509 -pubkey -noout prints its key"},
	{regexp.MustCompile(`BEGIN SSH SIGNATURE`), "an SSH signature"},
	{regexp.MustCompile(`PUBLIC KEY-----|^\s*MCowBQYDK2Vw`), "a public key in PEM (SPKI), which package sshkey reads"},
	{regexp.MustCompile(`"kty"`), "a JSON Web Key, which package sshkey reads"},
	{regexp.MustCompile(`\S\s+(?:ssh|sk|ecdsa)-\S+\s+AAAA`), "a line of authorized_keys, allowed_signers or known_hosts, with options or names before the key"},
	{regexp.MustCompile(`SHA256:[A-Za-z0-9+/]{43}|MD5:|^\s*(?:[0-9a-f]{2}:){15}[0-9a-f]{2}\s*$`), "a fingerprint, from which the key cannot be computed"},
	{regexp.MustCompile(`^\s*AAAAC3NzaC1`), "a key without its type before it"},
	{regexp.MustCompile(`^\s*ssh-ed25519\s+AAAA`), "one that is truncated, wrapped or damaged"},
}

// notAKey returns the error for a text that [ParseKey] cannot read. It repeats none of it: it may be a private key.
func notAKey(given string) error {
	const wanted = `it is not an SSH public key like "ssh-ed25519 AAAA..."`
	given = given[:min(len(given), maxForm)]
	for _, form := range forms {
		if form.pattern.MatchString(given) {
			return fmt.Errorf("%s, but %s", wanted, form.name)
		}
	}
	switch {
	case text.IsPrivateKey(given):
		return errors.New(wanted + ", but a private key in base64, hexadecimal or binary")
	case text.MayBePrivateKey(given):
		return errors.New(wanted + ", but the raw bytes of a key, which do not say whether it is public or private: save it as PEM, or in OpenSSH's format")
	}
	return errors.New(wanted)
}
