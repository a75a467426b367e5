package read

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/httpio"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
)

// Beacons serves beacons, also to drand's clients.
type Beacons struct {
	source   Source
	watchers *httpio.Quota
	others   *httpio.Quota
}

// NewBeacons takes the quotas of requests that wait, and of short ones.
func NewBeacons(source Source, watchers, others *httpio.Quota) *Beacons {
	return &Beacons{source: source, watchers: watchers, others: others}
}

// GetBeacons returns stored beacons. It also works where the other nodes are gone: these sign pruned ones only while the client waits.
func (s *Beacons) GetBeacons(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "from", "to", "wait")
	if err != nil {
		return err
	}
	from, err := httpio.ParseHeight(q, "from", 1)
	if err != nil {
		return err
	}
	to, err := httpio.ParseHeight(q, "to", from)
	if err != nil {
		return err
	}
	if to < from || to-from >= beacons.MaxGroup {
		return httpio.Problemf(http.StatusBadRequest, "blocks %d to %d are not 1 to %d blocks", from, to, beacons.MaxGroup)
	}
	wait, err := httpio.ParseWait(q)
	if err != nil {
		return err
	}
	var resigned map[uint64][]byte
	if err := s.watchers.WaitAtMost(w, r, wait, func(ctx context.Context) error {
		if resigned = s.source.ResignBeacons(ctx, from, to); resigned != nil {
			return nil
		}
		return s.source.WaitBeacon(ctx, to)
	}); err != nil {
		return err
	}
	reserved, err := s.others.AdmitReader(w, httpio.ManyRequests)
	if err != nil {
		return err
	}
	defer reserved.Release()
	list := api.Beacons{Beacons: []api.Beacon{}}
	for i := range to - from + 1 {
		sig, known := s.source.StoredBeacon(from + i)
		if !known {
			sig = resigned[from+i]
		}
		if sig != nil {
			list.Beacons = append(list.Beacons, s.beaconDocument(from+i, sig))
		} else if known {
			list.Lost = append(list.Lost, from+i)
		}
	}
	return httpio.AnswerLong(w, list)
}

// GetBeacon returns the newest public randomness.
func (s *Beacons) GetBeacon(r *http.Request) (any, error) {
	height, err := s.newestHeight(r)
	if err != nil {
		return nil, err
	}
	return s.beacon(r, height)
}

// newestHeight returns a block after which no beacon was public when the request came. A copy that lags would otherwise pass off
// an old beacon as the latest, and a public one as yet to come.
func (s *Beacons) newestHeight(r *http.Request) (uint64, error) {
	if height, is := FreshAt(r); is {
		return height, nil
	}
	ctx, cancel := context.WithTimeoutCause(r.Context(), freshTimeout, errFreshTimeout)
	defer cancel()
	height, err := s.source.Fresh(ctx)
	if err != nil {
		return 0, fmt.Errorf("cannot tell which beacon is the latest: %w", err)
	}
	return height, nil
}

// beacon returns the beacon of a block.
func (s *Beacons) beacon(r *http.Request, height uint64) (any, error) {
	if height == 0 {
		return nil, httpio.Problemf(http.StatusNotFound, "there is no beacon yet").WithHint("every block produces one; submit a value")
	}
	sig, err := s.source.Beacon(r.Context(), height)
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, uncertified(height)
	}
	if err != nil {
		return nil, err
	}
	if len(sig) == 0 {
		return nil, httpio.Problemf(http.StatusNotFound, "block %d has no beacon: an earlier release retired its key without signing it", height)
	}
	return s.beaconDocument(height, sig), nil
}

func (s *Beacons) beaconDocument(height uint64, sig []byte) api.Beacon {
	return api.Beacon{Round: s.source.Round(height), Randomness: coin.Randomness(sig).String(), Signature: hex.EncodeToString(sig)}
}

// Beacons in the format of drand, for its clients.
//
// In drand, rounds follow the clock. Here they follow blocks, so a round that a client computes from a time may be public long
// before that time. Such clients must fail. /{hash}/info has the genesis time 0, which the hash covers, so they compute the Unix
// time as their round. /info has none, and JavaScript computes NaN. Both rounds are refused with the reason.

// The scheme of the beacons, and a period, because drand's hash of a chain has one.
const (
	drandScheme = "bls-unchained-g1-rfc9380"
	drandPeriod = 1
	drandBeacon = "default"
	// The rounds from firstClockRound to lastClockRound are the Unix times from 2020 to beyond 4000. Those of a reopened log are higher.
	firstClockRound, lastClockRound = 1_577_836_800, 1<<36 - 1
	// A request for one of the next nearRounds rounds waits for it, up to roundWait: an idle cluster makes no new rounds.
	nearRounds = 20
	roundWait  = time.Minute
)

