package app

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/access"
)

// reach waits until a block was applied.
func (h *Host) reach(ctx context.Context, height uint64) error {
	for {
		moved := h.moved.Next()
		if h.machine.Next() > height || h.empty.Load() >= height {
			return nil
		}
		select {
		case <-moved:
			continue
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(emptyAfter):
		}
		if h.asking.TryLock() { // one asks for all who wait
			h.lookForEmpty(ctx)
			h.asking.Unlock()
		}
	}
}

// lookForEmpty notes up to where the log goes on without values. The host does not hear of such
// blocks.
func (h *Host) lookForEmpty(ctx context.Context) {
	page, err := h.node.Page(ctx, api.Position{Block: h.machine.Next()}, 1)
	if err == nil && len(page.Values) == 0 && page.Height > h.empty.Load() {
		h.empty.Store(page.Height)
		h.moved.Signal()
	}
}

// emptyAfter is how long a block has to come before the host asks whether it is empty.
const emptyAfter = 250 * time.Millisecond

// getAnswer asks the application. For a reader of server-sent events, it asks again after
// each block, and sends the answer if that has changed.
func (h *Host) getAnswer(w http.ResponseWriter, r *http.Request) error {
	up, leave, err := h.link.while(r.Context())
	if err != nil {
		return err
	}
	defer leave()
	r = r.WithContext(up)
	args := r.URL.Query()
	if args.Has("at") {
		height, err := strconv.ParseUint(args.Get("at"), 10, 64)
		if err != nil {
			return problem{http.StatusBadRequest, fmt.Sprintf("at=%.40q is no block", args.Get("at")), ""}
		}
		from := access.Origin(r.RemoteAddr)
		if !h.late.Acquire(from, 1) {
			return crowded("queries waiting for a block", maxLate)
		}
		ctx, cancel := context.WithTimeout(r.Context(), commandWait)
		err = h.reach(ctx, height)
		cancel()
		h.late.Release(from, 1)
		if err != nil {
			return fmt.Errorf("block %d was not applied yet", height)
		}
		args.Del("at")
	}
	if strings.Contains(r.Header.Get("Accept"), "text/event-stream") {
		return h.followAnswer(w, r, args)
	}
	answer, _, sent, err := h.answer(r, args)
	if err != nil {
		return err
	}
	defer sent()
	reply(w, http.StatusOK, answer)
	return nil
}

