package client_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// Each way to submit returns at once, and says how long the quota needs.
func TestExhaustedQuota(t *testing.T) {
	cluster := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Limits.MemberBytes = 10_000 }, nil)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(cluster.Nodes[0])})
	c, ctx := connect(t, client.Config{URL: url}), t.Context()
	if _, err := c.Submit(ctx, []byte(strings.Repeat("x", 15_000))); err != nil {
		t.Fatal(err)
	}
	_, one := c.Submit(ctx, []byte("a"))
	several := c.SubmitAll(ctx, [][]byte{[]byte("a"), []byte("b")})[1].Err
	p := must(c.Pipeline(ctx))
	defer p.Close()
	if err := p.Send(c.NewID(), []byte("a")); err != nil {
		t.Fatal(err)
	}
	_, piped := p.Next()
	for way, err := range map[string]error{"Submit": one, "SubmitAll": several, "Pipeline": piped} {
		refused, ok := errors.AsType[*client.Error](err)
		if !ok || refused.Code != api.CodeOverBudget || refused.RetryAfter < 11*time.Hour || errors.As(err, new(*client.Unsettled)) {
			t.Errorf("%s: %v", way, err)
		}
	}
}

func TestOtherNodesHaveTheirOwnQuotas(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		good := nodeWith(logOf(t, "a"))
		spent := except(good, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Retry-After", "3600")
			replying(429, api.Error{Error: "no", Code: api.CodeOverBudget}).ServeHTTP(w, r)
		})
		several, _ := touring(t, spent, spent, spent, good)
		named, _ := naming(t, client.Config{}, spent, spent, spent, good)
		for _, c := range []*client.Client{several, named} {
			if _, err := c.Submit(t.Context(), []byte("x")); err != nil {
				t.Error(err)
			}
		}
		c, _ := touring(t, spent, spent, spent, nil)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := c.Submit(ctx, []byte("x"))
		if refused, ok := errors.AsType[*client.Error](err); !ok || refused.RetryAfter != time.Hour || ctx.Err() != nil {
			t.Error(err)
		}
	})
}
