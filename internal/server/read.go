package server

import (
	"encoding/hex"
	"errors"
	"net/http"
	"strconv"

	"abad/api"
	"abad/coin"
	"abad/internal/logstore"
	"abad/ledger"
)

func (s *Server) getBlock(w *reply, r *http.Request) error {
	q, err := query(r, "certificate")
	if err != nil {
		return err
	}
	if !q.Has("certificate") {
		q.Set("certificate", "true")
	}
	certified, err := parseTruth(q, "certificate")
	if err != nil {
		return err
	}
	height, err := strconv.ParseUint(r.PathValue("height"), 10, 64)
	if err != nil {
		return problemf(http.StatusBadRequest, "%q is not a height", short(r.PathValue("height"))).
			withHint("the first block is /v1/blocks/1")
	}
	b, err := s.source.Block(height)
	if errors.Is(err, logstore.ErrNotFound) {
		return problemf(http.StatusNotFound, "there is no block %d", height).
			withHint("blocks go from 1 to %d now", s.source.Height())
	}
	if err != nil {
		return err
	}
	document := blockDocument(b)
	if !certified {
		answer(w, http.StatusOK, document)
		return nil
	}
	cert, err := s.source.Certificate(r.Context(), height)
	if err != nil && !errors.Is(err, logstore.ErrNotFound) && !errors.Is(err, logstore.ErrUncertified) {
		return err
	}
	if err == nil {
		document.Certificate = certificateDocument(cert)
	}
	answer(w, http.StatusOK, document)
	return nil
}

func blockDocument(b *ledger.Block) api.Block {
	h := b.Header
	document := api.Block{
		Height: h.Epoch, Hash: b.Hash(), Version: h.Version, Cluster: h.Cluster, Era: h.Era,
		Previous: h.Previous, Time: h.Time, Accepted: h.Accepted, Root: h.Root, Values: h.Values, Roster: h.Roster,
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

func (s *Server) getStatus(r *http.Request) (any, error) {
	st, err := s.status(r.Context())
	return st.Status, err
}
