package unseal

import (
	"testing"

	"abad/internal/log/logstore"
)

// A node can stop right after it has given up a damaged opening.
func TestRewindOutlastsARestart(t *testing.T) {
	s := newStock()
	conf := s.config(t, logstore.Keys{Present: s.present, Rules: 1}, s.key, func() error { return errIdle })
	for i := range 3 {
		grow(t, conf.Store, s.values[1][i:i+1], 0)
	}
	u := must(New(conf))
	if err := u.Run(t.Context()); err != nil || must(New(conf)).Height() != 3 {
		t.Fatalf("it is at block %d: %v", u.Height(), err)
	}
	if err := logstore.SetPruned(conf.Store, 1); err != nil {
		t.Fatal(err)
	}
	if err := u.Rewind(); err != nil || u.Height() != 1 || must(New(conf)).Height() != 1 {
		t.Errorf("it is at block %d, and at %d after a restart: %v", u.Height(), must(New(conf)).Height(), err)
	}
}
