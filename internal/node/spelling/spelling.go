// Package spelling spells the names of votes, agreements and topics in requests as all nodes do, see [text.Normal]. What looks
// like one name to people can be different bytes, and nodes that vote on different names never decide. Names in messages and in
// the log stay as they are. It has no state.
package spelling

import (
	"abad/internal/base/text"
	"abad/internal/protocol/decision"
)

// Check returns [decision.ErrName] unless a request can have this name.
func Check(name string) error {
	if decision.CheckName(name) == nil {
		return nil
	}
	return decision.CheckName(text.Normal(name))
}

// Normal returns the name that the nodes use for the one in a request.
func Normal(name string) string {
	if normal := text.Normal(name); decision.CheckName(normal) == nil {
		return normal
	}
	return name
}
