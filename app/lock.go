package app

import (
	"fmt"

	"abad/coin"
	"abad/seal"
)

// Lock returns the key that the cluster has in this block, and the statement that it would sign for [Tx.Reveal] with this topic and
// value. An application needs them only to check a proof about something that is sealed. A preview knows no key, and gets nil.
func (t *Tx) Lock(topic string, value []byte) (*coin.PublicKey, seal.Statement) {
	s := t.view.open()
	if t.key == nil {
		return nil, seal.Statement{}
	}
	key, err := t.key()
	if err != nil {
		s.fail(fmt.Errorf("the key of era %d: %w", t.era, err))
	}
	return key, storedReveal{Topic: topic, Value: value}.statement(t.app)
}
