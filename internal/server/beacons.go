package server

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/logstore"
	"abad/internal/node"
)

// getBeacon returns the newest public randomness.
func (s *Server) getBeacon(r *http.Request) (any, error) {
	st, err := s.status(r.Context())
	if err != nil {
		return nil, err
	}
	return s.beacon(r, s.newestBeacon(r, st))
}

// newestBeacon returns the last block if its beacon can be made now, and otherwise the last one that is proved.
func (s *Server) newestBeacon(r *http.Request, st node.Status) uint64 {
	if height := s.source.Height(); height > st.Certified {
		if _, err := s.source.Certificate(r.Context(), height); err == nil {
			return height
		}
	}
	return st.Certified
}

// beacon returns the beacon of a block.
func (s *Server) beacon(r *http.Request, height uint64) (any, error) {
	if height == 0 {
		return nil, problemf(http.StatusNotFound, "there is no beacon yet").withHint("every block produces one; submit a value")
	}
	c, err := s.source.Certificate(r.Context(), height)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, uncertified(height)
	}
	if err != nil {
		return nil, err
	}
	if len(c.Beacon) == 0 {
		return nil, problemf(http.StatusNotFound, "block %d predates the current key and has no beacon under it", height)
	}
	randomness := coin.Randomness(c.Beacon)
	return api.Beacon{
		Round: s.source.Round(height), Randomness: randomness.String(), Signature: hex.EncodeToString(c.Beacon),
	}, nil
}

// Beacons in the format of drand, for its clients.
//
// In drand, rounds follow the clock. Here they follow blocks. drand's JavaScript client computes
// the current round from the clock in some calls (fetchBeacon, watch). For this client, /info has a
// second description, without the hash of the chain. Its genesis is shifted so that the newest
// round is due now, and the next ones every three seconds. This client then asks for rounds below
// /public, and the server waits for them. Clients that check the hash, such as the Go client, use
// the description at /{hash}/info.

// The scheme of the beacons, and a period, because drand's format requires one.
const (
	drandScheme = "bls-unchained-g1-rfc9380"
	drandPeriod = 1
	drandBeacon = "default"
	// clockPeriod is the period of drand's fast network in seconds.
	clockPeriod = 3
	// roundWait is how late a round may be that is due by the clock. The server does not wait
	// longer, because an idle cluster makes no new rounds.
	roundWait = time.Minute
)

// thisChain replaces the hash in paths that have none.
const thisChain = "-"

// withChain adds thisChain to drand's paths without a chain, because the mux cannot tell
// /public/{round} from /{chain}/info.
func withChain(r *http.Request) *http.Request {
	if r.URL.Path != "/info" && !strings.HasPrefix(r.URL.Path, "/public/") {
		return r
	}
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawPath = "/"+thisChain+r.URL.Path, ""
	return r
}

// chain describes the beacons in the format of drand's HTTP API.
func (s *Server) chain(seed bft.Hash) api.Chain {
	key := s.source.PublicKey()
	return api.Chain{
		PublicKey: hex.EncodeToString(key), Period: drandPeriod, Genesis: 0,
		Hash: chainHash(drandPeriod, 0, key, seed, drandBeacon).String(), GroupHash: seed.String(), Scheme: drandScheme,
		Metadata: api.ChainMetadata{BeaconID: drandBeacon},
	}
}

// byClock shifts the genesis so that this round is the newest one for a client whose clock is up to
// a second behind.
func byClock(c api.Chain, newest uint64, now time.Time) api.Chain {
	c.Period = clockPeriod
	c.Genesis = now.Unix() - 1 - int64(max(newest, 1)-1)*clockPeriod
	return c
}

// chainHash computes drand's hash of a chain (chain.Info.Hash).
func chainHash(period uint32, genesis uint64, key []byte, seed bft.Hash, beacon string) bft.Hash {
	text := binary.BigEndian.AppendUint32(nil, period)
	text = binary.BigEndian.AppendUint64(text, genesis)
	text = append(append(text, key...), seed[:]...)
	if beacon != drandBeacon {
		text = append(text, beacon...)
	}
	return bft.Sum(text)
}

// ownChain returns 404 if the path names another chain. The cluster's id is the seed of the chain.
func (s *Server) ownChain(r *http.Request) (api.Chain, node.Status, error) {
	st, err := s.status(r.Context())
	if err != nil {
		return api.Chain{}, st, err
	}
	c := s.chain(st.Cluster)
	if name := r.PathValue("chain"); name != c.Hash && name != thisChain && name != "" {
		return c, st, nothingAt(r.URL.Path).withHint("the beacons of this cluster are at /%s/info", c.Hash)
	}
	return c, st, nil
}

// getChains lists the only chain.
func (s *Server) getChains(r *http.Request) (any, error) {
	c, _, err := s.ownChain(r)
	if err != nil {
		return nil, err
	}
	return []string{c.Hash}, nil
}

// getBeaconHealth returns the current round. It is never late, because no round is due by the
// clock.
func (s *Server) getBeaconHealth(r *http.Request) (any, error) {
	_, st, err := s.ownChain(r)
	if err != nil {
		return nil, err
	}
	newest := s.source.Round(st.Height)
	return api.BeaconHealth{Current: newest, Expected: newest}, nil
}

func (s *Server) getChain(r *http.Request) (any, error) {
	c, st, err := s.ownChain(r)
	if err != nil {
		return nil, err
	}
	if r.PathValue("chain") == thisChain {
		c = byClock(c, s.source.Round(st.Height), time.Now())
	}
	return c, nil
}

func (s *Server) getRound(w *reply, r *http.Request) error {
	_, st, err := s.ownChain(r)
	if err != nil {
		return err
	}
	name := r.PathValue("round")
	round, err := strconv.ParseUint(name, 10, 64)
	if err != nil && name != "latest" {
		return problemf(http.StatusBadRequest, "%q is not a round", short(name)).withHint("rounds are numbers from 1, or latest")
	}
	height, known := s.source.HeightOf(round)
	if round == 0 { // drand clients use 0 for the latest round
		height = s.newestBeacon(r, st)
	} else if !known {
		return problemf(http.StatusNotFound, "no block has round %d", round).withHint("round numbers jump at a forced restart: start again from the latest round")
	}
	if last := s.source.Height(); r.PathValue("chain") == thisChain && height > last && height <= last+uint64(roundWait.Seconds())/clockPeriod {
		err := s.waitAtMost(w, r, roundWait, func(ctx context.Context) error { return s.source.WaitHeight(ctx, height) })
		if err != nil {
			return err
		}
	}
	document, err := s.beacon(r, height)
	if err == nil {
		answer(w, http.StatusOK, document)
	}
	return err
}
