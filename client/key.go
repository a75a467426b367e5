package client

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/proof"
)

// Errors of [Client.SealingKey]. Nothing was sealed or sent.
var (
	// ErrOldRules means that the cluster's protocol version is too old for sealed values, so it would never decrypt one.
	// See docs/upgrading.md.
	ErrOldRules = errors.New("this cluster does not support sealed values: its log uses protocol version 0")
	// ErrNoKey means that too few nodes confirm the cluster's key, or that their key does not match [Config].Key.
	ErrNoKey = errors.New("no key to seal to")
)

// keyAge is how long the client goes without asking whether the key has changed. Asking costs a pairing for each era.
const keyAge = 10 * time.Second

// sealing is what the client knows of the cluster's key.
type sealing struct {
	trusted *coin.PublicKey // [Config].Key

	mu    sync.Mutex
	key   *coin.PublicKey // the latest; nil until nodes have answered
	asked time.Time
}

// SealingKey returns the cluster's current public key, to which [Client.Seal] encrypts. An attacker who gets the client
// to accept a false key can read everything that it seals. So the key comes from the first of these sources that
// applies:
//
//   - [Config].Key, and the chain of signatures that leads from it to the current key. Former members who kept their
//     key shares can forge a chain from an earlier key, so f+1 of the client's nodes must report the same key too. List
//     all nodes.
//   - Several nodes: the key that more than two thirds of them report, and at least f+1. List all nodes of the cluster,
//     because two thirds of a shorter list can be faulty.
//   - One node: the key that it reports. If that node is faulty, it can read the texts before their positions are
//     final.
//
// The first call retries like Submit. The client remembers the key, and from then on accepts only its successors. It
// checks for a successor every ten seconds, and after a receipt that says [api.SealedExpired].
func (c *Client) SealingKey(ctx context.Context) (*coin.PublicKey, error) {
	key, stale := c.sealing.known()
	switch {
	case key == nil:
		first, err := c.settleKey(ctx, c.sealing.trusted, sealingRules)
		if err != nil {
			return nil, err
		}
		return c.sealing.replace(nil, first), nil
	case stale:
		later, err := c.laterKey(ctx, key)
		if err != nil {
			c.sealing.doubt()
			return nil, err
		}
		return c.sealing.replace(key, later), nil
	}
	return key, nil
}

// sealingRules are the first that open sealed values.
const sealingRules = 1

// Key asks the nodes for the cluster's current public key. The result is as trustworthy as that of [Client.SealingKey],
// but Key also works if the cluster does not support sealed values.
func (c *Client) Key(ctx context.Context) (*coin.PublicKey, error) {
	return c.settleKey(ctx, c.sealing.trusted, 0)
}

// known returns the key. It tells only one caller that it is stale, so the others do not wait.
func (s *sealing) known() (key *coin.PublicKey, stale bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if stale = time.Since(s.asked) >= keyAge; stale {
		s.asked = time.Now()
	}
	return s.key, stale
}

// replace sets the key, unless another caller has replaced the old one. It returns the key that holds.
func (s *sealing) replace(old, key *coin.PublicKey) *coin.PublicKey {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.key == old {
		s.key = key
	}
	return s.key
}

// doubt makes the key stale.
func (s *sealing) doubt() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked = time.Time{}
}

func parseKey(digits string) (*coin.PublicKey, error) {
	data, err := hex.DecodeString(digits)
	if err != nil {
		return nil, err
	}
	return coin.ParsePublicKey(data)
}

func sameKey(a, b *coin.PublicKey) bool { return a.String() == b.String() }

// laterKey returns the key to which this one has changed. If no node shows a change, the key stays: at worst, what is
// sealed to it expires. Once one does, the key is retired, and nothing is sealed until the next one is settled.
func (c *Client) laterKey(ctx context.Context, key *coin.PublicKey) (*coin.PublicKey, error) {
	brief, cancel := context.WithTimeout(ctx, turnWait)
	defer cancel()
	later, heard, err := c.pollKey(brief, key, sealingRules)
	switch {
	case err == nil:
		return later, nil
	case slices.ContainsFunc(heard, func(v voice) bool { return v.err == nil && !sameKey(v.key, key) }):
		return c.settleKey(ctx, key, sealingRules)
	}
	return key, nil
}

// backedKey returns the only key that so many voices have and that none shows to be retired, or nil.
func backedKey(heard []voice, needed int) (key *coin.PublicKey) {
	for _, v := range heard {
		if v.err != nil || v.among(heard) < needed || slices.ContainsFunc(heard, v.precedes) {
			continue
		}
		if key != nil && !sameKey(key, v.key) {
			return nil
		}
		key = v.key
	}
	return key
}

// settleKey asks the nodes until they have settled the key, or cannot. If from is not nil, it has to lead to that key.
func (c *Client) settleKey(ctx context.Context, from *coin.PublicKey, rules bft.Rules) (*coin.PublicKey, error) {
	for r, polls := newRetry(c.attempts), 1; ; polls++ {
		key, _, err := c.pollKey(ctx, from, rules)
		if err == nil {
			return key, nil
		}
		pause, again := r.again(err)
		if errors.Is(err, errChanging) {
			pause, again = time.Second, polls < changePolls
		}
		if !again {
			return nil, err
		}
		if ended := sleepJittered(ctx, pause); ended != nil {
			return nil, fmt.Errorf("%w; last error: %w", ended, err)
		}
	}
}

