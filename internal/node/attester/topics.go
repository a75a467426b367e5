package attester

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/attest"
	"abad/store"
)

const (
	// topicMeta is the prefix of topics in the store.
	topicMeta = "topic/"
	// saidMeta is the prefix of what is left of old topics: a hash of the name, and one of the value
	// that this node has said. That takes 70 bytes, less than the command that a statement follows
	// from takes in the log. So there is no limit on their number.
	saidMeta = "said/"
	// maxTopics is how many topics a node has with statements and certificates. The oldest of the
	// owner with the most gives way.
	maxTopics = 1 << 16
	// maxStates is how many states of an application are among them: those of an hour of a busy log.
	// A new host begins with a recent one.
	maxStates = 1024
)

// topic is what the store has of a topic of package attest.
type topic struct {
	Number      uint64           `cbor:"0,keyasint"` // the lowest of an owner goes first
	Said        attest.Statement `cbor:"1,keyasint,omitzero"`
	Value       []byte           `cbor:"2,keyasint,omitempty"` // that f+1 nodes have said
	Certificate []byte           `cbor:"3,keyasint,omitempty"`
	Keys        int              `cbor:"4,keyasint,omitempty"` // how many keys the cluster had before the one of Said

	before []byte // hash of the value that this node has said, if Said is no longer here
}

// contradicts reports whether this node has said another value.
func (t *topic) contradicts(value []byte) bool {
	return !t.Said.Empty() && !bytes.Equal(t.Said.Value, value) || t.before != nil && !bytes.Equal(t.before, shortHash(value))
}

// topics stores topics.
type topics struct {
	store         *store.Store
	limit, states int // [maxTopics] and [maxStates]; tests lower them

	mu     sync.Mutex // held during changes
	owners map[string][]numbered
	count  int
	last   uint64 // number of the newest
}

type numbered struct {
	number uint64
	name   string
}

func (a numbered) compare(b numbered) int {
	return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.name, b.name)) // a state and its size have one number
}

func newTopics(s *store.Store) (*topics, error) {
	t := &topics{store: s, limit: maxTopics, states: maxStates, owners: map[string][]numbered{}}
	err := s.Metas(topicMeta, func(meta string, data []byte) error {
		var found topic
		if err := codec.Unmarshal(data, &found); err != nil {
			return fmt.Errorf("stored %q: %w", meta, err)
		}
		owner, n := t.enter(strings.TrimPrefix(meta, topicMeta), found.Number)
		t.owners[owner] = append(t.owners[owner], n)
		return nil
	})
	for _, list := range t.owners {
		slices.SortFunc(list, numbered.compare)
	}
	return t, err
}

// ownerOf returns to whom a topic belongs: what is before the first slash, as with tokens. The states
// of an application, like shop/state/1/64, and their sizes count by themselves, and have their order from the log.
func ownerOf(name string) (owner string, state uint64) {
	parts := strings.Split(name, "/")
	if (len(parts) == 4 || len(parts) == 5 && parts[4] == "size") && parts[1] == "state" {
		era, bad := strconv.ParseUint(parts[2], 10, 16)
		block, worse := strconv.ParseUint(parts[3], 10, 47)
		if bad == nil && worse == nil {
			return parts[0] + "/state", 1<<63 | era<<47 | block
		}
	}
	if len(parts) == 1 {
		return "", 0
	}
	return parts[0], 0
}

// enter counts a topic that has this number, or a new one if that is 0.
func (t *topics) enter(name string, number uint64) (owner string, _ numbered) {
	owner, state := ownerOf(name)
	if state > 0 {
		number = state
	} else if number == 0 {
		number = t.last + 1
	}
	if state == 0 {
		t.last = max(t.last, number)
	}
	t.count++
	return owner, numbered{number, name}
}

// add records a new topic, and returns its number.
func (t *topics) add(name string) uint64 {
	owner, n := t.enter(name, 0)
	at, _ := slices.BinarySearchFunc(t.owners[owner], n, numbered.compare)
	t.owners[owner] = slices.Insert(t.owners[owner], at, n)
	return n.number
}

// makeRoom makes room for a topic.
func (t *topics) makeRoom(name string) error {
	if owner, state := ownerOf(name); state > 0 && len(t.owners[owner]) >= t.states {
		return t.evictOldest(owner)
	}
	if t.count < t.limit {
		return nil
	}
	most := ""
	for owner, list := range t.owners {
		if more := len(list) - len(t.owners[most]); more > 0 || more == 0 && owner < most {
			most = owner
		}
	}
	return t.evictOldest(most)
}

// evictOldest forgets the first topic of an owner, but not what this node has said on it.
func (t *topics) evictOldest(owner string) error {
	name := t.owners[owner][0].name
	found, err := t.get(name)
	if err == nil && !found.Said.Empty() {
		err = t.store.SetMeta(saidMeta+hex.EncodeToString(shortHash([]byte(name))), shortHash(found.Said.Value))
	}
	if err == nil {
		err = t.store.DropMeta(topicMeta + name)
	}
	if err != nil {
		return err
	}
	t.count--
	if t.owners[owner] = t.owners[owner][1:]; len(t.owners[owner]) == 0 {
		delete(t.owners, owner)
	}
	return nil
}

func shortHash(data []byte) []byte {
	sum := sha256.Sum256(data)
	return sum[:16]
}

// get returns a topic. If it is not in the store, it is zero.
func (t *topics) get(name string) (found topic, err error) {
	_, err = logstore.ReadMeta(t.store, topicMeta+name, &found)
	return found, err
}

// change changes a topic, unless the function returns an error.
func (t *topics) change(name string, change func(*topic) error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	found, err := t.get(name)
	if err == nil && found.Said.Empty() {
		found.before, err = logstore.RawMeta(t.store, saidMeta+hex.EncodeToString(shortHash([]byte(name))))
	}
	if err == nil {
		err = change(&found)
	}
	if err != nil {
		return err
	}
	if found.Number == 0 {
		if err := t.makeRoom(name); err != nil {
			return err
		}
		found.Number = t.add(name)
	}
	return t.store.SetMeta(topicMeta+name, codec.Marshal(found))
}
