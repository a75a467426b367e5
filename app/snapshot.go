package app

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/dgraph-io/badger/v4"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/release"
)

// A snapshot is the state after a block whose hash the hosts attest:
//
//	"abad/state/v1\n"
//	{"app":"shop","cluster":"9f86...","era":1,"block":128,"hash":"60ab..."}\n
//	for each entry, sorted by key: length of the key, key, length of the value, value
//	0
//
// Lengths are varints (encoding/binary). Who restores it computes the hash again, and asks
// the cluster whether it attests that hash. Under rules 1 the first line ends with 2.
const snapshotFormat, snapshotFormat2 = "abad/state/v1\n", "abad/state/v2\n"

// snapshotBuffer also limits the first two lines.
const snapshotBuffer = 64 << 10

type snapshotHead struct {
	App     string   `json:"app"`
	Cluster string   `json:"cluster"`
	Era     uint64   `json:"era"`
	Block   uint64   `json:"block"`
	Hash    bft.Hash `json:"hash"`
}

// ErrNoSnapshot means that no hash was attested yet, which happens every 64 blocks.
var ErrNoSnapshot = errors.New("there is no snapshot yet")

// Snapshot writes the state after the last block whose hash the hosts attest.
func (m *Machine) Snapshot(w io.Writer) error {
	if err := m.use(); err != nil {
		return err
	}
	defer m.using.Done()
	at := m.written().Points[0]
	if at.Block == 0 {
		return ErrNoSnapshot
	}
	// An iterator keeps its version, also when the machine drops it.
	txn := m.db.NewTransactionAt(at.Version, false)
	defer txn.Discard()
	o := badger.DefaultIteratorOptions
	o.PrefetchValues = false
	it := txn.NewIterator(o)
	defer it.Close()
	hash, ok := m.Hash(at.Block)
	if !ok || m.written().Points[0] != at {
		return m.Snapshot(w) // the machine was faster
	}
	head, err := json.Marshal(snapshotHead{m.config.Name, m.cluster(), at.Era, at.Block, hash})
	if err != nil {
		return err
	}
	out := bufio.NewWriterSize(w, snapshotBuffer)
	if from := m.written().RulesFrom; from > 0 && from <= at.Block {
		out.WriteString(snapshotFormat2)
	} else {
		out.WriteString(snapshotFormat)
	}
	out.Write(append(head, '\n'))
	for it.Rewind(); it.Valid(); it.Next() {
		if !hashed(string(it.Item().Key()[:1])) {
			continue
		}
		err := it.Item().Value(func(value []byte) error {
			key := it.Item().Key()
			out.Write(append(binary.AppendUvarint(nil, uint64(len(key))), key...))
			out.Write(binary.AppendUvarint(nil, uint64(len(value))))
			_, err := out.Write(value)
			return err
		})
		if err != nil {
			return err
		}
	}
	out.WriteByte(0)
	return out.Flush()
}

// snapshotSize returns the point of the snapshot, and its size as entrySize counts.
func (m *Machine) snapshotSize() (at point, size uint64, err error) {
	if err := m.use(); err != nil {
		return at, 0, err
	}
	defer m.using.Done()
	if at = m.written().Points[0]; at.Block > 0 {
		size, err = readSize(m.db, at.Version)
	}
	if err == nil && m.written().Points[0] != at { // its version can be gone, and the next one has said its size
		at = point{}
	}
	return at, size, err
}

// ErrSnapshot means that a snapshot is damaged, or of something else.
var ErrSnapshot = errors.New("not a snapshot of this application")

// Restore replaces the state by a snapshot. The caller must know from elsewhere that the
// hash is right: attested gets the block and the computed hash, and returns an error if the
// cluster does not attest that. The caller must also limit what r gives. After an error the state is
// empty. No other method may run at the same time.
func (m *Machine) Restore(r io.Reader, attested func(block uint64, hash bft.Hash) error) error {
	in := bufio.NewReaderSize(r, snapshotBuffer)
	head, err := m.readHead(in)
	if err != nil {
		return m.abandon(err)
	}
	head.Era = 0 // the hash does not cover it
	return m.load(in, head, attested, func(uint64) error { return nil })
}

