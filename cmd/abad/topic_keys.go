package main

import (
	"bytes"
	"crypto"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/charmbracelet/x/term"
	"github.com/urfave/cli/v2"

	"abad/internal/pace"
	"abad/internal/text"
	"abad/topic"
	"abad/topic/sshkey"
)

func keygenCommand() *cli.Command {
	return &cli.Command{
		Name:      "keygen",
		Usage:     "create a key with which to sign entries",
		UsageText: "abad topic keygen [OPTIONS] FILE",
		Description: "Writes a new private key to FILE and its public key to FILE.pub, like ssh-keygen -t ed25519, and prints\n" +
			"the fingerprint. Keep FILE secret, and send FILE.pub to the owner of the topic.\n\n" +
			"Example:\n   abad topic keygen billing",
		Flags:  []cli.Flag{&cli.BoolFlag{Name: "passphrase", Usage: "ask for a passphrase on the terminal, and encrypt the key with it"}, jsonFlag()},
		Action: createKey,
	}
}

func createKey(c *cli.Context) (err error) {
	file := c.Args().First()
	if c.NArg() != 1 {
		return notOne(c, "FILE")
	} else if file == text.Dash || file == "" {
		return usagef("FILE: %q is not the name of a file", file)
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
		return hintf(err, "a key is never overwritten: choose another name")
	} else if err != nil {
		return err
	}
	return printFact(c, "fingerprint", key.Fingerprint())
}

func signFlag() cli.Flag {
	return &cli.StringFlag{Name: "sign", TakesFile: true, EnvVars: []string{"ABAD_SIGN"}, Usage: "`FILE` with the Ed25519 SSH key to sign with: a private key, or a public key that is in the SSH agent"}
}

// loadSigner reads --sign.
func loadSigner(c *cli.Context) (crypto.Signer, topic.Key, error) {
	const hint = "it is the file with your Ed25519 SSH key; abad topic keygen FILE creates one"
	file := c.String("sign")
	if file == "" {
		return nil, topic.Key{}, hintf(usagef("--sign is missing"), hint)
	}
	signer, err := sshkey.Load(file, func() ([]byte, error) { return askSecret(c, "passphrase of "+text.Printable(file)) })
	switch {
	case errors.Is(err, errNoTerminal):
		return nil, topic.Key{}, hintf(fmt.Errorf("--sign: %w", err), "add the key to an SSH agent with ssh-add, or use one without a passphrase")
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, topic.ErrKeyType):
		return nil, topic.Key{}, hintf(fmt.Errorf("--sign: %w", err), hint)
	case err != nil:
		return nil, topic.Key{}, fmt.Errorf("--sign: %w", err)
	}
	key, err := topic.KeyOf(signer)
	return signer, key, err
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

// keyList is a flag that can be repeated. The library's would split the comment of a key at its commas.
type keyList []string

func (l *keyList) Set(arg string) error { *l = append(*l, arg); return nil }
func (l *keyList) String() string       { return "" }

func keysFlag(name, usage string) cli.Flag {
	return &cli.GenericFlag{Name: name, TakesFile: true, Value: new(keyList), Usage: usage}
}

func keysOf(c *cli.Context, flag string) []string { return *c.Generic(flag).(*keyList) }

const fingerprintPrefix = "SHA256:"

// publicKeys reads arguments that are files with keys, keys, or fingerprints of known keys. what names them in errors.
func publicKeys(what string, known []topic.Key, args ...string) (keys []topic.Key, err error) {
	for _, arg := range args {
		some, err := sshkey.ReadPublic(arg)
		_, noFile := errors.AsType[*fs.PathError](err)
		switch arg = text.Unquote(arg); {
		case noFile && strings.HasPrefix(arg, fingerprintPrefix):
			i := slices.IndexFunc(known, func(key topic.Key) bool { return key.Fingerprint() == arg })
			if i < 0 {
				return nil, hintf(fmt.Errorf("%s: the topic lists no writer with the fingerprint %q", what, arg), "pass the public key itself, or its .pub file")
			}
			some, err = known[i:i+1], nil
		case noFile && strings.Contains(arg, " AAAA"):
			some = make([]topic.Key, 1)
			if some[0], err = topic.ParseKey(arg); strings.Count(arg, " AAAA") > 1 {
				err = errors.New("the text has several keys: pass them one by one, or in a file")
			}
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", what, err)
		}
		keys = append(keys, some...)
	}
	return keys, nil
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
