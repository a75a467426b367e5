// Package accusation keeps what a node has seen its peers do wrong, until the node's operator clears it.
//
// Each record is a file that is written once, and clearing deletes files. So the operator needs no running node and no lock,
// and damage to one record spares the others. Records name a peer by its key, because numbers change with the membership.
package accusation

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// Conflict is the kind of a record with two messages.
const Conflict = "conflict"

const (
	// MaxConflicts is how many conflicts are kept of one peer: its first ones. Of any other kind it is one.
	MaxConflicts = 4
	// MaxPeerBytes is more than all files about one peer.
	MaxPeerBytes = 1 << 20

	// maxData is the size of the largest payload of a broadcast. maxText is for errors, which may quote a peer.
	maxData = 64 << 10
	maxText = 512
	// maxFile has room for two messages in base64.
	maxFile = 3 * maxData
)

// Record is one violation of the protocol. Node and Name are those of the peer in Era.
type Record struct {
	Key      string    `json:"key"` // the peer's node key, in hexadecimal
	Node     bft.ID    `json:"node"`
	Name     string    `json:"name,omitempty"`
	Kind     string    `json:"kind"`
	Why      string    `json:"why"`
	Time     time.Time `json:"time"`
	Era      uint64    `json:"era"`
	Epoch    uint64    `json:"epoch,omitempty"`
	Instance string    `json:"instance,omitempty"`
	Messages []Message `json:"messages,omitempty"` // of a conflict, in the order of their arrival
}

// Message is a [bft.Quote].
type Message struct {
	Text string `json:"text"`
	Data []byte `json:"data,omitempty"`
}

// String shows a hash whole, and of other data its hash, which is how votes name a payload.
func (m Message) String() string {
	switch len(m.Data) {
	case 0:
		return m.Text
	case sha256.Size:
		return fmt.Sprintf("%s %x", m.Text, m.Data)
	}
	return fmt.Sprintf("%s of %d bytes with SHA-256 %x", m.Text, len(m.Data), sha256.Sum256(m.Data))
}

// Place returns a text like "era 1, epoch 7, slot 2".
func (r Record) Place() string {
	place := fmt.Sprint("era ", r.Era)
	if r.Epoch > 0 {
		place += fmt.Sprint(", epoch ", r.Epoch)
	}
	if r.Instance != "" {
		place += ", " + r.Instance
	}
	return place
}

// bounded returns a copy that fits into a file.
func (r Record) bounded() Record {
	cut := func(s string) string { return s[:min(len(s), maxText)] }
	r.Why, r.Instance, r.Messages = cut(r.Why), cut(r.Instance), slices.Clone(r.Messages[:min(len(r.Messages), 2)])
	for i, m := range r.Messages {
		r.Messages[i] = Message{cut(m.Text), bytes.Clone(m.Data[:min(len(m.Data), maxData)])}
	}
	return r
}

// repeats reports whether two records about a peer tell of the same.
func (r Record) repeats(o Record) bool {
	return r.Kind == o.Kind && r.Era == o.Era && r.Epoch == o.Epoch && r.Instance == o.Instance &&
		slices.EqualFunc(r.Messages, o.Messages, func(a, b Message) bool { return a.Text == b.Text && bytes.Equal(a.Data, b.Data) })
}

// room returns how many records of a kind are kept of one peer.
func room(kind string) int {
	if kind == Conflict {
		return MaxConflicts
	}
	return 1
}

// document is a file. The digest covers the record as it is written, so later releases can add fields.
type document struct {
	Record json.RawMessage `json:"accusation"`
	Digest string          `json:"sha256"`
}

func digest(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

func (r Record) encode() ([]byte, error) {
	record, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	return fmt.Appendf(nil, `{"accusation":%s,"sha256":%q}`+"\n", record, digest(record)), nil
}

var errDamaged = errors.New("it is damaged")

func decode(data []byte) (r Record, err error) {
	var d document
	if json.Unmarshal(data, &d) != nil || d.Digest != digest(d.Record) || json.Unmarshal(d.Record, &r) != nil {
		return Record{}, errDamaged
	}
	return r, nil
}

// fileName has the key and the kind, so that a file which cannot be read still says whom it accuses.
var fileName = regexp.MustCompile(`^([0-9a-f]{64})-([a-z_]+)-[1-9]\.json$`)

func (r Record) fileName(number int) string {
	return fmt.Sprintf("%s-%s-%d.json", r.Key, r.Kind, number)
}

// File is a record on disk.
type File struct {
	Record
	Path string
	Err  error // why it cannot be read; then the record has only Key and Kind
}

// fileNames lists the records in a directory, which need not exist.
func fileNames(dir string) (names []string, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, system.Reachable(dir)
	}
	for _, e := range entries {
		if fileName.MatchString(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

func readFile(dir, name string) File {
	parts := fileName.FindStringSubmatch(name)
	f := File{Record: Record{Key: parts[1], Kind: parts[2]}, Path: filepath.Join(dir, name)}
	r, err := readRecord(f.Path)
	if err == nil && (r.Key != f.Key || r.Kind != f.Kind) {
		err = errDamaged
	}
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err
	}
	if err != nil {
		f.Err = fmt.Errorf("the accusation in %s cannot be read: %w", f.Path, err)
	} else {
		f.Record = r
	}
	return f
}

func readRecord(path string) (Record, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() { // a pipe would block
		return Record{}, errors.New("it is not a file")
	}
	data, err := text.ReadBytes(path, maxFile)
	if err != nil {
		return Record{}, err
	}
	return decode(data)
}

// List reads all records, the oldest first. It writes nothing.
func List(dir string) (files []File, err error) {
	names, err := fileNames(dir)
	for _, name := range names {
		files = append(files, readFile(dir, name))
	}
	slices.SortStableFunc(files, func(a, b File) int { return a.Time.Compare(b.Time) })
	return files, err
}

// Clear deletes records. That needs no room on the disk. A running node notices it within [lookPause].
func Clear(files []File) error {
	for _, f := range files {
		if err := os.Remove(f.Path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if len(files) == 0 {
		return nil
	}
	return system.SyncDir(filepath.Dir(files[0].Path))
}
