package bench

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// caller is a client that sends one value a request, or Bulk values, and waits for the answer before it sends the next.
// If the node does not answer, the caller moves to another.
type caller struct {
	*source
	lines []line // to all nodes

	// Of the current request.
	values  []sent
	body    []byte // with Bulk
	answers []client.Answer

	// The current visit. line is nil between two.
	line     line
	visiting context.Context
	leave    func()
}

// line carries requests to one node.
type line interface {
	// post sends a submission and returns the answer, whose body is valid until the next call.
	post(ctx context.Context, id batch.ValueID, payload []byte) (status int, body []byte, err error)
	close()
}

const (
	// refusedPause keeps callers that a node refuses from using up the processors.
	refusedPause = 100 * time.Millisecond
	// maxAnswer is many times the size of a receipt or an error.
	maxAnswer = 64 << 10
	// maxLine is more than the answer to a line has.
	maxLine = 1 << 10
)

// newCallers makes a caller of each source. release closes the connections that they have shared.
func newCallers(c Config, clients []*client.Client, sources []*source) (callers []loader, release func(), err error) {
	doors := make([]*door, len(clients))
	for i, to := range clients {
		if doors[i], err = newDoor(c, to.URL()); err != nil {
			return nil, nil, err
		}
	}
	for i, s := range sources {
		w := &caller{source: s}
		for _, d := range doors {
			w.lines = append(w.lines, d.line(i/len(doors)))
		}
		callers = append(callers, w)
	}
	return callers, func() {
		for _, d := range doors {
			for _, via := range d.shared {
				via.CloseIdleConnections()
			}
		}
	}, nil
}

// run sends values until the end of the measurement, and waits for the last answer until ctx ends.
func (w *caller) run(ctx context.Context) error {
	defer w.hangUp()
	for w.drawRequest(ctx) {
		err := w.submit(ctx)
		if unwelcome(err) {
			return err
		}
		if err != nil {
			for _, v := range w.values {
				w.record.unanswered(v.meant, time.Now())
			}
			break
		}
		refused := false
		for i, a := range w.answers {
			w.count(w.values[i], a)
			refused = refused || a.Err != nil
		}
		if refused && w.sched == nil {
			_ = pace.Sleep(ctx, refusedPause) // the loop ends with ctx
		}
	}
	w.recordMissed(time.Now())
	return nil
}

// drawRequest makes the values of the next request, each when it is due. It reports whether there are any.
func (w *caller) drawRequest(ctx context.Context) bool {
	w.values = w.values[:0]
	for meant, ok := time.Now(), true; len(w.values) < max(1, w.conf.Bulk); {
		if w.sched != nil {
			meant, ok = w.awaitDue(ctx)
		}
		if !ok || ctx.Err() != nil || !meant.Before(w.stop) {
			break
		}
		w.values = append(w.values, w.draw(meant))
	}
	return len(w.values) > 0
}

// submit sends a request until it has the answers. It gives up when ctx ends, or when no node is left after the measurement.
func (w *caller) submit(ctx context.Context) error {
	for failed := 0; ; {
		if w.line == nil {
			var node int
			node, w.visiting, w.leave = w.visit(ctx)
			w.line = w.lines[node]
		}
		err := w.ask(w.visiting)
		switch {
		case err == nil || unwelcome(err) || ctx.Err() != nil:
			return err
		case failed >= len(w.lines) && !time.Now().Before(w.stop):
			w.lost = err
			return err
		}
		w.hangUp()
		if !rerouted(w.visiting) {
			failed++
		}
		if err := w.moveOn(ctx, w.visiting); err != nil {
			return err
		}
	}
}

func (w *caller) hangUp() {
	if w.line != nil {
		w.line.close()
		w.leave()
		w.line = nil
	}
}

// ask sends one request, and sets the answers. An error means that it has to be sent again, or that the caller is not let in.
func (w *caller) ask(ctx context.Context) error {
	v := w.values[0]
	request := w.value(v)
	if w.conf.Bulk > 0 {
		w.body = w.appendLines(w.body[:0], w.values)
		request = w.body
	}
	status, body, err := w.line.post(ctx, v.id, request)
	a := client.Answer{ID: v.id, Came: time.Now()}
	w.answers = w.answers[:0]
	switch {
	case err != nil:
		return err
	case status == http.StatusAccepted:
		return errImpatient
	case status == http.StatusOK && w.conf.Bulk > 0:
		w.answers, err = readLines(w.answers, body, w.values)
		return err
	case status == http.StatusOK:
		if json.Unmarshal(body, &a.Receipt) != nil || a.Receipt.ID != v.id {
			return fmt.Errorf("%w: the receipt for value %s is %.200q", client.ErrProtocol, v.id, body)
		}
		w.answers = append(w.answers, a)
		return nil
	}
	why := api.Error{Error: http.StatusText(status)}
	_ = json.Unmarshal(body, &why) // otherwise the status has to do
	refusal := &client.Error{Status: status, Code: why.Code, Message: why.Error, Hint: why.Hint}
	if unwelcome(refusal) || status >= http.StatusInternalServerError {
		return refusal
	}
	for _, v := range w.values {
		w.answers = append(w.answers, client.Answer{ID: v.id, Came: a.Came, Err: refusal})
	}
	return nil
}

// door has what all lines to one node share.
type door struct {
	url      *url.URL // of the submissions
	most     int64    // bytes of an answer
	header   http.Header
	head     []byte // of a request in HTTP/1.1, up to the value's id
	tls      *tls.Config
	patience time.Duration
	shared   []*http.Transport // one for each connection of HTTP/2
}

