package data

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"sync"
	"sync/atomic"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/topic"
	"abad/topic/sshkey"
)

func signFlag() cli.Flag {
	return &cli.StringFlag{Name: "sign", TakesFile: true, EnvVars: []string{command.SignVariable},
		Usage: "`FILE` with the Ed25519 SSH key to sign with: a private key, or a public key whose private key is in the SSH agent or beside it"}
}

func nonceFlag() cli.Flag {
	return &cli.StringFlag{Name: "nonce", DefaultText: "random",
		Usage: "sign the entry with this very `NONCE`, which the libraries call its id: up to 64 letters, digits, - and _"}
}

// givenNonce returns --nonce, or "".
func givenNonce(c *cli.Context) (string, error) {
	if !c.IsSet("nonce") {
		return "", nil
	}
	if _, err := (topic.Entry{Topic: "a", Value: []byte("a"), Nonce: c.String("nonce")}).Message(); err != nil {
		return "", command.Usagef("--nonce: %w", err)
	}
	return c.String("nonce"), nil
}

// loadSigner reads --sign. It waits for an SSH agent until ctx ends.
func loadSigner(ctx context.Context, c *cli.Context) (crypto.Signer, topic.Key, error) {
	const hint = "it is the file with your Ed25519 SSH key; abad topic keygen FILE creates one"
	file := c.String("sign")
	if file == "" {
		return nil, topic.Key{}, command.Hintf(command.Usagef("--sign is missing"), hint)
	}
	if text.IsPrivateKey(file) {
		return nil, topic.Key{}, command.MisplacedKey("the value of " + command.SignVariable) // checkFlags has refused that of the flag
	}
	signer, err := sshkey.Loader{
		Passphrase: func() ([]byte, error) { return askSecret(c, "passphrase of "+text.Printable(file)) },
		Waiting:    sync.OnceFunc(func() { fmt.Fprintln(c.App.ErrWriter, "abad: still waiting for the SSH agent") }),
	}.Load(ctx, file)
	if err != nil {
		err = fmt.Errorf("--sign: %w", err)
	}
	switch {
	case errors.Is(err, errNoTerminal):
		return nil, topic.Key{}, command.Hintf(err, "add the key to an SSH agent with ssh-add, or use one without a passphrase")
	case errors.As(err, new(*fs.PathError)) && publicKeyText.MatchString(file):
		return nil, topic.Key{}, command.Hintf(command.Usagef("--sign: it is a public key or a fingerprint, not the name of a file"), hint)
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, topic.ErrKeyType):
		return nil, topic.Key{}, command.Hintf(err, hint)
	case err != nil:
		return nil, topic.Key{}, explainAgent(err)
	}
	key, err := topic.KeyOf(signer)
	return signer, key, err
}

// signEntry signs an entry for the cluster of the node. If ctx ends, the error says whether the agent was the cause.
func signEntry(ctx context.Context, node *client.Client, signer crypto.Signer, e topic.Entry) (*topic.Signed, error) {
	switch signer.(type) {
	case ed25519.PrivateKey, *ed25519.PrivateKey:
		return node.Sign(ctx, signer, e)
	}
	agent := &watchedSigner{Signer: signer}
	signed, err := node.Sign(ctx, agent, e)
	if err != nil && ctx.Err() != nil && agent.busy.Load() {
		cause := context.Cause(ctx)
		if limit, is := cause.(connect.Undecided); is { // there is nothing to decide yet
			cause = connect.TimedOut(limit)
		}
		err = fmt.Errorf("%w: %w", sshkey.ErrAgentSilent, cause)
	}
	return signed, explainAgent(err)
}

// watchedSigner knows whether it is signing.
type watchedSigner struct {
	crypto.Signer
	busy atomic.Bool
}

func (s *watchedSigner) Sign(random io.Reader, data []byte, options crypto.SignerOpts) ([]byte, error) {
	s.busy.Store(true)
	defer s.busy.Store(false)
	return s.Signer.Sign(random, data, options)
}

// explainAgent names the agent in a hint too, because that is all that remains of an error after a signal.
func explainAgent(err error) error {
	if !errors.Is(err, sshkey.ErrAgentSilent) {
		return err
	}
	return command.Hintf(err, "the entry was not sent: the SSH agent at %s may wait for a confirmation, or its connection has stalled; ssh-add -l tests it", os.Getenv("SSH_AUTH_SOCK"))
}
