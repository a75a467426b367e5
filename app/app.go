// Package app runs an application on a cluster: a program that has the same state at
// every node, and whose answers outsiders can believe. You write two functions:
//
//	type counter struct{}
//
//	func (counter) Apply(tx *app.Tx, c app.Command) (any, error) {
//		n, _ := counts.Get(tx, c.From)
//		counts.Put(tx, c.From, n+1)
//		return n + 1, nil
//	}
//
//	func (counter) Ask(v app.View, path string, args url.Values) (any, error) {
//		return maps.Collect(counts.All(v)), nil
//	}
//
//	const counts = app.Table[int]("count")
//
// A [Machine] keeps the state of an [App] in a directory and feeds it the log. It does
// what each application would have to do again:
//
//   - A command counts once, however often it is in the log.
//   - A command that fails or panics changes nothing.
//   - State and position in the log are written together, so a crash loses nothing and
//     repeats nothing.
//   - The state has a hash, which is the same at all hosts if the application is
//     deterministic. Package apptest checks that it is.
package app

import (
	"iter"
	"net/url"
	"time"

	"abad/api"
	"abad/seal"
)

// App is an application. All hosts carry out the same commands in the same order, and
// must get the same results. So Apply uses only its arguments: no clock, no randomness
// but [Tx.Random], no order of a Go map, no goroutine, no file, and no variable that
// changes.
type App interface {
	// Apply carries out a command. The result is sent to the user as JSON. An error is
	// an answer too: the user gets its text, which is not part of the state, and everything that the
	// call has written is undone. The same happens if Apply panics. An error that
	// programs must tell from others is a [*Refused] with Text and Code.
	Apply(tx *Tx, c Command) (result any, err error)
	// Ask answers a question from the state after some block. The result is sent as
	// JSON. Several calls can run at the same time.
	Ask(v View, path string, args url.Values) (result any, err error)
}

// Command is what a user wants, or what [Tx.Wake] or [Tx.Reveal] has asked for.
type Command struct {
	From   string       // the user's public key, as 64 hexadecimal digits; "" for a wake-up
	Number uint64       // chosen by the user; each number counts once; 0 for a wake-up
	Body   []byte       // at most MaxBody bytes
	At     api.Position // in the log; no two commands have the same
	Time   time.Time    // of the block, the same at all hosts; it never goes back
	// Rules is the version of this package's rules that holds for the block, the same at all hosts: 1, or 0 in an
	// application that began under release 112e69c, before [Options].RulesFrom.
	Rules int
	// Sealed says that the command was sealed in the log, see [Session.DoSealed]. Whoever gets a command in the clear
	// can seal it, too.
	Sealed bool
	// Certificate is the cluster's signature on the statement, in the call that [Tx.Reveal] has asked for; otherwise nil.
	// That call is like a wake-up, and can [Command.Open] envelopes.
	Certificate []byte

	signer  seal.KeyID // of Certificate
	decoded func(any)  // for package apptest
}

// View reads the state. Keys are sorted by their bytes.
type View interface {
	// Get returns the value of a key, or nil if it has none.
	Get(key string) []byte
	// Range iterates over the keys that begin with prefix, from the key prefix+from on.
	// It does not notice what the loop itself writes. Who uses [iter.Pull2] must call stop.
	Range(prefix, from string) iter.Seq2[string, []byte]
}

// Limits of a command. One that exceeds them fails, and is undone.
const (
	MaxBody   = 64 << 10  // bytes; the log keeps them for ever
	MaxResult = 64 << 10  // bytes of JSON; the last 64 results of each user are in the state
	MaxKey    = 1 << 10   // bytes
	MaxWrites = 256 << 10 // bytes of all keys and values, where each write counts 128 bytes more
	MaxSays   = 64        // calls of Tx.Say and Tx.Reveal
	MaxWakes  = 64        // calls of Tx.Wake
)

// MaxAnswer limits the answer to a question, in bytes of JSON. Hosts and users hold it in memory.
const MaxAnswer = 8 << 20
