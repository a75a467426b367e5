package app

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
)

// A certificate is one value in the log. Its lines are:
//
//	abad/certificate/v1
//	APP
//	BLOCK INDEX CALL ERA SIGNATURE     see [Certificate]; the signature in hexadecimal
//
// Spaces fill it up to certificateSize.
const certificateFormat = "abad/certificate/v1\n"

// certificateSize bounds what strangers can cause. To check a certificate takes as long as for 20 commands, so it has to
// be as large as these. A limit on their number would let false ones keep the true one out.
const certificateSize = 5 << 10

func (c Certificate) text(app string) []byte {
	text := fmt.Appendf(nil, "%s%s\n%d %d %d %d %x\n", certificateFormat, app, c.For.By.Block, c.For.By.Index, c.For.Call, c.Era, c.Signature)
	return append(text, bytes.Repeat([]byte{' '}, certificateSize-len(text))...)
}

// parseCertificate reads a certificate for an application. There is only one form of each.
func parseCertificate(text []byte, app string) (c Certificate, ok bool) {
	if len(text) != certificateSize {
		return c, false
	}
	rest, ok := bytes.CutPrefix(text, []byte(certificateFormat+app+"\n"))
	if !ok {
		return c, false
	}
	_, err := fmt.Sscanf(string(rest), "%d %d %d %d %x", &c.For.By.Block, &c.For.By.Index, &c.For.Call, &c.Era, &c.Signature)
	return c, err == nil && len(c.Signature) == coin.SignatureSize && bytes.Equal(c.text(app), text)
}

const (
	// maxFetching is how many certificates a host waits for at once. Each takes a connection to the node.
	maxFetching = 16
	// fetchWait is how long it waits for one, before it says the statement again.
	fetchWait = 10 * time.Second
)

// errNoUse means that the node will never have the certificate that is needed.
var errNoUse = errors.New("the topic was used before")

// certify puts the certificates that the state waits for into the log. All hosts submit the same values.
func (h *Host) certify(ctx context.Context) error {
	var hopeless sync.Map // of RevealID; another host may still bring it
	pause := pace.Backoff{Min: 10 * time.Millisecond, Max: time.Second}
	for {
		seen := h.machine.Height()
		list, err := h.machine.Reveals()
		if err != nil {
			return err
		}
		list = slices.DeleteFunc(list, func(r Reveal) bool { _, is := hopeless.Load(r.ID); return is })
		if len(list) == 0 {
			pause.Reset()
			err = h.awaitReveal(ctx, seen)
		} else if h.certifyAll(ctx, list, &hopeless) {
			pause.Reset()
		} else {
			err = pause.Wait(ctx)
		}
		if err != nil {
			return err
		}
	}
}

// awaitReveal waits for a call of [Tx.Reveal] after a block. To look into the state after each block would take longer.
func (h *Host) awaitReveal(ctx context.Context, after uint64) error {
	return h.moved.Wait(ctx, func() bool { return h.machine.revealed.Load() > after && h.machine.Height() > after })
}

// certifyAll tries each once, and reports whether all went well.
func (h *Host) certifyAll(ctx context.Context, list []Reveal, hopeless *sync.Map) bool {
	// A host that reads old blocks finds their certificates there.
	status, err := h.node.Status(ctx)
	if err != nil || h.reach(ctx, status.Height) != nil {
		return false
	}
	var fetching errgroup.Group
	fetching.SetLimit(maxFetching)
	for _, r := range list {
		fetching.Go(func() error {
			err := h.certifyOne(ctx, r)
			if errors.Is(err, errNoUse) {
				hopeless.Store(r.ID, true)
				h.options.Log.Error("envelopes cannot be opened", "topic", r.Statement.Topic, "err", err, "hint", "give each call of Tx.Reveal a topic of its own")
			} else if err != nil && ctx.Err() == nil {
				h.machine.complain(slog.LevelWarn, "envelopes are waiting for their certificate", "topic", r.Statement.Topic, "err", err, "hint", cmp.Or(client.Hint(err), "it requires f+1 hosts"))
			}
			return err
		})
	}
	return fetching.Wait() == nil
}

func (h *Host) certifyOne(ctx context.Context, r Reveal) error {
	ctx, cancel := context.WithTimeout(ctx, fetchWait)
	defer cancel()
	height := h.machine.Height()
	if waits, err := h.machine.waits(r.ID); err != nil || !waits {
		return err
	}
	// A host that has begun with a snapshot has not said it yet.
	err := h.say(ctx, r.Statement.Topic, r.Statement.Value)
	if hasStatus(err, http.StatusConflict) {
		return fmt.Errorf("%w: %w", errNoUse, err)
	} else if err != nil {
		return err
	}
	a, err := h.node.WaitAttestation(ctx, r.Statement.Topic)
	if err != nil {
		return err
	}
	c := Certificate{For: r.ID}
	if c.Signature, err = hex.DecodeString(a.Certificate); err != nil {
		return err
	}
	if c.Era, err = h.signer(ctx, r, c.Signature); err != nil {
		return err
	}
	receipt, err := h.submitAfter(ctx, c.text(h.options.Name), height)
	if err != nil {
		return err
	}
	return h.reach(ctx, receipt.Block)
}

// signer returns the first era, from that of the command on, whose key has made a signature.
func (h *Host) signer(ctx context.Context, r Reveal, signature []byte) (uint64, error) {
	keys, err := h.learnKeys(ctx)
	if err != nil {
		return 0, err
	}
	for era := max(r.Era, 1); era <= uint64(len(keys)); era++ {
		if keys[era-1].Verify(r.Statement.Message(), signature) == nil {
			return era, nil
		}
	}
	return 0, fmt.Errorf("%w: the node has a certificate for another value, or of an earlier key", errNoUse)
}
