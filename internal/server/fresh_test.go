package server_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/log/fresh"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// unsure is a node whose fresh reads do what a test says, and that never has certificates or outcomes.
type unsure struct {
	*apitest.Log
	fresh func(context.Context) (uint64, error)
}

func (u unsure) Fresh(ctx context.Context) (uint64, error) { return u.fresh(ctx) }

func (unsure) WaitCertificate(ctx context.Context, _ uint64) error {
	<-ctx.Done()
	return context.Cause(ctx)
}

func (u unsure) WaitOutcomes(ctx context.Context, height uint64) error {
	return u.WaitCertificate(ctx, height)
}

func serveUnsure(t *testing.T, limits server.Limits, read func(context.Context, *apitest.Log) (uint64, error)) *served {
	return serve(t, func(c *server.Config) {
		log := c.Node.(*apitest.Log)
		c.Node, c.Limits = unsure{log, func(ctx context.Context) (uint64, error) { return read(ctx, log) }}, limits
	})
}

func cutOff(ctx context.Context, _ *apitest.Log) (uint64, error) {
	<-ctx.Done()
	return 0, fmt.Errorf("%w: %w", fresh.ErrUnconfirmed, context.Cause(ctx))
}

func TestFreshReadWaitsForTheSource(t *testing.T) {
	s := serveUnsure(t, server.Limits{}, func(ctx context.Context, log *apitest.Log) (uint64, error) {
		log.Commit()
		return log.Fresh(ctx)
	})
	s.log.Hold()
	if _, err := s.log.Enqueue(time.Now(), batch.Value{ID: s.log.NewID(), Payload: []byte("late")}); err != nil {
		t.Fatal(err)
	}
	s.want(s.call("GET", "/v1/blocks/1", ""), 404, "there is no block 1")
	s.want(s.call("GET", "/v1/blocks/1?fresh=false", ""), 404, "there is no block 1")
	s.want(s.call("GET", "/v1/blocks/1?fresh=yes", ""), 400, "neither true nor false")
	s.want(s.call("GET", "/v1/blocks/1?fresh=false&fresh=true", ""), 400, "2 times")
	s.want(s.call("GET", "/v1/blocks/1?frseh=true", ""), 400, "certificate, fresh")
	s.want(s.call("GET", "/v1/links?fresh=true", ""), 400, `no parameter "fresh"`)
	s.want(s.call("POST", "/v1/agreements/x?fresh=true", "dawn"), 400, `no parameter "fresh"`)
	s.want(s.call("GET", "/v1/blocks/1?certificate=false&fresh=true", ""), 200, "")
}

// A path refuses a fresh read that the source cannot confirm, and those paths are the ones that the description names.
func TestFreshPathsAreDescribed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, described := serveUnsure(t, server.Limits{}, cutOff), 0
		for path, item := range readSpec(t)["paths"].(object) {
			get, _ := item.(object)["get"].(object)
			parameters, _ := get["parameters"].([]any)
			if !slices.ContainsFunc(parameters, func(p any) bool { return p.(object)["$ref"] == "#/components/parameters/Fresh" }) {
				continue
			}
			described++
			w := s.call("GET", strings.NewReplacer("{", "", "}", "").Replace(path)+"?fresh=true", "")
			s.want(w, 503, "timed out after 5s")
			if e := failure(t, w.Body.Bytes()); e.Code != api.CodeNotFresh || e.Hint == "" || w.Header().Get("Retry-After") == "" {
				t.Errorf("%s: %+v", path, e)
			}
		}
		if described != server.FreshPaths() {
			t.Errorf("%d paths take the parameter, and %s has it for %d", server.FreshPaths(), specFile, described)
		}
	})
}

func TestFreshReadWaitsForWhatFollowsTheBlocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serveUnsure(t, server.Limits{}, func(context.Context, *apitest.Log) (uint64, error) { return 7, nil })
		for _, path := range []string{"/v1/beacon/latest", "/v1/decisions/x", "/v1/agreements/x"} {
			s.want(s.call("GET", path+"?fresh=true", ""), 503, "block 7, but not yet")
		}
	})
}

func TestFreshReadsThatWaitAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serveUnsure(t, server.Limits{Watching: 2}, cutOff)
		statuses := make(chan int)
		for range 3 {
			go func() { statuses <- s.call("GET", "/v1/log?fresh=true", "").Code }()
		}
		if got := []int{<-statuses, <-statuses, <-statuses}; !slices.Equal(got, []int{429, 503, 503}) {
			t.Errorf("three reads get %v", got)
		}
	})
}

func TestHandlersKnowOfAFreshRead(t *testing.T) {
	s := serveUnsure(t, server.Limits{}, func(context.Context, *apitest.Log) (uint64, error) { return 7, nil })
	for query, want := range map[string]uint64{"": 0, "?fresh=false": 0, "?fresh=true": 7} {
		r := request(http.MethodGet, "/v1/log"+query, "")
		r.Pattern = "/v1/log"
		if height, is := s.srv.FreshAt(r); height != want || is != (want > 0) {
			t.Errorf("%q: %d, %v", query, height, is)
		}
	}
}
