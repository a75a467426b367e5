package server

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"abad/api"
	"abad/coin"
	"abad/internal/logstore"
)

// getProof waits for the certificate of the value's block, because clients often ask right after
// they have submitted a value.
func (s *Server) getProof(r *http.Request) (any, error) {
	id, err := pathID(r)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeoutCause(r.Context(), statusTimeout, errNoStatus)
	defer cancel()
	place, err := s.source.Find(ctx, id)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, notInLog(id)
	}
	if err != nil {
		return nil, err
	}
	err = s.source.WaitCertificate(ctx, place.Block)
	if err != nil && context.Cause(ctx) == errNoStatus {
		p := problemf(http.StatusServiceUnavailable, "value %s is in block %d, which has no certificate yet", id, place.Block).withCode(api.CodeUncertified).
			withHint("it follows the block within moments, if enough nodes are up; ask again")
		p.retry = true
		return nil, p
	}
	if err != nil {
		return nil, err
	}
	v, p, err := s.source.Prove(r.Context(), place.Block, place.Index)
	if err != nil {
		return nil, err
	}
	return api.Proof{
		Block: place.Block, Index: place.Index, ID: id, Value: v.Payload,
		Key: hex.EncodeToString(s.source.PublicKey()), Proof: p.Encode(),
	}, nil
}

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
	u, err := s.source.TryUnseal(pos.Block, v)
	if err != nil {
		return err
	}
	document := api.Check{
		Entry: withUnsealed(api.Entry{Block: pos.Block, Index: pos.Index, ID: v.ID, Value: v.Payload, Type: recordType(v.Payload)}, u),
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
