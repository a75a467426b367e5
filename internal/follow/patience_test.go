package follow

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"abad/internal/log/logstore"
	"abad/internal/testing/tier"
	"abad/store"
)

// The only source with the next values restarts. An error of RetryAfterFill ends a follower with a transparency log.
func TestTransparencyLogOutlivesARestartOfTheArchive(t *testing.T) {
	tier.Slow(t)
	h := newHistory(t, 2, 8)
	down := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	t.Cleanup(down.Close)
	s, err := store.Open(h.dirs[8], store.Options{})
	h.must(err)
	h.must(logstore.SetPruned(s, 5), s.DropBatches(5), s.Close())
	_, short, _ := h.follow(h.dirs[8], down.URL)

	conf := config(t, h.Cluster, short.URL(), down.URL)
	conf.Dir, conf.AllHeaders = h.dirs[2], true
	f, _, _ := run(t, conf)
	ctx, cancel := context.WithTimeout(t.Context(), 2*prunedPatience)
	defer cancel()
	h.must(f.RetryAfterFill(ctx, logstore.ErrPruned, func(ctx context.Context) error {
		if f.WaitCertificate(ctx, 4) != nil {
			return nil
		}
		_, err := f.Values(4)
		return err
	}))
}
