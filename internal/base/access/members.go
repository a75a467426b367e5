package access

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

const (
	// ListPause is the time between two requests for the lists of tokens to one peer or source.
	ListPause = 5 * time.Second
	// savePause is the least time between two writes of the lists, because a faulty member can sign any number.
	savePause = 100 * time.Millisecond
	// listPatience is how long a request waits for a node that has just started to hear of revocations.
	listPatience = 2 * time.Second
	// maxChecked is how many tokens are remembered as signed, in 1 MB.
	maxChecked = 4096
)

// MembersConfig describes the members of one era.
type MembersConfig struct {
	Cluster bft.Hash
	Self    Issuer             // zero at a follower
	Key     ed25519.PrivateKey // of Self
	Names   map[Issuer]string  // what to call each member
	// Sources is how many others must have sent their lists before any token counts. Otherwise a node that was down or
	// restored would accept what was revoked meanwhile.
	Sources int
	// Spare is how many further sources a follower has. If more refuse to send their lists, no token counts until they do.
	Spare int
	// Stored returns the lists on disk, which a command may change at any time, and Store adds newer ones.
	Stored func() TokenLists
	Store  func(TokenLists) error
}

// Members checks member tokens. It is safe for concurrent use.
type Members struct {
	conf   MembersConfig
	saving chan struct{} // capacity 1: held by who saves
	saved  time.Time

	mu       sync.Mutex
	lists    TokenLists      // also those that a full disk has refused
	heard    map[string]bool // since the start
	sure     map[string]bool // those that were informed themselves at the last request
	waiting  map[string]bool // those that were not, by their last answer
	refused  map[string]bool // by their last answer
	informed chan struct{}   // closed while enough sources have answered
	checked  map[Hash]Claims
}

// NewMembers starts with the stored lists.
func NewMembers(conf MembersConfig) *Members {
	m := &Members{
		conf: conf, informed: make(chan struct{}), saving: make(chan struct{}, 1), lists: TokenLists{}, checked: map[Hash]Claims{},
		heard: map[string]bool{}, sure: map[string]bool{}, waiting: map[string]bool{}, refused: map[string]bool{},
	}
	m.review()
	return m
}

// Len returns the number of members.
func (m *Members) Len() int { return len(m.conf.Names) }

// Has reports whether an issuer is a member.
func (m *Members) Has(i Issuer) bool { _, is := m.conf.Names[i]; return is }

// Reasons for which a member token does not count.
var (
	ErrUninformed   = errors.New("cannot tell yet whether the token was revoked")
	ErrOtherCluster = errors.New("the token is for another cluster")
	ErrNoMember     = errors.New("the token was issued by a former member, or by a key that is not a member's")
	ErrExpired      = errors.New("the token has expired")
	ErrRevoked      = errors.New("the token was revoked")
)

// Check returns the grant of a member token, or why it has none.
func (m *Members) Check(ctx context.Context, t Token) (Grant, error) {
	hash := t.Hash()
	m.mu.Lock()
	c, known := m.checked[hash]
	m.mu.Unlock()
	if !known {
		var err error
		if c, err = t.Claims(); err != nil {
			return Grant{}, err
		}
	}
	g, err := m.Admit(ctx, c)
	if !known && err == nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		if len(m.checked) == maxChecked {
			clear(m.checked)
		}
		m.checked[hash] = c
	}
	return g, err
}

// CheckCourier is [Members.Check] for a token that only brings lists. These prove themselves, so it is enough that the token is
// not known to be revoked.
func (m *Members) CheckCourier(t Token) (Grant, error) {
	c, err := t.Claims()
	if err != nil {
		return Grant{}, err
	}
	return m.admit(c, func() error { return nil })
}

// Admit is [Members.Check] for a token whose signature has been checked.
func (m *Members) Admit(ctx context.Context, c Claims) (Grant, error) {
	return m.admit(c, func() error { return m.Await(ctx) })
}

func (m *Members) admit(c Claims, await func() error) (Grant, error) {
	member, is := m.conf.Names[c.Issuer]
	switch {
	case c.Issuer.Cluster != m.conf.Cluster:
		return Grant{}, fmt.Errorf("%w: %s, and this is %s", ErrOtherCluster, c.Issuer.Cluster.Short(), m.conf.Cluster.Short())
	case !is:
		return Grant{}, fmt.Errorf("%w (%s)", ErrNoMember, c.Issuer.Key.Short())
	case c.Terms.Expired(time.Now()):
		return Grant{}, fmt.Errorf("%w: it was valid until %s", ErrExpired, time.UnixMicro(c.Terms.Expires).UTC().Format(time.RFC3339))
	}
	uninformed := await()
	stored := m.conf.Stored()[c.Issuer]
	m.mu.Lock()
	defer m.mu.Unlock()
	if stored.newer(m.lists[c.Issuer]) {
		m.lists[c.Issuer] = stored
	}
	list, own := m.lists[c.Issuer], c.Issuer == m.conf.Self
	switch {
	case list.Revokes(c.Terms):
		return Grant{}, fmt.Errorf("%w by %s", ErrRevoked, member)
	case uninformed != nil:
		return Grant{}, uninformed
	case own && !c.Terms.Brief && c.Terms.Issued > list.Time: // the home lists a token before anybody gets it
		return Grant{}, fmt.Errorf("%w, or its member has lost the list that had it", ErrRevoked)
	}
	return Grant{Name: c.Terms.Name, Role: c.Terms.Role, Member: member, Own: own, Claims: c}, nil
}

