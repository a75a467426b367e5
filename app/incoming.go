package app

import (
	"runtime"
	"slices"
	"sync"

	"abad/api"
)

// incoming is a block while it is being read.
type incoming struct {
	Block
	found  []signed
	marked []bool // of found: it is sealed, or its id has idMark
}

// add takes a value of the log in, if it is a command or a certificate for this application.
func (b *incoming) add(e api.Entry, name string) {
	if c, ok := parseCertificate(e.Value, name); ok {
		c.At = e.Position()
		b.Certificates = append(b.Certificates, c)
		return
	}
	s, err := parse(e.Content())
	if err != nil || s.app != name {
		return
	}
	s.At, s.Sealed = e.Position(), e.Sealed != ""
	b.found, b.marked = append(b.found, s), append(b.marked, s.Sealed || string(e.ID[:len(idMark)]) == idMark)
}

// keepGenuine keeps the commands that their users have signed. To check one takes 50
// microseconds, as long as most take to carry out, so all processors do it.
func (b *incoming) keepGenuine(cluster string) {
	workers := min(runtime.GOMAXPROCS(0), len(b.found))
	genuine := make([]bool, len(b.found))
	var busy sync.WaitGroup
	for w := range workers {
		busy.Go(func() {
			for i := w; i < len(b.found); i += workers {
				genuine[i] = b.found[i].verifies(cluster) // the machine knows the rules, and looks at the key
			}
		})
	}
	busy.Wait()
	b.Commands = slices.Grow(b.Commands, len(b.found))
	for i, s := range b.found {
		if !genuine[i] {
			continue
		}
		if len(b.Commands) == 0 {
			b.older = !b.marked[i]
		}
		b.Commands = append(b.Commands, s.Command)
	}
}
