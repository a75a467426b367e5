package app

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"abad/client"
	"abad/internal/base/access"
	"abad/seal"
)

// commandWait is how long a user waits for the outcome of a command.
const commandWait = 30 * time.Second

func isPreview(r *http.Request) bool { return strings.EqualFold(r.URL.Query().Get("preview"), "true") }

// checkPost refuses a compressed command, and one that may be meant as a preview, but would be carried out.
func checkPost(r *http.Request) error {
	if coding := r.Header.Get("Content-Encoding"); coding != "" && !strings.EqualFold(coding, "identity") {
		return problem{http.StatusUnsupportedMediaType, fmt.Sprintf("Content-Encoding %.40q is not supported", coding), "send the command as it is"}
	}
	if q := r.URL.Query(); q.Has("preview") && !isPreview(r) && !strings.EqualFold(q.Get("preview"), "false") {
		return problem{http.StatusBadRequest, fmt.Sprintf("preview=%.40q is neither true nor false", q.Get("preview")), ""}
	}
	return nil
}

// postCommand puts a command into the log, and answers when it was carried out here.
func (h *Host) postCommand(w http.ResponseWriter, r *http.Request) error {
	if err := checkPost(r); err != nil {
		return err
	}
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, int64(seal.Size(maxCommand+MaxBody))))
	sealed := seal.Is(text) && !isPreview(r)
	if _, large := errors.AsType[*http.MaxBytesError](err); large || !sealed && len(text) > maxCommand+MaxBody {
		return refuseCommand(http.StatusRequestEntityTooLarge, fmt.Sprintf("a command has at most %d bytes", MaxBody), "")
	} else if err != nil {
		return err
	}
	var c signed
	if !sealed {
		if c, err = h.verify(text, isPreview(r)); err != nil {
			return err
		}
	}
	after, err := strconv.ParseUint(cmp.Or(r.URL.Query().Get("after"), "0"), 10, 64)
	if err != nil {
		return problem{http.StatusBadRequest, fmt.Sprintf("after=%.40q is no block", r.URL.Query().Get("after")), ""}
	}
	ctx, cancel := context.WithTimeout(r.Context(), commandWait)
	defer cancel()
	var done Outcome
	switch from := access.Origin(r.RemoteAddr); {
	case sealed:
		done, err = h.carryOutSealed(ctx, text, from, after)
	case isPreview(r):
		done.Result, err = h.preview(ctx, c.Command, from)
	default:
		done, err = h.carryOut(ctx, c.Command, text, after)
	}
	if err != nil {
		return err
	}
	if done.Refused != "" {
		return fate{problem: problem{http.StatusUnprocessableEntity, done.Refused, ""}, code: done.Code, outcome: outcomeRefused, at: done.At}
	}
	reply(w, http.StatusOK, Done{Block: done.At.Block, Index: done.At.Index, Result: done.Result})
	return nil
}

// refuseCommand is for a command that cannot count at any host.
func refuseCommand(status int, text, hint string) error {
	return fate{problem: problem{status, text, hint}, outcome: outcomeRefused}
}

// fateOf makes an error say what became of the command. Unless this host knows better, another one may have it.
func fateOf(err error) fate {
	if f, ok := errors.AsType[fate](err); ok {
		return f
	}
	p, ok := errors.AsType[problem](err)
	if !ok {
		p = problem{status: http.StatusServiceUnavailable, text: err.Error()}
	}
	p.text += "; the command may still be executed"
	p.hint = strings.TrimPrefix(p.hint+"; resend the same command, here or to another host: it is executed only once", "; ")
	return fate{problem: p, outcome: outcomeUnknown}
}

