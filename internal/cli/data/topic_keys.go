package data

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/charmbracelet/x/term"
	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/topic"
	"abad/topic/sshkey"
)

func keygenCommand() *cli.Command {
	return &cli.Command{
		Name:      "keygen",
		Usage:     "create a key with which to sign entries",
		UsageText: "abad topic keygen [OPTIONS] FILE",
		Description: "Writes a new private key to FILE and its public key to FILE.pub, like ssh-keygen -t ed25519, and prints\n" +
			"the fingerprint, or with --json also the public key. Keep FILE secret, and send FILE.pub to the owner\n" +
			"of the topic.\n\n" +
			"Example:\n   abad topic keygen billing",
		Flags:  []cli.Flag{&cli.BoolFlag{Name: "passphrase", Usage: "ask for a passphrase on the terminal, and encrypt the key with it"}, command.JSONFlag()},
		Action: createKey,
	}
}

func createKey(c *cli.Context) (err error) {
	file := c.Args().First()
	if c.NArg() != 1 {
		return command.NotOne(c, "FILE")
	} else if file == text.Dash || file == "" {
		return command.Usagef("FILE: %q is not the name of a file", file)
	}
	var phrase, again []byte
	if c.Bool("passphrase") {
		if phrase, err = askSecret(c, "new passphrase"); err == nil {
			again, err = askSecret(c, "the same again")
		}
		if err != nil {
			return err
		} else if len(phrase) == 0 || !bytes.Equal(phrase, again) {
			return errors.New("the passphrases are empty or differ, so no key was created")
		}
	}
	key, err := sshkey.Create(file, filepath.Base(file), phrase)
	if errors.Is(err, fs.ErrExist) {
		return command.Hintf(err, "a key is never overwritten: choose another name")
	} else if err != nil {
		return err
	}
	if c.Bool("json") {
		return command.PrintJSON(c, map[string]string{"fingerprint": key.Fingerprint(), "key": key.String()})
	}
	return command.PrintFact(c, "fingerprint", key.Fingerprint())
}

var errNoTerminal = errors.New("there is no terminal on which to ask for the passphrase")

// askSecret asks on the process's terminal, because standard input may have values.
func askSecret(c *cli.Context, what string) ([]byte, error) {
	tty, err := os.OpenFile(map[bool]string{true: "CONIN$", false: "/dev/tty"}[runtime.GOOS == "windows"], os.O_RDWR, 0)
	if err != nil {
		return nil, errNoTerminal
	}
	defer tty.Close()
	fd, prompt := tty.Fd(), io.Writer(tty)
	state, err := term.GetState(fd)
	if err != nil {
		return nil, errNoTerminal
	}
	defer term.Restore(fd, state) // ctrl-C must not leave the echo off
	if runtime.GOOS == "windows" {
		prompt = c.App.ErrWriter
	}
	fmt.Fprintf(prompt, "abad: %s: ", what)
	defer fmt.Fprintln(prompt)
	var secret []byte
	err = pace.Within(c.Context.Done(), 0, func() (err error) { secret, err = term.ReadPassword(fd); return err })
	if errors.Is(err, pace.ErrStuck) {
		return nil, c.Context.Err()
	}
	return secret, err
}

func keysFlag(name, usage string) cli.Flag {
	return &cli.GenericFlag{Name: name, TakesFile: true, Value: new(command.KeyList), Usage: usage}
}

func keysOf(c *cli.Context, flag string) []string { return *c.Generic(flag).(*command.KeyList) }

const fingerprintPrefix = "SHA256:"

var (
	fingerprint = regexp.MustCompile(fingerprintPrefix + `[A-Za-z0-9+/]{43}`)
	// otherKey matches a key in another form, in a line whose fingerprints have become NUL. ssh-keygen -l ends with the type.
	otherKey = regexp.MustCompile(`^\s*[^\x00\s][^\x00]*$|\x00=?\s*,\s*[^\x00\s]|SHA256:|MD5:|\.pub\b[^)]*$`)
	// publicKeyText tells a key, in any form, from the name of a file that is missing.
	publicKeyText = regexp.MustCompile(`AAAA|BEGIN |SHA256:|MD5:|^MCow|^age1\w{58}|^\s*[{\[]|^(?:ssh|ecdsa|sk)-\S+ |^(?:[0-9a-f]{2}:){15}`)
)

