package spelling

import "abad/bft"

// Legacy is [Normal] for a cluster that has run protocol version 0 or 1. Version 0 takes names literally, and what
// it has decided is still found by the bytes of its name. done says whether there is an outcome under a name.
func Legacy(rules bft.Rules, name string, done func(name string) bool) string {
	normal := Normal(name)
	if normal == name || rules < 1 || done(name) {
		return name
	}
	return normal
}
