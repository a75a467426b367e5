package transparency

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

const (
	// askTimeout is how long a witness has for a cosignature or a checkpoint: twice its [patience].
	askTimeout = 2 * patience
	// attempts is how often a witness is asked for one tree at a time: to learn its size, with that size, and again if it has
	// just moved on.
	attempts = 3
)

// others asks the witnesses of the policy that have an address. It trusts none of them, and sends no token.
type others struct {
	self      identity
	witnesses []c2sp.Party
	client    *http.Client
}

func newOthers(self identity, trusted *x509.CertPool) *others {
	return &others{
		self:      self,
		witnesses: slices.DeleteFunc(slices.Clone(self.policy.Witnesses), func(w c2sp.Party) bool { return w.URL == "" || w.Key == self.cosigner.Key }),
		client: &http.Client{
			Transport: &http.Transport{
				Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{RootCAs: trusted},
				TLSHandshakeTimeout: askTimeout, IdleConnTimeout: 90 * time.Second, MaxResponseHeaderBytes: c2sp.MaxRequest,
			},
			// A witness must not send us to addresses that only we can reach.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
}

// members returns those witnesses that are followers, and so have tiles and a checkpoint too.
func (o *others) members() []c2sp.Party {
	return slices.DeleteFunc(slices.Clone(o.witnesses), func(w c2sp.Party) bool { return !o.isMember(w) })
}

func (o *others) isMember(w c2sp.Party) bool {
	members, _ := o.self.policy.Group(Members)
	return slices.Contains(members.Members, w.Name)
}

// isFollower also knows those in a policy with groups of other names: a card has one address for log and witness.
func (o *others) isFollower(w c2sp.Party) bool {
	return o.isMember(w) || slices.ContainsFunc(o.self.policy.Logs, func(l c2sp.Party) bool { return l.URL == w.URL })
}

// answerError is an answer that is no success.
type answerError struct {
	status int
	body   []byte
	retry  time.Duration // by Retry-After; 0: it does not say
}

// retryAfter reads seconds or a date (RFC 9110, section 10.2.3).
func retryAfter(h http.Header) time.Duration {
	text := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(text, 10, 64); err == nil || errors.Is(err, strconv.ErrRange) {
		return time.Duration(min(seconds, uint64(longestRetry/time.Second))) * time.Second
	}
	date, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	return min(max(time.Until(date), 0), longestRetry)
}

func (e *answerError) Error() string {
	said := struct{ Error string }{string(bytes.TrimSpace(e.body))}
	_ = json.Unmarshal(e.body, &said) // as a follower answers
	return fmt.Sprintf("it answers %d: %.200q", e.status, said.Error)
}

// ask returns an answer of limited length.
func (o *others) ask(ctx context.Context, w c2sp.Party, method, path string, body []byte, most int64) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, strings.TrimRight(w.URL, "/")+"/"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("User-Agent", "abad")
	resp, err := o.client.Do(req)
	if _, ok := errors.AsType[x509.UnknownAuthorityError](err); ok {
		err = fmt.Errorf("%w: add its certificate to the file of --ca", err)
	}
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		data, _ := io.ReadAll(io.LimitReader(resp.Body, c2sp.MaxRequest)) // an incomplete reason is better than none
		return nil, &answerError{resp.StatusCode, data, retryAfter(resp.Header)}
	}
	data, err := io.ReadAll(io.LimitReader(resp.Body, most+1))
	if err == nil && int64(len(data)) > most {
		err = fmt.Errorf("its answer to %s has more than %d bytes", path, most)
	}
	return data, err
}

// checkpoint returns what a member has published.
func (o *others) checkpoint(ctx context.Context, m c2sp.Party) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	return o.ask(ctx, m, http.MethodGet, CheckpointFile, nil, c2sp.MaxNote)
}

// tile returns a tile of a member. A plain web server may have only the full one by now.
func (o *others) tile(ctx context.Context, m c2sp.Party, t tlog.Tile) ([]byte, error) {
	data, err := o.ask(ctx, m, http.MethodGet, tiles.Path(t), nil, tiles.MaxBytes(t))
	if refused, ok := errors.AsType[*answerError](err); !ok || refused.status != http.StatusNotFound || t == tiles.Full(t) {
		return data, err
	}
	if data, err = o.tile(ctx, m, tiles.Full(t)); err != nil {
		return nil, err
	}
	start, err := tiles.Cut(t, bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	return data[:start.Size()], nil
}

// errAhead says that a witness has cosigned a larger tree, and so will not cosign this one.
var errAhead = errors.New("it has cosigned a larger tree")

// cosignature asks a witness to cosign a checkpoint.
func (o *others) cosignature(ctx context.Context, w *witness, s c2sp.Signed, ours tlog.HashReader) (none note.Signature, requests int, err error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	r := c2sp.Request{Old: min(w.size.Load(), s.N), Note: s.Bytes()}
	for range attempts {
		r.Hashes = nil
		if r.Old > 0 {
			if r.Hashes, err = tlog.ProveTree(s.N, r.Old, ours); err != nil {
				return none, requests, fmt.Errorf("the local tiles yield no proof: %w", err)
			}
		}
		requests++
		lines, err := o.ask(ctx, w.Party, http.MethodPost, "add-checkpoint", r.Bytes(), c2sp.MaxRequest)
		if err == nil {
			cosigned, err := c2sp.Open(append([]byte(s.String()+"\n"), lines...), w.Key)
			if err != nil {
				return none, requests, fmt.Errorf("its response is not a valid cosignature by the key in the policy: %.200q", lines)
			}
			w.size.Store(s.N)
			return cosigned.Signatures[0], requests, nil
		}
		refused, ok := errors.AsType[*answerError](err)
		if !ok || refused.status != http.StatusConflict {
			return none, requests, err
		}
		if r.Old, err = c2sp.ParseSize(strings.TrimSuffix(string(refused.body), "\n")); err != nil {
			return none, requests, refused
		}
		if w.size.Store(r.Old); r.Old > s.N {
			return none, requests, errAhead
		}
	}
	return none, requests, errors.New("it reports a different old size each time")
}
