package main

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
	"abad/internal/member/home"
	"abad/proof"
)

// maxKeyFile is as much of a roster as a node reads.
const maxKeyFile = 4 << 20

func keyCommand() *cli.Command {
	return &cli.Command{
		Name:      "key",
		Usage:     "print the cluster's public key",
		UsageText: "abad key [--api URL] [--key KEY] [--json]",
		Description: "The public key verifies proofs, blocks and beacons. By default it changes with each membership\n" +
			"change. With --key, the command verifies that the current key descends from the given one. Without\n" +
			"--key, it trusts the nodes in --api, so list all of them.\n\n" +
			"Examples:\n   abad key\n   abad key --key old/cluster.toml > key",
		Flags: []cli.Flag{apiFlag(), keyFlag(), jsonFlag()},
		Action: maxArgs(0, func(c *cli.Context) error {
			return withCheckingClient(c, func(node *client.Client) error {
				if _, err := currentStatus(c, node); err != nil && !busy(err) {
					return err
				}
				key, err := node.Key(c.Context)
				if err != nil {
					return err
				}
				return printFact(c, "key", key.String())
			})
		}),
	}
}

// withCheckingClient calls use with a client that checks what it can with --key, if that is given.
func withCheckingClient(c *cli.Context, use func(*client.Client) error) error {
	return withTrust(c, func(node *client.Client, _ trust) error { return use(node) })
}

// withTrust also passes what --key says, which may come from standard input, and so cannot be read again.
func withTrust(c *cli.Context, use func(*client.Client, trust) error) error {
	return withTrustAnd(c, client.Config{Attempts: 1}, use)
}

// withTrustAnd is withTrust for a client with other settings.
func withTrustAnd(c *cli.Context, conf client.Config, use func(*client.Client, trust) error) (err error) {
	var t trust
	if c.String("key") != "" {
		if t, err = readTrust(c.String("key")); err != nil {
			return err
		}
	}
	conf.Key = t.key
	node, err := newClientWith(c, conf)
	if err != nil {
		return err
	}
	defer node.Close()
	return apiError(c.String("api"), t.nameEarlierKey(c, node, use(node, t)))
}

// nameEarlierKey says so if a node's answer has failed its check because an earlier key has signed it. For a bare key, the node
// tells which those are, so the hint must not offer one.
func (t trust) nameEarlierKey(c *cli.Context, node *client.Client, err error) error {
	if t.key == nil || !ofAnotherKey(err) {
		return err
	}
	roster := t.roster
	if roster == nil {
		eras, _ := node.Eras(c.Context) // without them, the roster is invalid
		told, invalid := home.ParseRoster("the node's membership", []byte(eras.Roster))
		if invalid != nil {
			return err
		}
		roster = &told
	}
	reached := roster.Group.PublicKey().String() == t.key.String()
	for i, former := range slices.Backward(roster.Former) {
		if former.Key.String() == t.key.String() {
			reached = true
		} else if reached && proof.SignedBy(err, former.Key) {
			hint := "with a cluster.toml as --key, this error shows that key"
			if t.roster != nil {
				hint = fmt.Sprintf("to trust that key, pass --key %s", former.Key)
			}
			if c.Command.Name != "beacon" { // a round has only one signature
				hint = "former members may still be able to sign with it, so ask a node while f+1 members are up; " + hint
			}
			return hintf(ofEarlierKey(i+1), "%s", hint)
		}
	}
	return err
}

func ofEarlierKey(era int) error {
	return fmt.Errorf("it is signed by the key of era %d, and the cluster has changed its key since: a later key does not verify an earlier key's signatures", era)
}

const keyVariable = "ABAD_KEY"

func keyFlag() cli.Flag {
	return &cli.StringFlag{Name: "key", EnvVars: []string{keyVariable}, Usage: "the cluster's public `KEY` in hexadecimal, or its cluster.toml"}
}

// publicKey parses --key: digits, or a file with them or with a roster.
func publicKey(key string) (*coin.PublicKey, error) {
	t, err := readTrust(key)
	return t.key, err
}

// trust is what --key says.
type trust struct {
	key    *coin.PublicKey
	roster *home.Roster // nil if it has only the key
}

func readTrust(key string) (trust, error) {
	if _, err := os.Stat(key); err == nil || key == text.Dash || strings.HasSuffix(key, ".toml") {
		content, err := text.Read(key, maxKeyFile)
		if err != nil {
			return trust{}, err
		}
		if bytes.ContainsRune(content, '=') || strings.HasSuffix(key, ".toml") {
			roster, err := home.ParseRoster(text.FileName(key), content)
			if err != nil {
				return trust{}, err
			}
			return trust{roster.Group.PublicKey(), &roster}, nil
		}
		key = string(content)
	}
	parsed, err := hexKey(key)
	if err != nil {
		return trust{}, hintf(usagef("--key: %v", err), "a key has 192 hexadecimal digits; cluster.toml of any node has it too")
	}
	return trust{key: parsed}, nil
}

func hexKey(digits string) (*coin.PublicKey, error) {
	data, err := text.Hex(digits)
	if err != nil {
		return nil, err
	}
	return coin.ParsePublicKey(data)
}

// text returns the text of a sealed value whose proof holds. The roster's earlier keys count too: a value has only one
// opening, so former members cannot make another.
func (t trust) text(document openedProof) ([]byte, error) {
	shown, err := document.checkText(t.key)
	if t.roster != nil && errors.Is(err, proof.ErrOtherKey) {
		for _, former := range t.roster.Former {
			if shown, wrong := document.checkText(former.Key); wrong == nil || proof.StepOf(wrong) == proof.StepOpening {
				return shown, wrong
			}
		}
	}
	return shown, err
}

// ofAnotherKey reports whether a check that has failed might pass with another key.
func ofAnotherKey(err error) bool {
	step := proof.StepOf(err)
	return step == proof.StepKey || step == proof.StepCertificate
}

// check runs a check with the key. If it fails, the error says whether the document is of an earlier key or another cluster.
func (t trust) check(check func(*coin.PublicKey) error) error {
	err := check(t.key)
	if !ofAnotherKey(err) {
		return err
	}
	if t.roster != nil {
		for i, former := range slices.Backward(t.roster.Former) {
			if former.Key.String() != t.key.String() && check(former.Key) == nil {
				return hintf(ofEarlierKey(i+1),
					"former members may still be able to sign with that key, so get a new proof from a node. If the proof has been stored safely since then, pass --key %s", former.Key)
			}
		}
	}
	switch {
	case t.roster == nil && proof.StepOf(err) == proof.StepCertificate: // an attestation names no key
		return hintf(err, "it may be signed by an earlier key of the cluster: with a cluster.toml as --key, abad verify can tell")
	case !errors.Is(err, proof.ErrOtherSigner):
		return err
	case t.roster != nil:
		return hintf(fmt.Errorf("%w: it is signed by a key that this cluster.toml does not list, so it is from another cluster or newer than the file (step: %s)", proof.ErrInvalid, proof.StepKey),
			"pass its cluster's current cluster.toml as --key")
	}
	return hintf(err, "with a cluster.toml as --key, abad verify can tell which; a node can issue a proof under the current key at any time")
}
