package connect

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/coin"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/member/home"
	"abad/proof"
)

// maxKeyFile is as much of a roster as a node reads.
const maxKeyFile = 4 << 20

// WithCheckingClient calls use with a client that checks what it can with --key, if that is given.
func WithCheckingClient(c *cli.Context, use func(*client.Client) error) error {
	return WithTrust(c, func(node *client.Client, _ Trust) error { return use(node) })
}

// WithTrust also passes what --key says, which may come from standard input, and so cannot be read again.
func WithTrust(c *cli.Context, use func(*client.Client, Trust) error) error {
	return WithTrustAnd(c, client.Config{Attempts: 1}, use)
}

// WithTrustAnd is WithTrust for a client with other settings.
func WithTrustAnd(c *cli.Context, conf client.Config, use func(*client.Client, Trust) error) (err error) {
	var t Trust
	if c.String("key") != "" {
		if t, err = ReadTrust(c.String("key")); err != nil {
			return err
		}
	}
	conf.Key = t.Key
	node, err := NewClientWith(c, conf)
	if err != nil {
		return err
	}
	defer node.Close()
	return APIError(c.String("api"), t.nameEarlierKey(c, node, use(node, t)))
}

// nameEarlierKey says so if a node's answer has failed its check because an earlier key has signed it. For a bare key, the node
// tells which those are, so the hint must not offer one.
func (t Trust) nameEarlierKey(c *cli.Context, node *client.Client, err error) error {
	if t.Key == nil || !OfAnotherKey(err) {
		return err
	}
	roster := t.Roster
	if roster == nil {
		eras, _ := node.Eras(c.Context) // without them, the roster is invalid
		told, invalid := home.ParseRoster("the node's membership", []byte(eras.Roster))
		if invalid != nil {
			return err
		}
		roster = &told
	}
	reached := roster.Group.PublicKey().String() == t.Key.String()
	for i, former := range slices.Backward(roster.Former) {
		if former.Key.String() == t.Key.String() {
			reached = true
		} else if reached && proof.SignedBy(err, former.Key) {
			hint := "with a cluster.toml as --key, this error shows that key"
			if t.Roster != nil {
				hint = fmt.Sprintf("to trust that key, pass --key %s", former.Key)
			}
			if c.Command.Name != "beacon" { // a round has only one signature
				hint = "former members may still be able to sign with it, so ask a node while f+1 members are up; " + hint
			}
			return command.Hintf(ofEarlierKey(i+1), "%s", hint)
		}
	}
	return err
}

func ofEarlierKey(era int) error {
	return fmt.Errorf("it is signed by the key of era %d, and the cluster has changed its key since: a later key does not verify an earlier key's signatures", era)
}

const KeyVariable = "ABAD_KEY"

func KeyFlag() cli.Flag {
	return &cli.StringFlag{Name: "key", EnvVars: []string{KeyVariable}, Usage: "the cluster's public `KEY` in hexadecimal, or its cluster.toml"}
}

// PublicKey parses --key: digits, or a file with them or with a roster.
func PublicKey(key string) (*coin.PublicKey, error) {
	t, err := ReadTrust(key)
	return t.Key, err
}

// Trust is what --key says.
type Trust struct {
	Key    *coin.PublicKey
	Roster *home.Roster // nil if it has only the key
}

func ReadTrust(key string) (Trust, error) {
	if _, err := os.Stat(key); err == nil || key == text.Dash || strings.HasSuffix(key, ".toml") {
		content, err := text.Read(key, maxKeyFile)
		if err != nil {
			return Trust{}, err
		}
		if bytes.ContainsRune(content, '=') || strings.HasSuffix(key, ".toml") {
			roster, err := home.ParseRoster(text.FileName(key), content)
			if err != nil {
				return Trust{}, err
			}
			return Trust{roster.Group.PublicKey(), &roster}, nil
		}
		key = string(content)
	}
	parsed, err := hexKey(key)
	if err != nil {
		return Trust{}, command.Hintf(command.Usagef("--key: %v", err), "a key has 192 hexadecimal digits; cluster.toml of any node has it too")
	}
	return Trust{Key: parsed}, nil
}

func hexKey(digits string) (*coin.PublicKey, error) {
	data, err := text.Hex(digits)
	if err != nil {
		return nil, err
	}
	return coin.ParsePublicKey(data)
}

// OfAnotherKey reports whether a check that has failed might pass with another key.
func OfAnotherKey(err error) bool {
	step := proof.StepOf(err)
	return step == proof.StepKey || step == proof.StepCertificate
}

// Check runs a check with the key. If it fails, the error says whether the document is of an earlier key or another cluster.
func (t Trust) Check(check func(*coin.PublicKey) error) error {
	err := check(t.Key)
	if !OfAnotherKey(err) {
		return err
	}
	if t.Roster != nil {
		for i, former := range slices.Backward(t.Roster.Former) {
			if former.Key.String() != t.Key.String() && check(former.Key) == nil {
				return command.Hintf(ofEarlierKey(i+1),
					"former members may still be able to sign with that key, so get a new proof from a node. If the proof has been stored safely since then, pass --key %s", former.Key)
			}
		}
	}
	switch {
	case t.Roster == nil && proof.StepOf(err) == proof.StepCertificate: // an attestation names no key
		return command.Hintf(err, "it may be signed by an earlier key of the cluster: with a cluster.toml as --key, abad verify can tell")
	case !errors.Is(err, proof.ErrOtherSigner):
		return err
	case t.Roster != nil:
		return command.Hintf(fmt.Errorf("%w: it is signed by a key that this cluster.toml does not list, so it is from another cluster or newer than the file (step: %s)", proof.ErrInvalid, proof.StepKey),
			"pass its cluster's current cluster.toml as --key")
	}
	return command.Hintf(err, "with a cluster.toml as --key, abad verify can tell which; a node can issue a proof under the current key at any time")
}
