package app

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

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
// the cluster whether it attests that hash.
const snapshotFormat = "abad/state/v1\n"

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
	out := bufio.NewWriterSize(w, 64<<10)
	out.WriteString(snapshotFormat)
	out.Write(append(head, '\n'))
	for it.Rewind(); it.Valid(); it.Next() {
		if !hashed(it.Item().Key()) {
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

// hashed reports whether the hash of the state covers a key.
func hashed(key []byte) bool { return strings.Contains(ofApp+ofResults+ofWakes, string(key[:1])) }

// ErrSnapshot means that a snapshot is damaged, or of something else.
var ErrSnapshot = errors.New("not a snapshot of this application")

// Restore replaces the state by a snapshot. The caller must know from elsewhere that the
// hash is right: attested gets the block and the computed hash, and returns an error if the
// cluster does not attest that. After an error the state is empty. No other method may run
// at the same time.
func (m *Machine) Restore(r io.Reader, attested func(block uint64, hash bft.Hash) error) error {
	p, err := m.restore(bufio.NewReaderSize(r, 64<<10))
	if err == nil {
		err = attested(p.Last, m.sum.hash())
	}
	if err != nil {
		return errors.Join(fmt.Errorf("restore: %w", err), m.empty(), m.reload())
	}
	m.at = p
	m.unsaid.said.Store(0)
	return m.write(func(txn *badger.Txn) error {
		m.at.Whole = m.at.Version
		m.at.Points[0] = point{p.Last, m.at.Version, p.Era}
		return txn.Set([]byte(numbered(ofHashes, p.Last%keptHashes)), codec.Marshal(stateHash{p.Last, m.sum.hash()}))
	})
}

func (m *Machine) empty() error {
	m.state.txn.Discard()
	m.state = nil
	return m.db.DropAll()
}

func (m *Machine) restore(in *bufio.Reader) (p progress, err error) {
	var head snapshotHead
	first, _ := in.ReadSlice('\n') // at most the buffer
	if string(first) != snapshotFormat {
		var format uint64
		if _, err := fmt.Sscanf(string(first), "abad/state/v%d", &format); err == nil && format > release.Format {
			return p, &release.NewerError{What: "the snapshot", Format: format, Known: release.Format}
		}
		return p, ErrSnapshot
	}
	line, err := in.ReadSlice('\n')
	if err != nil || json.Unmarshal(line, &head) != nil || head.App != m.config.Name || head.Cluster != m.at.Cluster || head.Block == 0 {
		return p, fmt.Errorf("%w: %.200q", ErrSnapshot, line)
	}
	if err := m.empty(); err != nil {
		return p, err
	}
	m.sum = sum{}
	m.state = newState(m.db.NewTransactionAt(0, false))
	out := m.db.NewWriteBatchAt(1)
	defer out.Cancel()
	for last := ""; ; {
		key, err := readPart(in, 1+MaxKey)
		if err != nil {
			return p, err
		}
		if len(key) == 0 {
			break
		}
		value, err := readPart(in, MaxWrites)
		if err != nil {
			return p, err
		}
		if string(key) <= last || !hashed(key) {
			return p, fmt.Errorf("%w: the key %.100q is out of place", ErrSnapshot, key)
		}
		last = string(key)
		m.sum.add(last, value)
		if err := out.Set(key, value); err != nil {
			return p, err
		}
	}
	return progress{
		App: head.App, Cluster: head.Cluster, Version: 1, Block: head.Block + 1, Last: head.Block, Era: head.Era, Sum: m.sum.bytes(),
	}, out.Flush()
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
