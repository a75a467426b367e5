package store

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"abad/internal/base/system"
)

// spare is disk space that the store holds back. Where a file system copies on write, even a write in place needs room, and so does
// pruning. It comes in pieces, because another program may take whatever is released.
//
// It also shows a quota, which statfs does not: after a start or a refused write, the disk counts as full until a probe fits.
type spare struct {
	dir          string
	piece, probe int64 // sizes

	short   atomic.Bool // the disk has refused a write, and no probe has fit since
	renewed atomic.Bool // since the store was opened
	keep    atomic.Bool // nothing is released

	mu    sync.Mutex
	tried time.Time
}

const (
	spareDir    = "spare"
	sparePieces = 8
	// maxProbe is the size of a probe, unless [Options].MinFree is small. The pieces together have a quarter of it.
	maxProbe = 64 << 20
	// probePause is the least time between two probes.
	probePause = time.Second
)

func outOfSpace(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

func (p *spare) path(piece int) string { return filepath.Join(p.dir, fmt.Sprint(piece)) }

// with calls write, and while that finds no room, again after the release of a piece.
func (p *spare) with(write func() error) error {
	for {
		if err := write(); !outOfSpace(err) || errors.Is(err, ErrFailed) || p.keep.Load() || !p.release() {
			return err
		}
	}
}

func (p *spare) refused() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.short.Store(true)
	p.tried = time.Now()
}

// release deletes a piece, and reports whether there was one.
func (p *spare) release() bool {
	p.refused()
	p.mu.Lock()
	defer p.mu.Unlock()
	for piece := sparePieces; piece >= 0; piece-- { // a crash may have left the probe
		if os.Remove(p.path(piece)) == nil {
			_ = system.SyncDir(p.dir) // btrfs frees space only with a commit
			return true
		}
	}
	return false
}

// renew tries a probe if the room is in doubt and seems ample, and then makes the pieces that are missing.
func (p *spare) renew(ample func() bool) {
	sure := func() bool { return p.renewed.Load() && !p.short.Load() }
	if sure() {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if sure() || time.Since(p.tried) < probePause || !ample() {
		return
	}
	err := os.Mkdir(p.dir, 0o700)
	if !outOfSpace(err) {
		err = occupy(p.path(sparePieces), p.probe)
		_ = os.Remove(p.path(sparePieces))
	}
	for piece := 0; piece < sparePieces && err == nil; piece++ {
		err = p.makePiece(p.path(piece))
	}
	p.tried = time.Now()
	p.short.Store(outOfSpace(err)) // other errors say nothing about room
	p.renewed.Store(true)
}

// makePiece makes one, unless it has its space. A copy of the store may have holes in its place.
func (p *spare) makePiece(path string) error {
	hasSpace := func() bool { info, err := os.Stat(path); return err == nil && allocated(info) >= p.piece }
	if hasSpace() {
		return nil
	}
	if err := occupy(path, p.piece); err != nil || hasSpace() {
		return err
	}
	return makeFile(path, func(f *os.File) error { return fillRandomly(f, p.piece) }) // ZFS only checks that there is room
}

// occupy makes a file that takes up space.
func occupy(path string, size int64) error {
	return makeFile(path, func(f *os.File) error {
		if err := preallocate(f, size); !errors.Is(err, errors.ErrUnsupported) {
			return err
		}
		return fillRandomly(f, size)
	})
}

// fillRandomly writes bytes that no file system can compress.
func fillRandomly(f *os.File, size int64) error {
	if _, err := io.CopyN(f, rand.Reader, size); err != nil {
		return err
	}
	return f.Sync()
}

// makeFile leaves no file if it fails.
func makeFile(path string, fill func(*os.File) error) error {
	_ = os.Remove(path) // it may have other links
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if err = errors.Join(fill(f), f.Close()); err != nil {
		_ = os.Remove(path)
	}
	return err
}
