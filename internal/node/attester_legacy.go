package node

import "abad/bft"

// UseLegacyNames is for a cluster that has run protocol version 0 or 1, see [LegacyName]. rules are those of the present era.
func (a *Attester) UseLegacyNames(rules bft.Rules) {
	a.spell = func(name string) string {
		return LegacyName(rules, name, func(name string) bool {
			found, err := a.topics.get(name)
			return err == nil && found.Certificate != nil
		})
	}
}
