package store

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// A power cut can leave the earlier head in one page. The redo log then stops fitting that page, so it is no copy.
func TestATornHeadGetsItsCopy(t *testing.T) {
	s, o := open(t, t.TempDir(), Options{unsynced: true}), outcomes{}
	path := filepath.Join(s.dir, headFile)
	o.add(t, s, 1)
	earlier := s.folded().pages()
	fold(t, s)
	kill(s)
	must(t, os.WriteFile(path, append(s.folded().pages()[:pageSize], earlier[pageSize:]...), 0o600))
	s = open(t, s.dir, Options{unsynced: true})
	o.add(t, s, 1)
	kill(s)
	changeByte(t, path, 3, 1)
	o.check(t, open(t, s.dir, Options{unsynced: true}), "from the second page")
}

// After an orderly stop the redo log can be made anew, but only until the next write.
func TestTheFirstWriteMakesTheRedoLogCount(t *testing.T) {
	dir, _, _ := withTwoRecords(t)
	s := open(t, dir, Options{unsynced: true})
	must(t, s.SetMeta("vote", nil))
	kill(s)
	must(t, os.Remove(filepath.Join(dir, redoFile)))
	if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrDamaged) {
		t.Errorf("%v, want ErrDamaged", err)
	}
}
