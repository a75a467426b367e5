package attester

import (
	"abad/bft"
	"abad/internal/node/spelling"
)

// UseLegacyNames is for a cluster that has run protocol version 0 or 1, see [spelling.Legacy]. rules are those of the present era.
func (a *Attester) UseLegacyNames(rules bft.Rules) {
	a.spell = func(name string) string {
		return spelling.Legacy(rules, name, func(name string) bool {
			found, err := a.topics.get(name)
			return err == nil && found.Certificate != nil
		})
	}
}