func newDoor(c Config, base string) (*door, error) {
	path := "/v1/values"
	if c.Bulk > 0 {
		path = "/v1/bulk"
	}
	u, err := url.Parse(base + path)
	if err != nil {
		return nil, err
	}
	d := &door{
		url: u, most: maxAnswer + maxLine*int64(c.Bulk), header: http.Header{"Content-Type": {"application/octet-stream"}, "User-Agent": {"abad"}}, patience: c.Patience,
		tls: access.ClientTLS(u.Hostname(), c.Client.Members[access.HostPort(u)], c.Client.RootCAs),
	}
	if token := text.Trim(c.Client.Token); token != "" {
		d.header.Set("Authorization", "Bearer "+token)
	}
	var head bytes.Buffer
	fmt.Fprintf(&head, "POST %s HTTP/1.1\r\nHost: %s\r\n", u.RequestURI(), u.Host)
	_ = d.header.Write(&head) // a buffer takes everything
	d.head = append(head.Bytes(), api.IDHeader+": "...)
	var only http.Protocols
	only.SetHTTP2(true)
	only.SetUnencryptedHTTP2(true)
	for range c.HTTP2 {
		d.shared = append(d.shared, &http.Transport{
			Protocols: &only, TLSClientConfig: d.tls.Clone(), MaxConnsPerHost: 1, DisableCompression: true,
			HTTP2: &http.HTTP2Config{StrictMaxConcurrentRequests: true},
		})
	}
	return d, nil
}

// line returns the line of the node's caller with this number.
func (d *door) line(caller int) line {
	if len(d.shared) > 0 {
		return &sharedLine{door: d, via: d.shared[caller%len(d.shared)]}
	}
	return &ownLine{door: d}
}

// ownLine is a connection of HTTP/1.1. It does without [http.Transport], whose three goroutines for a request would
// take as much from the processors as the node that answers.
type ownLine struct {
	*door
	conn    net.Conn // nil: not connected
	unwatch func() bool
	limited io.LimitedReader // what an answer may still take
	in      *bufio.Reader
	out     *bufio.Writer
	body    bytes.Buffer
}

func (l *ownLine) connect(ctx context.Context) error {
	dialer := &net.Dialer{Timeout: l.patience}
	dial, port := dialer.DialContext, "80"
	if l.url.Scheme == "https" {
		dial, port = (&tls.Dialer{NetDialer: dialer, Config: l.tls}).DialContext, "443"
	}
	conn, err := dial(ctx, "tcp", net.JoinHostPort(l.url.Hostname(), cmp.Or(l.url.Port(), port)))
	if err != nil {
		return err
	}
	l.conn, l.limited.R, l.in, l.out = conn, conn, bufio.NewReader(&l.limited), bufio.NewWriter(conn)
	l.unwatch = context.AfterFunc(ctx, func() { conn.Close() })
	return nil
}

func (l *ownLine) post(ctx context.Context, id batch.ValueID, payload []byte) (int, []byte, error) {
	if l.conn == nil {
		if err := l.connect(ctx); err != nil {
			return 0, nil, unreachable(l.url, err)
		}
	}
	_ = l.conn.SetDeadline(time.Now().Add(l.patience)) // if it is closed, Flush says so
	head := hex.AppendEncode(append(l.out.AvailableBuffer(), l.head...), id[:])
	head = strconv.AppendInt(append(head, "\r\nContent-Length: "...), int64(len(payload)), 10)
	l.out.Write(append(head, "\r\n\r\n"...))
	l.out.Write(payload)
	if err := l.out.Flush(); err != nil {
		return 0, nil, unreachable(l.url, err)
	}
	l.limited.N = 2 * l.most // with the header
	resp, err := http.ReadResponse(l.in, nil)
	if err == nil {
		err = l.readAnswer(&l.body, resp)
	}
	if err != nil {
		return 0, nil, unreachable(l.url, err)
	}
	if resp.Close {
		l.close()
	}
	return resp.StatusCode, l.body.Bytes(), nil
}

func (l *ownLine) close() {
	if l.conn != nil {
		l.unwatch()
		l.conn.Close()
		l.conn = nil
	}
}

// sharedLine is a stream at a time of a connection of HTTP/2.
type sharedLine struct {
	*door
	via  *http.Transport
	body bytes.Buffer
}

func (l *sharedLine) post(ctx context.Context, id batch.ValueID, payload []byte) (int, []byte, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, l.patience, errImpatient)
	defer cancel()
	req := &http.Request{
		Method: http.MethodPost, URL: l.url, Header: l.header.Clone(),
		Body: io.NopCloser(bytes.NewReader(payload)), ContentLength: int64(len(payload)),
	}
	req.Header.Set(api.IDHeader, id.String())
	resp, err := l.via.RoundTrip(req.WithContext(ctx))
	if err == nil {
		err = l.readAnswer(&l.body, resp)
	}
	if err != nil {
		return 0, nil, unreachable(l.url, fmt.Errorf("over HTTP/2, which nodes of older releases do not support: %w", err))
	}
	return resp.StatusCode, l.body.Bytes(), nil
}

// close leaves the connection to the other lines.
func (l *sharedLine) close() {}

func (d *door) readAnswer(into *bytes.Buffer, resp *http.Response) error {
	defer resp.Body.Close()
	into.Reset()
	_, err := into.ReadFrom(io.LimitReader(resp.Body, d.most))
	return err
}

func unreachable(u *url.URL, err error) error {
	return fmt.Errorf("%s://%s: %w: %w", u.Scheme, u.Host, client.ErrUnreachable, err)
}
