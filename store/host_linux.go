package store

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// dsync makes each write wait until the disk has the data, and the metadata that is
// necessary to read it.
const dsync = unix.O_DSYNC

// syncsReachMedium says that dsync and msync(2) also empty the drive's cache.
const syncsReachMedium = true

// direct makes reads and writes bypass the system's cache (open(2)). Their offsets,
// sizes and memory addresses must be multiples of the disk's block size.
const direct = unix.O_DIRECT

// setDirect turns direct writes on or off for an open file. Some file systems do not
// support them.
func setDirect(f *os.File, on bool) error {
	flags, err := unix.FcntlInt(f.Fd(), unix.F_GETFL, 0)
	if err != nil {
		return err
	}
	flags &^= direct
	if on {
		flags |= direct
	}
	_, err = unix.FcntlInt(f.Fd(), unix.F_SETFL, flags)
	return err
}

// writev writes several pieces one after the other with one request.
func writev(f *os.File, pieces [][]byte, at int64) (n int, err error) {
	for {
		n, err = unix.Pwritev(int(f.Fd()), pieces, at)
		if err != unix.EINTR {
			return n, err
		}
	}
}

// allocated returns the disk space that a file uses. Badger's newest files are sparse.
func allocated(info fs.FileInfo) int64 {
	if st, ok := info.Sys().(*syscall.Stat_t); ok {
		return st.Blocks * 512 // stat(2): always in units of 512 bytes
	}
	return info.Size()
}

// pageOut removes all value log files in dir except the newest from the resident memory
// of this process. MADV_PAGEOUT (madvise(2)) changes only where pages are. So it does no
// harm if badger unmaps a file at the same time and the address gets another use. Linux
// before 5.4 does not know it, and takes the pages when it needs the memory.
func pageOut(dir string) error {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return err
	}
	files, err := os.ReadDir(dir) // sorted by name, which is also badger's order
	if err != nil {
		return err
	}
	newest := ""
	for _, f := range files {
		if strings.HasSuffix(f.Name(), ".vlog") {
			newest = filepath.Join(dir, f.Name())
		}
	}
	maps, err := os.Open("/proc/self/maps")
	if err != nil {
		return err
	}
	defer maps.Close()
	lines := bufio.NewScanner(maps)
	for lines.Scan() {
		var from, to uintptr
		at := strings.Index(lines.Text(), dir+"/")
		if at < 0 || !strings.HasSuffix(lines.Text(), ".vlog") || lines.Text()[at:] == newest {
			continue
		}
		if _, err := fmt.Sscanf(lines.Text(), "%x-%x ", &from, &to); err != nil {
			return fmt.Errorf("/proc/self/maps: %w", err)
		}
		switch _, _, errno := unix.Syscall(unix.SYS_MADVISE, from, to-from, unix.MADV_PAGEOUT); errno {
		case 0, unix.ENOMEM: // ENOMEM: unmapped in the meantime
		case unix.EINVAL: // not known, or not for these pages
			return nil
		default:
			return fmt.Errorf("madvise: %w", errno)
		}
	}
	return lines.Err()
}

// punch makes a hole in a file to free its disk space. Some file systems do not support
// this, and then the space is free when the file is deleted.
func punch(path string, at, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	err = unix.Fallocate(int(f.Fd()), unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, at, size)
	if errors.Is(err, unix.EOPNOTSUPP) {
		return nil
	}
	return err
}

// dropFromCache asks the system to forget the pages of a file that are neither changed nor mapped (posix_fadvise(2)).
func dropFromCache(path string) {
	if f, err := os.Open(path); err == nil {
		_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // it is only advice
		f.Close()
	}
}
