package cli

import (
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/internal/base/text"
	"abad/internal/cli/command"
)

const (
	// maxSecretFile has room for the file of a large RSA key.
	maxSecretFile = 16 << 10
	// maxSecretFiles is more than a command takes. Further words are values, of which there can be thousands.
	maxSecretFiles = 256
)

// withholdKeys keeps private keys out of all messages, in whichever word or variable they are given, and also if that
// names their file in place of another.
func withholdKeys(args []string) {
	var given []string
	for _, variable := range os.Environ() {
		if name, value, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "ABAD_") {
			given = append(given, value)
		}
	}
	for _, arg := range args[1:] {
		given = append(given, arg)
		if _, value, joined := strings.Cut(arg, "="); joined {
			given = append(given, value)
		}
	}
	for i, word := range given {
		if _, err := os.Lstat(word); err != nil { // a hash or a path can look like a key
			text.Withhold(word)
		}
		if i < maxSecretFiles {
			text.Withhold(smallFile(word))
		}
	}
}

// smallFile returns the text of a file, or "" if it is large or can be read only once.
func smallFile(name string) string {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxSecretFile || name == text.Dash || strings.HasPrefix(name, "/dev/") {
		return ""
	}
	data, _ := text.Read(name, maxSecretFile) // the command reports what it cannot read
	return string(data)
}

// refusePrivateKeys stops a command before it sends a key to a node or a name server, or names a file after it.
func refusePrivateKeys(cmd *cli.Command, flags []givenFlag, words []string) error {
	for _, f := range flags {
		if text.IsPrivateKey(f.value) {
			return command.MisplacedKey("the value of " + Dashed(f.name))
		}
	}
	for _, flag := range cmd.Flags {
		overridden := slices.ContainsFunc(flags, func(f givenFlag) bool { return f.Flag == flag })
		for _, name := range variablesOf(flag) {
			if !overridden && name != command.SignVariable && text.IsPrivateKey(os.Getenv(name)) { // loadSigner checks that if it is used
				return command.MisplacedKey("the value of " + name)
			}
		}
	}
	for _, word := range words {
		if word == "--" {
			break
		} else if strings.HasPrefix(word, "----") && text.IsPrivateKey(word) { // it would be an unknown flag
			return command.MisplacedKey("an argument")
		}
	}
	return nil
}
