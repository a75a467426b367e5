package server

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"strconv"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/logstore"
)

func (s *Server) getCertificate(r *http.Request) (any, error) {
	height, err := strconv.ParseUint(r.PathValue("height"), 10, 64)
	if err != nil {
		return nil, problemf(http.StatusBadRequest, "%q is not a height", short(r.PathValue("height")))
	}
	b, err := s.source.Block(height)
	if err != nil {
		return nil, err
	}
	c, err := s.source.Certificate(r.Context(), height)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, uncertified(height)
	}
	if err == nil && len(c.Beacon) == 0 {
		c.Beacon, err = s.source.FormerBeacon(r.Context(), height)
	}
	if err != nil {
		return nil, err
	}
	return api.Certified{
		Height: height, Round: s.source.Round(height), Hash: b.Hash(), Key: hex.EncodeToString(s.source.PublicKey()), Certificate: *certificateDocument(c),
	}, nil
}

func uncertified(height uint64) error {
	return problemf(http.StatusNotFound, "block %d has no certificate yet", height).
		withHint("it follows the block within moments, if enough nodes are up; ask again")
}

// getBeacon returns the newest public randomness.
func (s *Server) getBeacon(r *http.Request) (any, error) {
	st, err := s.status(r.Context())
	if err != nil {
		return nil, err
	}
	return s.beacon(r, st.Certified)
}

// beacon returns the beacon of a block.
func (s *Server) beacon(r *http.Request, height uint64) (any, error) {
	if height == 0 {
		return nil, problemf(http.StatusNotFound, "there is no beacon yet").withHint("every block brings one; submit a value")
	}
	c, err := s.source.Certificate(r.Context(), height)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, uncertified(height)
	}
	if err != nil {
		return nil, err
	}
	if len(c.Beacon) == 0 {
		return nil, problemf(http.StatusNotFound, "block %d is from before the present key, and has no beacon by it", height)
	}
	randomness := coin.Randomness(c.Beacon)
	return api.Beacon{
		Round: s.source.Round(height), Randomness: randomness.String(), Signature: hex.EncodeToString(c.Beacon),
	}, nil
}

// notInLog does not say that the value will never be there: only this node's 410 does.
func notInLog(id batch.ValueID) error {
	return problemf(http.StatusNotFound, "value %s is not in the log", id).
		withHint("it can still get in: send it again under its id, and take a new one only if this node has answered that it has expired (410)")
}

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
		p := problemf(http.StatusServiceUnavailable, "value %s is in block %d, which has no certificate yet", id, place.Block).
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
