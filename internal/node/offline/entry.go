package offline

import (
	"errors"
	"fmt"
	"slices"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/rollback"
	"abad/ledger"
	"abad/store"
)

// ErrLaterEra: the store has been in a later era than cluster.toml.
var ErrLaterEra = errors.New("the store is from a later era than cluster.toml")

// StoreState describes the store of a node that is not running.
type StoreState struct {
	Last   bft.Tip // the last block
	Silent bool    // the node does not know what it has said, and will be silent at first
	// Converted says that the first release has made the store.
	Converted bool
	// Forgotten is the last block whose values the node does not know any more, see [bft.Tip].
	Forgotten uint64
	Next      bool // the members or the key have changed after the era of the store: its node goes on by itself
}

// CheckStore opens the store in dir and checks that it fits the log described by rules. The error
// is [ledger.ErrEra] if the store has blocks that are not in this log, or [ErrLaterEra]. first says
// that the node has never run in the current era.
func CheckStore(dir string, rules ledger.Config, first bool) (st StoreState, err error) {
	if there, err := store.Exists(dir); !there || err != nil {
		return StoreState{Silent: !first}, err
	}
	s, err := store.Open(dir, WithConversion(store.Options{ReadOnly: true}))
	if err != nil {
		return st, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	p, known, err := rollback.ReadPast(s)
	if err != nil {
		return st, err
	}
	if st.Last.Height = s.Height(); st.Last.Height > 0 {
		block, err := logstore.ReadBlock(s, st.Last.Height)
		if err != nil {
			return st, err
		}
		st.Last.Hash = block.Hash()
	}
	if known && slices.Equal(p.Ended, rules.Ended) {
		st.Silent = p.Silent > st.Last.Height
	} else {
		st.Silent = !first
	}
	if st.Forgotten, st.Converted, err = Converted(s); err != nil {
		return st, err
	}
	if len(p.Ended) < len(rules.Ended) {
		st.Next = endedByChange(s, rules.Ended[len(p.Ended):])
	}
	return st, CheckEntry(s, p, rules)
}

// CheckEntry checks that a store is of no later era, and that all of its blocks are in the log.
func CheckEntry(s *store.Store, p rollback.Past, rules ledger.Config) error {
	if len(p.Ended) > len(rules.Ended) {
		way := p.Ended.Command("DIR")
		if endedByChange(s, p.Ended[len(rules.Ended):]) {
			way = "the cluster.toml of another node, and then abad recover-share --home DIR"
		}
		return fmt.Errorf("%w: %d, not %d. To update the home, use: %s", ErrLaterEra, p.Ended.Era(), rules.Ended.Era(), way)
	}
	return logstore.CheckLog(s, rules)
}

// endedByChange reports whether one of these eras has ended with a change of the members or the key, as far as a
// store knows.
func endedByChange(s *store.Store, ended bft.Ended) bool {
	return slices.ContainsFunc(ended, func(t bft.Tip) bool {
		block, err := logstore.ReadBlock(s, t.Height)
		return err == nil && block.Header.Last && t.Height <= s.Certified()
	})
}
