package transfer

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/store"
)

const (
	// idleLease is how long a snapshot stays after the last request for it, if its peer is gone or it is older than longestHold.
	idleLease = time.Minute
	// longestHold is how long a snapshot holds up pruning at most. After that a peer must ask for a later one.
	longestHold = 10 * time.Minute
	// maxAhead is how far above its last block a node agrees to capture its state.
	maxAhead = 1 << 14
	// A peer's snapshots get one part in exportShare of the time, after exportBurst.
	exportShare = 10
	exportBurst = 2 * time.Second
)

// Server makes snapshots for peers, one at a time for each. It is safe for concurrent use.
type Server struct {
	conf   Config
	parts  map[string]Part
	queued chan struct{} // capacity 1: a lease has not begun

	mu     sync.Mutex
	leases map[bft.ID]*lease
}

// lease is the snapshot that a peer has asked for last.
type lease struct {
	height      uint64
	parts       []string
	captures    []Capture // nil once the export has begun
	began, used time.Time
	cancel      context.CancelFunc // ends the export, and closes the file

	damaged atomic.Bool // a chunk cannot be read

	done     chan struct{} // closed when the following are set
	snapshot *snapshot
	digests  []byte // nil: the export has failed
}

func newServer(conf Config, parts map[string]Part) *Server {
	s := &Server{conf: conf, parts: parts, queued: make(chan struct{}, 1), leases: map[bft.ID]*lease{}}
	peers.AskSnapshot.Serve(conf.Peers, s.serveSnapshot)
	peers.AskChunk.Serve(conf.Peers, s.serveChunk)
	return s
}

// Oldest returns the lowest height from which a peer with a snapshot has yet to continue. The names for that height must stay, and the
// values after it.
func (s *Server) Oldest() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	oldest := uint64(math.MaxUint64)
	for peer, l := range s.leases {
		if time.Since(l.began) < longestHold {
			oldest = min(oldest, max(l.height, s.conf.Peers.Positions.Of(peer).Certified))
		}
	}
	return oldest
}

func (s *Server) serveSnapshot(ctx context.Context, from bft.ID, r peers.SnapshotRequest) (a peers.SnapshotAnswer, err error) {
	for _, name := range r.Parts {
		if s.parts[name] == nil {
			return a, errors.New("this release lacks a part of the snapshot")
		}
	}
	height, halted := s.conf.Store.Height(), s.conf.Head.Halted()
	if s.conf.Head.Unconfirmed() {
		return a, nil
	}
	pruned, _ := logstore.Pruned(s.conf.Store) // if it cannot be read, the node is about to stop
	a.Lacks = r.Next <= min(height, pruned)
	if a.Height = height; halted != nil || height < s.conf.Keys.Ended.Last().Height { // blocks of earlier eras may rest on a retired key
		return a, nil
	}
	a.Able, a.Sound = true, len(s.conf.Store.Corruptions()) == 0
	if r.Height == 0 || r.Height > height+maxAhead || !slices.IsSorted(r.Parts) || len(r.Parts) > len(s.parts) {
		return a, nil
	}
	l := s.lease(from, r)
	if l == nil {
		return a, nil
	}
	select {
	case <-l.done:
		a.Digests = l.digests
	case <-time.After(retry.Hold):
		a.Pending = true
	case <-ctx.Done():
	}
	a.Height = s.conf.Store.Height()
	return a, nil
}

// lease returns a peer's lease of a height, or nil if it is too late for that.
func (s *Server) lease(peer bft.ID, r peers.SnapshotRequest) *lease {
	s.mu.Lock()
	defer s.mu.Unlock()
	if l := s.leases[peer]; l != nil && l.height == r.Height && slices.Equal(l.parts, r.Parts) {
		l.used = time.Now()
		return l
	}
	s.end(peer)
	if r.Height < max(s.conf.Head.Certified(), s.conf.Keys.Ended.Last().Height) { // or a peer could hold up pruning for ever, with lease after lease
		return nil
	}
	l := &lease{height: r.Height, parts: r.Parts, began: time.Now(), used: time.Now(), cancel: func() {}, done: make(chan struct{}), captures: []Capture{}}
	s.leases[peer] = l
	for _, name := range r.Parts {
		c, err := s.parts[name].Capture(r.Height)
		if err != nil {
			s.end(peer)
			return nil
		}
		l.captures = append(l.captures, c)
	}
	pace.Wake(s.queued)
	return l
}

