package transfer

import (
	"bytes"
	"context"
	"fmt"
	"strconv"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/store"
)

// memory is the ledger's [Part]: the blocks from which a start restores it. Each has a record with the digest of the block and the
// names of its values. The blocks themselves come with their certificates, see [catchup.Syncer.FetchBase].
type memory struct{ conf Config }

type memoryAt struct {
	memory
	height uint64
}

// Capture relies on the pruner to keep the names for the last certified block, and for [Server.Oldest].
func (m memory) Capture(height uint64) (Capture, error) {
	return memoryAt{m, height}, nil
}

func (m memoryAt) Close() {}

func (m memoryAt) Export(ctx context.Context, put Put) error {
	if err := m.conf.Head.Wait(ctx, func() bool { return m.conf.Store.Height() >= m.height }); err != nil {
		return err
	}
	for h := m.conf.RestoreFrom(m.height); h <= m.height; h++ {
		record, err := m.record(h)
		if err == nil {
			err = put(strconv.FormatUint(h, 10), record)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (m memory) record(height uint64) ([]byte, error) {
	block, err := logstore.ReadBlock(m.conf.Store, height)
	if err != nil {
		return nil, err
	}
	digest := bft.Sum(block.Encode())
	if height <= m.conf.Keys.Ended.Forgotten() { // only some nodes have these names
		return digest[:], nil
	}
	names, err := logstore.ReadNames(m.conf.Store, block.Header)
	if err == nil && uint64(len(names)) < block.Header.Values {
		err = fmt.Errorf("the ids of block %d: %w", height, logstore.ErrPruned)
	}
	return append(digest[:], logstore.JoinNames(names)...), err
}

// fillBytes is how many bytes of names are written at once.
const fillBytes = 16 << 20

func (m memory) Install(_ uint64, records Records) error {
	var blocks []store.Block
	want, size := map[uint64][]byte{}, 0
	flush := func() error {
		if err := m.conf.Store.Fill(blocks, nil); err != nil {
			return err
		}
		for height, record := range want { // a backup can have another list of batches, or marks that hide the names
			if got, err := m.record(height); !bytes.Equal(got, record) {
				return fmt.Errorf("%w: block %d differs from that of the peers (%v)", errFalseStore, height, err)
			}
		}
		blocks, want, size = nil, map[uint64][]byte{}, 0
		return nil
	}
	err := records(func(key string, record []byte) error {
		height, err := strconv.ParseUint(key, 10, 64)
		if err != nil {
			return err
		}
		if height > m.conf.Keys.Ended.Forgotten() {
			blocks = append(blocks, store.Block{Height: height, Names: record[len(bft.Hash{}):]})
		}
		if want[height], size = record, size+len(record); size < fillBytes {
			return nil
		}
		return flush()
	})
	if err != nil {
		return err
	}
	return flush()
}
