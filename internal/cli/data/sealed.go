package data

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member/home"
	"abad/proof"
	"abad/seal"
)

// sealedTogether is how many sealed values go in one request. A node takes 200 a second, and --timeout is for one value.
const sealedTogether = 100

// trustedKey returns the key for --verify and --sealed, or nil if there is none or no need.
func trustedKey(c *cli.Context) (*coin.PublicKey, error) {
	switch {
	case !c.Bool("verify") && !c.Bool("sealed"):
		return nil, nil
	case c.IsSet("key"):
		return connect.PublicKey(c.String("key"))
	case c.String("ca") == "":
		return nil, nil
	}
	// Who has made the certificates is trusted anyway.
	dir := filepath.Dir(c.String("ca"))
	file := filepath.Join(dir, home.ClusterFile)
	_, operator := home.ReadOperator(dir)
	if _, err := os.Stat(file); err != nil || !operator {
		return nil, nil
	}
	return connect.PublicKey(file)
}

// getKey makes sure that there is a key to seal to, before any value is read.
func (s *submitter) getKey(ctx context.Context, trusted bool) error {
	ctx, cancel := context.WithDeadlineCause(ctx, s.deadline(), fmt.Errorf("no encryption key received after %v", s.timeout))
	defer cancel()
	if _, err := s.node.SealingKey(ctx); err != nil {
		if !trusted && (ctx.Err() != nil || errors.Is(err, client.ErrNoKey)) {
			return command.Hintf(err, "pass the cluster's public key or its cluster.toml with --key, or list all nodes of one cluster in --api")
		}
		return connect.APIError(s.url, err)
	}
	if !trusted && connect.OneNode(s.url) {
		fmt.Fprintln(s.errs, "abad: the encryption key comes from this node alone: if the node is faulty, it can read what you seal. Pass a trusted key with --key")
	}
	return nil
}

// sealedNote says what has become of a sealed value. It never ends with a quote.
func sealedNote(state api.Sealed) string {
	switch {
	case state == api.SealedOpen:
		return "sealed"
	case slices.Contains([]api.Sealed{api.SealedExpired, api.SealedForeign, api.SealedMalformed, api.SealedForged, api.SealedGarbled}, state):
		return fmt.Sprintf("sealed and shut, %s: %s", state, state.Reason())
	}
	return fmt.Sprintf("sealed, %s: %s", text.Printable(string(state)), state.Reason())
}

// openedProof is what abad proof prints.
type openedProof struct {
	api.Proof
	Opening string `json:"opening,omitempty"` // as in the value's entry
}

var errNotYet = errors.New(api.SealedPending.Reason())

// openingOf returns the opening of a proof's value, or why it has none. It is "" if the value is not sealed.
func openingOf(ctx context.Context, node *client.Client, p api.Proof) (string, error) {
	if !seal.Is(p.Value) {
		return "", nil
	}
	page, err := node.Page(ctx, api.Position{Block: p.Block, Index: p.Index}, 1)
	if err != nil {
		return "", err
	}
	if len(page.Values) == 0 || page.Values[0].ID != p.ID {
		return "", fmt.Errorf("the node's log does not have it at %d.%d", p.Block, p.Index)
	}
	switch e := page.Values[0]; e.Sealed {
	case "", api.SealedOpen:
		return e.Opening, nil
	case api.SealedPending:
		return "", errNotYet
	default:
		return "", errors.New(e.Sealed.Reason())
	}
}

// checkText returns the text that a proof shows.
func (p openedProof) checkText(key *coin.PublicKey) ([]byte, error) {
	opening, err := hex.DecodeString(p.Opening)
	if err != nil {
		return nil, fmt.Errorf("%w: the opening: %w", proof.ErrInvalid, err)
	}
	return proof.CheckText(key, p.Proof, opening)
}

var errOtherText = fmt.Errorf("%w: the sealed value has a different plaintext", proof.ErrInvalid)

// verifyText checks that a value is in the log, and that the cluster has opened it to this text.
func (s *submitter) verifyText(ctx context.Context, claim api.Proof, sent []byte) error {
	opening, err := openingOf(ctx, s.node, claim)
	for errors.Is(err, errNotYet) && pace.Sleep(ctx, time.Second) == nil {
		opening, err = openingOf(ctx, s.node, claim)
	}
	if err != nil {
		return fmt.Errorf("value %s is in block %d, but the node does not return its plaintext: %w", claim.ID, claim.Block, err)
	}
	shown, err := openedProof{claim, opening}.checkText(s.key)
	if err == nil && !bytes.Equal(shown, sent) {
		return errOtherText
	}
	return err
}

// textOf returns the text of a sealed value whose proof holds. The roster's earlier keys count too: a value has only one
// opening, so former members cannot make another.
func textOf(t connect.Trust, document openedProof) ([]byte, error) {
	shown, err := document.checkText(t.Key)
	if t.Roster != nil && errors.Is(err, proof.ErrOtherKey) {
		for _, former := range t.Roster.Former {
			if shown, wrong := document.checkText(former.Key); wrong == nil || proof.StepOf(wrong) == proof.StepOpening {
				return shown, wrong
			}
		}
	}
	return shown, err
}
