package disks

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

const page = 4096

// disk is a mounted file system, in an image unless it is ramfs.
type disk struct {
	t          *testing.T
	dir, image string
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	if _, err := exec.LookPath(name); err != nil {
		tier.Lacks(t, name)
	}
	return proctest.Output(t, exec.Command(name, args...))
}

func newDisk(t *testing.T, kind string) *disk {
	if os.Geteuid() != 0 {
		tier.Lacks(t, "root, to mount file systems")
	}
	dir := t.TempDir()
	d := &disk{t: t, dir: filepath.Join(dir, "disk"), image: filepath.Join(dir, "image")}
	check(t, os.Mkdir(d.dir, 0o755))
	mount := []string{"-t", "ramfs", "ramfs", d.dir}
	if kind != "ramfs" {
		check(t, errors.Join(os.WriteFile(d.image, nil, 0o600), os.Truncate(d.image, 2<<30)))
		run(t, "mkfs."+kind, "-q", d.image)
		// Without max_inline, btrfs keeps small files in its metadata, of which it has two copies.
		mount = []string{"-o", map[string]string{"btrfs": "loop,max_inline=0", "xfs": "loop"}[kind], d.image, d.dir}
	}
	if out, err := exec.Command("mount", mount...).CombinedOutput(); err != nil {
		tier.Lacks(t, fmt.Sprintf("to mount %s: %s", kind, out))
	}
	t.Cleanup(func() { unix.Unmount(d.dir, unix.MNT_DETACH) }) // that frees the loop device too
	return d
}

func (d *disk) sync() { run(d.t, "sync", "-f", d.dir) }

// extent is a line of filefrag: the first and last page in the file, the first on the disk, and the flags.
var extent = regexp.MustCompile(`(?m)^ *\d+: *(\d+)\.\. *(\d+): *(\d+)\.\..*:([^:\n]*)$`)

// place is where a page is in its file and among the addresses of btrfs, in bytes.
type place struct{ inFile, logical int64 }

// pages returns those of a file that were written.
func (d *disk) pages(path string) (list []place) {
	d.sync()
	for _, e := range extent.FindAllStringSubmatch(run(d.t, "filefrag", "-v", "-b4096", path), -1) {
		first, _ := strconv.ParseInt(e[1], 10, 64)
		last, _ := strconv.ParseInt(e[2], 10, 64)
		at, _ := strconv.ParseInt(e[3], 10, 64)
		for i := first; i <= last && !strings.Contains(e[4], "unwritten"); i++ {
			list = append(list, place{i * page, (at + i - first) * page})
		}
	}
	return list
}

// changeBytes changes a byte in each of these pages of a file on btrfs, which then read as EIO.
func (d *disk) changeBytes(path string, pages []place) {
	t := d.t
	image, err := os.OpenFile(d.image, os.O_RDWR, 0)
	check(t, err)
	defer image.Close()
	f, err := os.Open(path)
	check(t, err)
	defer f.Close()
	b := []byte{0}
	for _, p := range pages {
		var mirror, logical, physical int64
		_, err := fmt.Sscanf(run(t, "btrfs-map-logical", "-l", fmt.Sprint(p.logical), "-b", "4096", d.image),
			"mirror %d logical %d physical %d", &mirror, &logical, &physical)
		_, readErr := image.ReadAt(b, physical+9)
		check(t, errors.Join(err, readErr))
		_, err = image.WriteAt([]byte{b[0] + 1}, physical+9)
		check(t, err)
	}
	check(t, unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED))
	for _, p := range pages {
		if _, err := f.ReadAt(b, p.inFile); !errors.Is(err, syscall.EIO) {
			t.Fatalf("byte %d of %s was not hit: %v", p.inFile, path, err)
		}
	}
}

// fill leaves no byte, until free is called.
func (d *disk) fill() (free func()) {
	name := filepath.Join(d.dir, "filler")
	f, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	check(d.t, err)
	defer f.Close()
	d.sync()
	var stat unix.Statfs_t
	check(d.t, unix.Statfs(d.dir, &stat))
	if most := int64(stat.Bavail)*int64(stat.Bsize) - 32<<20; most > 0 { // without writing it
		info, err := f.Stat()
		check(d.t, err)
		check(d.t, unix.Fallocate(int(f.Fd()), 0, info.Size(), most))
	}
	for _, size := range []int{1 << 20, 1 << 20, page, page, page} { // a sync gives reserved room back
		for err = nil; err == nil; {
			_, err = f.Write(make([]byte, size))
		}
		if !errors.Is(err, syscall.ENOSPC) {
			d.t.Fatal(err)
		}
		d.sync()
	}
	return func() { check(d.t, os.RemoveAll(name)); d.sync() }
}

// quota turns on that of btrfs. The limit is in bytes, or "none".
func (d *disk) quota() (limit func(to any)) {
	run(d.t, "btrfs", "quota", "enable", d.dir)
	run(d.t, "btrfs", "quota", "rescan", "--wait-norescan", d.dir)
	return func(to any) { run(d.t, "btrfs", "qgroup", "limit", fmt.Sprint(to), d.dir) }
}

// used returns how many bytes the files under dir take.
func used(dir string) (bytes int64) {
	filepath.Walk(dir, func(_ string, info os.FileInfo, err error) error {
		if err == nil {
			bytes += info.Sys().(*syscall.Stat_t).Blocks * 512
		}
		return nil
	})
	return bytes
}
