package machine

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
)

// testFile does what package os does in the simulation's build.
type testFile struct {
	*os.File
	world *World
}

func (f testFile) do(op byte, data []byte, at int64) (int, error) {
	data, err := f.world.Intercept(op, f.Name(), int(f.Fd()), data, at)
	if op == 'w' {
		f.WriteAt(data, at)
	}
	return len(data), err
}

func filled(b byte, pages int) []byte { return bytes.Repeat([]byte{b}, pages*pageSize) }

// onDisk runs a program with a file of 16 pages of ones, and returns the file afterwards.
func onDisk(t *testing.T, program func(*Disk, testFile)) (after []byte) {
	synctest.Test(t, func(t *testing.T) {
		w, dir := NewWorld(nil), t.TempDir()
		m, err := w.Start("a", dir, nil, func(_ context.Context, dir string) error {
			f, err := os.Create(filepath.Join(dir, "file"))
			if err != nil {
				return err
			}
			f.Write(filled(1, 16))
			program(w.Current().disk, testFile{f, w})
			return f.Close()
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := m.Wait(); err != nil {
			t.Fatal(err)
		}
		after, _ = os.ReadFile(filepath.Join(dir, "file"))
	})
	return after
}

func TestAnUnreadablePage(t *testing.T) {
	onDisk(t, func(d *Disk, f testFile) {
		if err := d.Spoil(f.Name(), pageSize+5); err != nil {
			t.Error(err)
		}
		for i, c := range []struct {
			op             byte
			at, size, want int
			err            error
		}{
			{'r', 10, 2 * pageSize, pageSize - 10, nil},
			{'r', pageSize + 100, 1, 0, syscall.EIO},
			{'r', 2 * pageSize, 10, 10, nil},
			{'w', pageSize, 100, 0, syscall.EIO},
			{'w', pageSize - 1, 100, 1, syscall.EIO},
			{'w', pageSize, pageSize, pageSize, nil},
			{'r', pageSize + 100, 1, 1, nil},
		} {
			if n, err := f.do(c.op, make([]byte, c.size), int64(c.at)); n != c.want || !errors.Is(err, c.err) {
				t.Errorf("step %d: %d bytes and %v, want %d and %v", i, n, err, c.want, c.err)
			}
		}
	})
}

func always(string) bool { return true }

func TestAShortWrite(t *testing.T) {
	onDisk(t, func(d *Disk, f testFile) {
		d.Fail(&Failure{Err: syscall.EDQUOT, Strikes: always, Rand: rand.New(rand.NewPCG(1, 1))})
		if n, err := f.do('w', filled(2, 16), 0); n >= 16*pageSize || n%pageSize != 0 || !errors.Is(err, syscall.EDQUOT) {
			t.Errorf("%d bytes, %v", n, err)
		}
	})
}

// A second sync succeeds and saves nothing, unless the pages were written again.
func TestAFailedSync(t *testing.T) {
	for _, c := range []struct {
		loss                    Loss
		again, lostAtOnce, lost bool
	}{{loss: Never}, {loss: AtOnce, lostAtOnce: true, lost: true}, {loss: AtTheEnd, lost: true}, {loss: AtTheEnd, again: true}} {
		after := onDisk(t, func(d *Disk, f testFile) {
			d.Fail(&Failure{Syncs: true, Loss: c.loss, Err: syscall.EIO, Strikes: always, Rand: rand.New(rand.NewPCG(1, 1))})
			f.do('w', filled(2, 16), 0)
			_, first := f.do('s', nil, 0)
			if d.Fail(nil); c.again {
				f.do('w', filled(2, 16), 0)
			}
			_, second := f.do('s', nil, 0)
			now, _ := os.ReadFile(f.Name())
			if !errors.Is(first, syscall.EIO) || second != nil || bytes.Contains(now, filled(1, 1)) != c.lostAtOnce {
				t.Errorf("%+v: the syncs give %v and %v, or the file is wrong", c, first, second)
			}
		})
		if bytes.Contains(after, filled(1, 1)) != c.lost {
			t.Errorf("%+v: the file is wrong in the end", c)
		}
	}
}
