package topics

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/protocol/topictree"
	"abad/proof"
	"abad/store"
)

const (
	// An answer, and a record of a backup, end after chunkRecords of the journal, or with the one that exceeds chunkBytes.
	chunkRecords, chunkBytes = 4096, 512 << 10
	// MaxAnswer is the size of an encoded [Answer] at most, with room for the links of many eras.
	MaxAnswer = 4 * chunkBytes
	// leastRate is how many records a peer must supply per second to be asked first for the next ones.
	leastRate = 2000
	// lastPeersWait is how long readiness waits for the last f peers, if the others can neither supply the records nor sign them.
	lastPeersWait = 20 * time.Second
	// backupMeta begins the names of the meta records in which a backup has the journal.
	backupMeta = "topics-journal-"
)

// errNoSource says that neither the log nor a peer has what comes next.
var errNoSource = errors.New("the blocks that they need are pruned, and their records cannot be fetched")

var errAwaited = errors.New("it does not yet have their records for the pruned blocks")

var errNoRoom = errors.New("the disk has no room for them: free some space")

// Request asks for a head, if possible of a height or a later one, and for the records of the journal that it covers.
type Request struct {
	Height uint64 `cbor:"0,keyasint,omitempty"`
	From   uint64 `cbor:"1,keyasint,omitempty"` // the first record, counted from 1; 0: only the head
}

// Answer answers a [Request].
type Answer struct {
	Proof   proof.TopicProof `cbor:"0,keyasint"`
	Records [][]byte         `cbor:"1,keyasint,omitempty"`
	Lacks   bool             `cbor:"2,keyasint,omitempty"` // the peer cannot get the records after its head, if it has one
}

// Answer answers a node or a follower.
func (s *Service) Answer(ctx context.Context, r Request, turn Turn) (a Answer, err error) {
	if err := s.Enabled(); err != nil {
		return a, err
	}
	s.mu.Lock()
	lost, signed, stored := errors.Is(s.trouble, errNoSource) && !s.fetching, s.provable(0), s.head
	s.mu.Unlock()
	if lost && r.From == 0 && stored != nil { // the peer may have the records for it
		return Answer{Proof: proof.TopicProof{Head: stored.TopicHead}}, nil
	}
	lacks := lost && r.From > 0
	if lacks && !signed {
		return Answer{Lacks: true}, nil
	} else if lacks { // the peer may have the blocks after the head
		r.Height = 0
	}
	err = s.readSigned(ctx, min(r.Height, s.conf.Reader.Height()), 0, func(v view, head keptHead) error {
		if a = (Answer{Proof: proof.TopicProof{Head: head.TopicHead}, Lacks: lacks}); r.From == 0 {
			return nil
		}
		return turn.run(ctx, func() error { return v.journal(r.From-1, &a) })
	})
	if err != nil && lacks || r.From > 0 && errors.Is(err, ErrUnsigned) { // after an error, the peer would keep waiting for this copy
		return Answer{Lacks: lacks}, nil
	}
	return a, err
}

// journal adds the records after so many others to an answer.
func (v view) journal(offset uint64, a *Answer) error {
	list, err := v.proveList(topictree.Journal, &a.Proof)
	if err != nil {
		return err
	}
	if offset > list.Count {
		return fmt.Errorf("%w: the signed journal has only %d records", ErrUnsigned, list.Count)
	}
	if a.Records, err = v.state.chunk(offset, list.Count); err != nil {
		return err
	}
	return v.proveRange(list, offset, len(a.Records), &a.Proof)
}

// chunk returns the first records of a range of the journal.
func (x index) chunk(begin, end uint64) (records [][]byte, err error) {
	for size := 0; begin < end && len(records) < chunkRecords && size < chunkBytes; begin++ {
		record, err := x.item(topictree.Journal, begin)
		if err != nil {
			return nil, err
		}
		records, size = append(records, record), size+len(record)
	}
	return records, nil
}

// askPeers asks one peer after the other until use accepts an answer, or finds damage here. It begins with the last one that did well.
func (s *Service) askPeers(ctx context.Context, r Request, patience time.Duration, use func(context.Context, Answer) error) error {
	err := errors.New("there is no peer")
	s.mu.Lock()
	first := s.turn
	s.mu.Unlock()
	for i := range s.conf.Peers {
		turn := (first + i) % len(s.conf.Peers)
		asking, cancel := pace.WithTimeout(ctx, patience, s.conf.Trip)
		var a Answer
		if a, err = s.conf.Ask(asking, s.conf.Peers[turn], r); err == nil {
			err = use(asking, a)
		}
		if cancel(); err == nil || errors.Is(err, errDamaged) || ctx.Err() != nil {
			break
		}
		s.nextPeer()
	}
	return err
}

