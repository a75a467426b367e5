package store

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"abad/internal/testing/tier"
)

// works checks that a store is new and can be used.
func works(t *testing.T, dir, what string) {
	t.Helper()
	s, err := Open(dir, Options{Log: quiet})
	if err != nil {
		t.Errorf("%s: %v", what, err)
		return
	}
	records := 0
	if err := s.scan(nil, func(_, _ []byte) error { records++; return nil }); records != 1 || err != nil { // the format
		t.Errorf("%s: a new store has %d records, %v", what, records, err)
	}
	if err := s.SetMeta("m", []byte("m")); err != nil {
		t.Errorf("%s: %v", what, err)
	}
	s.Close()
	s, err = Open(dir, Options{Log: quiet})
	if err != nil {
		t.Errorf("%s: %v", what, err)
		return
	}
	defer s.Close()
	if m, err := s.Meta("m"); string(m) != "m" {
		t.Errorf("%s: its first record is %q, %v", what, m, err)
	}
}

// If a store was never finished, the next Open makes a new one, whatever the directory
// contains.
func TestCrashBeforeTheStoreIsFinished(t *testing.T) {
	tier.Slow(t)
	made := t.TempDir()
	marker := filepath.Join(made, unfinishedFile)
	writes := 0
	s := open(t, made, Options{BeforeWrite: func() error {
		writes++
		_, err := os.Stat(marker)
		return err
	}})
	if writes == 0 {
		t.Error("nothing is written while a store is made, so the test shows nothing")
	}
	if _, err := os.Stat(marker); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a store that is finished is marked: %v", err)
	}
	left := crash(t, made)
	s.Close()
	if err := os.WriteFile(filepath.Join(left, unfinishedFile), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	works(t, crash(t, left), "all files")
	names := filesOf(t, left)
	for what, change := range map[string]func(path string) error{
		"nothing in them": func(path string) error { return os.Truncate(path, 0) },
		"rubbish in them": func(path string) error { return os.WriteFile(path, []byte("rubbish"), 0o600) },
	} {
		dir := crash(t, left)
		for _, name := range names {
			if err := change(filepath.Join(dir, name)); err != nil {
				t.Fatal(err)
			}
		}
		works(t, dir, "files with "+what)
	}
	for i := range names {
		dir := crash(t, left)
		for _, name := range names[i:] {
			if name == unfinishedFile {
				continue
			}
			if err := os.Remove(filepath.Join(dir, name)); err != nil {
				t.Fatal(err)
			}
		}
		works(t, dir, "without the last files")
	}
}

// If a process is killed while it makes a store, the store can still be opened.
func TestKilledWhileItMakesTheStore(t *testing.T) {
	for files := 1; files <= 9; files++ {
		dir := t.TempDir()
		child := exec.Command(os.Args[0])
		child.Env = append(os.Environ(), childDir+"="+dir)
		out, err := child.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := child.Start(); err != nil {
			t.Fatal(err)
		}
		written := make(chan struct{})
		go func() {
			defer close(written)
			_, _ = out.Read(make([]byte, 1)) // it has made its store, or it is gone
		}()
		for there := 0; there < files; {
			entries, err := os.ReadDir(dir)
			if err != nil {
				t.Fatal(err)
			}
			there = len(entries)
			select {
			case <-written:
				there = files
			default:
			}
		}
		child.Process.Kill()
		<-written
		child.Wait()
		s, err := Open(dir, Options{Log: quiet})
		if err != nil {
			t.Errorf("killed at file %d: %v", files, err)
			continue
		}
		s.Close()
	}
}

// Files in the directory that do not belong to the store are kept.
func TestOtherFilesAreKept(t *testing.T) {
	dir := t.TempDir()
	lost := filepath.Join(dir, "lost+found")
	if err := os.Mkdir(lost, 0o700); err != nil {
		t.Fatal(err)
	}
	works(t, dir, "with a lost+found")
	if _, err := os.Stat(lost); err != nil {
		t.Error(err)
	}
}

func TestInterruptedRestore(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	putBatch(t, s, 1, 100)
	var backup bytes.Buffer
	if err := s.Backup(&backup); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	stop := errors.New("stop")
	from := func() *bytes.Reader { return bytes.NewReader(backup.Bytes()) }
	if err := Restore(dir, Options{}, from(), func(*Store) error { return stop }); !errors.Is(err, stop) {
		t.Fatal(err)
	}
	works(t, crash(t, dir), "after half a restore")
	if err := Restore(dir, Options{}, from()); err != nil {
		t.Fatalf("again: %v", err)
	}
	if err := Restore(dir, Options{}, from()); !errors.Is(err, fs.ErrExist) {
		t.Errorf("over a store: %v", err)
	}
	if got := len(pendingDigests(open(t, dir, Options{}))); got != 1 {
		t.Errorf("%d batches", got)
	}
}

// If the system refuses access to a file, the store does not report damage.
func TestRefusedAccessIsNotDamage(t *testing.T) {
	tier.Slow(t)
	from, m := stocked(t)
	for _, name := range filesOf(t, from) {
		dir := crash(t, from)
		path := filepath.Join(dir, name)
		if err := errors.Join(os.Remove(path), os.Symlink(path, path)); err != nil { // even root cannot open a link to itself
			t.Fatal(err)
		}
		s, err := Open(dir, Options{Log: quiet})
		if err == nil {
			_, err = m.compare(s, false)
			s.Close()
		}
		if errors.Is(err, ErrDamaged) || !errors.Is(err, syscall.ELOOP) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
