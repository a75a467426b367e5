package follow

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"

	"abad/internal/testing/apitest"
	"abad/store"
)

// The repairer does without a record only if enough peers say that they lack it.
func TestASourceThatHasPrunedARecordLacksIt(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, texts("value ", 5)...)
	conf := config(t, c, c.URLs...)
	f, api, stop := run(t, conf)
	same(t, c, f, api, height)
	block, err := f.Block(1)
	if err != nil {
		t.Fatal(err)
	}
	stop()
	prune(t, conf.Dir, 2)
	_, withoutValues, _ := run(t, conf)
	withoutHeaders := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusGone)
		w.Write([]byte(`{"error":"the header of block 1 was pruned","code":"pruned","first":3}`))
	}))
	defer withoutHeaders.Close()

	conf = config(t, c, withoutValues.URL(), withoutHeaders.URL)
	source := copies{conf: &conf}
	if _, err := source.Batch(t.Context(), 0, store.Corruption{Height: 1, Digest: block.Batches[0].Digest}); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a batch: %v", err)
	}
	if _, err := source.Block(t.Context(), 1, 1); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a block: %v", err)
	}
}
