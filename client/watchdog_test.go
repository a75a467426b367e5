package client_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/client"
)

// sending returns a client whose node writes each answer with send, and then breaks the connection.
func sending(t *testing.T, kind string, send func(io.Writer)) *client.Client {
	c := connect(t, client.Config{URL: "localhost", Attempts: 1})
	c.SetTransport(roundTrip(func(r *http.Request) (*http.Response, error) {
		in, out := io.Pipe()
		context.AfterFunc(r.Context(), func() { out.CloseWithError(context.Cause(r.Context())) })
		go func() {
			send(out)
			if kind == "application/json" {
				out.Close()
			}
			out.CloseWithError(io.ErrUnexpectedEOF)
		}()
		return &http.Response{StatusCode: 200, Body: in, Header: http.Header{"Content-Type": {kind}}}, nil
	}))
	return c
}

// pausing is an output that takes its time for its first write.
type pausing time.Duration

func (p *pausing) Write(data []byte) (int, error) {
	time.Sleep(time.Duration(*p))
	*p = 0
	return len(data), nil
}

func TestWhoIsBlamedForABrokenBackup(t *testing.T) {
	for name, c := range map[string]struct {
		output, node time.Duration
		hint         string
	}{
		"a slow output":               {6 * time.Minute, 0, "drops a reader"},
		"a node that ends":            {29 * time.Second, 0, "is the node running"},
		"one that ends after a pause": {time.Minute, time.Minute + 10*time.Second, "is the node running"},
	} {
		synctest.Test(t, func(t *testing.T) {
			err := sending(t, "application/octet-stream", func(w io.Writer) {
				io.WriteString(w, "first")
				time.Sleep(c.node)
				w.Write(make([]byte, 4<<20))
			}).Backup(t.Context(), new(pausing(c.output)))
			if !errors.Is(err, client.ErrUnreachable) || !strings.Contains(client.Hint(err), c.hint) ||
				strings.Contains(err.Error(), "too slow for 6m0s") != (c.output > time.Minute) {
				t.Errorf("%s: %v; %s", name, err, client.Hint(err))
			}
		})
	}
}

// A page may take many minutes on a slow link, but a node cannot hold the client with a few bytes.
func TestASlowPage(t *testing.T) {
	for rate, want := range map[int]string{2000: "", 500: "only 3"} {
		synctest.Test(t, func(t *testing.T) {
			_, err := sending(t, "application/json", func(w io.Writer) {
				for range 300 {
					if _, err := io.WriteString(w, strings.Repeat(" ", rate)); err != nil {
						return
					}
					time.Sleep(999 * time.Millisecond)
				}
				io.WriteString(w, `{"values":[],"next":"1.0","height":0}`)
			}).Page(t.Context(), client.Position{Block: 1}, 0)
			if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
				t.Errorf("at %d bytes per second: %v", rate, err)
			}
			time.Sleep(time.Second) // for the node
		})
	}
}

func TestAnIdleStreamKeepsNoLargeEvent(t *testing.T) {
	live := func() int {
		runtime.GC()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	synctest.Test(t, func(t *testing.T) {
		const size = 4 << 20
		in, out := io.Pipe()
		defer out.Close()
		before := live()
		go client.ReadEvents(in, client.MaxEvent) // which keeps a copy
		io.WriteString(out, "data: "+strings.Repeat("x", size)+"\n\n")
		if synctest.Wait(); live()-before > size*3/2 {
			t.Errorf("%d bytes", live()-before)
		}
	})
}
