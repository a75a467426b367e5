package app

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"abad/client"
	"abad/internal/testing/testnet"
)

// doubled is the tally with another rule.
type doubled struct{ tally }

func (d doubled) Apply(tx *Tx, c Command) (any, error) {
	n, err := d.tally.Apply(tx, c)
	if n, ok := n.(int); ok && err == nil {
		counts.Put(tx, c.From, 2*n)
		return 2 * n, nil
	}
	return n, err
}

// ask runs the command of a user, and returns what it prints.
func ask(t *testing.T, host string) (out, errs string) {
	t.Helper()
	var said, wrong bytes.Buffer
	p := program{name: "tally", app: tally{}, out: &said, errs: &wrong}
	if code := p.main(t.Context(), []string{"ask", "-host", host, "all"}); code != 0 {
		t.Fatalf("exit status %d: %s", code, &wrong)
	}
	return said.String(), wrong.String()
}

// awaitStatus waits until the status of a host has this text.
func awaitStatus(t *testing.T, host, want string) {
	t.Helper()
	testnet.Eventually(t, "a status with "+want, func() bool { return strings.Contains(get(t, host+"/status"), want) })
}

// Somebody changes the rules at one of two hosts. Both say so after the first command, and stop when
// the hosts are the same again.
func TestChangedRules(t *testing.T) {
	nodes := cluster(t, 4)
	first, _ := startHost(t, tally{}, Options{Node: client.Config{URL: nodes[0]}})
	dir := t.TempDir()
	second, r := startHost(t, tally{}, Options{Dir: dir, Node: client.Config{URL: nodes[1]}})
	alice := NewSession(newKey(t), first)
	do(t, alice, add{"Add": 1})
	awaitStatus(t, second, `"certificate":`) // of the state after the first block
	if _, errs := ask(t, first); errs != "" {
		t.Error(errs)
	}
	r.cancel()
	if err := r.wait(); err != nil {
		t.Fatal(err)
	}
	second, r = startHost(t, doubled{}, Options{Dir: dir, Node: client.Config{URL: nodes[1]}})
	last := do(t, alice, add{"Add": 1})
	get(t, fmt.Sprint(second, "/ask/all?at=", last.Block))
	for i, host := range []string{first, second} {
		awaitStatus(t, host, fmt.Sprintf(`"differs":{"block":%d,"nodes":[%d]}`, last.Block, 1-i))
		if out, errs := ask(t, host); out != fmt.Sprintln(2+2*i) || !strings.Contains(errs, fmt.Sprintf("node %d attests another state", 1-i)) {
			t.Errorf("%s: %s %s", host, out, errs)
		}
	}
	r.cancel()
	if err := r.wait(); err != nil {
		t.Fatal(err)
	}
	startHost(t, tally{}, Options{Node: client.Config{URL: nodes[1]}}) // with the right rules, from the first block on
	do(t, alice, add{"Add": 1})
	testnet.Eventually(t, "the warning ends", func() bool { return !strings.Contains(get(t, first+"/status"), `"differs"`) })
}

// A host with other rules than most stops after the first command that shows it, also when it reads
// old blocks again. One that is to be inspected goes on.
func TestOutvotedHostStops(t *testing.T) {
	nodes := cluster(t, 4)
	first, _ := startHost(t, tally{}, Options{Node: client.Config{URL: nodes[0]}})
	startHost(t, tally{}, Options{Node: client.Config{URL: nodes[1]}})
	alice := NewSession(newKey(t), first)
	do(t, alice, add{"Add": 1})
	awaitStatus(t, first, `"certificate":`)
	_, r := startHost(t, doubled{}, Options{Node: client.Config{URL: nodes[0]}}) // its own node has attested the state
	if err := r.wait(); !errors.Is(err, ErrDiffers) {
		t.Error(err)
	}
	inspected, _ := startHost(t, doubled{}, Options{Node: client.Config{URL: nodes[2]}, Inspect: true})
	last := do(t, alice, add{"Add": 1})
	if got := get(t, fmt.Sprint(inspected, "/ask/all?at=", last.Block)); got != "200 6\n" {
		t.Error(got)
	}
}

// Hosts meet at the last block, even if it left the state as it was: one that comes later does not
// stop at the blocks before.
func TestStatesComparedAfterOtherValues(t *testing.T) {
	nodes := cluster(t, 4)
	node, err := client.New(client.Config{URL: nodes[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	first, _ := startHost(t, tally{}, Options{Node: client.Config{URL: nodes[0]}})
	done := do(t, NewSession(newKey(t), first), add{"Add": 1})
	testnet.Eventually(t, "the first host attests its state", func() bool {
		a, err := node.Attestation(t.Context(), "tally/"+stateTopic(1, done.Block))
		return err == nil && a.Said != nil
	})
	other, err := node.Submit(t.Context(), []byte("no command"))
	if err != nil {
		t.Fatal(err)
	}
	second, _ := startHost(t, doubled{}, Options{Node: client.Config{URL: nodes[1]}})
	for i, host := range []string{first, second} {
		awaitStatus(t, host, fmt.Sprintf(`"differs":{"block":%d,"nodes":[%d]}`, other.Block, 1-i))
	}
}

// A node that is away when the log comes to rest gets the state later.
func TestStateAttestedAgain(t *testing.T) {
	node, err := url.Parse(cluster(t, 1)[0])
	if err != nil {
		t.Fatal(err)
	}
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }}
	var statements atomic.Int32
	between := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && strings.Contains(r.URL.Path, stateTopics) && statements.Add(1) == 1 {
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(between.Close)
	host, _ := startHost(t, tally{}, Options{Node: client.Config{URL: between.URL}})
	do(t, NewSession(newKey(t), host), add{"Add": 1})
	awaitStatus(t, host, `"certificate":`)
	if n := statements.Load(); n < 2 {
		t.Errorf("%d statements, so none was lost", n)
	}
}
