package read

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"strconv"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/transparency"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

const (
	plainText = "text/plain; charset=utf-8"
	// findPatience is how long a follower looks for a value whose receipt may be faster than its block, and findPause how often.
	findPatience = 5 * time.Second
	findPause    = 250 * time.Millisecond
	// checkpointPatience has room for a round of cosignatures that fails, and for the next.
	checkpointPatience = 30 * time.Second
)

// TlogConfig is what a [Tlog] needs.
type TlogConfig struct {
	Source Source
	Tlog   *transparency.Log
	// These quotas are shared with other parts. Tiles count as readers, requests for cosignatures as watchers, and
	// those for proofs as waiting submissions.
	Readers, Watchers, Waiting *httpio.Quota
	Bodies                     *httpio.IncomingBodies
	Log                        *slog.Logger
}

// damageLogPause is the least time between two log lines about damage.
const damageLogPause = 10 * time.Second

// Tlog serves the transparency log.
type Tlog struct {
	conf   TlogConfig
	damage pace.Throttle[string]
}

// NewTlog starts nothing.
func NewTlog(conf TlogConfig) *Tlog {
	return &Tlog{conf: conf, damage: pace.Throttle[string]{Period: damageLogPause}}
}

// File serves the checkpoint or the policy.
func (s *Tlog) File(name string) httpio.Handle {
	return func(w *httpio.Reply, r *http.Request) error {
		text, err := s.conf.Tlog.File(name)
		if errors.Is(err, fs.ErrNotExist) {
			return noCheckpoint("there is no %s yet", name)
		}
		if err == nil {
			httpio.AnswerText(w, http.StatusOK, plainText, text)
		}
		return err
	}
}

func noCheckpoint(format string, args ...any) *httpio.Problem {
	return httpio.Problemf(http.StatusServiceUnavailable, format, args...).
		WithHint("a checkpoint needs the cosignatures that the policy requires; the follower's log shows which are missing").WithRetry()
}

func (s *Tlog) GetTile(w *httpio.Reply, r *http.Request) error {
	t, err := tiles.ParsePath("tile/" + r.PathValue("path"))
	if err != nil {
		return httpio.Problemf(http.StatusNotFound, "%s", err).WithHint("names are like tile/0/000, tile/1/x001/234.p/5 and tile/entries/000")
	}
	reserved, err := s.conf.Readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	content, err := s.conf.Tlog.Tile(t)
	switch {
	case errors.Is(err, transparency.ErrNoTile):
		return httpio.Problemf(http.StatusNotFound, "the tree has no %s", tiles.Path(t))
	case errors.Is(err, transparency.ErrStarting):
		return httpio.Problemf(http.StatusServiceUnavailable, "%s", err).WithRetry()
	case err != nil:
		return s.tlogError(err)
	}
	defer content.Close()
	httpio.SetHeaders(w, "application/octet-stream")
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	w.Header().Set("Accept-Ranges", "none") // a bundle is checked as a whole
	w.Header().Set("Content-Length", strconv.FormatInt(content.Size(), 10))
	if r.Method != http.MethodHead && content.Send(w) != nil {
		panic(http.ErrAbortHandler) // compressed, it has no length by which the client would notice
	}
	return nil
}

// tlogError tells the client of damage, and the operator what to do. Anybody can trigger the log line, so it is throttled.
func (s *Tlog) tlogError(err error) error {
	if !errors.Is(err, transparency.ErrDamaged) {
		return err
	}
	if due, _ := s.damage.Allow("damage", time.Now()); due {
		s.conf.Log.Error("damage was detected while serving a request", "err", err)
	}
	return httpio.Problemf(http.StatusInternalServerError, "%s", transparency.ErrDamaged).WithHint("ask another member's follower; this follower's log shows how to repair it")
}

