package data

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/urfave/cli/v2"

	"abad/internal/base/text"
	"abad/topic"
	"abad/topic/sshkey"
)

func signersFlag() cli.Flag {
	return &cli.StringFlag{Name: "signers", TakesFile: true, Usage: "name the writers as in this `FILE`, which has the format of OpenSSH's allowed_signers"}
}

// signers has the principals of keys. The nil value names nobody.
type signers map[topic.Key][]string

// loadSigners reads --signers, if it is given.
func loadSigners(c *cli.Context) (signers, error) {
	if !c.IsSet("signers") {
		return nil, nil
	}
	names, err := sshkey.ReadSigners(c.String("signers"))
	if err != nil {
		return nil, fmt.Errorf("--signers: %w", err)
	}
	return names, nil
}

// name returns a key's principals as one printable word, for a column. A key without any has its fingerprint.
func (s signers) name(key topic.Key) string {
	if len(s[key]) == 0 {
		return key.Fingerprint()
	}
	var word strings.Builder
	for _, r := range text.Printable(strings.Join(s[key], ",")) {
		if unicode.IsSpace(r) {
			fmt.Fprintf(&word, `\u%04x`, r)
		} else {
			word.WriteRune(r)
		}
	}
	if strings.Contains(text.Normal(word.String()), fingerprintPrefix) { // it must not pass for another key
		return `"` + word.String() + `"`
	}
	return word.String()
}

// label returns a key's fingerprint, followed by its name if it has one.
func (s signers) label(key topic.Key) string {
	if len(s[key]) == 0 {
		return key.Fingerprint()
	}
	return key.Fingerprint() + " " + s.name(key)
}
