// Package probe lets package apptest see what only the runtime in package app knows of a call.
package probe

// Call is one call of an application's Apply, after it has returned.
type Call struct {
	Result     []byte // JSON; nil if the command was refused
	Refusal    error
	Unfinished int  // loops over the state that were begun, and neither ended nor stopped
	Wakes      int  // wake-ups that it has asked for, also with Tx.Reveal
	Effect     bool // it has changed an entry, asked for a wake-up, or said something
}

// Watcher is an application that wants to know.
type Watcher interface {
	Decoded(v any) // Command.Decode has filled v
	Watch(Call)
	Asked(path string, unfinished int)
}