// hasOtherKey reports whether a text with fingerprints may have a key in another form too.
func hasOtherKey(arg string) bool {
	lines := strings.Split(fingerprint.ReplaceAllString(arg, "\x00"), "\n")
	return slices.ContainsFunc(lines, otherKey.MatchString)
}

// publicKeys reads arguments that are files with keys, keys, or fingerprints. A fingerprint must be that of a known key, or
// of a .pub file in the working directory. what names the arguments in errors.
func publicKeys(what string, known []topic.Key, args ...string) (keys []topic.Key, err error) {
	for _, arg := range args {
		some, err := sshkey.ReadPublic(arg)
		_, noFile := errors.AsType[*fs.PathError](err)
		switch arg = text.Unquote(arg); {
		case !noFile:
		case text.IsPrivateKey(arg):
			err = errors.New("it is a private key: pass the public key, or the name of a file")
		case len(fingerprintsIn(arg)) > 0 && hasOtherKey(arg):
			err = command.Hintf(errors.New("it has more than whole SHA256 fingerprints, perhaps another key"), "pass each key in an argument of its own")
		case len(fingerprintsIn(arg)) > 0:
			some, err = keysWith(fingerprintsIn(arg), known)
		case publicKeyText.MatchString(arg), text.MayBePrivateKey(arg):
			some, err = sshkey.ParsePublic([]byte(arg))
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", what, err)
		}
		keys = append(keys, some...)
	}
	return keys, nil
}

// fingerprintsIn returns those in a text without keys, such as a line of abad topic show or ssh-keygen -l.
func fingerprintsIn(arg string) []string {
	if strings.Contains(fingerprint.ReplaceAllString(arg, ""), "AAAA") {
		return nil
	}
	return fingerprint.FindAllString(arg, -1)
}

// keysWith finds keys by their fingerprints. It need not trust the places where it looks: no two keys have the same.
func keysWith(fingerprints []string, known []topic.Key) (keys []topic.Key, err error) {
	known = slices.Concat(known, localKeys())
	for _, wanted := range fingerprints {
		i := slices.IndexFunc(known, func(key topic.Key) bool { return key.Fingerprint() == wanted })
		if i < 0 {
			return nil, command.Hintf(fmt.Errorf("no known key has the fingerprint %q", wanted), "pass the public key itself, or its .pub file")
		}
		keys = append(keys, known[i])
	}
	return keys, nil
}

// localKeys returns the keys of the .pub files in the working directory, where abad topic keygen leaves them.
func localKeys() (keys []topic.Key) {
	files, _ := filepath.Glob("*.pub") // the pattern is valid
	for _, file := range files {
		if connect.Regular(file) {
			some, _ := sshkey.ReadPublic(file) // nobody has asked for this file
			keys = append(keys, some...)
		}
	}
	return keys
}

// keysOfCluster returns the keys that the fingerprints in args may mean: the signer, who is the topic's owner, its writers, and if
// these are not enough, whichever of them its earlier policies and the other topics have.
func keysOfCluster(ctx context.Context, node *client.Client, t api.Topic, args []string) ([]topic.Key, error) {
	known := append([]topic.Key{t.Policy.Owner}, t.Policy.Writers...)
	missing := map[string]bool{}
	for _, arg := range args {
		for _, wanted := range fingerprintsIn(arg) {
			if _, err := keysWith([]string{wanted}, known); err != nil {
				missing[wanted] = true
			}
		}
	}
	complete := func(p *topic.Policy) bool {
		for _, key := range append([]topic.Key{p.Owner}, p.Writers...) {
			if missing[key.Fingerprint()] {
				delete(missing, key.Fingerprint())
				known = append(known, key)
			}
		}
		return len(missing) == 0
	}
	if len(missing) == 0 {
		return known, nil
	}
	if t.Count > 0 || t.Version > 0 {
		for e, err := range node.Entries(ctx, api.TopicQuery{Topic: t.Name, Changes: true}) {
			if err != nil || e.Policy != nil && complete(e.Policy) {
				return known, err
			}
		}
	}
	for other, err := range node.Topics(ctx, "") {
		if err != nil || complete(&other.Policy) {
			return known, err
		}
	}
	return known, nil
}

func onePublicKey(what string, known []topic.Key, arg string) (topic.Key, error) {
	keys, err := publicKeys(what, known, arg)
	if err != nil {
		return topic.Key{}, err
	} else if len(keys) > 1 {
		return topic.Key{}, fmt.Errorf("%s: %s has %d keys, not one", what, text.FileName(arg), len(keys))
	}
	return keys[0], nil
}