// Await waits a little for the sources. It returns [ErrUninformed] if the lists may still lack a revocation.
func (m *Members) Await(ctx context.Context) error {
	m.mu.Lock()
	informed := m.informed
	m.mu.Unlock()
	if pace.Closed(informed) {
		return nil
	}
	select {
	case <-informed:
	case <-ctx.Done():
	case <-time.After(listPatience):
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.doubt()
}

// doubt returns why the lists may lack a revocation, or nil. The caller holds the lock.
func (m *Members) doubt() error {
	switch {
	case len(m.refused) > m.conf.Spare, len(m.refused) > 0 && len(m.sure) == 0: // such a source may hold a revocation
		return fmt.Errorf("%w: %d of its sources do not accept its own token", ErrUninformed, len(m.refused))
	case len(m.waiting) > 0 && len(m.sure) == 0:
		return fmt.Errorf("%w: the sources that answer cannot tell either", ErrUninformed)
	case len(m.heard) < m.conf.Sources:
		return fmt.Errorf("%w: %d other nodes must have answered since the start, and %d have", ErrUninformed, m.conf.Sources, len(m.heard))
	}
	return nil
}

// review makes informed agree with the sources' answers. The caller holds the lock.
func (m *Members) review() {
	switch is, was := m.doubt() == nil, pace.Closed(m.informed); {
	case is && !was:
		close(m.informed)
	case was && !is:
		m.informed = make(chan struct{})
	}
}

// Lists returns the newest list of each member that has one.
func (m *Members) Lists() TokenLists {
	stored := m.conf.Stored()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.lists.Merge(stored)
	maps.DeleteFunc(m.lists, func(i Issuer, _ TokenList) bool { return !m.Has(i) })
	return maps.Clone(m.lists)
}

// Take applies the lists that are newer, and returns when they are on disk. They apply even if that fails.
func (m *Members) Take(ctx context.Context, signed [][]byte) error {
	if len(signed) > bft.MaxNodes {
		return ErrTokenList
	}
	lists := m.Lists()
	own := TokenLists{} // also an older one may revoke something
	for _, one := range signed {
		if _, err := lists.Add(one, m.Has); err != nil {
			return err
		}
		if _, err := own.Add(one, func(i Issuer) bool { return m.conf.Key != nil && i == m.conf.Self }); err != nil {
			return err
		}
	}
	m.mu.Lock()
	for self, l := range own {
		lists[self] = l.Join(m.lists[self], m.conf.Key)
	}
	m.lists.Merge(lists)
	m.mu.Unlock()
	return m.save(ctx, lists)
}

// Heard is [Members.Take] for all lists of a peer or a source.
func (m *Members) Heard(ctx context.Context, source string, signed [][]byte) error {
	return m.hear(ctx, source, signed, m.sure)
}

// HeardWaiting is [Members.Heard] for a source that is not informed itself. It counts only beside one that is, so that a chain of
// followers waits for its first link, and a circle does not wait for itself.
func (m *Members) HeardWaiting(ctx context.Context, source string, signed [][]byte) error {
	return m.hear(ctx, source, signed, m.waiting)
}

func (m *Members) hear(ctx context.Context, source string, signed [][]byte, kind map[string]bool) error {
	err := m.Take(ctx, signed)
	m.mu.Lock()
	defer m.mu.Unlock()
	if !errors.Is(err, ErrTokenList) {
		delete(m.sure, source)
		delete(m.waiting, source)
		delete(m.refused, source)
		m.heard[source], kind[source] = true, true
		m.review()
	}
	return err
}

// Refused notes that a source runs, but does not send its lists.
func (m *Members) Refused(source string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.refused[source] = true
	delete(m.sure, source)
	m.review()
}

// Missed notes that a source has not answered.
func (m *Members) Missed(source string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.sure, source)
	m.review()
}

// save writes all lists, unless the disk has these already.
func (m *Members) save(ctx context.Context, lists TokenLists) error {
	select {
	case m.saving <- struct{}{}:
		defer func() { <-m.saving }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	stored := m.conf.Stored()
	for issuer, l := range lists {
		if l.newer(stored[issuer]) {
			if err := pace.Sleep(ctx, savePause-time.Since(m.saved)); err != nil {
				return err
			}
			m.saved = time.Now()
			return m.conf.Store(m.Lists())
		}
	}
	return nil
}
