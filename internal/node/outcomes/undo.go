package outcomes

import (
	"fmt"
	"slices"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// A peer can ask for the state after any block from the last certificate on. So each later block with proposals or records
// has an undo record, which is stored together with the book.

// undoSlots is how many names these records take turns with. That is more than there are blocks without a certificate.
const undoSlots = 2 * ledger.MaxUncertified

func undoMeta(height uint64) string { return fmt.Sprintf("undo/%d", height%undoSlots) }

// undo says what a block has changed.
type undo struct {
	Height   uint64   `cbor:"0,keyasint"`
	Book     []byte   `cbor:"1,keyasint,omitempty"` // before the block; nil: the same as after it
	Outcomes []string `cbor:"2,keyasint,omitempty"` // the names of their meta records
}

// undoLog has the undo records of the blocks after a height. The agreer's mutex guards it.
type undoLog struct {
	after   uint64
	list    []undo            // in ascending order
	unsaved map[string][]byte // by name; nil: the record is to be emptied
}

// forget drops the records up to a height.
func (l *undoLog) forget(height uint64) {
	l.after = max(l.after, height)
	for len(l.list) > 0 && l.list[0].Height <= l.after {
		l.unsaved[undoMeta(l.list[0].Height)] = nil
		l.list = slices.Delete(l.list, 0, 1)
	}
}

func (l *undoLog) add(u undo) {
	if l.forget(u.Height - min(u.Height, undoSlots)); u.Height > l.after {
		l.list, l.unsaved[undoMeta(u.Height)] = append(l.list, u), codec.Marshal(u)
	}
}

// writes returns what the store lacks.
func (l *undoLog) writes() (records []store.Meta) {
	for name, data := range l.unsaved {
		records = append(records, store.Meta{Name: name, Data: data})
	}
	return records
}

// lastProved returns the lowest height for which a peer can ask.
func (s *Service) lastProved() uint64 { return max(s.head.Certified(), s.keys.Ended.Last().Height) }

// readUndoLog returns the records up to a height. They end early at a block that release 0.4.0 has read, which wrote none.
func (s *Service) readUndoLog(height uint64) undoLog {
	l := undoLog{after: height, unsaved: map[string][]byte{}}
	for ; l.after > s.lastProved(); l.after-- {
		var u undo
		if known, _ := logstore.ReadMeta(s.store, undoMeta(l.after), &u); known && u.Height == l.after {
			l.list = append(l.list, u)
		} else if found, err := s.readProposals(l.after); err != nil || len(found) > 0 {
			break
		}
	}
	slices.Reverse(l.list)
	return l
}
