package clients

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/internal/testing/proctest"
)

// patience ends a call that hangs. No case depends on it.
const patience = 5 * time.Minute

// library is a client library that is installed outside the checkout.
type library struct {
	driver *exec.Cmd
	// language marks its programs in the docs, and program returns the command that runs one in a directory.
	language string
	program  func(dir, text string) *exec.Cmd
	// platform is a case for what a driver cannot set up, or nil.
	platform func(*testing.T, *cluster)
}

// installers has a function for each library, from the file of that name.
var installers = map[string]func(*testing.T) library{}

type object = map[string]any

// result has the members of all results and items.
type result struct {
	Block, Index, Number, Count, Height uint64
	ID, Cluster, Writer, Name, Owner    string
	Missing, Version                    uint64
	Writers                             []string
	Value                               []byte
	Pruned, Complete                    bool
}

func (r result) position() string { return fmt.Sprintf("%d.%d", r.Block, r.Index) }

type failure struct {
	Kind, Message, Code, ID string
	Status                  int
}

// reply is a line from a driver.
type reply struct {
	Call   int
	Item   *result
	Result json.RawMessage
	Error  *failure
}

// driver is the running driver of a library.
type driver struct {
	library
	name string

	mu       sync.Mutex
	requests *json.Encoder
	calls    []chan reply
	ended    chan struct{}
}

func startDriver(t *testing.T, name string, l library) *driver {
	in, err := l.driver.StdinPipe()
	must(t, err)
	out, err := l.driver.StdoutPipe()
	must(t, err)
	l.driver.Stderr = t.Output()
	t.Cleanup(proctest.Start(t, l.driver).Kill)
	return newDriver(name, l, in, out)
}

func newDriver(name string, l library, in io.Writer, out io.Reader) *driver {
	d := &driver{library: l, name: name, requests: json.NewEncoder(in), ended: make(chan struct{})}
	go func() {
		defer close(d.ended)
		for replies := json.NewDecoder(bufio.NewReader(out)); ; {
			var r reply
			if replies.Decode(&r) != nil {
				return
			}
			d.mu.Lock()
			call := d.calls[r.Call]
			d.mu.Unlock()
			call <- r
		}
	}()
	return d
}

// outcome is all that a call has returned.
type outcome struct {
	request string
	items   []result
	result  json.RawMessage
	err     *failure
}

// start sends a request. wait returns its outcome, and any goroutine may call it.
func (d *driver) start(client object, op string, args object) (wait func() outcome) {
	_, wait = d.watch(client, op, args)
	return wait
}

// watch is [driver.start] that also tells how many replies have come before wait is called.
func (d *driver) watch(client object, op string, args object) (replied func() int, wait func() outcome) {
	room, _ := args["take"].(int)
	replies := make(chan reply, room+1)
	d.mu.Lock()
	request := object{"call": len(d.calls), "op": op}
	d.calls = append(d.calls, replies)
	d.mu.Unlock()
	if maps.Copy(request, args); client != nil {
		request["client"] = client
	}
	d.send(request)
	return func() int { return len(replies) }, func() outcome {
		o := outcome{request: fmt.Sprintf("%s %.200s", op, fmt.Sprintf("%q", args))}
		for late := time.After(patience); ; {
			select {
			case r := <-replies:
				if r.Item == nil {
					o.result, o.err = r.Result, r.Error
					return o
				}
				o.items = append(o.items, *r.Item)
			case <-d.ended:
				o.err = &failure{Message: "the driver has ended"}
				return o
			case <-late:
				o.err = &failure{Message: fmt.Sprintf("the call hangs after %d items", len(o.items))}
				return o
			}
		}
	}
}

var sending sync.Mutex

func (d *driver) send(request object) {
	sending.Lock()
	defer sending.Unlock()
	d.requests.Encode(request) // it fails only if the driver has ended
}

func (d *driver) call(client object, op string, args object) outcome {
	return d.start(client, op, args)()
}

// ok returns the result of a call that must succeed.
func (o outcome) ok(t *testing.T) (r result) {
	t.Helper()
	if o.err != nil {
		t.Fatalf("%s: %+v", o.request, *o.err)
	}
	json.Unmarshal(o.result, &r) // some results are arrays, or null
	return r
}

// is checks the values of an iterator's items, or else that of the result.
func (o outcome) is(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	if r := o.ok(t); !o.null() {
		o.items = append(o.items, r)
	}
	for _, item := range o.items {
		got = append(got, string(item.Value))
	}
	if !slices.Equal(got, want) {
		t.Fatalf("%s: got %.80q, want %.80q", o.request, got, want)
	}
}

func (o outcome) null() bool { return len(o.result) == 0 || string(o.result) == "null" }

// fails checks the kind of the error, and its code if want has one after a space.
func (o outcome) fails(t *testing.T, want string) failure {
	t.Helper()
	if o.err == nil {
		t.Fatalf("%s: got %.200s and %d items, want %s", o.request, o.result, len(o.items), want)
	}
	if kind, code, _ := strings.Cut(want, " "); o.err.Kind != kind || code != "" && o.err.Code != code {
		t.Fatalf("%s: got %+v, want %s", o.request, *o.err, want)
	}
	return *o.err
}

func (f failure) says(t *testing.T, want string) {
	t.Helper()
	if !strings.Contains(f.Message, want) {
		t.Fatalf("the message %q lacks %q", f.Message, want)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
