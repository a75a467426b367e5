package topics

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// One signature covers all topics. Each copy gets a new head soon after its topics have changed, and stores it. So it can prove
// every topic, and every absence, when all others are gone.

const (
	headMeta = "topics-head"
	// headPause is the least time between two heads that nobody waits for. Each of the others takes headCost of headBurst.
	headPause           = time.Second
	headCost, headBurst = 20 * time.Millisecond, time.Second
	// headPatience is how long a reader waits for a new head, and absentPatience how long if the last attempt has failed.
	headPatience, absentPatience = 1500 * time.Millisecond, 200 * time.Millisecond
	// askTimeout is how long a peer has for an answer.
	askTimeout = 10 * time.Second
)

// ErrUnsigned says that there is no head for a proof.
var ErrUnsigned = errors.New("too few nodes respond to sign the state of the topics")

// keptHead is a head with the key that has signed it, in hexadecimal.
type keptHead struct {
	proof.TopicHead
	Key string `cbor:"-2,keyasint"`
}

// loadHead ignores a head of a block that is not in the log, as after a restore.
func (s *Service) loadHead() error {
	head := new(keptHead)
	known, err := logstore.ReadMeta(s.conf.Store, headMeta, head)
	if known && head.Header.Epoch <= s.conf.Store.Height() && !errors.Is(s.checkHeader(head.Header), errOtherBlock) {
		s.update(func() { s.head = head })
	}
	return err
}

// lastHead returns nil if there is none.
func (s *Service) lastHead() *keptHead {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.head
}

// signerOf returns the key of a head.
func (s *Service) signerOf(head *keptHead) *coin.PublicKey {
	for era := range s.conf.Keys.Ended.Era() {
		if key := s.conf.Keys.In(era + 1); key.String() == head.Key {
			return key
		}
	}
	return s.conf.Keys.Present
}

func (s *Service) signedHeight() uint64 {
	if head := s.lastHead(); head != nil {
		return head.Header.Epoch
	}
	return 0
}

// keepsForPeers reports whether this is a member with peers, and has room for what only they need.
func (s *Service) keepsForPeers() bool {
	room, _ := s.conf.Store.Room()
	return s.conf.Certify != nil && len(s.conf.Peers) > 0 && room >= store.RoomAmple
}

// signedUpTo returns the last block up to a height that the stored head covers, and asks for a newer head if that is less. A node
// prunes no further. It may be the only correct one with topics, and then its peers need its head and all blocks after it.
func (s *Service) signedUpTo(height uint64) uint64 {
	if !s.keepsForPeers() {
		return height
	}
	s.saving.Lock()
	defer s.saving.Unlock()
	head := s.lastHead()
	if head != nil && s.savedHead < min(height, head.Header.Epoch) && s.conf.Store.SetMeta(headMeta, codec.Marshal(head)) == nil {
		s.savedHead = head.Header.Epoch
	}
	if s.savedHead < height {
		pace.Wake(s.wanted)
	}
	return min(height, max(s.savedHead, s.lastWithout()))
}

// checkHeader checks that the header of a signed head is in the log. Where headers are pruned the era tells, because a forced
// restart begins a new one.
func (s *Service) checkHeader(signed ledger.BlockHeader) error {
	own, err := s.header(signed.Epoch)
	switch pruned := errors.Is(err, logstore.ErrPruned); {
	case err == nil && own.Hash() != signed.Hash(), pruned && signed.Era != s.conf.Keys.Ended.Of(signed.Epoch):
		return errOtherBlock
	case pruned:
		return nil
	}
	return err
}

// provable reports whether there is a head of this height or a later one, with its map. The caller holds mu.
func (s *Service) provable(height uint64) bool {
	if s.head == nil || s.shown == nil {
		return false
	}
	signed := s.head.Header.Epoch
	return signed >= max(height, s.shown.state.oldest.Load()) && signed <= s.shown.height
}

// Head returns the head of a block, without a certificate. It waits briefly for the block.
func (s *Service) Head(ctx context.Context, height uint64) (head proof.TopicHead, err error) {
	v, err := s.await(ctx, height, true)
	if err != nil {
		return head, err
	}
	if head.Root, err = v.rootAt(height); err != nil {
		return head, v.explain(err)
	}
	head.Header, err = s.header(height)
	return head, err
}

// rootAt returns the root after a block, up to that of the view.
func (v view) rootAt(height uint64) (bft.Hash, error) {
	if height < v.since {
		return bft.Hash{}, fmt.Errorf("the topics here begin with block %d", v.since)
	}
	if height >= v.Block {
		return v.Root, nil
	}
	after, err := search(v.versions, func(i uint64) (bool, error) {
		older, err := v.state.version(i + 1)
		return older.Block > height, err
	})
	if err != nil {
		return bft.Hash{}, err
	}
	older, err := v.state.version(after)
	return older.Root, err
}

