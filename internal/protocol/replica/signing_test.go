package replica

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/ledger"
)

// signer is a replica whose blocks come from peers, without certificates.
type signer struct {
	*Replica
	t       *testing.T
	header  ledger.BlockHeader
	absent  bool // node 3 does not get the blocks
	signed  []uint64
	waiting time.Time
}

func newSigner(t *testing.T) *signer {
	return &signer{Replica: newReplica(t, nil), t: t, header: ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1}}
}

// until lets the time pass, and wakes the replica whenever it asks for that.
func (s *signer) until(ms int) {
	for !s.waiting.IsZero() && s.waiting.Before(at(ms)) {
		s.tick(s.waiting)
	}
	s.tick(at(ms))
}

func (s *signer) tick(now time.Time) {
	out := s.Ready(now)
	for _, block := range out.Sign {
		if block.Hash != s.Log().UncertifiedHash(block.Epoch) {
			s.t.Errorf("block %d is signed with another hash", block.Epoch)
		}
		s.signed = append(s.signed, block.Epoch)
	}
	s.waiting = out.Wake
}

// commit adds a block. The log's time stands still, so no block is a milestone by that.
func (s *signer) commit(ms int) {
	s.t.Helper()
	s.until(ms)
	s.header.Epoch, s.header.Previous = s.header.Epoch+1, s.Log().Hash()
	if err := s.Input(at(ms), ledger.Adopt{Block: &ledger.Block{Header: s.header}}); err != nil {
		s.t.Fatal(err)
	}
	for id := bft.ID(1); id < 4; id++ {
		if id < 3 || !s.absent {
			s.Heard(time.Time{}, id, s.header.Epoch)
		}
	}
	s.until(ms)
}

func (s *signer) share(ms int, epoch uint64) {
	s.until(ms)
	share := make([]byte, ledger.ShareSize)
	s.Handle(at(ms), 1, ledger.Msg{Epoch: epoch, Cert: ledger.Cert{Block: share, Beacon: share}}.Set())
}

func (s *signer) certify(ms int, epoch uint64) {
	s.t.Helper()
	s.until(ms)
	if err := s.Input(at(ms), ledger.Certified{Epoch: epoch}); err != nil {
		s.t.Fatal(err)
	}
}

// expect checks which blocks were signed since the last call.
func (s *signer) expect(ms int, want ...uint64) {
	s.t.Helper()
	if s.until(ms); !slices.Equal(s.signed, want) {
		s.t.Errorf("after %d ms: has signed %v, want %v", ms, s.signed, want)
	}
	s.signed = nil
}

func TestSignsLateIfNobodyAsks(t *testing.T) {
	s := newSigner(t)
	for i := range 20 {
		s.commit(100 * i)
	}
	s.expect(1999)
	s.expect(2000, 20)
	s.certify(2010, 20)
	s.commit(2100)
	s.expect(4099)
	s.expect(4100, 21)
	if s.expect(100_000); !s.waiting.IsZero() {
		t.Errorf("an idle node wakes up at %v", s.waiting)
	}
}

// The shares of nodes that sign different blocks make no certificate, so a node goes on until there is one.
func TestSignsUntilThereIsACertificate(t *testing.T) {
	s := newSigner(t)
	s.commit(0)
	s.expect(2000, 1)
	s.commit(2010)
	s.expect(2060, 2)
}

func TestSignsForAReader(t *testing.T) {
	s := newSigner(t)
	s.commit(0)
	s.commit(100)
	s.Want(2)
	s.expect(149) // block 1 would not help
	s.expect(150, 2)
	s.certify(160, 2)
	s.commit(200)
	s.expect(1000)
	s.Want(3)
	s.expect(1000, 3)
}

// A node signs the very block that its peer has signed, whether the share comes before or after it.
func TestSignsWithAPeer(t *testing.T) {
	s := newSigner(t)
	s.commit(0)
	s.commit(100)
	s.share(200, 1)
	s.expect(200, 1)
	s.share(210, 3)
	s.commit(300)
	s.expect(350, 3)
	s.expect(1999)
}

func TestSignsForAPeerThatLacksABlock(t *testing.T) {
	s := newSigner(t)
	s.absent = true
	s.commit(0)
	s.expect(49)
	s.expect(50, 1)
}

// Neither readers nor a faulty peer can have more blocks signed than the candidates.
func TestSignsOnlyCandidates(t *testing.T) {
	s := newSigner(t)
	for i := range 100 {
		s.commit(10 * i)
		s.share(10*i, s.header.Epoch)
		s.Want(s.header.Epoch)
	}
	s.expect(1039, ledger.MilestoneBlocks)
	s.expect(1040, 100)
}

// The log goes on even if the clock stands still.
func TestSignsOneBlockInManyAtOnce(t *testing.T) {
	s := newSigner(t)
	for range ledger.MilestoneBlocks + 1 {
		s.commit(0)
	}
	s.expect(0, ledger.MilestoneBlocks)
}

// The ledger would stop at its limit, and wait for the pause to end.
func TestSignsBeforeTheLedgerStops(t *testing.T) {
	s := newSigner(t)
	s.signing.half = 3
	s.commit(0)
	s.commit(100)
	s.commit(200)
	s.expect(200, 2)
	s.expect(250, 3)
}

func TestSignsLessWhereProcessorsAreBusy(t *testing.T) {
	s := newSigner(t)
	s.pacer.took.add(at(0), 200*time.Millisecond)
	for i := range 20 {
		s.commit(500 * i)
	}
	s.expect(500*19 + 1999)
	s.expect(500*19+2400, 20) // no block has followed
}
