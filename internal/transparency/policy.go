package transparency

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/tlog"

	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/transparency/c2sp"
)

// Members is the group in a policy whose witnesses are the followers of members. Other witnesses check only that
// the tree grows.
const Members = "members"

// ReadPolicy reads a file.
func ReadPolicy(file string) (*c2sp.Policy, error) {
	data, err := text.Read(file, c2sp.MaxPolicy)
	if err != nil {
		return nil, err
	}
	p, err := c2sp.ParsePolicy(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", text.FileName(file), err)
	}
	return p, nil
}

// Card returns the lines of one member in a policy. address is an [Address], or "" if nobody is to ask it.
func Card(origin, name, address string, logKey, cosignerKey ed25519.PrivateKey) (*c2sp.Policy, error) {
	log, err := c2sp.NewSigner(origin, c2sp.LogKey, logKey)
	if err != nil {
		return nil, fmt.Errorf("origin: %w", err)
	}
	cosigner, err := c2sp.NewSigner(name, c2sp.CosignerKey, cosignerKey)
	if err != nil {
		return nil, fmt.Errorf("name: %w", err)
	}
	card := &c2sp.Policy{
		Logs:      []c2sp.Party{{Key: log.Key, URL: address}},
		Witnesses: []c2sp.Party{{Name: name, Key: cosigner.Key, URL: address}},
	}
	_, err = policyOf(card, 1)
	return card, err
}

// Address returns where the transparency log of a follower is. A URL with a path is taken as it is.
func Address(follower string) (string, error) {
	u, err := parseURL(follower)
	if err != nil {
		return "", err
	}
	u.Path = cmp.Or(strings.TrimRight(u.Path, "/"), "/tlog")
	return u.String(), nil
}

func parseURL(address string) (*url.URL, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || u.User != nil || strings.ContainsAny(address, "?#") {
		return nil, fmt.Errorf("%.100q is not an address like https://alice.example:7700/tlog", address)
	}
	return u, nil
}

// NewPolicy returns the policy that needs f+1 of the members who have sent cards. Their order does not matter.
func NewPolicy(cards *c2sp.Policy, q bft.Quorum) (*c2sp.Policy, error) {
	switch n := len(cards.Witnesses); {
	case len(cards.Groups) > 0 || cards.Quorum != "":
		return nil, errors.New("this is already a policy: a witness identity has only the lines log and witness")
	case len(cards.Logs) != n:
		return nil, fmt.Errorf("a witness identity has two lines, but here %d begin with log and %d with witness", len(cards.Logs), n)
	case n < q.Amplify():
		return nil, fmt.Errorf("a cluster of %d nodes needs the witness identities of at least %d members, but got %d", q.All(), q.Amplify(), n)
	case n > q.All():
		return nil, fmt.Errorf("there are %d witness identities for %d nodes: a member with two could cosign a log alone", n, q.All())
	}
	for i, w := range cards.Witnesses {
		if origin, first := cards.Logs[i].Key.Name(), cards.Logs[0].Key.Name(); origin != first {
			return nil, fmt.Errorf("the witness identities are for different logs, %q and %q", first, origin)
		}
		if _, err := parseURL(w.URL); err != nil {
			return nil, fmt.Errorf("the witness identity of %q: %w", w.Name, err)
		}
		if j := slices.IndexFunc(cards.Witnesses, func(o c2sp.Party) bool { return o.URL == w.URL }); j < i {
			return nil, fmt.Errorf("%q and %q have the same address, %s", cards.Witnesses[j].Name, w.Name, w.URL)
		}
	}
	return policyOf(cards, q.Amplify())
}

func policyOf(cards *c2sp.Policy, needed int) (*c2sp.Policy, error) {
	order := func(a, b c2sp.Party) int {
		return cmp.Or(cmp.Compare(a.URL, b.URL), cmp.Compare(a.Key.String(), b.Key.String()))
	}
	p := c2sp.Policy{
		Logs: slices.SortedFunc(slices.Values(cards.Logs), order), Witnesses: slices.SortedFunc(slices.Values(cards.Witnesses), order),
		Groups: []c2sp.Group{{Name: Members, Needed: needed}}, Quorum: Members,
	}
	for _, w := range p.Witnesses {
		if w.Name == Members || w.Name == "none" {
			return nil, fmt.Errorf("a member cannot be called %q: the word is reserved in policies", w.Name)
		}
		p.Groups[0].Members = append(p.Groups[0].Members, w.Name)
	}
	return c2sp.ParsePolicy([]byte(p.String()))
}

// identity is a follower within its policy.
type identity struct {
	policy        *c2sp.Policy
	log, cosigner c2sp.Signer
}

func (i identity) origin() string { return i.log.Name() }

// checkpoint returns what this follower signs for a tree.
func (i identity) checkpoint(tree tlog.Tree) c2sp.Checkpoint {
	return c2sp.Checkpoint{Origin: i.origin(), Tree: tree}
}

// ErrNoCard says that a policy lacks the keys of this follower.
var ErrNoCard = errors.New("the policy does not contain the witness identity of this follower")

// identify finds the keys of a follower in its policy.
func identify(conf Config) (self identity, err error) {
	if self.policy = conf.Policy; self.policy == nil {
		sum := sha256.Sum256(conf.CosignerKey.Public().(ed25519.PublicKey))
		card, err := Card(conf.Origin, fmt.Sprintf("follower-%x", sum[:4]), "", conf.LogKey, conf.CosignerKey)
		if err != nil {
			return self, err
		}
		if self.policy, err = policyOf(card, 1); err != nil {
			return self, err
		}
	}
	for _, l := range self.policy.Logs {
		if l.Key.Of(conf.LogKey) {
			self.log = c2sp.Signer{Key: l.Key, Private: conf.LogKey}
		}
	}
	for _, w := range self.policy.Witnesses {
		if w.Key.Of(conf.CosignerKey) {
			self.cosigner = c2sp.Signer{Key: w.Key, Private: conf.CosignerKey}
		} else if _, err := parseURL(w.URL); w.URL != "" && err != nil {
			return self, fmt.Errorf("the policy's witness %q: %w", w.Name, err)
		}
	}
	switch {
	case self.log.Private == nil || self.cosigner.Private == nil:
		return self, ErrNoCard
	case conf.Origin != "" && conf.Origin != self.origin():
		return self, fmt.Errorf("the policy is for the log %q, and not for %q", self.origin(), conf.Origin)
	}
	// The others would be taken for forks of this one.
	for _, l := range self.policy.Logs {
		if l.Key.Name() != self.origin() {
			return self, fmt.Errorf("the policy of a follower is for one log, and this has %q and %q", self.origin(), l.Key.Name())
		}
	}
	return self, nil
}
