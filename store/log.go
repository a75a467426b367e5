package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"os"
	"slices"

	"abad/bft"
)

// The log is in three series, because its parts are pruned at different times:
//
//	blocks  for each height its [blockEntry], and its certificate
//	names   the names of its values
//	values  a directory of the batches that it took, followed by the small ones

// The kinds of frames in values.
const (
	directoryKind = 'd'
	batchKind     = 'b'
)

// blockEntry is a block's record, with what the store needs to know of it.
type blockEntry struct {
	taken  []bft.Hash
	inUse  []uint64 // see [files.inUse]
	record []byte
}

func (b blockEntry) encode() []byte {
	data := binary.AppendUvarint(make([]byte, 0, 16+len(b.taken)*len(bft.Hash{})+len(b.record)), uint64(len(b.taken)))
	for _, d := range b.taken {
		data = append(data, d[:]...)
	}
	data = binary.AppendUvarint(data, uint64(len(b.inUse)))
	for _, file := range b.inUse {
		data = binary.AppendUvarint(data, file)
	}
	return append(data, b.record...)
}

// fields reads what has passed its checksum. After its end, all is zero.
type fields []byte

func (f *fields) number() uint64 {
	value, n := binary.Uvarint(*f)
	*f = (*f)[max(n, 0):]
	return value
}

func (f *fields) digest() (d bft.Hash) {
	*f = (*f)[copy(d[:], *f):]
	return d
}

func decodeBlock(f fields) (b blockEntry) {
	for range min(f.number(), uint64(len(f))) {
		b.taken = append(b.taken, f.digest())
	}
	for range min(f.number(), uint64(len(f))) {
		b.inUse = append(b.inUse, f.number())
	}
	b.record = f
	return b
}

// readAt returns a copy of a block's entry, certificate or names, whether pruned or not. The error can be [ErrNotFound] or damage.
func (s *Store) readAt(family byte, height uint64) (got found, err error) {
	if e, there := s.recent.get(numberKey(family, height)); there {
		got.data, err = e.found()
		got.data = bytes.Clone(got.data)
		return got, err
	}
	if height > s.folded().Height || s.inGap(height) {
		return got, ErrNotFound
	}
	in := s.blocks
	if family == namesKey {
		in = s.names
	}
	if old := s.unconverted(height); old != nil {
		if got, err = in.peek(family, height); errors.Is(err, ErrDamaged) { // as all are that were not repaired
			got.data, err = readFrom(old, family, height)
		}
		if err == nil || s.unconverted(height) != nil {
			return got, err
		}
	}
	return in.get(family, height)
}

// listed returns the digests of the batches of a block, as far as they can be read.
func (s *Store) listed(height uint64) (digests []bft.Hash, err error) {
	got, err := s.readAt(blockKey, height)
	if !errors.Is(err, ErrDamaged) {
		return decodeBlock(got.data).taken, unlessNotFound(err)
	}
	list, err := s.directory(height, s.values.peek)
	for _, b := range list {
		digests = append(digests, b.digest)
	}
	return digests, unlessDamaged(err)
}

// stored is a batch, in memory or at a place. A place in file 0 is a frame in the segment of its block. One without a size is lost.
type stored struct {
	digest bft.Hash
	height uint64
	place
	data []byte // must not be changed; nil: it has to be read
}

func inMemory(d bft.Hash, data []byte) stored {
	return stored{digest: d, place: place{size: len(data)}, data: data}
}

// directory returns the batches of a block in its segment.
func (s *Store) directory(height uint64, get func(byte, uint64) (found, error)) (list []stored, err error) {
	got, err := get(directoryKind, height)
	for f := fields(got.data); len(f) > 0; {
		b := stored{digest: f.digest(), height: height, place: place{f.number(), int64(f.number()), int(f.number())}}
		if b.file == 0 {
			b.at += got.end
		}
		list = append(list, b)
	}
	return list, unlessNotFound(err)
}

// directoryItems returns the frames for the batches of a block.
func directoryItems(height uint64, list []stored) []item {
	items, at := []item{{kind: directoryKind, number: height}}, int64(0)
	for _, b := range list {
		if len(b.data) > 0 {
			b.place = place{at: at, size: len(b.data)}
			items, at = append(items, item{batchKind, height, b.data}), at+int64(frameHead+len(b.data))
		}
		entry := binary.AppendUvarint(binary.AppendUvarint(b.digest[:], b.file), uint64(b.at))
		items[0].data = append(items[0].data, binary.AppendUvarint(entry, uint64(b.size))...)
	}
	return items
}

