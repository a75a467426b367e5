package app

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/release"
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
	v := m.db.at(at.Version)
	defer v.Discard()
	records := v.cursor("", "")
	defer records.close()
	hash, ok, err := m.hash(at.Block)
	if err != nil {
		return err
	}
	if m.written().Points[0] != at {
		return m.Snapshot(w) // the machine was faster
	}
	if !ok {
		return ErrNoSnapshot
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
	for {
		key, value, err := records.next()
		if err != nil {
			return err
		}
		if key == "" {
			break
		}
		if !hashed(key) {
			continue
		}
		out.Write(append(binary.AppendUvarint(nil, uint64(len(key))), key...))
		out.Write(binary.AppendUvarint(nil, uint64(len(value))))
		if _, err := out.Write(value); err != nil {
			return err
		}
	}
	out.WriteByte(0)
	return out.Flush()
}

// snapshotSize returns the point of the snapshot, and its size as entrySize counts.
func (m *Machine) snapshotSize() (at point, size uint64, err error) {
	failed := m.readAt(func(p progress) uint64 { return p.Points[0].Version }, func(s *state, p progress) {
		if at = p.Points[0]; at.Block > 0 {
			size, err = readSize(s, at.Version)
		}
	})
	return at, size, cmp.Or(failed, err)
}

// ErrSnapshot means that a snapshot is damaged, or is not a snapshot of this application.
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

// loadedVersion has the entries of a snapshot. The next one makes them count.
const loadedVersion = 1

// load replaces the state by what follows the head of a snapshot. Before each entry, admit gets the size with it.
func (m *Machine) load(in *bufio.Reader, head snapshotHead, attested func(uint64, bft.Hash) error, admit func(size uint64) error) error {
	p := progress{App: head.App, Cluster: head.Cluster, Version: loadedVersion, Block: head.Block + 1, Last: head.Block, Era: head.Era}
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
	err = m.write(func() (string, []byte) {
		m.at.Whole = m.at.Version
		m.at.Points[0] = point{p.Last, m.at.Version, p.Era}
		return numbered(ofHashes, p.Last%keptHashes), codec.Marshal(stateHash{p.Last, m.sum.hash()})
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
	return m.db.dropAll()
}

func (m *Machine) loadEntries(in *bufio.Reader, p *progress, admit func(size uint64) error) error {
	if err := m.empty(); err != nil {
		return err
	}
	m.sum, m.size = sum{}, 0
	m.state = newState(m.db.at(0))
	out := m.db.inBulk(loadedVersion)
	for last := ""; ; {
		key, err := readPart(in, 1+MaxKey)
		if err != nil {
			return err
		}
		if len(key) == 0 {
			return out.commit()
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
		if err := out.set(last, nil, value); err != nil {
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
