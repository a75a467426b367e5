package machine

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
)

const pageSize = 4096

// Disk has the faults of a directory, through all runs of its program. The files are real. Programs meet the faults only on
// Linux, if package os calls [World.Intercept], and not through mapped memory.
type Disk struct {
	mu      sync.Mutex
	spoiled bool
	failure *Failure
	cached  []*cachedFile
}

// Disk returns that of a directory.
func (w *World) Disk(dir string) *Disk {
	d, _ := w.disks.LoadOrStore(dir, new(Disk))
	return d.(*Disk)
}

// badPage is what an unreadable page holds. So it stays bad in a copy, until it is written again, freed or cut off.
var badPage = bytes.Repeat([]byte("\xbaBADPAGE"), pageSize/leastBad)

const leastBad = 8

// Spoil destroys the page of a file that has an offset. Reads of it, and writes to a part of it, fail with EIO.
func (d *Disk) Spoil(path string, at int64) error {
	d.mu.Lock()
	d.spoiled = true
	d.mu.Unlock()
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	size, _ := f.Seek(0, io.SeekEnd)
	if at -= at % pageSize; size-at < leastBad {
		return io.ErrUnexpectedEOF
	}
	_, err = f.WriteAt(badPage[:min(pageSize, size-at)], at)
	return err
}

// Loss says when a failed sync loses the pages that it was to write. Linux marks them as clean, so the next sync succeeds.
type Loss int

const (
	Never Loss = iota
	AtOnce
	AtTheEnd // of the program, unless it writes them again
)

// Failure is a time in which writes are cut short, or syncs fail.
type Failure struct {
	Syncs bool
	Loss  Loss
	Err   syscall.Errno
	// Strikes is asked at each write or sync, with the file's name within the directory. Calls do not overlap.
	Strikes func(name string) bool
	Rand    *rand.Rand
}

// Fail begins a failure. nil ends it.
func (d *Disk) Fail(f *Failure) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.failure = f
}

// Struck reports whether a [Failure] has hit this run.
func (m *Machine) Struck() bool { return m.struck.Load() }

// Intercept is called before a read ('r'), write ('w') or sync ('s'). at is negative for the file's own offset. It returns the
// part of data that the system call gets, and the error that follows it.
func (w *World) Intercept(op byte, path string, fd int, data []byte, at int64) ([]byte, error) {
	m := w.Current()
	name, inside := m.nameOf(path)
	if !inside {
		return data, nil
	}
	d := m.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.spoiled && (op == 'r' || d.failure == nil && d.cached == nil) || m.isKilled() {
		return data, nil
	}
	f, err := reopen(fd, at, op)
	if err != nil {
		return data, nil
	}
	defer f.Close()
	strikes := func(isSync bool) bool {
		hit := d.failure != nil && d.failure.Syncs == isSync && d.failure.Strikes(name)
		if hit {
			m.struck.Store(true)
		}
		return hit
	}
	switch op {
	case 'r':
		return f.read(data)
	case 'w':
		return d.write(f, data, strikes)
	}
	return nil, d.sync(f, strikes(true))
}

func (m *Machine) nameOf(path string) (name string, inside bool) {
	if m.disk == nil {
		return "", false
	}
	if name, inside = strings.CutPrefix(path+"/", m.link+"/"); !inside {
		name, inside = strings.CutPrefix(path+"/", m.dir+"/")
	}
	return strings.TrimSuffix(name, "/"), inside
}

// openFile is a second descriptor for a file of the program, which has no faults.
type openFile struct {
	*os.File
	info    fs.FileInfo
	at      int64 // of the operation
	durable bool  // each write is also a sync
}

func reopen(fd int, at int64, op byte) (f openFile, err error) {
	var offset int64
	var flags int
	if op == 'w' || op == 'r' && at < 0 {
		state, _ := os.ReadFile(fmt.Sprint("/proc/self/fdinfo/", fd))
		if _, err := fmt.Sscanf(string(state), "pos: %d\nflags: %o", &offset, &flags); err != nil {
			return f, err
		}
	}
	if f.File, err = os.Open(pathOf(fd)); err != nil {
		return f, err
	}
	if f.info, err = f.Stat(); err != nil {
		f.Close()
		return f, err
	}
	if f.at, f.durable = at, flags&os.O_SYNC != 0; flags&os.O_APPEND != 0 {
		f.at = f.info.Size()
	} else if at < 0 {
		f.at = offset
	}
	return f, nil
}