// storedAt finds a batch of a block, whether pruned or not. The error can be [ErrNotFound] or damage.
func (s *Store) storedAt(height uint64, d bft.Hash) (stored, error) {
	if e, there := s.recent.get(batchOf(valueKey, height, d)); there {
		data, err := e.found()
		return stored{d, height, place{size: len(data)}, data}, err
	}
	if e, there := s.recent.get(batchOf(valuePlaceKey, height, d)); there {
		return stored{digest: d, place: decodePlace(e.value)}, nil
	}
	if height > s.folded().Height || s.inGap(height) {
		return stored{}, ErrNotFound
	}
	list, err := s.batchesAt(height)
	if i := slices.IndexFunc(list, func(b stored) bool { return b.digest == d }); i >= 0 {
		return list[i], nil
	}
	return stored{}, cmp.Or(err, ErrNotFound)
}

// readStored returns the bytes of a batch, or damage.
func (s *Store) readStored(b stored) ([]byte, error) {
	switch {
	case b.size == 0:
		return nil, damaged(s.values.fileName(segmentOf(b.height)), "it has lost a record")
	case b.data != nil:
		return b.data, nil
	case b.file > 0:
		data, err := b.read(s.disk, b.digest)
		return data, s.explain(fileName(b.file), err)
	}
	f, err := s.open(s.values.fileName(segmentOf(b.height)), os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	_, data, err := f.readFrame(b.at, batchKind, b.height)
	return data, s.explain(f.name, err)
}

// writeBlocks appends the blocks and certificates among some entries. The blocks after a height are new, like those in a gap.
func (s *Store) writeBlocks(entries []entry, height uint64) error {
	var items []item
	for _, e := range entries { // blocks come first, so a certificate takes the place of none
		switch {
		case e.key[0] == blockKey:
			if items = append(items, item{blockKey, number(e.key, 0), e.value}); number(e.key, 0) > height || s.inGap(number(e.key, 0)) {
				items = append(items, item{kind: certificateKey, number: number(e.key, 0)})
			}
		case e.key[0] == certificateKey && e.remove:
			items = append(items, item{kind: certificateKey, number: number(e.key, 0)})
		case e.key[0] == certificateKey:
			items = append(items, item{certificateKey, number(e.key, 0), e.value})
		}
	}
	return s.blocks.append(items)
}

func (s *Store) writeNames(entries []entry) error {
	var items []item
	for _, e := range entries {
		if e.key[0] == namesKey {
			items = append(items, namesItem(number(e.key, 0), e.value))
		}
	}
	return s.names.append(items)
}

func namesItem(height uint64, names []byte) item {
	if len(names) == 0 {
		names = nil
	}
	return item{namesKey, height, names}
}

// writeValues appends the batches among some entries. The blocks after a height are new, like those in a gap. The others are being repaired.
func (s *Store) writeValues(entries []entry, height uint64) error {
	changes := map[uint64][]stored{}
	for _, e := range entries {
		switch e.key[0] {
		case blockKey:
			if h := number(e.key, 0); h > height || s.inGap(h) && h > s.pruned.Load() {
				changes[h] = nil
			}
		case valueKey:
			b := inMemory(digestIn(e.key), e.value)
			if e.remove {
				b.size = removed
			}
			changes[number(e.key, 0)] = append(changes[number(e.key, 0)], b)
		case valuePlaceKey:
			changes[number(e.key, 0)] = append(changes[number(e.key, 0)], stored{digest: digestIn(e.key), place: decodePlace(e.value)})
		}
	}
	return s.changeValues(changes, func(h uint64) bool { return h <= height && !s.inGap(h) })
}

// removed is the size of a change that removes a batch.
const removed = -2

// changeValues gives blocks new directories. Of two changes for a batch the first counts. A block that has a directory keeps its other
// batches. They are copied, so that its frames stay together for [series.free].
func (s *Store) changeValues(changes map[uint64][]stored, hasDirectory func(uint64) bool) error {
	s.directories.Lock()
	defer s.directories.Unlock()
	var items []item
	for height, list := range changes {
		if hasDirectory(height) {
			had, err := s.batchesAt(height)
			if errors.Is(err, ErrDamaged) { // all are lost
				var digests []bft.Hash
				digests, err = s.listed(height)
				for _, d := range digests {
					had = append(had, stored{digest: d})
				}
			}
			if list = append(list, had...); err != nil {
				return err
			}
		}
		var kept []stored
		seen := map[bft.Hash]bool{}
		for _, b := range list {
			skip, err := seen[b.digest] || b.size == removed, error(nil)
			if seen[b.digest] = true; skip {
				continue
			}
			if b.file == 0 {
				b.data, err = s.readStored(b)
				b.place = place{}
			}
			if kept = append(kept, b); unlessDamaged(err) != nil {
				return err
			}
		}
		items = append(items, directoryItems(height, kept)...)
	}
	return s.values.append(items)
}

// batchesAt returns the directory of a folded block. One that is not converted has none, unless it was repaired.
func (s *Store) batchesAt(height uint64) ([]stored, error) {
	if s.unconverted(height) == nil {
		return s.directory(height, s.values.get)
	}
	list, err := s.directory(height, s.values.peek)
	return list, unlessDamaged(err)
}
