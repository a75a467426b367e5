package server_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/server"
	"abad/internal/server/submit"
)

// valueStream is an open stream of submissions.
type valueStream struct {
	t    *testing.T
	conn net.Conn
	body io.WriteCloser // writes chunks
	resp *http.Response
	in   *bufio.Reader
	sent int
}

func (p *piped) values(headers ...string) *valueStream {
	p.t.Helper()
	conn := p.dial(head("POST", "/v1/values/stream", append(headers, "Transfer-Encoding: chunked")...))
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		p.t.Fatal(err)
	}
	if resp.StatusCode != 200 || resp.Header.Get("Content-Type") != api.StreamType {
		p.t.Fatalf("%s %v", resp.Status, resp.Header)
	}
	return &valueStream{p.t, conn, httputil.NewChunkedWriter(conn), resp, bufio.NewReader(resp.Body), 0}
}

func valueID(i int) (id batch.ValueID) {
	copy(id[:], fmt.Sprintf("value %010d", i))
	return id
}

// send writes values with these payloads at once. Their ids are consecutive.
func (v *valueStream) send(payloads ...string) {
	v.t.Helper()
	var all []byte
	for _, p := range payloads {
		v.sent++
		all = api.AppendValue(all, valueID(v.sent), []byte(p))
	}
	if _, err := v.body.Write(all); err != nil {
		v.t.Error(err)
	}
}

func (v *valueStream) close() {
	v.t.Helper()
	if err := v.body.Close(); err != nil {
		v.t.Fatal(err)
	}
	if _, err := io.WriteString(v.conn, "\r\n"); err != nil {
		v.t.Fatal(err)
	}
}

// answer reads the next answer and skips heartbeats.
func (v *valueStream) answer() (api.Answer, error) {
	for {
		if a, err := api.ReadAnswer(v.in); err != nil || a.Kind != api.Alive {
			return a, err
		}
	}
}

// idle checks that only heartbeats arrive for this time.
func (v *valueStream) idle(d time.Duration) {
	v.t.Helper()
	for range d / httpio.Heartbeat {
		if a, err := api.ReadAnswer(v.in); err != nil || a.Kind != api.Alive {
			v.t.Fatalf("%+v %v", a, err)
		}
	}
}

// want checks the next answers: "1.0" is a position, a number an error for one value, and a
// negative number the end of the stream.
func (v *valueStream) want(answers ...string) {
	v.t.Helper()
	for i, want := range answers {
		a, err := v.answer()
		if err != nil {
			v.t.Fatalf("answer %d: %v", i, err)
		}
		got := api.Position{Block: a.Block, Index: a.Index}.String()
		switch a.Kind {
		case api.Refused:
			got = fmt.Sprint(a.Status)
		case api.Ended:
			got = fmt.Sprint(-int(a.Status))
		}
		if got != want {
			v.t.Fatalf("answer %d is %s %+v, want %s", i, got, a, want)
		}
	}
}

func (v *valueStream) wantEnd() {
	v.t.Helper()
	if _, err := v.answer(); err != io.EOF {
		v.t.Fatalf("%v instead of the end", err)
	}
}

// Answers arrive in order while the client is still sending values.
func TestValueStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		v := p.values()
		v.send("one")
		v.want("1.0")
		v.idle(time.Hour) // there is no deadline between values
		p.log.Hold()
		v.send("two", "three", "four")
		synctest.Wait()
		if p.log.Queued() != 3 {
			t.Fatalf("%d values wait at the node", p.log.Queued())
		}
		p.log.Commit()
		v.want("2.0", "2.1", "2.2")
		v.send("five")
		v.close()
		synctest.Wait()
		p.log.Commit()
		v.want("3.0")
		v.wantEnd()
		values, err := p.log.Values(2)
		if err != nil || string(values[2].Payload) != "four" || values[2].ID != valueID(4) {
			t.Fatalf("%v %v", values, err)
		}
	})
}

