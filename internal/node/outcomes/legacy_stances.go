package outcomes

import (
	"abad/aba"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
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
func (s *Service) stance(name string) (stance handover.Stance, err error) {
	if known, err := logstore.ReadMeta(s.store, stanceMeta+name, &stance); known || err != nil {
		return stance, err
	}
	var lock, vote aba.Set
	for prefix, set := range map[string]*aba.Set{backedMeta: &lock, votedMeta: &vote} {
		var v bool
		if known, err := logstore.ReadMeta(s.store, prefix+name, &v); err != nil {
			return stance, err
		} else if known {
			*set = aba.Of(v)
		}
	}
	return handover.Legacy(lock, vote), nil
}

// keepStances stores what this node has said in the open votes of the era that ends here. Under rules 2 none is needed:
// what the log does not have was not decided.
func (s *Service) keepStances(era uint64) error {
	if s.keys.RulesIn(era) >= outcome.Rules {
		return nil
	}
	ended, err := s.endedEra(era)
	if err != nil {
		return err
	}
	for _, topic := range s.store.Epochs() {
		if topic < FirstJournal {
			continue
		}
		var journal []decision.Entry
		broken := s.store.Journal(topic, func(data []byte) error {
			e, err := decision.DecodeEntry(ended.Quorum, data)
			if err == nil {
				journal = append(journal, e)
			}
			return err
		})
		stance := ended.Read(journal)
		if broken != nil { // the next era must begin all the same
			s.conf.Log.Warn("a vote from the previous era is lost", "err", broken)
			stance = ended.Unreadable(journal)
		}
		if len(journal) > 0 && stance != (handover.Stance{}) {
			if err := s.keepStance(journal[0].Name, stance); err != nil {
				return err
			}
		}
	}
	return nil
}

// keepStance also writes what earlier releases read, because an operator can go back to them.
func (s *Service) keepStance(name string, stance handover.Stance) error {
	earlier, err := s.stance(name)
	if err != nil {
		return err
	}
	stance = stance.After(earlier)
	records := []store.Meta{{Name: stanceMeta + name, Data: codec.Marshal(stance)}}
	for prefix, set := range map[string]aba.Set{backedMeta: stance.Claim.Locks, votedMeta: stance.Vote} {
		if v, single := set.Single(); single {
			records = append(records, store.Meta{Name: prefix + name, Data: codec.Marshal(v)})
		}
	}
	return s.store.SetMetas(records)
}

// endedEra describes the era that ends here. If the shares have changed, [Service.keepBookKey] has kept what checks them.
func (s *Service) endedEra(era uint64) (handover.Era, error) {
	e := handover.Era{Cluster: s.conf.Cluster, Number: era, Quorum: s.peers.Quorum, Group: s.conf.Key.Group()}
	if era > uint64(len(s.keys.Former)) {
		return e, nil
	}
	e.Quorum, e.Group = s.keys.Former[era-1].Quorum, nil
	var old oldBook
	if _, err := logstore.ReadMeta(s.store, oldBookMeta, &old); err != nil || old.Era != era {
		return e, err
	}
	group, err := coin.ParseGroup(e.Quorum.All(), old.Commitments)
	e.Group = group
	return e, err
}
