package accusation

import (
	"bytes"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

var dave, erin = strings.Repeat("d", 64), strings.Repeat("e", 64)

func lie(key string, epoch uint64) Record {
	return Record{
		Key: key, Node: 3, Kind: Conflict, Why: "two payloads", Time: time.Unix(1_800_000_000, 0).UTC(), Era: 1, Epoch: epoch, Instance: "slot 3",
		Messages: []Message{{"VAL", []byte("pay Ann")}, {"VAL", []byte("pay Bob")}},
	}
}

// run runs a book until the function that it returns is called, which returns the log.
func run(t *testing.T, b *Book) (stop func() string) {
	ctx, cancel := context.WithCancel(t.Context())
	var log bytes.Buffer
	done := make(chan struct{})
	go func() { defer close(done); b.Run(ctx, slog.New(slog.NewTextHandler(&log, nil))) }()
	return func() string { cancel(); <-done; return log.String() }
}

func list(t *testing.T, dir string) []File {
	t.Helper()
	files, err := List(dir)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestARecordLastsUntilItIsCleared(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "accusations")
		b := Open(dir)
		stop := run(t, b)
		b.Add(lie(dave, 7))
		b.Add(lie(dave, 7))
		b.Add(lie(erin, 8))
		stop()
		files := list(t, dir)
		if len(files) != 2 || !reflect.DeepEqual(files[0].Record, lie(dave, 7)) {
			t.Fatalf("%+v", files)
		}
		b = Open(dir)
		defer run(t, b)()
		if b.Add(lie(dave, 7)); b.Count(dave) != 2 || b.Count(erin) != 1 {
			t.Fatalf("after a restart: %d and %d", b.Count(dave), b.Count(erin))
		}
		if err := Clear(files[:1]); err != nil {
			t.Fatal(err)
		}
		if time.Sleep(2 * lookPause); b.Count(dave) != 0 || b.Count(erin) != 1 || b.Trouble() != "" {
			t.Fatalf("after clearing: %d and %d, %q", b.Count(dave), b.Count(erin), b.Trouble())
		}
		b.Add(lie(dave, 9))
		if synctest.Wait(); len(list(t, dir)) != 2 {
			t.Error("a new lie is not recorded")
		}
	})
}

func TestEndlessLies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, writes, kinds := t.TempDir(), 0, []string{"bad_share", "forged", "malformed", "ahead", "other", Conflict}
		for range 2 { // a restart makes no room
			b := Open(dir)
			b.replace = func(path string, data []byte) error { writes++; return replace(path, data) }
			stop := run(t, b)
			b.Add(lie(erin, 1))
			long, data := strings.Repeat("\x00", 2*maxText), make([]byte, maxData+1)
			for i := range 600 {
				r := Record{Key: dave, Kind: kinds[i/100], Epoch: uint64(i), Why: long, Instance: long}
				if r.Kind == Conflict {
					r.Messages = []Message{{long, data}, {long, data}}
				}
				b.Add(r)
				synctest.Wait()
			}
			stop()
		}
		files, size := list(t, dir), int64(0)
		for _, f := range files {
			info, err := os.Stat(f.Path)
			if err != nil || f.Err != nil {
				t.Fatal(err, f.Err)
			}
			size += info.Size() + 4096
		}
		if want := 1 + 5 + MaxConflicts; len(files) != want || writes != want || size > MaxPeerBytes || files[want-1].Key != erin {
			t.Errorf("%d files with %d bytes, %d writes", len(files), size, writes)
		}
	})
}

func TestAFullDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		b := Open(dir)
		var tries atomic.Int64
		b.replace = func(string, []byte) error { tries.Add(1); return syscall.ENOSPC }
		stop := run(t, b)
		for epoch := range uint64(100) {
			b.Add(lie(dave, epoch))
			time.Sleep(retryPause / 50)
		}
		if !strings.Contains(b.Trouble(), "only in memory") || b.Count(dave) != 100 || tries.Load() > 3 {
			t.Errorf("%q, %d faults, %d tries", b.Trouble(), b.Count(dave), tries.Load())
		}
		if log := stop(); strings.Count(log, "needs attention") != 1 || strings.Count(log, "VAL of 7 bytes") != 2*MaxConflicts {
			t.Error(log)
		}
		b.replace = replace
		defer run(t, b)()
		if time.Sleep(retryPause + 2*lookPause); b.Trouble() != "" || len(list(t, dir)) != MaxConflicts {
			t.Errorf("with room again: %q, %v", b.Trouble(), list(t, dir))
		}
	})
}

func TestNobodyWaitsForTheDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, hangs := Open(t.TempDir()), make(chan struct{})
		defer close(hangs)
		b.replace = func(string, []byte) error { <-hangs; return nil }
		stop := run(t, b)
		b.Add(lie(dave, 1))
		synctest.Wait()
		if b.Add(lie(dave, 2)); b.Count(dave) != 2 || b.Trouble() != "" || !strings.Contains(stop(), "not on disk") {
			t.Error(b.Count(dave), b.Trouble())
		}
	})
}

func TestADamagedRecordStillAccuses(t *testing.T) {
	data, _ := lie(dave, 7).encode()
	others, _ := lie(erin, 7).encode()
	content := func(data []byte) func(string) error {
		return func(path string) error { return os.WriteFile(path, data, 0o600) }
	}
	for name, damage := range map[string]func(string) error{
		"a changed epoch": content(bytes.Replace(data, []byte(`"epoch":7`), []byte(`"epoch":8`), 1)),
		"empty":           content(nil),
		"too long":        content(make([]byte, maxFile+1)),
		"another peer's":  content(others),
		"unreadable":      func(path string) error { return os.Mkdir(path, 0o700) },
	} {
		dir := t.TempDir()
		path := filepath.Join(dir, lie(dave, 7).fileName(1))
		if err := damage(path); err != nil {
			t.Fatal(err)
		}
		b := Open(dir)
		if b.Count(dave) != 1 || b.Count(erin) != 0 || !strings.Contains(b.Trouble(), path) {
			t.Errorf("%s: %d faults, %q", name, b.Count(dave), b.Trouble())
		}
		b.Add(lie(dave, 9))
		b.settle(false)
		files := list(t, dir)
		if len(files) != 2 || files[0].Err == nil || files[1].Err != nil {
			t.Errorf("%s: %+v", name, files)
		}
		err := Clear(files)
		if b.settle(false); err != nil || b.Count(dave) != 0 || b.Trouble() != "" {
			t.Errorf("%s, cleared: %v, %d faults, %q", name, err, b.Count(dave), b.Trouble())
		}
	}
}

func TestAnUnreadableDirectory(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "accusations")
	if err := os.WriteFile(dir, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	b := Open(dir)
	b.Add(lie(dave, 1))
	if b.settle(true); b.Count(dave) != 1 || !strings.Contains(b.Trouble(), dir) {
		t.Errorf("%d faults, %q", b.Count(dave), b.Trouble())
	}
}

func FuzzDecode(f *testing.F) {
	data, _ := lie(dave, 7).encode()
	f.Add(data)
	f.Fuzz(func(t *testing.T, data []byte) {
		if r, err := decode(data); err != nil && r.Key != "" {
			t.Errorf("%+v with %v", r, err)
		}
	})
}