// A receipt says so if the node does not have the block yet.
func TestValueStreamOfANodeBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		v := p.values()
		p.log.Behind()
		v.send("one")
		v.close()
		if a, err := api.ReadAnswer(v.in); err != nil || a.Kind != api.Ahead || a.Block != 1 {
			t.Errorf("%+v, %v", a, err)
		}
	})
}

// A bad value gets an error, and the stream continues. A value over the limit is skipped.
func TestValueStreamRefuses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		const limit = 200_000 // more than the buffer
		p.log.SetMaxValue(limit)
		v := p.values()
		go v.send("", string(make([]byte, limit+1)), string(make([]byte, limit)), "x")
		v.want("422", "413", "1.0", "2.0")
		synctest.Wait()
		v.sent = 2
		v.send("another value under an id that is taken")
		v.want("409")
		v.sent = 9
		v.send("y")
		v.close()
		v.want("3.0")
		v.wantEnd()
	})
}

// A value over the limit always gets the same error, however much of it has arrived.
func TestValueStreamRefusesWithOneText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, limit := range []int{10, 200_000} { // less and more than the buffer
			p := servePipes(t, nil)
			p.log.SetMaxValue(limit)
			v := p.values()
			go func() {
				v.send("x", string(make([]byte, limit+1)), "y")
				v.close()
			}()
			v.want("1.0")
			if a, err := api.ReadAnswer(v.in); err != nil || a.Status != 413 || a.Reason != fmt.Sprintf("the value is over the limit of %d bytes", limit) {
				t.Errorf("%+v, %v", a, err)
			}
			v.want("2.0")
			v.wantEnd()
			p.end()
		}
	})
}

// If the node is full, the stream waits and refuses nothing.
func TestValueStreamWaitsForTheNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		v := p.values()
		p.log.Busy(5)
		began := time.Now()
		v.send("one", "two")
		v.want("1.0", "1.1")
		if asked, took := p.log.Asked(), time.Since(began); asked != 7 || took < 5*time.Millisecond || took > time.Second {
			t.Fatalf("asked %d times in %v", asked, took)
		}
		v.close()
		v.wantEnd()
	})
}

// The number of values in flight is limited. The rest stays with the client.
func TestValueStreamFlight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		v := p.values()
		const together, more = 119, 9114 // 21 bytes each: more than the buffers hold
		go func() {
			for range (submit.StreamFlight + more - 1) / together {
				v.send(slices.Repeat([]string{"x"}, together)...)
			}
			v.send("x")
			v.close()
		}()
		synctest.Wait()
		if n := p.log.Queued(); n != submit.StreamFlight {
			t.Fatalf("%d values at the node, and a stream may have %d", n, submit.StreamFlight)
		}
		done := make(chan struct{})
		go func() {
			for {
				select {
				case <-done:
					return
				case <-time.After(time.Millisecond):
					p.log.Commit()
				}
			}
		}()
		got := 0
		for ; ; got++ {
			if a, err := api.ReadAnswer(v.in); err == io.EOF {
				break
			} else if err != nil || a.Kind != api.Placed {
				t.Errorf("answer %d: %+v %v", got, a, err)
				break
			}
		}
		close(done)
		if got != submit.StreamFlight+more {
			t.Fatalf("%d answers", got)
		}
	})
}

// While a value waits for earlier ones, its deadline does not run.
func TestValueStreamWaitsForFlight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		v := p.values()
		v.send(slices.Repeat([]string{"x"}, submit.StreamFlight)...)
		go func() {
			v.send(string(make([]byte, 200_000)))
			v.close()
		}()
		v.idle(2 * httpio.ReadTimeout)
		p.log.Commit()
		for i := range submit.StreamFlight {
			v.want(fmt.Sprintf("1.%d", i))
		}
		time.Sleep(time.Second)
		p.log.Commit()
		v.want("2.0")
		v.wantEnd()
	})
}

