package app

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/text"
)

// sizeStatements say how large the state at a point is, so that a new host knows how much to take from a stranger.
func sizeStatements(at point, size uint64) (list []statement) {
	if at.Block > 0 {
		list = append(list, statement{sizeTopic(at.Era, at.Block), strconv.AppendUint(nil, size, 10)})
	}
	return append(list, statement{sizesTopic, []byte("yes")}) // each time, since nodes forget old topics
}

func sizeTopic(era, block uint64) string { return stateTopic(era, block) + "/size" }

// sizesTopic is attested once f+1 hosts say sizes, which those of release 112e69c do not. From then on a snapshot needs one.
const sizesTopic = stateTopics + "sizes"

// saySizes says that this host says sizes, and the size of its snapshot, which an older release may have made.
func (h *Host) saySizes(ctx context.Context) error {
	at, size, err := h.machine.snapshotSize()
	if err != nil {
		return err
	}
	for _, s := range sizeStatements(at, size) {
		_ = h.say(ctx, h.topic(s.topic), s.value) // the node refuses if it has said another size; states are compared, too
	}
	return nil
}

// restore begins with the state of another host, or else with that of the next.
func (h *Host) restore(ctx context.Context, ended bft.Ended) (failed error) {
	for _, from := range hostsOf(h.options.Restore) {
		err := h.restoreFrom(ctx, hostURL(from), ended)
		if err == nil {
			h.options.Log.Info("restored", "from", from, "block", h.machine.Height())
			return nil
		}
		failed = errors.Join(failed, fmt.Errorf("the state of %s: %w", from, err))
		if ctx.Err() != nil {
			break
		}
	}
	return failed
}

// restoreFrom believes nothing but the height in the head of the snapshot. The rest is from the host's own node.
func (h *Host) restoreFrom(ctx context.Context, from string, ended bft.Ended) error {
	source, err := download(ctx, from+"/snapshot")
	if err != nil {
		return err
	}
	defer source.Close()
	in := bufio.NewReaderSize(source, snapshotBuffer)
	head, err := h.machine.readHead(in)
	if err != nil {
		return err
	}
	head.Era = ended.Of(head.Block)
	hash, size, err := h.vouched(ctx, head.Era, head.Block)
	if err != nil {
		return err
	}
	if _, err := h.node.Page(ctx, api.Position{Block: head.Block + 1}, 1); hasStatus(err, http.StatusGone) {
		return fmt.Errorf("it is at block %d, and the node no longer has the next one", head.Block)
	}
	attested := func(block uint64, got bft.Hash) error {
		if got.String() != hash {
			return fmt.Errorf("the cluster attests the state %.64s after block %d, not %s", hash, block, got)
		}
		return nil
	}
	if err := errors.Join(attested(head.Block, head.Hash), checkFreeSpace(h.options.Dir, size)); err != nil {
		return err
	}
	var looked uint64
	told := time.Now()
	return h.machine.load(in, head, attested, func(got uint64) error {
		if size > 0 && got > size {
			return fmt.Errorf("%w: it is larger than the %d bytes that the cluster attests", ErrSnapshot, size)
		}
		if got < looked+minFree/16 {
			return nil
		}
		if looked = got; time.Since(told) > tellEvery {
			told = time.Now()
			h.options.Log.Info("restoring", "from", from, "MiB", got>>20, "of", size>>20)
		}
		return checkFreeSpace(h.options.Dir, 0)
	})
}

const (
	// vouchWait is how long the cluster has to attest a snapshot. The other host waits writeWait for its reader.
	vouchWait = 20 * time.Second
	tellEvery = 5 * time.Second
)

// vouched returns the hash and the size that the cluster attests. The size is 0 if too few hosts say sizes.
func (h *Host) vouched(ctx context.Context, era, block uint64) (hash string, size uint64, err error) {
	ctx, cancel := context.WithTimeout(ctx, vouchWait)
	defer cancel()
	state, err := h.node.WaitAttestation(ctx, h.topic(stateTopic(era, block)))
	if err != nil {
		return "", 0, fmt.Errorf("the cluster does not attest a state after block %d: %w", block, err)
	}
	var sizes api.Attestation
	err = h.patiently(ctx, func() (err error) {
		sizes, err = h.node.Attestation(ctx, h.topic(sizesTopic))
		return err
	})
	if err != nil && !notYet(err) {
		return "", 0, err
	}
	if sizes.State != "attested" {
		h.options.Log.Warn("too few hosts run a release that attests the size of a snapshot: only the disk limits it")
		return string(state.Value), 0, nil
	}
	said, err := h.node.WaitAttestation(ctx, h.topic(sizeTopic(era, block)))
	if err == nil {
		size, err = strconv.ParseUint(string(said.Value), 10, 64)
	}
	if err != nil {
		return "", 0, fmt.Errorf("the cluster does not attest the size of the state after block %d: %w", block, err)
	}
	return string(state.Value), max(size, 1), nil
}

// A host has pieceWait for each piece of a snapshot, so one that sends a byte now and then is left.
const (
	piece     = 64 << 10
	pieceWait = 15 * time.Second
)

var errSlow = fmt.Errorf("the host has sent less than %d KiB in %v", piece>>10, pieceWait)

// paced reads from a host. Only the time that it waits for the host counts.
type paced struct {
	body   io.ReadCloser
	ctx    context.Context
	cancel context.CancelCauseFunc
	got    int // of this piece
	waited time.Duration
}

func newPaced(ctx context.Context) *paced {
	ctx, cancel := context.WithCancelCause(ctx)
	return &paced{ctx: ctx, cancel: cancel}
}

func download(ctx context.Context, url string) (*paced, error) {
	p := newPaced(ctx)
	var resp *http.Response
	req, err := http.NewRequestWithContext(p.ctx, http.MethodGet, url, nil)
	if err == nil {
		err = p.wait(func() (err error) {
			resp, err = (&http.Client{CheckRedirect: sameMachine}).Do(req)
			return err
		})
	}
	if err != nil {
		p.cancel(nil)
		return nil, err
	}
	if p.body = resp.Body; resp.StatusCode != http.StatusOK {
		defer p.Close()
		reason, _ := io.ReadAll(io.LimitReader(p, maxRefused))
		return nil, fmt.Errorf("%d: %s", resp.StatusCode, text.Printable(text.Trim(string(reason))))
	}
	return p, nil
}

func (p *paced) wait(fn func() error) error {
	began := time.Now()
	late := time.AfterFunc(pieceWait-p.waited, func() { p.cancel(errSlow) })
	defer late.Stop()
	err := fn()
	if p.waited += time.Since(began); err != nil && p.ctx.Err() != nil {
		return context.Cause(p.ctx)
	}
	return err
}

func (p *paced) Read(into []byte) (n int, err error) {
	err = p.wait(func() (err error) {
		n, err = p.body.Read(into)
		return err
	})
	if p.got += n; p.got >= piece {
		p.got, p.waited = 0, 0
	}
	return n, err
}

func (p *paced) Close() error {
	p.cancel(nil)
	return p.body.Close()
}
