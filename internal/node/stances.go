package node

import (
	"abad/aba"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/handover"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/store"
)

const (
	// stanceMeta is the prefix of the stances of this node, see package handover.
	stanceMeta = "stance/"
	// backedMeta and votedMeta are what releases up to 9eec08bf store instead: a lock without its round, or else the vote.
	backedMeta = "backed/"
	votedMeta  = "voted/"
)

// stance returns what this node has said on a name under rules 0 and 1.
func (n *Node) stance(name string) (s handover.Stance, err error) {
	if known, err := logstore.ReadMeta(n.store, stanceMeta+name, &s); known || err != nil {
		return s, err
	}
	var lock, vote aba.Set
	for prefix, set := range map[string]*aba.Set{backedMeta: &lock, votedMeta: &vote} {
		var v bool
		if known, err := logstore.ReadMeta(n.store, prefix+name, &v); err != nil {
			return s, err
		} else if known {
			*set = aba.Of(v)
		}
	}
	return handover.Legacy(lock, vote), nil
}

// keepStances stores what this node has said in the open votes of the era that ends here. Under rules 2 none is needed:
// what the log does not have was not decided.
func (n *Node) keepStances(era uint64) error {
	if n.rulesOf(era) >= outcome.Rules {
		return nil
	}
	ended, err := n.endedEra(era)
	if err != nil {
		return err
	}
	for _, topic := range n.store.Epochs() {
		if topic < firstTopic {
			continue
		}
		var journal []decision.Entry
		broken := n.store.Journal(topic, func(data []byte) error {
			e, err := decision.DecodeEntry(ended.Quorum, data)
			if err == nil {
				journal = append(journal, e)
			}
			return err
		})
		s := ended.Read(journal)
		if broken != nil { // the next era must begin all the same
			n.config.Log.Warn("a vote from the previous era is lost", "err", broken)
			s = ended.Unreadable(journal)
		}
		if len(journal) > 0 && s != (handover.Stance{}) {
			if err := n.keepStance(journal[0].Name, s); err != nil {
				return err
			}
		}
	}
	return nil
}

// keepStance also writes what earlier releases read, because an operator can go back to them.
func (n *Node) keepStance(name string, s handover.Stance) error {
	earlier, err := n.stance(name)
	if err != nil {
		return err
	}
	s = s.After(earlier)
	records := []store.Meta{{Name: stanceMeta + name, Data: codec.Marshal(s)}}
	for prefix, set := range map[string]aba.Set{backedMeta: s.Claim.Locks, votedMeta: s.Vote} {
		if v, single := set.Single(); single {
			records = append(records, store.Meta{Name: prefix + name, Data: codec.Marshal(v)})
		}
	}
	return n.store.SetMetas(records)
}

// endedEra describes the era that ends here. If the shares have changed, [Node.keepBookKey] has kept what checks them.
func (n *Node) endedEra(era uint64) (handover.Era, error) {
	e := handover.Era{Cluster: n.config.Cluster, Number: era, Quorum: n.quorum, Group: n.config.CoinKey.Group()}
	if era > uint64(len(n.config.Former)) {
		return e, nil
	}
	e.Quorum, e.Group = n.config.Former[era-1].Quorum, nil
	var old oldBook
	if _, err := logstore.ReadMeta(n.store, oldBookMeta, &old); err != nil || old.Era != era {
		return e, err
	}
	group, err := coin.ParseGroup(e.Quorum.All(), old.Commitments)
	e.Group = group
	return e, err
}
