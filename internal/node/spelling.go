package node

import (
	"abad/internal/decision"
	"abad/internal/text"
)

// CheckName returns [decision.ErrName] unless a request can have this name.
func CheckName(name string) error {
	if decision.CheckName(name) == nil {
		return nil
	}
	return decision.CheckName(text.Normal(name))
}

// NormalName returns the name that the nodes use for the one in a request.
func NormalName(name string) string {
	if normal := text.Normal(name); decision.CheckName(normal) == nil {
		return normal
	}
	return name
}