func (s *Tlog) AddCheckpoint(w *httpio.Reply, r *http.Request) error {
	// Read first: behind a proxy, strangers share the members' quota, and slow bodies would use it up.
	request, err := s.conf.Bodies.ReadBody(w, r, c2sp.MaxRequest, func() error {
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the request is over the limit of %d bytes", c2sp.MaxRequest)
	})
	defer request.Cost.Release()
	if err != nil {
		return err
	}
	reserved := s.conf.Watchers.Reserve(w)
	if !reserved.Acquire(1) {
		return s.conf.Watchers.Full("too many requests are waiting for cosignatures")
	}
	defer reserved.Release()
	line, err := s.conf.Tlog.Cosign(r.Context(), request.Payload)
	refused, isRefusal := errors.AsType[*transparency.Refusal](err)
	switch {
	case err == nil:
		httpio.AnswerText(w, http.StatusOK, plainText, line)
	case !isRefusal:
		return s.tlogError(err)
	case refused.Status == http.StatusConflict:
		httpio.AnswerText(w, refused.Status, "text/x.tlog.size", fmt.Appendln(nil, refused.Size))
	default:
		p := httpio.Problemf(refused.Status, "%s", refused)
		p.Retry = refused.Status == http.StatusServiceUnavailable
		return p
	}
	return nil
}

// GetTlogProof waits for the value and for a checkpoint, because clients ask right after a node has given them the receipt.
func (s *Tlog) GetTlogProof(w *httpio.Reply, r *http.Request) error {
	id, err := pathID(r)
	if err != nil {
		return err
	}
	reserved := s.conf.Waiting.Reserve(w) // not watchers: proofs wait for the cosignatures, which need that quota
	if !reserved.Acquire(1) {
		return s.conf.Waiting.Full("too many requests are waiting for a checkpoint")
	}
	defer reserved.Release()
	ctx, cancel := context.WithTimeoutCause(r.Context(), checkpointPatience, httpio.ErrNoStatus)
	defer cancel()
	place, err := s.findSoon(r.WithContext(ctx), id)
	if err != nil {
		return err
	}
	block, err := s.conf.Source.Block(place.Block)
	if err != nil {
		return err
	}
	proof, err := s.conf.Tlog.Prove(ctx, block.Header, place.Index)
	if errors.Is(err, httpio.ErrNoStatus) {
		return noCheckpoint("value %s is in block %d, but not in a checkpoint yet", id, place.Block)
	}
	if err == nil {
		httpio.AnswerText(w, http.StatusOK, plainText, proof)
	}
	return s.tlogError(err)
}

// findSoon finds a value that is in the log, or comes within [findPatience].
func (s *Tlog) findSoon(r *http.Request, id batch.ValueID) (logstore.Receipt, error) {
	ctx := r.Context()
	soon, cancel := context.WithTimeout(ctx, findPatience)
	defer cancel()
	for {
		height := s.conf.Source.Height()
		place, err := s.conf.Source.Find(ctx, id)
		if !errors.Is(err, logstore.ErrNotFound) && !errors.Is(err, logstore.ErrUnsure) && !errors.Is(err, logstore.ErrPruned) {
			return place, err
		}
		if pace.Sleep(soon, findPause) != nil || s.conf.Source.WaitHeight(soon, height+1) != nil {
			return place, s.notFoundSoon(r, id, height, err)
		}
	}
}

// notFoundSoon says that a value is not in the log only if the follower can know that.
func (s *Tlog) notFoundSoon(r *http.Request, id batch.ValueID, height uint64, err error) error {
	ctx := r.Context()
	if errors.Is(context.Cause(ctx), httpio.ErrStopping) { // as at the end of an era
		return httpio.Stopping()
	}
	if !errors.Is(err, logstore.ErrNotFound) {
		return cannotRead(s.conf.Source, err)
	}
	if status, err := s.conf.Source.Status(ctx); err != nil || !status.Ready {
		return httpio.Problemf(http.StatusServiceUnavailable, "this follower does not have value %s, and is not up to date", id).WithCode(api.CodeUnsure).WithHint("abad status shows why; retry").WithRetry()
	}
	return notInLog(r, id, height)
}
