package sshkey

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"time"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"abad/internal/base/pace"
	"abad/topic"
)

const (
	// listLimit is ample for a forwarded agent on a bad link.
	listLimit = 10 * time.Second
	// signLimit leaves a person the time to confirm a signature.
	signLimit = time.Minute
	// agentPatience is how long an agent can take before a user wonders.
	agentPatience = 2 * time.Second
	// maxConnections keeps a signer within the agent's queue. An agent signs one at a time anyway.
	maxConnections = 4
	// queuePause is the wait before connecting again to an agent whose queue others have filled.
	queuePause = 10 * time.Millisecond
)

// ErrAgentSilent says that the SSH agent has not answered in time. It may be waiting for a confirmation, or be forwarded
// over a connection that has stalled.
var ErrAgentSilent = errors.New("the SSH agent has not answered")

// agentKey is a key in an agent. It connects for each signature, so there is nothing to close.
type agentKey struct {
	public  ed25519.PublicKey
	dial    func(context.Context) (net.Conn, error)
	turns   chan struct{} // has an element for each connection
	waiting func()        // can be nil
}

func (l Loader) fromAgent(ctx context.Context, key topic.Key) (crypto.Signer, error) {
	socket := os.Getenv("SSH_AUTH_SOCK")
	if socket == "" {
		return nil, errors.New("no SSH agent is running (SSH_AUTH_SOCK is not set)")
	}
	dial := func(ctx context.Context) (net.Conn, error) { return new(net.Dialer).DialContext(ctx, "unix", socket) }
	k := &agentKey{key[:], dial, make(chan struct{}, maxConnections), l.Waiting}
	return k, k.find(ctx)
}

// find fails unless the agent has the key.
func (k *agentKey) find(ctx context.Context) error {
	return k.use(ctx, listLimit, func(a agent.Agent, public ssh.PublicKey) error {
		keys, err := a.List()
		if err != nil {
			return fmt.Errorf("the SSH agent does not list its keys: %w", err)
		}
		if !slices.ContainsFunc(keys, func(held *agent.Key) bool { return bytes.Equal(held.Blob, public.Marshal()) }) {
			return errors.New("the SSH agent does not have the key: add it with ssh-add")
		}
		return nil
	})
}

func (k *agentKey) Public() crypto.PublicKey { return k.public }

func (k *agentKey) Sign(_ io.Reader, data []byte, _ crypto.SignerOpts) (signature []byte, err error) {
	err = k.use(context.Background(), signLimit, func(a agent.Agent, public ssh.PublicKey) error {
		signed, err := a.Sign(public, data)
		if err != nil {
			return fmt.Errorf("the SSH agent has not signed; it may be locked, lack the key, or have got no confirmation: %w", err)
		}
		signature = signed.Blob
		return nil
	})
	return signature, err
}

// use asks the agent, until the limit or the end of ctx.
func (k *agentKey) use(ctx context.Context, limit time.Duration, ask func(agent.Agent, ssh.PublicKey) error) (err error) {
	public, err := ssh.NewPublicKey(k.public)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, limit, fmt.Errorf("timed out after %v", limit))
	defer cancel()
	defer func() {
		if err != nil && ctx.Err() != nil {
			err = fmt.Errorf("%w: %w", ErrAgentSilent, context.Cause(ctx))
		}
	}()
	if k.waiting != nil {
		defer time.AfterFunc(agentPatience, k.waiting).Stop()
	}
	select {
	case k.turns <- struct{}{}:
		defer func() { <-k.turns }()
	case <-ctx.Done():
		return ctx.Err()
	}
	conn, err := k.dial(ctx)
	for errors.Is(err, syscall.EAGAIN) && pace.Sleep(ctx, queuePause) == nil { // Go does not wait for room in the queue
		conn, err = k.dial(ctx)
	}
	if err != nil {
		return fmt.Errorf("the SSH agent does not respond: %w", err)
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	return ask(agent.NewClient(conn), public)
}
