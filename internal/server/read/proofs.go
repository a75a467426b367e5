package read

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"abad/api"
	"abad/coin"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/server/form"
)

func (s *Service) GetProof(w *httpio.Reply, r *http.Request) error {
	id, err := pathID(r)
	if err != nil {
		return err
	}
	place, err := s.find(r, id)
	if err != nil {
		return err
	}
	return s.answerProof(w, r, api.Position{Block: place.Block, Index: place.Index})
}

func (s *Service) GetProofAt(w *httpio.Reply, r *http.Request) error {
	pos, err := s.pathPosition(r)
	if err != nil {
		return err
	}
	return s.answerProof(w, r, pos)
}

// answerProof answers with a proof. Clients often ask right after they have submitted a value, so the block's certificate
// is made for them. If that fails, the one that the protocol makes may still come.
func (s *Service) answerProof(w *httpio.Reply, r *http.Request, pos api.Position) error {
	document, err := s.prove(w, r, pos)
	if errors.Is(err, logstore.ErrUncertified) || errors.Is(err, logstore.ErrNotFound) {
		if err := s.awaitCertificate(r, pos.Block); err != nil {
			return err
		}
		document, err = s.prove(w, r, pos)
	}
	if err != nil {
		return cannotRead(s.source, err)
	}
	return s.answerExpanded(r.Context(), w, httpio.Marshal(document))
}

func (s *Service) awaitCertificate(r *http.Request, height uint64) error {
	ctx, cancel := context.WithTimeoutCause(r.Context(), httpio.StatusTimeout, httpio.ErrNoStatus)
	defer cancel()
	err := s.source.WaitCertificate(ctx, height)
	if err != nil && context.Cause(ctx) == httpio.ErrNoStatus {
		return httpio.Problemf(http.StatusServiceUnavailable, "the value is in block %d, which has no certificate yet", height).WithCode(api.CodeUncertified).
			WithHint("it follows the block within moments, if enough nodes are up; retry").WithRetry()
	}
	return err
}

func (s *Service) prove(w *httpio.Reply, r *http.Request, pos api.Position) (api.Proof, error) {
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return api.Proof{}, err
	}
	defer reserved.Release()
	v, p, err := s.source.Prove(r.Context(), pos.Block, pos.Index)
	if err != nil {
		return api.Proof{}, err
	}
	document := api.Proof{
		Block: pos.Block, Index: pos.Index, ID: v.ID, Key: hex.EncodeToString(p.Key), Proof: p.Encode(), Endorsement: p.Endorsement.Encode(),
	}
	if len(v.Payload) > InlineBytes {
		document.Value, document.Proof = refer(pos, payloadPart, v.Payload), withoutSlice(pos, document.Proof, p.Bytes)
		s.reader.fetch(sliceKey(pos), func(l *loadedBlock) { l.slice, l.size, l.err = p.Bytes, len(p.Bytes), nil })
	} else {
		document.Value = bytes.Clone(v.Payload) // or its whole batch would stay in memory during the wait for a turn
	}
	document.IndexProof, err = s.proveIndex(r.Context(), pos.Block)
	return document, err
}

// proveIndex reads the whole block, and so takes turns with the other readers.
func (s *Service) proveIndex(ctx context.Context, height uint64) ([]byte, error) {
	end, err := s.reader.awaitTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer end(0)
	return s.source.ProveIndex(height)
}

// GetCheck makes the proof of a value and checks it here, for clients that cannot compute pairings.
// That shows that the block is certified and the stored bytes are the certified
// ones. Clients that do not trust the node can get the proof and check it themselves.
func (s *Service) GetCheck(w *httpio.Reply, r *http.Request) error {
	pos, err := s.pathPosition(r)
	if err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	v, p, err := s.source.Prove(r.Context(), pos.Block, pos.Index)
	if errors.Is(err, logstore.ErrNotFound) {
		return uncertified(pos.Block)
	}
	if err != nil {
		return cannotRead(s.source, err)
	}
	key, err := coin.ParsePublicKey(p.Key)
	if err != nil {
		return err
	}
	u, err := s.source.TryUnseal(pos.Block, v)
	if err != nil {
		return err
	}
	document := api.Check{
		Entry: withUnsealed(api.Entry{Block: pos.Block, Index: pos.Index, ID: v.ID, Value: v.Payload, Type: form.RecordType(v.Payload)}, u),
		Key:   hex.EncodeToString(p.Key), Hash: p.Header.Hash(), Batch: p.Batch,
		Record: p.Record, Path: len(p.Path), Bytes: len(p.Encode()), Valid: true,
	}
	if err := p.Verify(key, v); err != nil {
		document.Valid, document.Error = false, httpio.Short(err.Error())
	}
	if document.Size() > httpio.PieceBytes {
		document.Entry = byReference(document.Entry)
	}
	return s.answerExpanded(r.Context(), w, httpio.Marshal(document))
}
