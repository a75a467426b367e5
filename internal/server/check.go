package server

import (
	"encoding/hex"
	"errors"
	"net/http"

	"abad/api"
	"abad/coin"
	"abad/internal/logstore"
)

// getCheck makes the proof of a value and checks it here, for clients that cannot compute pairings,
// such as web pages. That shows that the block is certified and the stored bytes are the certified
// ones. Clients that do not trust the node can get the proof and check it themselves.
func (s *Server) getCheck(w *reply, r *http.Request) error {
	pos, err := api.ParsePosition(r.PathValue("position"))
	if err != nil {
		return problemf(http.StatusBadRequest, "%q is not a position", short(r.PathValue("position"))).
			withHint("write a height and an index, like 12.3")
	}
	reserved := s.readers.reserve(w)
	if !reserved.acquire(1) {
		return s.readers.full(manyReaders)
	}
	defer reserved.release()
	v, p, err := s.source.Prove(r.Context(), pos.Block, pos.Index)
	if errors.Is(err, logstore.ErrNotFound) {
		return s.noProof(pos)
	}
	if err != nil {
		return err
	}
	key, err := coin.ParsePublicKey(s.source.PublicKey())
	if err != nil {
		return err
	}
	document := api.Check{
		Entry: api.Entry{Block: pos.Block, Index: pos.Index, ID: v.ID, Value: v.Payload, Type: recordType(v.Payload)},
		Key:   hex.EncodeToString(s.source.PublicKey()), Hash: p.Header.Hash(), Batch: p.Batch,
		Record: p.Record, Path: len(p.Path), Bytes: len(p.Encode()), Valid: true,
	}
	if err := p.Verify(key, v); err != nil {
		document.Valid, document.Error = false, short(err.Error())
	}
	answer(w, http.StatusOK, document)
	return nil
}

// noProof explains why there is no proof.
func (s *Server) noProof(pos api.Position) error {
	b, err := s.source.Block(pos.Block)
	if errors.Is(err, logstore.ErrNotFound) {
		return problemf(http.StatusNotFound, "there is no block %d", pos.Block).
			withHint("blocks go from 1 to %d now", s.source.Height())
	}
	if err != nil {
		return err
	}
	if pos.Index >= b.Header.Values {
		return problemf(http.StatusNotFound, "block %d has %d values, counted from 0", pos.Block, b.Header.Values)
	}
	return uncertified(pos.Block)
}
