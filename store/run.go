package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
)

// run is a file of [hashes], with the entries of some flushes in order. Its pages are frames of equal size.
type run struct {
	first, last uint64 // flushes
	entries     int64
	file        file // not open: the run is missing
}

const (
	runFormat = "%d-%d-%d.idx"
	runKind   = 'h'
	pairSize  = 16
	runPairs  = 64 // in a page
	runPage   = frameHead + runPairs*pairSize
)

type pair struct{ hash, number uint64 }

func (p pair) compare(o pair) int {
	return cmp.Or(cmp.Compare(p.hash, o.hash), cmp.Compare(p.number, o.number))
}

func pairAt(page []byte, at int) pair {
	return pair{binary.BigEndian.Uint64(page[at:]), binary.BigEndian.Uint64(page[at+8:])}
}

func (r *run) name() string { return fmt.Sprintf(runFormat, r.first, r.last, r.entries) }
func (r *run) pages() int64 { return (r.entries + runPairs - 1) / runPairs }

// seed does not come from the name, which is not known while the run is written.
func (r *run) seed(id uint64) uint32 { return uint32(id ^ r.first*0x9e3779b1 ^ r.last*0x85ebca6b) }

func (r *run) open(d disk, dir string) (err error) {
	r.file, err = d.open(dir+"/"+r.name(), os.O_RDONLY)
	r.file.seed = r.seed(d.id)
	return err
}

func (r *run) page(number int64) ([]byte, error) {
	if r.file.File == nil {
		return nil, damaged(r.file.name, "a file is missing")
	}
	_, data, err := r.file.readFrame(number*runPage, runKind, uint64(number))
	return data, err
}

// search adds the numbers with a hash to a list.
func (r *run) search(numbers []uint64, hash uint64) ([]uint64, error) {
	return r.searchIn(numbers, hash, 0, r.pages(), 0, math.MaxUint64)
}

// searchIn searches some pages, whose hashes are between two. These are spread evenly, so it guesses the page well.
func (r *run) searchIn(numbers []uint64, hash uint64, first, end int64, low, high uint64) ([]uint64, error) {
	if first >= end {
		return numbers, nil
	}
	guess := min(end-1, first+int64(float64(hash-low)/(float64(high-low)+1)*float64(end-first)))
	page, err := r.page(guess)
	if err != nil {
		return nil, err
	}
	for at := 0; at < len(page); at += pairSize {
		if p := pairAt(page, at); p.hash == hash {
			numbers = append(numbers, p.number)
		}
	}
	if least := pairAt(page, 0).hash; hash <= least {
		numbers, err = r.searchIn(numbers, hash, first, guess, low, least)
	}
	if most := pairAt(page, len(page)-pairSize).hash; hash >= most && err == nil {
		numbers, err = r.searchIn(numbers, hash, guess+1, end, most, high)
	}
	return numbers, err
}

// cursor reads pairs in order: first its own, then those of its run.
type cursor struct {
	pairs []pair
	run   *run
	page  int64
}

// fill leaves no pairs only at the end.
func (c *cursor) fill() error {
	if len(c.pairs) > 0 || c.run == nil || c.page == c.run.pages() {
		return nil
	}
	page, err := c.run.page(c.page)
	c.pairs = make([]pair, 0, runPairs)
	for at := 0; at < len(page); at += pairSize {
		c.pairs = append(c.pairs, pairAt(page, at))
	}
	c.page++
	return err
}

// nextPair returns the least pair of some cursors.
func nextPair(cursors []*cursor) (p pair, some bool, err error) {
	var least *cursor
	for _, c := range cursors {
		if err := c.fill(); err != nil {
			return p, false, err
		}
		if len(c.pairs) > 0 && (least == nil || c.pairs[0].compare(least.pairs[0]) < 0) {
			least = c
		}
	}
	if least == nil {
		return p, false, nil
	}
	p, least.pairs = least.pairs[0], least.pairs[1:]
	return p, true, nil
}

// write makes the file of a run from cursors, and opens it.
func (r *run) write(x *hashes, cursors []*cursor) (err error) {
	if r.file, err = x.open(fmt.Sprintf("%s/%d-%d.new", x.name, r.first, r.last), os.O_RDWR|os.O_CREATE|os.O_TRUNC); err != nil {
		return err
	}
	r.file.seed = r.seed(x.id)
	if err = r.fill(x, cursors); err == nil {
		err = r.file.flush()
	}
	if err == nil {
		err = os.Rename(r.file.Name(), filepath.Join(x.dir, x.name, r.name()))
	}
	if err == nil {
		err = x.syncName(r.file.name)
	}
	if err != nil {
		return errors.Join(err, r.file.Close(), x.remove(r.file.name))
	}
	r.file.name = x.name + "/" + r.name()
	return nil
}

func (r *run) fill(x *hashes, cursors []*cursor) error {
	var page, frames []byte
	var last pair
	for at := int64(0); ; {
		p, some, err := nextPair(cursors)
		if err != nil {
			return err
		}
		if some && p != last && x.wanted(p.number) {
			page = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(page, p.hash), p.number)
			last, r.entries = p, r.entries+1
		}
		if len(page) == runPairs*pairSize || !some && len(page) > 0 {
			frames, page = r.file.appendFrame(slices.Grow(frames, runPage), at, runKind, uint64(r.pages()-1), page), page[:0]
		}
		if some && len(frames) < 1<<20 {
			continue
		}
		if _, err := r.file.WriteAt(frames, at); err != nil || !some {
			return err
		}
		if err := x.stop(); err != nil {
			return err
		}
		at, frames = at+int64(len(frames)), frames[:0]
	}
}