// verify reads a command. For a preview it also takes what release 112e69c wanted: a command, which any host could carry out.
func (h *Host) verify(text []byte, preview bool) (signed, error) {
	format := commandFormat
	if preview && !bytes.HasPrefix(text, []byte(commandFormat)) {
		format = previewFormat
	}
	c, err := parseAs(format, text)
	cluster := h.machine.cluster()
	switch {
	case err != nil:
		return c, refuseCommand(http.StatusBadRequest, err.Error(), "docs/users.md shows how to create one")
	case c.app != h.options.Name:
		return c, refuseCommand(http.StatusNotFound, fmt.Sprintf("this is %q, not %q", h.options.Name, c.app), "")
	case smallOrder(c.From):
		return c, refuseCommand(http.StatusForbidden, "anybody can sign with this key, which is a point of small order", "generate a key from a random seed")
	case !c.genuine(cluster):
		return c, refuseCommand(http.StatusForbidden, "the signature is not the user's", "the cluster is part of what is signed: "+cluster)
	}
	return c, nil
}

// preview counts against the address, and not against the user: anybody can repeat what a user has signed.
func (h *Host) preview(ctx context.Context, c Command, from string) (json.RawMessage, error) {
	if !h.late.Acquire(from, 1) {
		return nil, crowded("previews and questions that wait", maxLate)
	}
	defer h.late.Release(from, 1)
	done, err := h.think(ctx)
	if err != nil {
		return nil, err
	}
	defer done()
	c.Time = time.Now().UTC()
	result, err := h.machine.Preview(c)
	if err != nil {
		return nil, questionError(err)
	}
	return result, nil
}

// carryOut submits a command, unless it was carried out before, and waits for the outcome. The user has signed it after
// that block.
func (h *Host) carryOut(ctx context.Context, c Command, text []byte, after uint64) (Outcome, error) {
	ctx, leave, err := h.link.while(ctx)
	if err != nil {
		return Outcome{}, err
	}
	defer leave()
	height := h.machine.Height()
	done, err := h.machine.recall(c, after)
	if !errors.Is(err, ErrNotYet) {
		return done, h.conflict(c, err)
	}
	if !h.waiting.Acquire(c.From, 1) {
		return done, problem{http.StatusTooManyRequests, "too many commands are in progress on this host",
			fmt.Sprintf("the limit is %d per user and %d in total", maxOfUser, maxWaiting)}
	}
	defer h.waiting.Release(c.From, 1)
	if logged := h.height.Load(); logged > height+heightSlack { // the log may have had the command, and forgotten its id
		if err := h.await(ctx, client.Receipt{Block: logged - heightSlack}, nil); err != nil {
			return done, err
		}
		if done, err = h.machine.recall(c, max(after, height)); !errors.Is(err, ErrNotYet) {
			return done, h.conflict(c, err)
		}
	}
	receipt, err := h.submit(ctx, text)
	if err := h.await(ctx, receipt, err); err != nil {
		return done, err
	}
	done, err = h.machine.recall(c, max(after, height)) // it had not counted by then
	return done, h.conflict(c, err)
}

// await takes the answer to a submission, and waits until its block has been applied.
func (h *Host) await(ctx context.Context, receipt client.Receipt, err error) error {
	if refused, ok := errors.AsType[*client.Error](err); ok && !refused.Passing() {
		return problem{http.StatusBadGateway, "the node refuses: " + refused.Message, refused.Hint}
	}
	if err == nil {
		err = h.reach(ctx, receipt.Block)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotYet, err)
	}
	return nil
}

// clocksDiffer is by how much clocks may differ without a word.
const clocksDiffer = time.Minute

// conflict says which number is free if that of a command is not.
func (h *Host) conflict(c Command, err error) error {
	f := fate{outcome: outcomeRefused}
	if errors.Is(err, ErrForgotten) {
		f.outcome = outcomeUnknown
	} else if !errors.Is(err, ErrNumber) && !errors.Is(err, errOvertaken) {
		return err
	}
	next, failed := h.machine.nextNumber(c.From)
	if failed != nil {
		return failed
	}
	f.problem = problem{http.StatusConflict, err.Error(), fmt.Sprintf("the next one that is free is %d", next)} // clients of release 112e69c may parse this
	if ahead := time.Until(time.UnixMilli(int64(next / slots))); ahead > clocksDiffer {
		f.text += fmt.Sprintf("; the user's last number is from a clock that is %v ahead of this host's", ahead.Round(time.Minute))
	}
	f.next = next
	return f
}