// think waits until the application can work on one more question or preview. The caller must call done.
func (h *Host) think(ctx context.Context) (done func(), err error) {
	select {
	case h.thinking <- struct{}{}:
		return func() { <-h.thinking }, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// answer asks the application. The answer counts against maxSending until the caller calls sent.
func (h *Host) answer(r *http.Request, args url.Values) (answer json.RawMessage, height uint64, sent func(), err error) {
	done, err := h.think(r.Context())
	if err != nil {
		return nil, 0, nil, err
	}
	defer done()
	if answer, height, err = h.machine.Ask(r.PathValue("path"), args); err != nil {
		return nil, 0, nil, questionError(err)
	}
	from, size := access.Origin(r.RemoteAddr), int64(len(answer))
	if !h.sending.Acquire(from, size) {
		return nil, 0, nil, crowded("MiB of responses in flight", maxSending>>20)
	}
	return answer, height, func() { h.sending.Release(from, size) }, nil
}

// crowded says that all places are taken.
func crowded(what string, most int) error {
	return problem{http.StatusTooManyRequests, fmt.Sprintf("too many %s: this host allows %d, and half of them from one address", what, most), "try another host"}
}

func questionError(err error) error {
	if errors.Is(err, ErrClosed) || errors.Is(err, ErrDamaged) {
		return err
	}
	return fate{problem: problem{http.StatusUnprocessableEntity, err.Error(), ""}, code: codeOf(err)}
}

// heartbeat keeps proxies from closing a connection, and lets the host notice that a reader
// has gone.
const heartbeat = 15 * time.Second

func (h *Host) followAnswer(w http.ResponseWriter, r *http.Request, args url.Values) error {
	from := access.Origin(r.RemoteAddr)
	if !h.live.Acquire(from, 1) {
		return crowded("readers that follow the state", maxLive)
	}
	defer h.live.Release(from, 1)
	beat := time.NewTicker(heartbeat)
	defer beat.Stop()
	var last bft.Hash // of the answer, which a reader who waits must not keep in memory
	for piece := "retry: 1000\n\n"; ; {
		moved := h.moved.Next()
		answer, height, sent, err := h.answer(r, args)
		if err != nil && last == (bft.Hash{}) {
			return err
		} else if err != nil {
			return nil // the reader comes again, and gets the error
		}
		if last == (bft.Hash{}) {
			w.Header().Set("Content-Type", "text/event-stream")
			w.Header().Set("Cache-Control", "no-store")
			w.Header().Set("X-Accel-Buffering", "no") // for nginx
		}
		if hash := bft.Sum(answer); hash != last {
			last = hash
			piece += fmt.Sprintf("id: %d\ndata: %s\n\n", height, answer)
		}
		if piece != "" {
			if _, err = io.WriteString(w, piece); err == nil {
				err = http.NewResponseController(w).Flush()
			}
		}
		if sent(); err != nil {
			return nil
		}
		piece = ""
		select {
		case <-moved:
		case <-beat.C:
			piece = ":\n\n"
		case <-r.Context().Done():
			return nil
		}
	}
}

func (h *Host) getStatus(w http.ResponseWriter, r *http.Request) (err error) {
	at := h.machine.written()
	s := HostStatus{App: h.options.Name, Cluster: at.Cluster, Block: at.Last, RulesFrom: cmp.Or(at.RulesFrom, h.options.RulesFrom)}
	s.Rules, s.Height = h.machine.nextRules(at), max(s.Block, h.height.Load())
	keys, rules := h.keys.get()
	if s.LogRules = rules; len(keys) > 0 {
		s.Key = keys[len(keys)-1].String()
	}
	if user := r.Header.Get(userHeader); user != "" {
		if _, err := unhex(user, ed25519.PublicKeySize); err != nil {
			return problem{http.StatusBadRequest, "the user: " + err.Error(), ""}
		}
		if s.Next, err = h.machine.nextNumber(user); err != nil {
			return err
		}
	}
	s.Attested, s.Differs = h.compared.get()
	hash, ok, err := h.machine.hash(s.Block)
	if errors.Is(err, ErrDamaged) {
		return err
	}
	if ok {
		s.State = hash.String()
	}
	reply(w, http.StatusOK, s)
	return nil
}

// getBlock returns the state's hash after a block, to find the first one after which two
// hosts differ.
func (h *Host) getBlock(w http.ResponseWriter, r *http.Request) error {
	height, err := strconv.ParseUint(r.PathValue("height"), 10, 64)
	if err != nil {
		return problem{http.StatusBadRequest, fmt.Sprintf("%.40q is no height", r.PathValue("height")), ""}
	}
	hash, ok, err := h.machine.hash(height)
	if err != nil {
		return err
	}
	if !ok {
		return problem{http.StatusNotFound, fmt.Sprintf("the state after block %d is not known", height),
			fmt.Sprintf("only blocks with values count, and only the last %d", keptHashes)}
	}
	reply(w, http.StatusOK, BlockState{Block: height, State: hash.String()})
	return nil
}

func (h *Host) getSnapshot(w http.ResponseWriter, r *http.Request) error {
	from := access.Origin(r.RemoteAddr)
	if !h.copying.Acquire(from, 1) {
		return crowded("copies of the state at once", maxCopying)
	}
	defer h.copying.Release(from, 1)
	w.Header().Set("Content-Type", "application/octet-stream")
	err := h.machine.Snapshot(w)
	if errors.Is(err, ErrNoSnapshot) {
		return problem{http.StatusNotFound, err.Error(), fmt.Sprintf("there is one every %d blocks", attestEvery)}
	}
	if err != nil {
		h.options.Log.Warn("a snapshot was not sent completely", "err", err)
		panic(http.ErrAbortHandler) // so that the reader notices
	}
	return nil
}