// thisChain replaces the hash in paths that have none.
const thisChain = "-"

// WithChain adds thisChain to drand's paths without a chain, because the mux cannot tell
// /public/{round} from /{chain}/info.
func WithChain(r *http.Request) *http.Request {
	if r.URL.Path != "/info" && !strings.HasPrefix(r.URL.Path, "/public/") {
		return r
	}
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawPath = "/"+thisChain+r.URL.Path, ""
	return r
}

// chain describes the beacons in the format of drand's HTTP API.
func (s *Beacons) chain(seed bft.Hash) api.Chain {
	key := s.source.PublicKey()
	return api.Chain{
		PublicKey: hex.EncodeToString(key), Period: drandPeriod,
		Hash: chainHash(drandPeriod, 0, key, seed, drandBeacon).String(), GroupHash: seed.String(), Scheme: drandScheme,
		Metadata: api.ChainMetadata{BeaconID: drandBeacon},
	}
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
func (s *Beacons) ownChain(r *http.Request) (api.Chain, error) {
	st, err := httpio.InTime(r.Context(), s.source.Status)
	if err != nil {
		return api.Chain{}, err
	}
	c := s.chain(st.Cluster)
	if name := r.PathValue("chain"); name != c.Hash && name != thisChain && name != "" {
		return c, httpio.NothingAt(r.URL.Path).WithHint("the beacons of this cluster are at /%s/info", c.Hash)
	}
	return c, nil
}

// GetChains lists the only chain.
func (s *Beacons) GetChains(r *http.Request) (any, error) {
	c, err := s.ownChain(r)
	if err != nil {
		return nil, err
	}
	return []string{c.Hash}, nil
}

// GetBeaconHealth returns the current round. It is never late, because no round is due by the
// clock.
func (s *Beacons) GetBeaconHealth(r *http.Request) (any, error) {
	if _, err := s.ownChain(r); err != nil {
		return nil, err
	}
	height, err := s.newestHeight(r)
	if err != nil {
		return nil, err
	}
	newest := s.source.Round(height)
	return api.BeaconHealth{Current: newest, Expected: newest}, nil
}

func (s *Beacons) GetChain(r *http.Request) (any, error) {
	c, err := s.ownChain(r)
	if r.PathValue("chain") != thisChain {
		return c, err
	}
	return struct {
		api.Chain
		Genesis int64 `json:"genesis_time,omitempty"` // hides that of the chain
	}{Chain: c}, err
}

func (s *Beacons) GetRound(w *httpio.Reply, r *http.Request) error {
	if _, err := s.ownChain(r); err != nil {
		return err
	}
	round, err := parseRound(r.PathValue("round"))
	if err != nil {
		return err
	}
	height, known := s.source.HeightOf(round)
	if round > 0 && !known {
		return httpio.Problemf(http.StatusNotFound, "no block has round %d", round).WithHint("round numbers jump at a forced restart: start again from the latest round")
	}
	if last := s.source.Height(); r.PathValue("chain") == thisChain && height > last && height <= last+nearRounds {
		err := s.watchers.WaitAtMost(w, r, roundWait, func(ctx context.Context) error { return s.source.WaitHeight(ctx, height) })
		if err != nil {
			return err
		}
	}
	return httpio.Counted(s.others, func(w *httpio.Reply, r *http.Request) error {
		if round == 0 || height > s.source.Height() {
			newest, err := s.newestHeight(r)
			if err != nil {
				return err
			}
			if round == 0 {
				height = newest
			}
		}
		document, err := s.beacon(r, height)
		if err == nil {
			httpio.Answer(w, http.StatusOK, document)
		}
		return err
	})(w, r)
}

// parseRound returns 0 for the latest round, as drand's clients do.
func parseRound(name string) (uint64, error) {
	round, err := strconv.ParseUint(name, 10, 64)
	switch {
	case name == "latest":
		return 0, nil
	case name == "NaN", err == nil && round >= firstClockRound && round <= lastClockRound:
		return 0, httpio.Problemf(http.StatusBadRequest, "round %s was computed from a time, but rounds follow blocks, not the clock", name).
			WithHint("name the round of a block, such as that of your own receipt; /v1/beacons serves any block by its height")
	case err != nil:
		return 0, httpio.Problemf(http.StatusBadRequest, "%q is not a round", httpio.Short(name)).WithHint("rounds are numbers from 1, or latest")
	}
	return round, nil
}
