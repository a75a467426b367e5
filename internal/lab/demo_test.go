package lab

import (
	"cmp"
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/lab/attack"
)

// The demo succeeds only if each value is in the log once.
func TestExactlyOnce(t *testing.T) {
	a, b, c := batch.ValueID{1}, batch.ValueID{2}, batch.ValueID{3}
	want := map[batch.ValueID]string{a: "a", b: "b"}
	first, second := api.Entry{Block: 1, ID: a, Value: []byte("a")}, api.Entry{Block: 1, Index: 1, ID: b, Value: []byte("b")}
	for name, test := range map[string]struct {
		log []api.Entry
		bad string
	}{
		"right":      {[]api.Entry{first, second}, ""},
		"missing":    {[]api.Entry{first}, "is missing"},
		"twice":      {[]api.Entry{first, second, first}, "is in the log twice"},
		"unknown":    {[]api.Entry{first, {ID: c, Value: []byte("c")}}, "was never submitted"},
		"other text": {[]api.Entry{first, {ID: b, Value: []byte("x")}}, `is "x", not "b"`},
	} {
		err := exactlyOnce(test.log, want)
		if err == nil && test.bad != "" || err != nil && (test.bad == "" || !strings.Contains(err.Error(), test.bad)) {
			t.Errorf("%s: %v, not %q", name, err, test.bad)
		}
	}
}

// Three nodes decide without the liar, and their links to the killed node still count as up.
func TestDemoWaitsForALateLiar(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), demoTime)
	defer cancel()
	var out strings.Builder
	err := withFleet(ctx, "test", demoNodes, Dealt, &out, func(ctx context.Context, f *fleet) error {
		s := &story{out: &out, fleet: f}
		if err := cmp.Or(f.start(demoNodes), f.connect(ctx, "")); err != nil {
			return err
		}
		f.nodes[3].Kill()
		liar, err := attack.NewMember(f.homes[3].Dir)
		if err != nil {
			return err
		}
		liar.Lie(true)
		f.hostile.Go(func() {
			pace.Sleep(ctx, time.Second)
			liar.Run(ctx)
		})
		return cmp.Or(s.lie(ctx, liar), s.compare(ctx))
	})
	if err != nil || !regexp.MustCompile(`contradicting itself [1-9]`).MatchString(out.String()) {
		t.Errorf("%v\n%s", err, &out)
	}
}
