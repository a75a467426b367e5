package attester

import (
	"context"
	"fmt"
	"strings"
	"time"

	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/node/head"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
)

// Attestation is what a node knows about a topic.
type Attestation struct {
	Topic       string
	Said        []byte        // the value that this node has said, if any
	Others      []attest.Said // what peers have said, until a value is attested
	Value       []byte        // the value that f+1 nodes have said
	Certificate []byte        // their signature, see [attest.Verify]; nil if there is no such value yet
}

// Attest says for this node that topic is value, for good. When it returns, that is durable. Of old
// topics the node only remembers what it has said. The errors are [decision.ErrName], [attest.ErrValue] and
// [attest.ErrSaid].
func (a *Attester) Attest(name string, value []byte) error {
	name = a.spell(name)
	s, err := attest.Say(a.conf.Key, name, value)
	if err != nil {
		return err
	}
	err = a.topics.change(name, func(t *topic) error {
		if t.contradicts(value) {
			return fmt.Errorf("%w on %q", attest.ErrSaid, name)
		}
		t.Said, t.Keys = s, a.conf.Former
		return nil
	})
	if err == nil {
		a.conf.Rollback.Spoke()
		a.refresh(name)
	}
	return err
}

// Attestation returns what the nodes say on a topic. Unless a value is attested already, it asks all
// peers once. The error is [attest.ErrUnknown] if nobody has said anything.
func (a *Attester) Attestation(ctx context.Context, name string) (Attestation, error) {
	return a.attestation(ctx, name, false)
}

// WaitAttestation waits until f+1 nodes have said the same value. If ctx ends before, it returns what
// is known so far, and the cause.
func (a *Attester) WaitAttestation(ctx context.Context, name string) (Attestation, error) {
	return a.attestation(ctx, name, true)
}

func (a *Attester) attestation(ctx context.Context, name string, wait bool) (Attestation, error) {
	name = a.spell(name)
	if err := decision.CheckName(name); err != nil {
		return Attestation{}, err
	}
	if st, _, err := a.lookup(name); err != nil || st.Certificate != nil {
		return st, err
	}
	defer a.await(name)()
	a.refresh(name)
	var patience <-chan time.Time
	if !wait {
		patience = time.After(a.peers.Patience())
	}
	for late := false; ; {
		changed, links := a.changed.Next(), a.peers.LinksChanged()
		st, asked, err := a.lookup(name)
		switch asked = asked || late; {
		case err != nil || st.Certificate != nil:
			return st, err
		case asked && !wait && st.Said == nil && st.Others == nil:
			return st, fmt.Errorf("%w: %q", attest.ErrUnknown, name)
		case asked && !wait:
			return st, nil
		}
		select {
		case <-changed:
		case <-links:
		case <-patience:
			late = true
		case <-a.conf.Head.Stopped():
			return st, head.ErrStopped
		case <-ctx.Done():
			if st, _, err = a.lookup(name); err != nil || st.Certificate != nil {
				return st, err
			}
			return st, context.Cause(ctx)
		}
	}
}

// Believable reports whether a meta record of a backup is a topic whose signatures are true: this node's share, and the certificate.
func (a *Attester) Believable(meta string, data []byte) bool {
	var t topic
	name, is := strings.CutPrefix(meta, topicMeta)
	if !is || codec.Unmarshal(data, &t) != nil {
		return false
	}
	key := a.conf.Key
	return (t.Said.Empty() || key.VerifyShare(key.ID(), coin.AttestedMessage(name, t.Said.Value), t.Said.Share) == nil) &&
		(t.Certificate == nil || attest.Verify(key.Group().PublicKey(), name, t.Value, t.Certificate) == nil)
}