func (s *Service) nextPeer() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.turn = (s.turn + 1) % len(s.conf.Peers)
}

// fetchRecords takes the state past blocks that the log here lacks. trouble is about the peers, and err about the state.
func (a *applier) fetchRecords(ctx context.Context) (trouble, err error) {
	st, height := a.st, a.conf.Reader.Height()
	for {
		var got Answer
		var count uint64
		began, useless, lacking := time.Now(), 0, 0
		trouble := a.askPeers(ctx, Request{Height: height, From: st.last.Records + 1}, askTimeout, func(ctx context.Context, answer Answer) (err error) {
			got = answer
			if count, err = a.checkRecords(ctx, &got); err == nil || ctx.Err() != nil { // the log here may be too short for a good answer
				return err
			}
			if useless++; answer.Lacks {
				lacking++
				return errors.New("a peer lacks them too")
			}
			if len(answer.Proof.Head.Certificate) == 0 {
				return ErrUnsigned
			}
			return err
		})
		a.noteAnswers(trouble == nil, useless, lacking)
		if room, _ := a.conf.Store.Room(); trouble == nil && room < store.RoomAmple && len(got.Records) > 0 { // or the node would halt
			trouble = errNoRoom
			a.update(func() { a.offered = max(a.offered, got.Proof.Head.Header.Epoch) })
		}
		if trouble != nil {
			a.update(func() { a.fetching = false })
			if kept := asides(a.conf.Dir); len(kept) > 0 {
				trouble = fmt.Errorf("%v; what is left of the damaged index is in %s", trouble, strings.Join(kept, " and "))
			}
			return fmt.Errorf("%w: %v", errNoSource, trouble), nil
		}
		if time.Since(began)*leastRate > time.Duration(len(got.Records))*time.Second { // a faulty peer could trickle for ever
			a.nextPeer()
		}
		a.update(func() {
			a.shown, a.known = nil, max(a.known, count)
			a.fetching, a.fetched = len(got.Records) > 0, st.last.Records
		})
		if err := st.addAll(st.last.Records, got.Records); err != nil {
			return nil, err
		}
		if head := got.Proof.Head; st.last.Records == count {
			if st.last.Root != head.Root {
				return nil, errWrongRoot
			}
			st.Height, st.Unchecked = head.Header.Epoch, 0
			return nil, a.keepFetched(head)
		}
		if err := a.upkeep(); err != nil {
			return nil, err
		}
	}
}

// keepFetched stores the head that has come with the records. No other may ever be signed, and the log here lacks the blocks
// after an older one.
func (a *applier) keepFetched(head proof.TopicHead) error {
	if head.Header.Epoch <= a.signedHeight() || !logstore.HasRoom(a.conf.Store) {
		return nil
	}
	if a.st.size > 0 { // a log without entries needs no database
		if err := a.save(); err != nil {
			return err
		}
	}
	a.show()
	if err := a.saveCheckpoint(1); err != nil {
		return err
	}
	err := a.setHead(head)
	a.signedUpTo(head.Header.Epoch) // stores it even if the root is the same
	return err
}

// noteAnswers records what came of asking the peers once: how many had nothing of use, and how many of these lack the records too.
func (a *applier) noteAnswers(helped bool, useless, lacking int) {
	peers := len(a.conf.Peers)
	if helped || useless < max(1, peers-a.conf.Faulty) {
		a.inVain = time.Time{}
	} else if a.inVain.IsZero() {
		a.inVain = time.Now()
	}
	overdue := !a.inVain.IsZero() && time.Since(a.inVain) >= lastPeersWait
	a.update(func() {
		a.nowhere = !helped && (a.nowhere || lacking == peers)
		a.forgone = !helped && (a.forgone || overdue)
	})
}

