package logsync

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/log/logstore"
)

const (
	// verifyPart is how many certificates one processor checks together.
	verifyPart = 16
	// maxVerified is how many certificates a verifier remembers before it starts over. They take about 200 bytes each.
	maxVerified = maxAsked * maxOfferBlocks
)

// verifier checks each certificate once. Verification is most of the work of a catch-up, and hedged requests mistake
// it for a slow peer. So a busy node gets the same blocks from several peers, and must not verify each copy.
type verifier struct {
	keys logstore.Keys

	mu       sync.Mutex // held for a whole offer, which uses all processors
	verified map[certified]bool
	work     int // certificates checked so far
}

// certified is a block with a certificate.
type certified struct {
	hash          bft.Hash
	block, beacon string
}

func certifiedOf(b Block) certified {
	return certified{b.Hash(), string(b.Certificate.Block), string(b.Certificate.Beacon)}
}

// certificates checks the certificates of these blocks. Some blocks have none.
func (v *verifier) certificates(blocks []Block) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	blocks = slices.DeleteFunc(slices.Clone(blocks), func(b Block) bool { return b.Certificate.IsZero() || v.verified[certifiedOf(b)] })
	work, failed := errgroup.WithContext(context.Background())
	work.SetLimit(runtime.GOMAXPROCS(0)) // more would keep the links and the driver waiting
	for rest := blocks; len(rest) > 0 && failed.Err() == nil; {
		n := 1
		for n < min(len(rest), verifyPart) && v.keys.Of(rest[n].Height()) == v.keys.Of(rest[0].Height()) {
			n++
		}
		part := rest[:n]
		rest, v.work = rest[n:], v.work+n
		work.Go(func() error { return v.part(part) })
	}
	if err := work.Wait(); err != nil {
		return err
	}
	if v.verified == nil || len(v.verified)+len(blocks) > maxVerified {
		v.verified = map[certified]bool{}
	}
	for _, b := range blocks {
		v.verified[certifiedOf(b)] = true
	}
	return nil
}

// part checks certificates by one key.
func (v *verifier) part(blocks []Block) error {
	var msgs, sigs [][]byte
	for _, b := range blocks {
		msgs = append(msgs, v.keys.Messages(b.Height(), b.Hash())...)
		sigs = append(sigs, b.Certificate.Block, b.Certificate.Beacon)
	}
	first, last := blocks[0].Height(), blocks[len(blocks)-1].Height()
	if err := v.keys.Of(first).VerifyAll(msgs, sigs); err != nil {
		return fmt.Errorf("certificates of blocks %d to %d: %w", first, last, err)
	}
	return nil
}
