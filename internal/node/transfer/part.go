// Package transfer makes a node whole when it cannot replay the log, because its peers have pruned it, or must not believe its
// store, because that is a backup. It takes a snapshot of the derived state. Package catchup gets the older blocks later.
//
//	part.go     the interface of derived state, and the encoding of a snapshot
//	memory.go   the ledger's part. Package outcomes has the other one
//	server.go   makes snapshots for peers
//	fetch.go    gets one that f+1 peers vouch for
//	received.go keeps it on disk, with the blocks that a start needs
//	transfer.go when a node needs one, and how it is installed
//	corrupt.go  a snapshot as the way past a record that cannot be repaired
//	backup.go   what is kept of a restored backup
//
// No snapshot is made until a peer asks for one. It names a height, and each node captures its state there. A node can do so
// from its last certificate on, and all correct nodes can fetch the blocks up to the highest certificate. So they have a height in
// common even if the log stands still. The chunks come from anybody, and the list of their digests from f+1 peers.
//
// It may call head, peers, rollback, mempool and catchup.
package transfer

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"os"

	"abad/bft"
	"abad/internal/node/peers"
	"abad/store"
)

// ErrPassed says that a part is already beyond the height that was asked for.
var ErrPassed = errors.New("the log has passed that height")

// Part is a piece of derived state: what follows from the blocks, and outlives their values. After the same block it must
// have the same records, in the same order, at all correct nodes.
type Part interface {
	// Capture begins to hold on to the state after a block, which is the last certified one or a later one. The part may have
	// passed it, or have yet to reach it. It does not wait. The error can be [ErrPassed].
	Capture(height uint64) (Capture, error)
	// Install stores the state after a block, which the store has. The node is halted, and is opened again afterwards.
	// After a crash it is called again, for the same block or a later one.
	Install(height uint64, records Records) error
}

// Capture is the state of a [Part] at one height.
type Capture interface {
	// Export waits until the part has reached the height, and gives its records. No key is empty.
	Export(ctx context.Context, put Put) error
	Close()
}

// Put takes one record. The value is valid during the call.
type Put = func(key string, value []byte) error

// Records calls put for the records of one part, until that fails.
type Records = func(put Put) error

// A snapshot has the parts in the order of their names. A record is its key and its value, each with its length before it (unsigned
// varint), and an empty key ends a part. All of this is cut into chunks.
const chunkSize = peers.ChunkSize

// snapshot is the state after a block, in a file.
type snapshot struct {
	height uint64
	file   *os.File
	store  *store.Store // on the same disk
}

// errNoRoom ends a snapshot before the disk is so full that the node halts.
var errNoRoom = blocked{text: "its disk has no room for a snapshot: free some space"}

func hasRoom(s *store.Store) bool {
	room, _ := s.Room()
	return room == store.RoomAmple
}

// Write appends to the file.
func (s *snapshot) Write(data []byte) (int, error) {
	if !hasRoom(s.store) {
		return 0, errNoRoom
	}
	return s.file.Write(data)
}

// newSnapshot uses a file without a name, so that a crash leaves nothing behind.
func newSnapshot(conf Config, height uint64) (*snapshot, error) {
	f, err := os.CreateTemp(conf.Dir, "snapshot-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &snapshot{height, f, conf.Store}, nil
}

func (s *snapshot) close() { s.file.Close() }

// write exports the parts, and returns the digests of the chunks, one after the other.
func (s *snapshot) write(ctx context.Context, parts []Capture) (digests []byte, err error) {
	out := bufio.NewWriterSize(s, chunkSize)
	for _, part := range parts {
		if err := writeRecords(ctx, out, part.Export); err != nil {
			return nil, err
		}
	}
	if err := out.Flush(); err != nil {
		return nil, err
	}
	for index := uint64(0); ; index++ {
		data, err := s.chunk(index)
		if len(data) == 0 {
			return digests, err
		}
		digest := bft.Sum(data)
		digests = append(digests, digest[:]...)
	}
}

// chunk returns nothing after the last one.
func (s *snapshot) chunk(index uint64) ([]byte, error) {
	data := make([]byte, chunkSize)
	n, err := s.file.ReadAt(data, int64(index)*chunkSize)
	if err != nil && err != io.EOF {
		return nil, err
	}
	return data[:n], nil
}

// writeRecords writes the records of one part.
func writeRecords(ctx context.Context, out *bufio.Writer, export func(context.Context, Put) error) error {
	field := func(data []byte) error {
		_, _ = out.Write(binary.AppendUvarint(nil, uint64(len(data)))) // the next write repeats an error
		_, err := out.Write(data)
		return err
	}
	err := export(ctx, func(key string, value []byte) error {
		return errors.Join(field([]byte(key)), field(value), ctx.Err())
	})
	return errors.Join(err, field(nil))
}

// records reads one part with each call, from an offset on. A correct node has written them, so their lengths need no limit.
func (s *snapshot) records(offset int64) Records {
	in := bufio.NewReaderSize(io.NewSectionReader(s.file, offset, math.MaxInt64-offset), chunkSize)
	field := func() ([]byte, error) {
		size, err := binary.ReadUvarint(in)
		data := make([]byte, size)
		if err == nil {
			_, err = io.ReadFull(in, data)
		}
		return data, err
	}
	return func(put Put) error {
		for {
			key, err := field()
			if err != nil || len(key) == 0 {
				return err
			}
			value, err := field()
			if err == nil {
				err = put(string(key), value)
			}
			if err != nil {
				return err
			}
		}
	}
}