// end ends a peer's lease. It holds mu.
func (s *Server) end(peer bft.ID) {
	if l := s.leases[peer]; l != nil {
		closeAll(l.captures)
		l.cancel()
		delete(s.leases, peer)
	}
}

func closeAll(captures []Capture) {
	for _, c := range captures {
		c.Close()
	}
}

func (s *Server) serveChunk(_ context.Context, from bft.ID, r peers.ChunkRequest) ([]byte, error) {
	s.mu.Lock()
	l := s.leases[from]
	if l != nil {
		l.used = time.Now()
	}
	s.mu.Unlock()
	if l == nil || l.height != r.Height || !pace.Closed(l.done) || r.Index >= uint64(len(l.digests)/len(bft.Hash{})) {
		return nil, fmt.Errorf("chunk %d of the snapshot of block %d: %w", r.Index, r.Height, store.ErrNotFound)
	}
	data, err := l.snapshot.chunk(r.Index)
	if system.BadRead(err) && !l.damaged.Swap(true) {
		s.conf.Log.Warn("a snapshot for a peer is damaged, and is made again", "err", err)
	}
	return data, err
}

// Run makes the snapshots, and ends their leases, until ctx ends.
func (s *Server) Run(ctx context.Context) {
	var exporting sync.WaitGroup
	defer exporting.Wait()
	turns := make([]turn, s.conf.Peers.Quorum.All())
	for ctx.Err() == nil {
		var look <-chan time.Time
		s.mu.Lock()
		for peer, l := range s.leases {
			over := time.Since(l.used) > idleLease && (time.Since(l.began) > longestHold || !s.conf.Peers.Answers(peer))
			failed := pace.Closed(l.done) && l.digests == nil || l.damaged.Load() // the next request tries again
			if look = time.After(time.Second); over || failed || !hasRoom(s.conf.Store) {
				s.end(peer)
			} else if captures := l.captures; captures != nil {
				leased, cancel := context.WithCancel(ctx)
				l.captures, l.cancel = nil, cancel
				exporting.Go(func() { s.export(leased, l, captures, &turns[peer]) })
			}
		}
		s.mu.Unlock()
		select {
		case <-ctx.Done():
		case <-s.queued:
		case <-look:
		}
	}
}

// turn limits the work that one peer causes.
type turn struct {
	mu     sync.Mutex
	worked pace.Bucket
}

// export writes the snapshot of a lease, and keeps it until ctx ends.
func (s *Server) export(ctx context.Context, l *lease, captures []Capture, t *turn) {
	err := s.conf.Head.Wait(ctx, func() bool { return s.conf.Store.Height() >= l.height })
	for err == nil && s.conf.Unsealed() < l.height { // the peer gives no shares for the sealed values that it skips
		err = pace.Sleep(ctx, s.conf.Peers.Trips(1))
	}
	t.mu.Lock()
	if err == nil {
		err = pace.Sleep(ctx, t.worked.Delay(exportShare*exportBurst, time.Now()))
	}
	if err == nil {
		l.snapshot, err = newSnapshot(s.conf, l.height)
	}
	if began := time.Now(); err == nil {
		defer l.snapshot.close()
		l.digests, err = l.snapshot.write(ctx, captures)
		t.worked.Add(exportShare*time.Since(began), time.Now())
	}
	t.mu.Unlock()
	closeAll(captures)
	if close(l.done); err == nil {
		<-ctx.Done()
	} else if ctx.Err() == nil {
		s.conf.Log.Warn("cannot make a snapshot for a peer", "block", l.height, "err", err)
	}
}
