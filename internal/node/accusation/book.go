package accusation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/internal/base/system"
)

const (
	// lookPause is how often a book with records looks whether they were cleared.
	lookPause = time.Second
	// retryPause is how long it leaves a disk alone that has failed to read or write one.
	retryPause = 10 * time.Second
	// stopPatience is how long a node that stops waits for its last records.
	stopPatience = 2 * time.Second
)

// Book has the accusations of a running node. Only [Open] and [Book.Run] touch the disk, so no other call waits for it.
// It outlives the node of an era, because a halt must not lose what a full disk has refused.
type Book struct {
	dir     string
	added   chan struct{} // capacity 1
	replace func(path string, data []byte) error

	disk    sync.Mutex      // held while the disk is used; it guards the next three
	files   map[string]File // by name
	retry   time.Time       // when to try again what has failed
	refusal error           // of the last write

	mu      sync.Mutex
	peers   map[string]*accused // by key
	trouble string
}

// accused is what a book has about one peer.
type accused struct {
	count     uint64
	written   []Record
	unwritten []Record
}

// Open reads the records in dir. It cannot fail: see [Book.Trouble]. Without a dir, the book is in memory only.
func Open(dir string) *Book {
	b := &Book{dir: dir, added: make(chan struct{}, 1), files: map[string]File{}, peers: map[string]*accused{}, replace: replace}
	b.settle(true)
	return b
}

func (b *Book) peer(key string) *accused {
	if b.peers[key] == nil {
		b.peers[key] = new(accused)
	}
	return b.peers[key]
}

// Add counts a violation, and keeps a copy of its record if there is room for one of this peer and kind.
func (b *Book) Add(r Record) {
	b.mu.Lock()
	defer b.mu.Unlock()
	p := b.peer(r.Key)
	p.count++
	left := room(r.Kind)
	for _, list := range [][]Record{p.written, p.unwritten} {
		for _, kept := range list {
			if kept.Kind == r.Kind {
				left--
			}
		}
	}
	if left <= 0 {
		return
	}
	if r = r.bounded(); slices.ContainsFunc(p.written, r.repeats) || slices.ContainsFunc(p.unwritten, r.repeats) {
		return
	}
	p.unwritten = append(p.unwritten, r)
	select {
	case b.added <- struct{}{}:
	default:
	}
}

// Count returns the number of a peer's violations that are not cleared. Of those before [Open], only the records count.
func (b *Book) Count(key string) uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	if p := b.peers[key]; p != nil {
		return p.count
	}
	return 0
}

// Trouble says why records cannot be read or written. It is empty if all is well.
func (b *Book) Trouble() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.trouble
}

// Run writes new records and forgets cleared ones, until ctx ends. A disk that hangs cannot keep it from returning.
func (b *Book) Run(ctx context.Context, log *slog.Logger) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		b.keep(ctx, log)
	}()
	<-ctx.Done()
	select {
	case <-done:
	case <-time.After(stopPatience):
	}
	b.mu.Lock()
	lost := b.unwritten()
	b.mu.Unlock()
	for _, r := range lost {
		log.Error("an accusation is not on disk", "peer", r.Node, "at", r.Time, "place", r.Place(), "err", r.Why, "messages", fmt.Sprint(r.Messages))
	}
}

func (b *Book) keep(ctx context.Context, log *slog.Logger) {
	for told := ""; ; {
		last := ctx.Err() != nil
		b.settle(last)
		b.mu.Lock()
		trouble, empty := b.trouble, len(b.peers) == 0
		b.mu.Unlock()
		if trouble != told && trouble != "" {
			log.Error("the record of accusations needs attention", "err", trouble)
		}
		if told = trouble; last {
			return
		}
		var look <-chan time.Time
		if !empty || trouble != "" {
			look = time.After(lookPause)
		}
		select {
		case <-look:
		case <-b.added:
		case <-ctx.Done():
		}
	}
}

