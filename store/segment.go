package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
)

// A series keeps numbered records in segments. A segment has a fixed range of numbers, so nothing has to be listed or loaded
// to find one. It consists of a label, a table of slots, and frames:
//
//	slot = offset of a frame (6) | check (2)
//
// Frames are only appended. A repaired or late record is appended to the segment of its number, and the slot then points to it.
// The table is an index: it is rebuilt from the frames when it is damaged.
type series struct {
	disk
	name  string // of its directory
	kinds string // each number has a slot for each of these kinds of frames

	mu      sync.Mutex      // held while a table changes
	scanned map[uint64]bool // segments whose tables were rebuilt since the last scrub
	first   uint64          // the segments before this one are deleted

	unwritten sync.Map // by segment, the slots of a rebuilt table that the disk has not taken
}

const (
	segmentNumbers = 1 << 14
	slotSize       = 8
	// noFrame is the offset in the slot of a record that does not exist. So a slot that is empty has been lost.
	noFrame = 1
)

func segmentOf(number uint64) uint64 { return number / segmentNumbers }

func (r *series) fileName(segment uint64) string {
	return fmt.Sprintf("%s/%012d.seg", r.name, segment*segmentNumbers)
}

func (r *series) slotOf(kind byte, number uint64) int64 {
	return pageSize + slotSize*(int64(number%segmentNumbers)*int64(len(r.kinds))+int64(strings.IndexByte(r.kinds, kind)))
}

// firstFrame is the offset after the table.
func (r *series) firstFrame() int64 { return pageSize + slotSize*segmentNumbers*int64(len(r.kinds)) }

// encodeSlot returns the contents of the slot at an offset, which point to another.
func (f file) encodeSlot(slot, to int64) uint64 {
	sum := crc32.Update(f.seed^uint32(slot), castagnoli, binary.BigEndian.AppendUint64(nil, uint64(to)))
	return uint64(to)<<16 | uint64(uint16(sum))
}

// decodeSlot returns 0 if the slot is empty or damaged.
func (f file) decodeSlot(slot int64, data []byte) (to int64) {
	word := binary.BigEndian.Uint64(data)
	if to = int64(word >> 16); word != f.encodeSlot(slot, to) {
		return 0
	}
	return to
}

// target is decodeSlot for the slot of a number, which may be among the unwritten ones.
func (r *series) target(f file, number uint64, slot int64, data []byte) int64 {
	if at := f.decodeSlot(slot, data); at != 0 {
		return at
	}
	kept, _ := r.unwritten.Load(segmentOf(number))
	slots, _ := kept.(map[int64]int64)
	return slots[slot]
}

