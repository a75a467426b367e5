package data

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"io"
	"strings"
	"testing"

	"abad/client"
	"abad/internal/cli/command"
	"abad/internal/testing/apitest"
	"abad/topic"
	"abad/topic/sshkey"
)

// stuckSigner ends a context once it is asked to sign, and never answers.
type stuckSigner struct {
	crypto.Signer
	asked func()
	done  <-chan struct{}
}

func (s stuckSigner) Sign(io.Reader, []byte, crypto.SignerOpts) ([]byte, error) {
	s.asked()
	<-s.done
	return nil, io.EOF
}

func TestSigningEndsWithTheCommand(t *testing.T) {
	_, signer, _ := ed25519.GenerateKey(nil)
	node, err := client.New(client.Config{URL: apitest.StartCluster(t, 1, nil).URLs[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err = signEntry(ctx, node, stuckSigner{signer, cancel, t.Context().Done()}, topic.Entry{Topic: "t", Value: []byte("x")})
	var said strings.Builder
	if command.PrintError(&said, command.Interrupted(err)); !errors.Is(err, sshkey.ErrAgentSilent) || !strings.Contains(said.String(), "SSH agent") {
		t.Errorf("%v: %s", err, said.String())
	}
}
