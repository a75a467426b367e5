package follow

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"abad/bft"
	"abad/client"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
)

const (
	// shortestPatience is how long a batch may take. If it takes longer, the patience grows up to
	// longestPatience, because the link may be slow.
	shortestPatience = 5 * time.Second
	longestPatience  = 2 * time.Minute
	// longestPause is how long a peer is not asked that has lied often. One that cannot be reached has
	// shorter pauses, because it may be back at any time.
	longestPause     = 10 * time.Minute
	unreachablePause = 5 * time.Second
)

// source is the [logsync.Source] of a follower: the HTTP API of its peers.
type source struct {
	conf *Config
	view *view

	// Only the goroutine that copies from it changes these.
	patience time.Duration // for each part of an answer
	moved    bool          // the cluster may be in another era
}

func (s *source) Offer(ctx context.Context, peer bft.ID, r logsync.Request) (logsync.Offer, error) {
	return logsync.Receive(ctx, r, s.conf.Rules.Ended.Era(), s.patience, func(ctx context.Context) (io.ReadCloser, error) {
		return s.conf.Peers[peer].blocks(ctx, r)
	})
}

// blocks opens the stream of an offer. The error can be a [logsync.Gone].
func (p Peer) blocks(ctx context.Context, r logsync.Request) (io.ReadCloser, error) {
	body, err := p.API.RawBlocks(ctx, r.From, r.Values, r.Wait)
	if refused, is := errors.AsType[*client.Error](err); is && refused.Status == http.StatusGone {
		err = logsync.Gone{First: refused.First, Err: err}
	}
	return body, err
}

func (s *source) Signed(ctx context.Context, height uint64, hash bft.Hash) error {
	_, err := s.certify(ctx, height, hash)
	return err
}

// Failed decides how long a peer is distrusted: briefly if it cannot be reached or refuses, and much longer if what it
// has sent is wrong. Never for good, because it may be repaired.
func (s *source) Failed(peer bft.ID, err error) time.Duration {
	s.conf.Peers[peer].API.NextAddress()
	if errors.Is(err, logsync.ErrStalled) {
		return unreachablePause // a busy machine is no news
	}
	if errors.Is(err, ledger.ErrEra) {
		s.moved = true
		err = fmt.Errorf("%w; the cluster has changed its membership or key, or had a forced restart: start again with the current cluster.toml", err)
	}
	var refused *client.Error
	lied := !errors.Is(err, client.ErrUnreachable) && !errors.As(err, &refused)
	if s.view.failed(peer, err, lied) {
		s.conf.Log.Warn("cannot fetch the log from a node", "peer", s.conf.Peers[peer].Name, "err", err)
	}
	if lied {
		return longestPause
	}
	return unreachablePause
}

// certifyTimeout is how long a peer may take for a certificate. It has to ask others for that.
const certifyTimeout = 3 * time.Second

// certify asks all peers for a certificate of a block by the present key.
func (s *source) certify(ctx context.Context, height uint64, hash bft.Hash) (ledger.Certificate, error) {
	msgs := s.conf.Keys.Messages(height, hash)
	if s.conf.Keys.Of(height) != s.conf.Keys.Present {
		msgs = msgs[:1] // there is no beacon by the present key
	}
	// Ask all at once, because one may hang.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		c   ledger.Certificate
		err error
	}
	answers := make(chan answer, len(s.conf.Peers))
	for _, p := range s.conf.Peers {
		go func() {
			c, err := s.askCertificate(ctx, p.API, height)
			if err == nil {
				err = s.conf.Keys.Present.VerifyAll(msgs, [][]byte{c.Block, c.Beacon}[:len(msgs)])
			}
			if err != nil {
				err = fmt.Errorf("%s: %w", p.Name, err)
			}
			answers <- answer{c, err}
		}()
	}
	err := logstore.ErrUncertified
	for range s.conf.Peers {
		a := <-answers
		if a.err == nil {
			return a.c, nil
		}
		err = errors.Join(err, a.err)
	}
	return ledger.Certificate{}, err
}

// askCertificate gets the certificate of a block from a peer.
func (s *source) askCertificate(ctx context.Context, api *client.Client, height uint64) (c ledger.Certificate, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.conf.certifyTimeout)
	defer cancel()
	block, err := api.Block(ctx, height)
	if err != nil {
		return c, err
	}
	if block.Certificate == nil {
		return c, errors.New("it has no certificate")
	}
	if c.Block, err = hex.DecodeString(block.Certificate.Block); err == nil {
		c.Beacon, err = hex.DecodeString(block.Certificate.Beacon)
	}
	return c, err
}
