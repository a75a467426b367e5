package client

import (
	"context"
	"crypto"
	"errors"
	"fmt"

	"abad/api"
	"abad/topic"
)

// SetWriters replaces the keys that may write to a topic besides its owner, who must sign. It creates the topic if there is none.
// The errors are those of [Client.Append]: [topic.ErrConditionFailed] means that the policy has changed during the call.
//
// To let anybody write, or to replace a certain version, append a [topic.Entry] with a Policy.
func (c *Client) SetWriters(ctx context.Context, owner crypto.Signer, name string, writers ...topic.Key) (api.TopicReceipt, error) {
	key, err := topic.KeyOf(owner)
	if err != nil {
		return api.TopicReceipt{}, err
	}
	_, version, err := c.currentPolicy(ctx, name)
	if err != nil && !errors.Is(err, ErrNoTopic) {
		return api.TopicReceipt{}, err
	}
	return c.Append(ctx, owner, topic.Entry{Topic: name, Policy: &topic.Policy{Owner: key, Writers: writers}, IfVersion: version})
}

// Transfer gives a topic to another owner, and keeps its writers. The present owner must sign. The errors are [ErrNoTopic], and
// those of [Client.SetWriters].
func (c *Client) Transfer(ctx context.Context, owner crypto.Signer, name string, to topic.Key) (api.TopicReceipt, error) {
	policy, version, err := c.currentPolicy(ctx, name)
	if err != nil {
		return api.TopicReceipt{}, err
	}
	policy.Owner = to
	return c.Append(ctx, owner, topic.Entry{Topic: name, Policy: &policy, IfVersion: version})
}

// currentPolicy makes a linearizable read, since a change of an outdated policy would fail.
func (c *Client) currentPolicy(ctx context.Context, name string) (policy topic.Policy, version uint64, err error) {
	err = retrying(ctx, c, func() error {
		policy, version, err = c.policy(ctx, name, true)
		return err
	})
	return policy, version, err
}

func (c *Client) policy(ctx context.Context, name string, fresh bool) (_ topic.Policy, version uint64, err error) {
	r := c.newTopicReader(api.TopicQuery{Topic: name, Changes: true, Last: 1})
	r.fresh = fresh
	changes, _, err := r.fetch(ctx, 0)
	if err != nil {
		return topic.Policy{}, 0, err
	} else if changes.Count == 0 {
		return topic.Policy{}, 0, fmt.Errorf("%w: %q, up to block %d", ErrNoTopic, name, changes.Height)
	}
	return *changes.Entries[0].Policy, changes.Count, nil
}
