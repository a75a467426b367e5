package transparency

import (
	"errors"
	"fmt"
	"log/slog"
	"sort"
	"sync"

	"abad/internal/transparency/tiles"
	"abad/ledger"
)

// ErrDamaged says that files of this follower are wrong, and that it could not mend them.
var ErrDamaged = errors.New("the transparency log of this follower is damaged")

// damaged explains why our own tiles cannot be read.
func damaged(dir *tiles.Dir, err error) error {
	return fmt.Errorf("%w: %w: stop the follower, and move %s away", ErrDamaged, err, dir.File("tile"))
}

// original is the copy of the log, as what tiles and sizes are mended from.
type original struct {
	state  *state
	log    *slog.Logger
	blocks newest[Blocks] // none before [Log.Run]
	mu     sync.Mutex     // held while the sizes are mended
}

func (o *original) mended(path string) {
	o.log.Warn("a file of the transparency log was damaged and has been repaired", "file", path)
}

// leaves is that of a [tiles.Mender], which checks them.
func (o *original) leaves(from int64, count int) (leaves [][]byte, err error) {
	if o.blocks.get() == nil {
		return nil, ErrStarting
	}
	blocks := *o.blocks.get()
	for len(leaves) < count {
		index := from + int64(len(leaves))
		height := 1 + uint64(sort.Search(int(blocks.Height()), func(i int) bool {
			size, err := o.state.sizeAfter(uint64(i + 1))
			return err != nil || size > index // later blocks are not saved yet
		}))
		if blocks.Lacks(height) || height > blocks.Height() {
			return nil, fmt.Errorf("the copy does not have the values of block %d", height)
		}
		before, err := o.state.sizeAfter(height - 1)
		if err != nil {
			return nil, err
		}
		values, err := blocks.Values(height)
		if err != nil {
			return nil, err
		}
		if index < before || before < 0 || index-before >= int64(len(values)) {
			return nil, fmt.Errorf("%s is wrong about block %d", o.state.sizes.Name(), height)
		}
		values = values[index-before:]
		for _, v := range values[:min(len(values), count-len(leaves))] {
			leaves = append(leaves, tiles.Leaf(v.Payload))
		}
	}
	return leaves, nil
}

// sizeBefore returns the index of the first value of a block that is in a signed tree. The header checks two sizes
// against each other.
func (o *original) sizeBefore(block ledger.BlockHeader) (int64, error) {
	if before, fits := o.state.sizeBefore(block); fits {
		return before, nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if before, fits := o.state.sizeBefore(block); fits { // another request was faster
		return before, nil
	}
	blocks, size := *o.blocks.get(), int64(0)
	for height := uint64(1); height <= block.Epoch; height++ {
		b, err := blocks.Block(height)
		if err != nil {
			return 0, err
		}
		size += int64(b.Header.Values)
		if err := o.state.correct(height, size); err != nil {
			return 0, fmt.Errorf("%w: %w: stop the follower, and remove that file", ErrDamaged, err)
		}
	}
	o.mended(o.state.sizes.Name())
	return size - int64(block.Values), nil
}
