package lab

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

func TestPrefixer(t *testing.T) {
	var out bytes.Buffer
	p := &prefixer{prefix: "node0 | ", lock: &sync.Mutex{}, out: &out}
	for _, piece := range []string{"a", "b\nc\n", "\n", "d"} {
		fmt.Fprint(p, piece)
	}
	p.Close()
	if want := "node0 | ab\nnode0 | c\nnode0 | \nnode0 | d\n"; out.String() != want {
		t.Errorf("%q, not %q", out.String(), want)
	}
	out.Reset()
	p.Write(bytes.Repeat([]byte("x"), longestLine+1))
	if len(p.line) > longestLine {
		t.Errorf("%d bytes wait for the end of a line", len(p.line))
	}
}

// A cluster goes on without a node, and fails when the last one has gone.
func TestLocalEndsWithItsLastNode(t *testing.T) {
	var out, errs strings.Builder
	homes := []Home{{Dir: filepath.Join(t.TempDir(), "gone"), API: "a"}, {Dir: filepath.Join(t.TempDir(), "gone"), API: "b"}}
	err := Local{Homes: homes, Out: &out, Errs: &errs, Banner: func(bool) string { return "" }}.Run(t.Context())
	if err == nil || err.Error() != "all 2 nodes have exited" || out.String() != "node0 a\nnode1 b\n" {
		t.Errorf("%v, after %q", err, out.String())
	}
	for _, want := range []string{"node0 | ", "abad: node 0 exited (exit status 1)", "abad: node 1 exited (exit status 1)"} {
		if !strings.Contains(errs.String(), want) {
			t.Errorf("no %q in:\n%s", want, errs.String())
		}
	}
}