func (m *Machine) readHead(in *bufio.Reader) (head snapshotHead, err error) {
	first, err := in.ReadSlice('\n')
	if err != nil && err != io.EOF && err != bufio.ErrBufferFull {
		return head, err
	}
	if string(first) != snapshotFormat && string(first) != snapshotFormat2 {
		var format uint64
		if _, err := fmt.Sscanf(string(first), "abad/state/v%d", &format); err == nil && format > release.Format {
			return head, &release.NewerError{What: "the snapshot", Format: format, Known: release.Format}
		}
		return head, ErrSnapshot
	}
	line, err := in.ReadSlice('\n')
	if err != nil && err != io.EOF && err != bufio.ErrBufferFull {
		return head, err
	}
	if err != nil || json.Unmarshal(line, &head) != nil || head.App != m.config.Name || head.Cluster != m.at.Cluster || head.Block == 0 {
		return head, fmt.Errorf("%w: %.200q", ErrSnapshot, line)
	}
	return head, nil
}

// load replaces the state by what follows the head of a snapshot. Before each entry, admit gets the size with it.
func (m *Machine) load(in *bufio.Reader, head snapshotHead, attested func(uint64, bft.Hash) error, admit func(size uint64) error) error {
	p := progress{App: head.App, Cluster: head.Cluster, Version: 1, Block: head.Block + 1, Last: head.Block, Era: head.Era}
	err := m.loadEntries(in, &p, admit)
	if err == nil {
		err = attested(p.Last, m.sum.hash())
	}
	if err == nil {
		err = m.checkRules(p)
	}
	if err != nil {
		return m.abandon(err)
	}
	m.at = p
	m.unsaid.said.Store(0)
	err = m.write(func(txn *badger.Txn) error {
		m.at.Whole = m.at.Version
		m.at.Points[0] = point{p.Last, m.at.Version, p.Era}
		return txn.Set([]byte(numbered(ofHashes, p.Last%keptHashes)), codec.Marshal(stateHash{p.Last, m.sum.hash()}))
	})
	return errors.Join(err, m.reload())
}

// abandon leaves nothing of a snapshot.
func (m *Machine) abandon(why error) error {
	return errors.Join(fmt.Errorf("restore: %w", why), m.empty(), m.reload())
}

func (m *Machine) empty() error {
	if m.state != nil {
		m.state.txn.Discard()
	}
	m.state = nil
	return m.db.DropAll()
}

func (m *Machine) loadEntries(in *bufio.Reader, p *progress, admit func(size uint64) error) error {
	if err := m.empty(); err != nil {
		return err
	}
	m.sum, m.size = sum{}, 0
	m.state = newState(m.db.NewTransactionAt(0, false))
	out := m.db.NewWriteBatchAt(1)
	defer out.Cancel()
	for last := ""; ; {
		key, err := readPart(in, 1+MaxKey)
		if err != nil {
			return err
		}
		if len(key) == 0 {
			return out.Flush()
		}
		value, err := readPart(in, MaxWrites)
		if err != nil {
			return err
		}
		if string(key) <= last || !hashed(string(key)) {
			return fmt.Errorf("%w: the key %.100q is out of place", ErrSnapshot, key)
		}
		if last = string(key); last == rulesKey {
			p.RulesFrom, _ = strconv.ParseUint(string(value), 10, 64) // the hash covers it
		}
		m.sum.add(last, value)
		m.size += entrySize(last, value)
		if err := admit(m.size); err != nil {
			return err
		}
		if err := out.Set(key, value); err != nil {
			return err
		}
	}
}

func readPart(in *bufio.Reader, most int) ([]byte, error) {
	size, err := binary.ReadUvarint(in)
	if err == nil && size > uint64(most) {
		err = fmt.Errorf("%w: an entry is too large", ErrSnapshot)
	}
	if err != nil {
		return nil, midway(err)
	}
	data := make([]byte, size)
	_, err = io.ReadFull(in, data)
	return data, midway(err)
}

func midway(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}