func (s *Service) header(height uint64) (ledger.BlockHeader, error) {
	if height == 0 {
		return ledger.BlockHeader{Cluster: s.conf.Cluster}, nil
	}
	block, err := s.conf.Reader.Block(height)
	if err != nil {
		return ledger.BlockHeader{}, err
	}
	return block.Header, nil
}

// awaitHead waits for a head of a height or a later one, but not for long.
func (s *Service) awaitHead(ctx context.Context, height uint64) {
	s.mu.Lock()
	done, before, patience := s.provable(height) && s.isByPresentKey(), s.attempts, headPatience
	if s.absent && s.provable(0) {
		patience = absentPatience
	}
	if s.mu.Unlock(); done {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	_ = s.changed.Wait(ctx, func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		if done = s.provable(height) && s.isByPresentKey() || s.absent && s.attempts > before+1; !done {
			pace.Wake(s.wanted)
		}
		return done
	})
}

// isByPresentKey reports whether the head is, and has all links to it. The caller holds mu.
func (s *Service) isByPresentKey() bool {
	return s.head.Key == s.present && len(s.head.Links) >= len(s.conf.Links)
}

// keepHead gets new heads until ctx ends.
func (s *Service) keepHead(ctx context.Context) {
	var used pace.Bucket
	for next := time.Now(); ctx.Err() == nil; {
		changed := s.changed.Next()
		s.mu.Lock()
		v := s.shown
		current := v != nil && s.provable(0) && s.isByPresentKey()
		stale := v != nil && v.Records > 0 && (!current || v.unchecked || s.head.Root != v.Root)
		s.mu.Unlock()
		var due <-chan time.Time
		if stale {
			due, changed = time.After(time.Until(next)), nil
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
			continue
		case <-s.wanted:
		case <-due:
		}
		if used.Add(headCost, time.Now()); pace.Sleep(ctx, used.Delay(headBurst, time.Now())) != nil {
			return
		}
		err := s.renewHead(ctx)
		if errors.Is(err, errDamaged) && v != nil {
			v.fail(err)
		}
		s.update(func() {
			if !s.absent {
				s.failing = time.Now()
			}
			s.absent, s.attempts = err != nil, s.attempts+1
		})
		next = time.Now().Add(headPause)
	}
}

// renewHead has the members sign the present state, or else takes the head of a peer.
func (s *Service) renewHead(ctx context.Context) error {
	s.mu.Lock()
	v := s.shown
	current := v != nil && s.provable(v.height) && s.isByPresentKey()
	if s.mu.Unlock(); current {
		return nil
	} else if v == nil {
		return ErrUnavailable
	}
	if s.conf.Certify != nil {
		head, err := s.Head(ctx, v.height)
		if err != nil {
			return err
		}
		if head.Certificate, err = s.conf.Certify(ctx, head); err == nil {
			return s.setHead(head)
		}
	}
	return s.askPeers(ctx, Request{Height: v.height}, headPatience+absentPatience, func(ctx context.Context, a Answer) error {
		theirs := a.Proof.Head
		if err := s.conf.Keys.Present.Verify(theirs.Message(), theirs.Certificate); err != nil {
			return err
		}
		head, err := s.Head(ctx, theirs.Header.Epoch)
		switch head.Certificate = theirs.Certificate; {
		case err != nil:
			return err
		case head.Header.Hash() != theirs.Header.Hash():
			return errOtherBlock
		case head.Root != theirs.Root:
			return fmt.Errorf("%w for block %d", errWrongRoot, head.Header.Epoch)
		}
		if err := s.setHead(head); err != nil || head.Header.Epoch >= v.height {
			return err
		}
		return fmt.Errorf("it has only the head of block %d", head.Header.Epoch)
	})
}

var errOtherBlock = errors.New("its head is of a block that a forced restart has dropped")

// setHead keeps a head by the present key, unless there is a better one. A later head is better
// even without its map, since a rebuild is checked against it.
func (s *Service) setHead(signed proof.TopicHead) error {
	head := keptHead{signed, s.present}
	head.Links = s.conf.Links
	s.saving.Lock()
	defer s.saving.Unlock()
	s.mu.Lock()
	better := s.head != nil && s.head.Header.Epoch > head.Header.Epoch || s.shown == nil || head.Header.Epoch < s.shown.state.oldest.Load()
	same := s.head != nil && s.head.Root == head.Root && s.isByPresentKey()
	if s.mu.Unlock(); better {
		return nil
	}
	due := head.Header.Epoch/checkpointStep > s.savedHead/checkpointStep && logstore.HasRoom(s.conf.Store)
	if !same || due {
		if err := s.conf.Store.SetMeta(headMeta, codec.Marshal(head)); err != nil {
			return err
		}
		s.savedHead = head.Header.Epoch
	}
	s.update(func() { s.head = &head })
	return nil
}
