package app

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/text"
)

func (h *Host) restore(ctx context.Context, ended bft.Ended) error {
	from := strings.TrimRight(text.Trim(h.options.Restore), "/") + "/snapshot"
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		reason, _ := io.ReadAll(io.LimitReader(resp.Body, 1000))
		return fmt.Errorf("%s: %s: %s", from, resp.Status, reason)
	}
	return h.machine.Restore(resp.Body, func(block uint64, hash bft.Hash) error {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		a, err := h.node.WaitAttestation(ctx, h.topic(stateTopic(ended.Of(block), block)))
		if err == nil && string(a.Value) != hash.String() {
			err = fmt.Errorf("the cluster attests the state %s after block %d, not %s", a.Value, block, hash)
		}
		return err
	})
}