// AwaitsRecords reports whether the topics have not got past the pruned blocks, and the peers that answer may yet help. That
// holds from the start and between attempts, or operators could replace one node after another until none has the topics.
func (s *Service) AwaitsRecords() bool {
	pruned := s.conf.Reader.Lacking().Last()
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case pruned <= s.lastWithout() || s.nowhere || s.forgone:
		return false
	case s.shown == nil || s.shown.height < pruned:
		return true
	}
	unsignable := s.absent && time.Since(s.failing) >= lastPeersWait
	return s.shown.unchecked && !unsignable
}

// checkRecords returns the length of the journal, if an answer has its next records. It waits for the block of the head, so the
// state never has more than the log.
func (a *applier) checkRecords(ctx context.Context, answer *Answer) (count uint64, err error) {
	have := a.st.last.Records
	count, err = answer.Proof.VerifyJournal(a.conf.Keys.Present, have, answer.Records)
	if own := a.lastHead(); err != nil && own != nil {
		// The last copy cannot get a head by a new key. A retired key proves nothing, but the head that is stored here does.
		answer.Proof.Head = own.TopicHead
		if n, failed := answer.Proof.VerifyJournal(a.signerOf(own), have, answer.Records); failed == nil {
			count, err = n, nil
		}
	}
	if err != nil {
		return 0, err
	}
	signed := answer.Proof.Head.Header
	if signed.Epoch <= a.st.Height || count > have && len(answer.Records) == 0 {
		return 0, errors.New("it has nothing new")
	}
	if err := a.conf.Reader.WaitHeight(ctx, signed.Epoch); err != nil {
		return 0, err
	}
	return count, a.checkHeader(signed)
}

// backupChunk is a part of the journal. The last one says up to which block the journal is whole.
type backupChunk struct {
	Offset  uint64   `cbor:"0,keyasint,omitempty"`
	Records [][]byte `cbor:"1,keyasint,omitempty"`
	Height  uint64   `cbor:"2,keyasint,omitempty"`
}

// Export gives the journal up to a block and the current values, as meta records for a backup. A node keeps the journal only if
// abad reopen makes it believe the backup. Then no peer may be left to ask.
func (s *Service) Export(height uint64, put func(store.Meta) error) error {
	if s.Enabled() != nil {
		return nil
	}
	// The sweep waits, or it might replace a value by one that is after the backup.
	s.update(func() { s.keeping.exports++ })
	defer s.update(func() { s.keeping.exports-- })
	some := false
	if err := s.exportJournal(height, func(m store.Meta) error { some = true; return put(m) }); err != nil || !some {
		return err
	}
	return s.exportValues(put)
}

func (s *Service) exportJournal(height uint64, put func(store.Meta) error) error {
	awaited := s.AwaitsRecords()
	err := s.read(context.Background(), min(height, s.conf.Reader.First()-1), func(v view) error {
		end, err := search(v.Records, func(i uint64) (bool, error) {
			r, err := v.state.record(topictree.Journal, i)
			return r.Block > height, err
		})
		for c := (backupChunk{}); err == nil && c.Offset < end; c.Offset += uint64(len(c.Records)) {
			if c.Records, err = v.state.chunk(c.Offset, end); c.Offset+uint64(len(c.Records)) == end {
				c.Height = min(height, v.height)
			}
			if err == nil {
				err = put(store.Meta{Name: fmt.Sprintf("%s%016x", backupMeta, c.Offset), Data: codec.Marshal(c)})
			}
		}
		return err
	})
	s.mu.Lock()
	open := s.shown != nil
	s.mu.Unlock()
	if errors.Is(err, ErrUnavailable) && s.knownRecords() == 0 && !(open && awaited) { // nothing says that there are any
		return nil
	}
	return err
}

// importBackup moves what [Service.Export] has given from the store to the state.
func (a *applier) importBackup() error {
	st, some := a.st, false
	err := a.conf.Store.Metas(backupMeta, func(name string, data []byte) error {
		var c backupChunk
		if err := codec.Unmarshal(data, &c); err != nil {
			return fmt.Errorf("the backup's record %q: %w", name, err)
		}
		if err := st.addAll(c.Offset, c.Records); err != nil {
			return err
		}
		st.Height, some = max(st.Height, min(c.Height, a.conf.Store.Height())), true
		return a.upkeep()
	})
	if err != nil || !some {
		return err
	}
	if err := a.save(); err != nil {
		return err
	}
	return a.conf.Store.FilterMetas(func(name string, _ []byte) (bool, error) { return !strings.HasPrefix(name, backupMeta), nil })
}