// If a client does not read its answers, the stream stops reading, and after a while it is closed.
func TestValueStreamSlowReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		v := p.values()
		done := make(chan error)
		go func() {
			for {
				if _, err := v.body.Write(api.AppendValue(nil, valueID(v.sent), []byte("x"))); err != nil {
					done <- err
					return
				}
				v.sent++
			}
		}()
		synctest.Wait()
		if n := p.log.Asked(); n > 3*submit.StreamFlight {
			t.Fatalf("the node took %d values of a client that takes no answers", n)
		}
		time.Sleep(2 * httpio.WriteTimeout)
		if err := <-done; err == nil {
			t.Fatal("the client is still served")
		}
		synctest.Wait()
		if p.srv.InUse() != [3]int64{} {
			t.Fatalf("in use: %v", p.srv.InUse())
		}
	})
}

func TestValueStreamCutOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		for cut := 1; cut < api.ValueHead+3; cut += 4 {
			v := p.values()
			v.send("one")
			v.body.Write(api.AppendValue(nil, valueID(9), []byte("two"))[:cut])
			v.close()
			a, err := api.ReadAnswer(v.in)
			if err != nil || a.Kind != api.Placed {
				t.Fatalf("%+v %v", a, err)
			}
			v.want("-400")
			v.wantEnd()
			v.conn.Close()
		}
	})
}

// When the connection breaks, everything ends, even while values wait for blocks.
func TestValueStreamHangUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		for _, finished := range []bool{false, true} {
			v := p.values()
			v.send("one", "two")
			if finished {
				v.close()
			}
			synctest.Wait()
			if p.srv.InUse() != [3]int64{32, 0, 0} {
				t.Fatalf("in use: %v", p.srv.InUse())
			}
			v.conn.Close()
			synctest.Wait()
			if p.srv.InUse() != [3]int64{} {
				t.Fatalf("in use after the client hung up: %v", p.srv.InUse())
			}
		}
	})
}

// Once a value has begun, it must arrive within a deadline.
func TestValueStreamLateValue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		for _, size := range []int{3, 100_000} {
			v := p.values()
			v.send("one")
			v.body.Write(api.AppendValue(nil, valueID(9), make([]byte, size))[:api.ValueHead+1])
			a, err := api.ReadAnswer(v.in)
			if err != nil || a.Kind != api.Placed {
				t.Fatalf("%+v %v", a, err)
			}
			began := time.Now()
			v.want("-408")
			v.wantEnd()
			if took := time.Since(began); took != httpio.ReadTimeout {
				t.Fatalf("it ended after %v", took)
			}
			v.conn.Close()
		}
	})
}

func TestValueStreamStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		idle, waiting := p.values(), p.values()
		p.log.Hold()
		waiting.send("one")
		synctest.Wait()
		began := time.Now()
		p.stop()
		for _, v := range []*valueStream{idle, waiting} {
			v.want("-503")
			v.wantEnd()
		}
		if took := p.end().Sub(began); took > time.Second {
			t.Fatalf("the server took %v to stop", took)
		}
	})
}

func TestValueStreamIsRefused(t *testing.T) {
	s := serve(t, nil)
	s.want(s.call("GET", "/v1/values/stream", ""), 405, "POST")
	s.want(s.call("POST", "/v1/values/stream", "x"), 400, "HTTP/1.1") // a recorder cannot send while it receives
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Waiting = 63 })
		defer p.end()
		began := time.Now()
		refused := func(status int, text, path string, headers ...string) {
			conn := p.dial(head("POST", path, append(headers, "Transfer-Encoding: chunked")...))
			p.want(conn, status, text)
			conn.Close()
		}
		refused(400, "no parameter", "/v1/values/stream?wait=true")
		refused(415, "not JSON", "/v1/values/stream", "Content-Type: application/json")
		refused(415, "gzip", "/v1/values/stream", "Content-Encoding: gzip")
		v := p.values()
		refused(429, "too many submissions", "/v1/values/stream")
		v.close()
		v.wantEnd()
		synctest.Wait()
		p.values().conn.Close()
		if took := time.Since(began); took > 0 {
			t.Fatalf("refusals took %v", took)
		}
	})
}

