package read

import (
	"bufio"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"strconv"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/ledger"
)

func (s *Service) GetBlock(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "certificate")
	if err != nil {
		return err
	}
	if !q.Has("certificate") {
		q.Set("certificate", "true")
	}
	certified, err := httpio.ParseTruth(q, "certificate")
	if err != nil {
		return err
	}
	height, err := strconv.ParseUint(r.PathValue("height"), 10, 64)
	if err != nil {
		return httpio.Problemf(http.StatusBadRequest, "%q is not a height", httpio.Short(r.PathValue("height"))).
			WithHint("the first block is /v1/blocks/1")
	}
	b, err := s.source.Block(height)
	if errors.Is(err, logstore.ErrNotFound) {
		return httpio.Problemf(http.StatusNotFound, "there is no block %d", height).
			WithHint("the log currently has blocks 1 to %d", s.source.Height())
	}
	if err != nil {
		return err
	}
	document := blockDocument(b)
	if certified {
		cert, err := s.source.Certificate(r.Context(), height)
		if err == nil && len(cert.Beacon) == 0 {
			cert.Beacon, _ = s.source.StoredBeacon(height)
		} else if err == nil {
			cert.Beacon, _ = s.source.Beacon(r.Context(), height) // which verifies it
		}
		if err == nil {
			document.Certificate = certificateDocument(cert)
		} else if errors.Is(err, logstore.ErrUncertified) {
			e, err := s.source.Endorsement(height)
			if err != nil {
				return err
			}
			document.Endorsement = e.Encode()
		} else if !errors.Is(err, logstore.ErrNotFound) {
			return err
		}
	}
	return httpio.AnswerLong(w, document)
}

func blockDocument(b *ledger.Block) api.Block {
	h := b.Header
	document := api.Block{
		Height: h.Epoch, Hash: b.Hash(), Version: h.Version, Cluster: h.Cluster, Era: h.Era,
		Previous: h.Previous, Time: h.Time, Accepted: h.Accepted, Root: h.Root, Values: h.Values, Roster: h.Roster,
		Next: h.Next, Last: h.Last,
		Batches: make([]api.Batch, len(b.Batches)),
	}
	for i, t := range b.Batches {
		document.Batches[i] = api.Batch{Digest: t.Digest, Total: t.Total, Values: t.Kept()}
	}
	return document
}

func certificateDocument(c ledger.Certificate) *api.Certificate {
	document := &api.Certificate{Block: hex.EncodeToString(c.Block), Beacon: hex.EncodeToString(c.Beacon)}
	if len(c.Beacon) > 0 {
		document.Randomness = coin.Randomness(c.Beacon).String()
	}
	return document
}

func (s *Service) GetCertificate(r *http.Request) (any, error) {
	height, err := strconv.ParseUint(r.PathValue("height"), 10, 64)
	if err != nil {
		return nil, httpio.Problemf(http.StatusBadRequest, "%q is not a height", httpio.Short(r.PathValue("height")))
	}
	b, err := s.source.Block(height)
	if err != nil {
		return nil, err
	}
	c, err := s.source.Certificate(r.Context(), height)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, uncertified(height)
	}
	if err == nil { // that of a stored certificate may be from a backup, and not verified yet
		c.Beacon, err = s.source.Beacon(r.Context(), height)
	}
	if err != nil {
		return nil, err
	}
	return api.Certified{
		Height: height, Round: s.source.Round(height), Hash: b.Hash(), Key: hex.EncodeToString(s.source.PublicKey()), Certificate: *certificateDocument(c),
	}, nil
}

func uncertified(height uint64) error {
	return httpio.Problemf(http.StatusNotFound, "block %d has no certificate yet", height).WithCode(api.CodeUncertified).
		WithHint("it follows the block within moments, if enough nodes are up; retry")
}

// maxFollowers returns how many followers and backups can be sent blocks at once. Each answer has a batch in memory,
// and all may use a quarter of it. Those that wait for the next block do not count.
func maxFollowers(memory uint64) int64 { return int64(max(4, min(16, memory/4/batch.MaxSize))) }

const manyFollowers = "too many followers and backups are reading this node's log"

// AdmitFollower gives a request a place among the followers and backups. The caller must release it.
func (s *Service) AdmitFollower(w *httpio.Reply) (*httpio.Reservation, error) {
	return s.followers.AdmitReader(w, manyFollowers)
}

// GetBlocks sends a follower the next blocks with everything in them, see package follow. It
// verifies all of it.
func (s *Service) GetBlocks(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "from", "values", "wait")
	if err != nil {
		return err
	}
	from, err := httpio.ParseHeight(q, "from", 1)
	if err != nil {
		return err
	}
	values, err := httpio.ParseHeight(q, "values", from)
	if err != nil {
		return err
	}
	wait, err := httpio.ParseWait(q)
	if err != nil {
		return err
	}
	if err := s.watchers.WaitAtMost(w, r, wait, func(ctx context.Context) error { return s.source.WaitCertificate(ctx, from) }); err != nil {
		return err
	}
	reserved, err := s.AdmitFollower(w)
	if err != nil {
		return err
	}
	defer reserved.Release()
	httpio.SetStreamHeaders(w, "application/octet-stream")
	turn := func() (func(), error) {
		end, err := s.reader.awaitTurn(r.Context())
		return func() { end(0) }, err
	}
	end, err := turn()
	if err != nil {
		return err
	}
	polite := &politeWriter{to: w, turn: turn, end: end}
	defer func() { polite.end() }()
	out := bufio.NewWriterSize(polite, httpio.PieceBytes)
	if err := s.source.Send(out, from, values); err != nil {
		return err
	}
	return out.Flush()
}

// politeWriter lets others read the log while it sends.
type politeWriter struct {
	to   io.Writer
	turn func() (end func(), err error)
	end  func() // of the present turn
}

func (p *politeWriter) Write(data []byte) (n int, err error) {
	p.end()
	p.end = func() {}
	if n, err = p.to.Write(data); err != nil {
		return n, err
	}
	end, err := p.turn()
	if err == nil {
		p.end = end
	}
	return n, err
}
