package lab

import (
	"strings"
	"testing"

	"abad/api"
	"abad/batch"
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