// readTable reads a segment up to its first frame. What a file that is cut short lacks is empty.
func (r *series) readTable(f file) ([]byte, error) {
	data := make([]byte, r.firstFrame())
	if _, err := lenient(f).ReadAt(data, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return data, nil
}

// found is a record in a segment.
type found struct {
	frame
	data []byte
	end  int64 // of its frame
}

// peek reads a record, or returns [ErrNotFound] if it does not exist, or damage.
func (r *series) peek(kind byte, number uint64) (got found, err error) {
	f, err := r.open(r.fileName(segmentOf(number)), os.O_RDONLY)
	if err != nil {
		return got, err
	}
	defer f.Close()
	slot, data := r.slotOf(kind, number), make([]byte, slotSize)
	broken := f.readAt(data, slot)
	if err := unlessDamaged(broken); err != nil {
		return got, err
	}
	switch at := r.target(f, number, slot, data); at {
	case 0:
		return got, cmp.Or(broken, damaged(f.name, "it has lost a record"))
	case noFrame:
		return got, ErrNotFound
	default:
		got.frame, got.data, err = f.readFrame(at, kind, number)
		got.end = at + frameHead + int64(got.size)
		return got, err
	}
}

// get is peek for a number that was written. It mends the table if that helps.
func (r *series) get(kind byte, number uint64) (found, error) {
	got, err := r.peek(kind, number)
	if errors.Is(err, ErrDamaged) && got.kind == 0 {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.rebuildTable(segmentOf(number))
		got, err = r.peek(kind, number)
	}
	if errors.Is(err, ErrDamaged) {
		err = r.explain(r.fileName(segmentOf(number)), err)
	}
	return got, err
}

// rebuildTable points each slot to the last frame for it. It does so once, and holds mu. If it fails, the records stay damaged.
func (r *series) rebuildTable(segment uint64) {
	if r.scanned[segment] {
		return
	}
	f, err := r.open(r.fileName(segment), os.O_RDWR)
	if err != nil {
		return
	}
	defer f.Close()
	r.scanned[segment] = true
	size, _ := f.size()
	last := map[int64]int64{}
	_, _ = f.scan(r.firstFrame(), size, func(at int64, h frame, _ []byte) error {
		if strings.IndexByte(r.kinds, h.kind) >= 0 {
			last[r.slotOf(h.kind, h.number)] = at
		}
		return nil
	})
	table, err := r.readTable(f)
	if err != nil {
		return
	}
	maps.DeleteFunc(last, func(slot, at int64) bool {
		now := f.decodeSlot(slot, table[slot:])
		return now >= at || now == noFrame // an earlier frame may be what a crash has left of another record
	})
	if r.unwritten.Delete(segment); len(last) > 0 && (r.readOnly || f.writeSlots(table, last) != nil) {
		r.unwritten.Store(segment, last)
	}
}

// each visits the sound frames of a segment that slots point to. Their data is valid during the call.
func (r *series) each(segment uint64, visit func(number uint64, data []byte) error) error {
	f, err := r.open(r.fileName(segment), os.O_RDONLY)
	if err != nil {
		return unlessDamaged(err)
	}
	defer f.Close()
	table, err := r.readTable(f)
	size, broken := f.size()
	if err := cmp.Or(err, broken); err != nil {
		return err
	}
	f.found = nil // a bad page stays after its records are repaired, so the caller names what it misses
	_, err = f.scanSound(r.firstFrame(), size, func(at int64, h frame, data []byte) error {
		if slot := r.slotOf(h.kind, h.number); f.decodeSlot(slot, table[slot:]) != at {
			return nil
		}
		return visit(h.number, data)
	})
	return err
}

// writeSlots points slots to frames. table has the beginning of the file.
func (f file) writeSlots(table []byte, slots map[int64]int64) error {
	first, end := int64(len(table)), int64(0)
	for slot, to := range slots {
		binary.BigEndian.PutUint64(table[slot:], f.encodeSlot(slot, to))
		first, end = min(first, slot), max(end, slot+slotSize)
	}
	return f.writeAt(table[first:max(first, end)], first)
}

// item is a frame to append. Without data, it marks a record as not existing.
type item struct {
	kind   byte
	number uint64
	data   []byte
}

// append makes items durable. Those of one number stay together, in their order.
func (r *series) append(items []item) error { return r.appendItems(items, false) }

// appendMissing is append for the items whose slots are empty.
func (r *series) appendMissing(items []item) error { return r.appendItems(items, true) }

func (r *series) appendItems(items []item, onlyMissing bool) error {
	slices.SortStableFunc(items, func(a, b item) int { return cmp.Compare(a.number, b.number) })
	for len(items) > 0 {
		segment := segmentOf(items[0].number)
		n, _ := slices.BinarySearchFunc(items, segment+1, func(i item, next uint64) int { return cmp.Compare(segmentOf(i.number), next) })
		if err := r.appendTo(segment, items[:n], onlyMissing); err != nil {
			return err
		}
		items = items[n:]
	}
	return nil
}

func (r *series) appendTo(segment uint64, items []item, onlyMissing bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if segment < r.first { // a late certificate or repair must not bring it back
		return nil
	}
	f, err := r.open(r.fileName(segment), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return err
	}
	defer f.Close()
	size, err := f.size()
	if err == nil && size < pageSize { // the label shows that the name is durable
		if err = r.syncName(f.name); err == nil {
			err = f.label(0)
		}
	}
	if err != nil {
		return err
	}
	table, err := r.readTable(f)
	if err != nil {
		return err
	}
	at, slots := max(size, r.firstFrame()), map[int64]int64{}
	if l, valid := parseLabel(table); valid && l.id == r.id && l.name == f.name && l.length > size { // no slot may point into new frames
		if err := f.Truncate(l.length); err != nil {
			return err
		}
		at = max(at, l.length)
	}
	var frames []byte
	for _, i := range items {
		to, slot, had := int64(noFrame), r.slotOf(i.kind, i.number), int64(0)
		hasSlot := strings.IndexByte(r.kinds, i.kind) >= 0
		if hasSlot {
			had = f.decodeSlot(slot, table[slot:])
		}
		if onlyMissing && had != 0 {
			continue
		}
		if i.data != nil {
			to = at + int64(len(frames))
			frames = f.appendFrame(frames, at, i.kind, i.number, i.data)
		}
		if hasSlot {
			slots[slot] = to
		}
	}
	if err = f.writeAt(frames, at); err == nil && len(frames) > 0 { // no slot may point to a frame that a power failure takes back
		err = f.flush()
	}
	if err == nil {
		err = f.writeSlots(table, slots)
	}
	if err == nil {
		err = f.flush()
	}
	if err == nil {
		size, err = f.size()
	}
	if err != nil {
		return err
	}
	return f.label(size)
}

// free gives back the space of the numbers after one and up to another. written is the last number in the series.
func (r *series) free(after, last, written uint64) error {
	for segment := segmentOf(after + 1); after < last && segment <= segmentOf(last); segment++ {
		if err := r.freeIn(segment, last, written); err != nil {
			return err
		}
	}
	return nil
}

// freeIn deletes a segment, or makes holes in it. What a slot points to ends where the next one's begins.
func (r *series) freeIn(segment, last, written uint64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if segment < segmentOf(last+1) {
		delete(r.scanned, segment)
		r.unwritten.Delete(segment)
		r.first = max(r.first, segment+1)
		return r.remove(r.fileName(segment))
	}
	f, err := r.open(r.fileName(segment), os.O_RDWR)
	if err != nil {
		return unlessDamaged(err)
	}
	defer f.Close()
	starts, whole, err := r.starts(f, last, written)
	if err == nil && !whole { // or a hole could take a frame that has only lost its slot
		delete(r.scanned, segment)
		r.rebuildTable(segment)
		starts, _, err = r.starts(f, last, written)
	}
	size, broken := f.size()
	if err := cmp.Or(err, broken); err != nil {
		return err
	}
	hole := r.firstFrame() // where the present one begins; 0: there is none
	for _, s := range append(starts, start{at: size, kept: true}) {
		switch {
		case !s.kept && hole == 0:
			hole = s.at
		case s.kept && hole > 0:
			err, hole = errors.Join(err, f.punch(hole, s.at)), 0
		}
	}
	return err
}

// start is where a slot points to.
type start struct {
	at   int64
	kept bool
}

// starts returns those of a segment in order, and whether the numbers after last all have their slots.
func (r *series) starts(f file, last, written uint64) (list []start, whole bool, err error) {
	table, err := r.readTable(f)
	if err != nil {
		return nil, false, err
	}
	whole = true
	for number := segmentOf(last) * segmentNumbers; segmentOf(number) == segmentOf(last); number++ {
		for _, kind := range []byte(r.kinds) {
			slot := r.slotOf(kind, number)
			if at := r.target(f, number, slot, table[slot:]); at > noFrame {
				list = append(list, start{at, number > last})
			} else if at == 0 && number > last && number <= written {
				whole = false
			}
		}
	}
	slices.SortFunc(list, func(a, b start) int { return cmp.Compare(a.at, b.at) })
	return list, whole, nil
}

func unlessDamaged(err error) error {
	if errors.Is(err, ErrDamaged) {
		return nil
	}
	return err
}