func pathOf(fd int) string { return fmt.Sprint("/proc/self/fd/", fd) }

// pages returns the offsets of those that so many bytes of the operation touch.
func (f openFile) pages(size int) (list []int64) {
	for page := f.at - f.at%pageSize; size > 0 && page < f.at+int64(size); page += pageSize {
		list = append(list, page)
	}
	return list
}

func (f openFile) isBad(page int64) bool {
	var head [leastBad]byte
	n, _ := f.ReadAt(head[:], page)
	return bytes.Equal(head[:n], badPage[:leastBad])
}

func (f openFile) read(data []byte) ([]byte, error) {
	for _, page := range f.pages(int(min(int64(len(data)), f.info.Size()-f.at))) {
		switch {
		case !f.isBad(page):
		case page > f.at:
			return data[:page-f.at], nil
		default:
			return nil, syscall.EIO
		}
	}
	return data, nil
}

func (d *Disk) write(f openFile, data []byte, strikes func(isSync bool) bool) (_ []byte, err error) {
	for _, page := range f.pages(len(data)) {
		if partly := page < f.at || f.at+int64(len(data)) < min(page+pageSize, f.info.Size()); partly && f.isBad(page) {
			data, err = data[:max(0, page-f.at)], syscall.EIO
			break
		}
	}
	switch {
	case len(data) == 0:
	case strikes(false):
		data, err = f.cut(data, d.failure.Rand), d.failure.Err
	case f.durable && strikes(true):
		if err = d.failure.Err; d.failure.Loss != Never {
			data = f.cut(data, d.failure.Rand)
		}
	}
	d.remember(f, f.pages(len(data)))
	return data, err
}

// cut ends a write at the boundary of a page. One that appends parts of pages can end at any byte.
func (f openFile) cut(data []byte, r *rand.Rand) []byte {
	end := f.at + r.Int64N(int64(len(data)))
	if end < f.info.Size() || len(data)%pageSize == 0 {
		end -= end % pageSize
	}
	return data[:max(0, end-f.at)]
}

// cachedFile has what the medium holds, for the pages where the cache has something else.
type cachedFile struct {
	*os.File
	info          fs.FileInfo
	dirty, doomed map[int64][]byte
}

func (d *Disk) find(f openFile) *cachedFile {
	if i := slices.IndexFunc(d.cached, func(c *cachedFile) bool { return os.SameFile(c.info, f.info) }); i >= 0 {
		return d.cached[i]
	}
	return nil
}

// remember is called before pages change. What was written before the failure began has reached the medium.
func (d *Disk) remember(f openFile, pages []int64) {
	c, mayLose := d.find(f), d.failure != nil && d.failure.Syncs && !f.durable
	if c == nil && mayLose {
		if file, err := os.OpenFile(f.Name(), os.O_WRONLY, 0); err == nil {
			c = &cachedFile{file, f.info, map[int64][]byte{}, map[int64][]byte{}}
			d.cached = append(d.cached, c)
		}
	}
	if c == nil {
		return
	}
	for _, page := range pages {
		old := c.doomed[page]
		if delete(c.doomed, page); !mayLose {
			delete(c.dirty, page)
		} else if c.dirty[page] == nil {
			if old == nil {
				old = make([]byte, pageSize)
				_, _ = f.ReadAt(old, page) // zeros after the end
			}
			c.dirty[page] = old
		}
	}
}

func (d *Disk) sync(f openFile, fails bool) error {
	if c := d.find(f); c != nil {
		for page, old := range c.dirty {
			if fails && d.failure.Loss != Never && d.failure.Rand.IntN(4) > 0 {
				c.doomed[page] = old
			}
		}
		if clear(c.dirty); fails && d.failure.Loss == AtOnce {
			c.lose()
		}
	}
	if fails {
		return d.failure.Err
	}
	return nil
}

func (c *cachedFile) lose() {
	size, _ := c.Seek(0, io.SeekEnd)
	for page, old := range c.doomed {
		if _, err := c.WriteAt(old[:max(0, min(pageSize, size-page))], page); err != nil {
			panic(err)
		}
	}
	clear(c.doomed)
}

// dropCache is called once at the end of each run.
func (d *Disk) dropCache() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, c := range d.cached {
		c.lose()
		c.Close()
	}
	d.cached = nil
}