// settle makes the book and its directory agree. What has failed is tried again after [retryPause], or if forced.
func (b *Book) settle(forced bool) {
	if b.dir == "" {
		b.mu.Lock()
		defer b.mu.Unlock()
		for _, p := range b.peers {
			p.written, p.unwritten = append(p.written, p.unwritten...), nil
		}
		return
	}
	b.disk.Lock()
	defer b.disk.Unlock()
	again := forced || !time.Now().Before(b.retry)
	if again {
		b.retry = time.Now().Add(retryPause)
	}
	err := b.read(again)
	if err == nil && (again || b.refusal == nil) { // after an error, a new file might replace one that is not known
		b.refusal = b.write()
	}
	err = cmp.Or(err, b.refusal)
	for _, name := range slices.Sorted(maps.Keys(b.files)) {
		err = cmp.Or(err, b.files[name].Err)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.trouble = ""; err != nil {
		b.trouble = err.Error()
	}
}

// read takes in the files that are new, and forgets those that are gone.
func (b *Book) read(again bool) error {
	names, err := fileNames(b.dir)
	if err != nil {
		return fmt.Errorf("the accusations cannot be listed: %w", err)
	}
	files, written := map[string]File{}, map[string][]Record{}
	for _, name := range names {
		f, known := b.files[name]
		if !known || f.Err != nil && again {
			f = readFile(b.dir, name)
		}
		files[name], written[f.Key] = f, append(written[f.Key], f.Record)
	}
	b.files = files

	b.mu.Lock()
	defer b.mu.Unlock()
	for key := range written {
		b.peer(key)
	}
	for key, p := range b.peers {
		if len(written[key]) < len(p.written) { // cleared
			p.count = 0
		}
		p.written = written[key]
		p.unwritten = slices.DeleteFunc(p.unwritten, func(r Record) bool { return slices.ContainsFunc(p.written, r.repeats) })
		if p.count = max(p.count, uint64(len(p.written)+len(p.unwritten))); p.count == 0 {
			delete(b.peers, key)
		}
	}
	return nil
}

// unwritten needs mu.
func (b *Book) unwritten() (list []Record) {
	for _, key := range slices.Sorted(maps.Keys(b.peers)) {
		list = append(list, b.peers[key].unwritten...)
	}
	return list
}

// write gives each new record a file. It ends at the first error.
func (b *Book) write() error {
	b.mu.Lock()
	list := b.unwritten()
	b.mu.Unlock()
	for _, r := range list {
		name := b.freeName(r)
		if name != "" {
			path := filepath.Join(b.dir, name)
			data, err := r.encode()
			if err == nil {
				err = b.replace(path, data)
			}
			if err != nil {
				return fmt.Errorf("an accusation is only in memory until it can be written: %w", err)
			}
			b.files[name] = File{Record: r, Path: path}
		}
		b.mu.Lock()
		p := b.peers[r.Key]
		if p.unwritten = p.unwritten[1:]; name != "" {
			p.written = append(p.written, r)
		}
		b.mu.Unlock()
	}
	return nil
}

// freeName returns "" if the files that the record could have are all there.
func (b *Book) freeName(r Record) string {
	for number := 1; number <= room(r.Kind); number++ {
		if _, taken := b.files[r.fileName(number)]; !taken {
			return r.fileName(number)
		}
	}
	return ""
}

// replace writes a file durably. It makes the directory, and deletes what a crash has left in it.
func replace(path string, data []byte) error {
	dir := filepath.Dir(path)
	err := os.Mkdir(dir, 0o700)
	if err == nil {
		err = system.SyncDir(filepath.Dir(dir))
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	entries, _ := os.ReadDir(dir) // the write says what is wrong
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), system.TemporaryPrefix) {
			_ = os.Remove(filepath.Join(dir, e.Name()))
		}
	}
	return system.Replace(path, data, 0o600, nil)
}