// An ordered stream gives a value to the node only when the earlier ones are in the log, or in the
// same batch. Otherwise a later batch could get into an earlier block.
func TestOrderedStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		var body []byte
		for i, payload := range []string{"one", "two", "", "three"} { // the node's batch ends before the empty value
			body = api.AppendValue(body, valueID(i), []byte(payload))
		}
		conn := p.dial(head("POST", "/v1/values/stream?ordered=true", fmt.Sprint("Content-Length: ", len(body))) + string(body))
		resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil || resp.StatusCode != 200 {
			t.Fatal(resp, err)
		}
		v := &valueStream{t: t, in: bufio.NewReader(resp.Body)}
		for _, want := range []int{2, 1} {
			synctest.Wait()
			if p.log.Queued() != want {
				t.Fatalf("%d values wait at the node, want %d", p.log.Queued(), want)
			}
			p.log.Commit()
		}
		v.want("1.0", "1.1", "422", "2.0")
		v.wantEnd()
	})
}

func TestOrderedStreamIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		for _, size := range []int{api.MaxOrdered, api.MaxOrdered + 1} {
			body := api.AppendValue(nil, valueID(size), make([]byte, size-api.ValueHead))
			want := map[bool]int{true: 200, false: 413}[size <= api.MaxOrdered]
			conn := p.dial(head("POST", "/v1/values/stream?ordered=true", fmt.Sprint("Content-Length: ", size)))
			go conn.Write(body)
			p.want(conn, want, "")
			conn.Close()
		}
		conn := p.dial(head("POST", "/v1/values/stream?ordered=true", "Content-Length: 7") + "cut off")
		p.want(conn, 400, "in the middle of a value")
		conn.Close()
		conn = p.dial(head("POST", "/v1/values/stream?ordered=yes", "Content-Length: 0"))
		p.want(conn, 400, "neither true nor false")
		conn.Close()
	})
}

// A block can find a value too early, and take an older one of the same batch. So that one waits for the first.
func TestOrderOfEarlyValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		var body []byte
		for i, born := range []uint64{5, 5, 9, 7, 8, batch.FirstHeight, 3} {
			body = api.AppendValue(body, batch.NewID(born, [16]byte{15: byte(i)}), fmt.Append(nil, i))
		}
		conn := p.dial(head("POST", "/v1/values/stream?ordered=true", fmt.Sprint("Content-Length: ", len(body))) + string(body))
		resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil || resp.StatusCode != 200 {
			t.Fatal(resp, err)
		}
		for range 3 {
			synctest.Wait()
			p.log.Commit()
		}
		(&valueStream{t: t, in: bufio.NewReader(resp.Body)}).want("1.0", "1.1", "1.2", "2.0", "2.1", "3.0", "3.1")
	})
}

// Somebody has seen an id, and was faster with another payload. That does not stop a client whose id it is.
func TestOwnIDCannotBeUsedUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		post := func(path, body string, headers ...string) *http.Response {
			conn := p.dial(head("POST", path, append(headers, fmt.Sprint("Content-Length: ", len(body)))...) + body)
			resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil {
				t.Fatal(err)
			}
			return resp
		}
		key, own := api.IDHeader+": "+valueID(1).String(), api.OwnIDHeader+": true"
		first, second, insisting := post("/v1/values", "first", key), post("/v1/values", "second", key), post("/v1/values", "second", key, own)
		if first.StatusCode != 200 || second.StatusCode != 409 || insisting.StatusCode != 200 {
			t.Errorf("%s, %s, %s", first.Status, second.Status, insisting.Status)
		}
		third := string(api.AppendValue(nil, valueID(1), []byte("third")))
		(&valueStream{t: t, in: bufio.NewReader(post("/v1/values/stream?ordered=true", third).Body)}).want("409")
		(&valueStream{t: t, in: bufio.NewReader(post("/v1/values/stream?ordered=true", third, own).Body)}).want("3.0")
	})
}