// changePolls, a second apart, give nodes time to follow the others into an era.
const changePolls = 10

var errChanging = fmt.Errorf("%w: the nodes are in different eras", ErrNoKey)

// secondWait is how long a client with two or three nodes waits for a second one, which could expose the links of the first.
const secondWait = time.Second

// pollKey asks each node once. It returns as soon as it has a key, so a node that hangs delays nothing.
func (c *Client) pollKey(ctx context.Context, from *coin.PublicKey, rules bft.Rules) (*coin.PublicKey, []voice, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	urls := c.nodes.urls
	voices := c.askAll(ctx, from, rules)
	// Faulty nodes can say any f. But they are hardly most of those that the user has named.
	most, some, refusals := quorumOf(urls).Wait(), quorumOf(urls).Amplify(), 0
	var heard []voice
	var backed *coin.PublicKey
	var waited <-chan time.Time
	for len(heard) < len(urls) {
		var v voice
		select {
		case v = <-voices:
		case <-waited:
			return backed, heard, nil
		}
		if heard = append(heard, v); v.err != nil && ctx.Err() == nil && (len(urls) > 1 || passing(v.err)) {
			c.notify(Notice{URL: v.url, Err: v.err, Waiting: len(urls) == 1})
		}
		switch {
		case passing(v.err):
		case v.err != nil:
			if refusals++; refusals >= most {
				return nil, heard, v.err
			}
		case from != nil:
			if key := backedKey(heard, max(some, 2)); key != nil {
				return key, heard, nil
			}
			if backed, waited = backedKey(heard, some), nil; backed != nil {
				waited = time.After(secondWait)
			}
		case len(urls) == 1, v.among(heard) >= max(most, v.quorum.Amplify()):
			return v.key, heard, nil
		}
	}
	if backed != nil {
		return backed, heard, nil
	}
	return nil, heard, whyNoKey(heard)
}

// quorumOf takes these nodes for a cluster.
func quorumOf(urls []string) bft.Quorum {
	q, _ := bft.NewQuorum(min(len(urls), bft.MaxNodes)) // there is at least one
	return q
}

// whyNoKey returns the error of a poll. One that may pass comes first, so that the caller asks again.
func whyNoKey(heard []voice) error {
	if i := slices.IndexFunc(heard, func(v voice) bool { return passing(v.err) }); i >= 0 {
		return heard[i].err
	}
	first := heard[0]
	if slices.ContainsFunc(heard, func(v voice) bool { return v.era != 0 && first.era != 0 && v.era != first.era }) {
		return errChanging
	}
	if i := slices.IndexFunc(heard, func(v voice) bool { return v.err != nil }); i >= 0 {
		return heard[i].err
	}
	if first.among(heard) < len(heard) {
		return fmt.Errorf("%w: the nodes report different keys", ErrNoKey)
	}
	return fmt.Errorf("%w: %d nodes must confirm it, but the client has %d", ErrNoKey, first.quorum.Amplify(), len(heard))
}

// voice is what a node says about the key.
type voice struct {
	url    string
	key    *coin.PublicKey
	quorum bft.Quorum
	era    uint64 // 0 if the node has not said, or is of another cluster
	err    error

	retired []*coin.PublicKey // those from which its links lead to key, beginning with the client's
}

// precedes reports whether the other voice has proved that the key of this one is retired.
func (v voice) precedes(other voice) bool {
	return slices.ContainsFunc(other.retired, func(key *coin.PublicKey) bool { return sameKey(key, v.key) })
}

// among counts the voices that say the same.
func (v voice) among(heard []voice) (count int) {
	for _, other := range heard {
		if other.err == nil && other.quorum == v.quorum && sameKey(other.key, v.key) {
			count++
		}
	}
	return count
}

// askAll asks nodes for the key at the same time. There is one voice for each, at the latest when ctx ends.
func (c *Client) askAll(ctx context.Context, from *coin.PublicKey, rules bft.Rules) <-chan voice {
	voices := make(chan voice, len(c.each))
	if len(c.each) > 1 {
		ctx = withStall(ctx, patience(ctx, turnWait))
	}
	for _, node := range c.each {
		go func() {
			v := node.askKey(ctx, from, rules)
			v.url = node.URL()
			voices <- v
		}()
	}
	return voices
}

// askKey asks the client's only node. If from is not nil, the node has to show that it leads to its key. Its log must have
// these rules at least.
func (c *Client) askKey(ctx context.Context, from *coin.PublicKey, rules bft.Rules) (v voice) {
	status, err := c.status(ctx, "")
	if err != nil {
		return voice{err: err}
	}
	if status.rules < rules { // so are all nodes of releases that know no sealed values
		return voice{era: status.era, err: ErrOldRules}
	}
	eras, err := c.Eras(ctx)
	if err != nil {
		return voice{err: err}
	}
	if v.key, err = parseKey(eras.Key); err == nil {
		v.quorum, err = bft.NewQuorum(status.nodes)
	}
	if err != nil {
		return voice{err: c.protocol("its key: %w", err)}
	}
	if from != nil {
		if v.retired, _, err = proof.CheckKeys(from, eras); err != nil {
			return voice{err: fmt.Errorf("%w: %s: %w", ErrNoKey, c.URL(), err)}
		}
	}
	v.era = status.era
	return v
}
