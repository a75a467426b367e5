package httpio

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/base/text"
)

// Exchange is what the server knows of a request.
type Exchange struct {
	ID     string        // of the request
	Who    string        // the token's name, or ""
	Topics string        // what the client may attest begins with this
	Client string        // whose quota it uses: a token's or an address's
	Policy access.Policy // as it was when the request came
	conn   *conn
	shared bool // other requests may use the connection: HTTP/2
	body   requestBody
	lease  lease
	Taken  bool      // the node may have enqueued or stored something, so it is too late to refuse the request
	values [2]string // room for [Reply.SetHeader]
	set    int
	sending

	mu    sync.Mutex
	under http.ResponseWriter // that of net/http; nil once the handler has returned
}

// Body returns the body of the request. Handlers read this, and not the request's own.
func (e *Exchange) Body() io.Reader { return &e.body }

// SetReadDeadline may be called by any goroutine at any time. That of net/http must not be called after the
// handler has returned: it would hit the next request, or with HTTP/2 panic. Nor after the body: net/http then
// reads to notice a disconnect, and after a timeout it cancels all requests of the connection.
func (e *Exchange) SetReadDeadline(deadline time.Time) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.under == nil || e.body.whole.Load() {
		return nil
	}
	return http.NewResponseController(e.under).SetReadDeadline(deadline)
}

// End must be called before the handler returns.
func (e *Exchange) End() {
	e.senders.remove(e)
	e.mu.Lock()
	defer e.mu.Unlock()
	e.under = nil
}

// Reply remembers whether the answer has begun. Unwrap gives [http.ResponseController] access to
// the connection. An answer that may be compressed has two replies, of the same exchange.
type Reply struct {
	http.ResponseWriter
	Status int
	gzip   *Reservation // set if this reply writes to a compressor, and so to the other one
	*Exchange
}

// NewReply begins the exchange of a request. The caller must end it.
func NewReply(w http.ResponseWriter, r *http.Request, senders *Senders) *Reply {
	both := &struct { // in one allocation
		reply    Reply
		exchange Exchange
	}{exchange: Exchange{ID: requestID(r), conn: connOf(r), shared: r.ProtoMajor > 1, under: w}}
	out := &both.reply
	out.ResponseWriter, out.Exchange = w, &both.exchange
	out.senders, out.path = senders, r.URL.Path
	if out.conn != nil {
		out.Client = out.conn.from
	} else {
		out.Client = access.Origin(r.RemoteAddr)
	}
	out.SetHeader(api.RequestIDHeader, out.ID)
	return out
}

func (r *Reply) Unwrap() http.ResponseWriter { return r.ResponseWriter }

// SetHeader is [http.Header.Set] for a canonical name, without an allocation for the first few.
func (r *Reply) SetHeader(name, value string) {
	if r.set == len(r.values) {
		r.Header().Set(name, value)
		return
	}
	r.values[r.set] = value
	r.set++
	r.Header()[name] = r.values[r.set-1 : r.set : r.set]
}

func (r *Reply) WriteHeader(status int) {
	if r.Status == 0 {
		r.Status = status
	}
	if r.gzip != nil {
		r.reserveGzip()
	} else {
		r.extendDeadline()
	}
	if !r.body.whole.Load() && !r.shared {
		r.Header().Set("Connection", "close") // otherwise the rest of the body could be read as a request
	}
	r.ResponseWriter.WriteHeader(status)
}

func (r *Reply) Write(data []byte) (int, error) {
	if r.Status == 0 {
		r.WriteHeader(http.StatusOK)
	}
	if l := r.body.lease; l != nil && l.reads {
		if err := l.holds(); err != nil {
			l.cut = true
			return 0, err
		}
	}
	if r.gzip != nil {
		return r.ResponseWriter.Write(data)
	}
	return inPieces(data, r.sendPiece)
}

// CloseIfCancelled makes this the last answer on a connection whose request is cancelled before it is served. All its later
// requests would be cancelled too.
func (r *Reply) CloseIfCancelled(request *http.Request) {
	if request.Context().Err() != nil && !r.shared {
		r.Header().Set("Connection", "close")
	}
}

// AbortIfUnanswered aborts the handler of a request that was cancelled and has no answer. The client may still read, and
// net/http would answer 200.
func (r *Reply) AbortIfUnanswered(request *http.Request) {
	if r.Status == 0 && r.conn != nil && request.Context().Err() != nil {
		panic(http.ErrAbortHandler)
	}
}

// maxText is the maximum length of foreign text in answers and logs.
const maxText = 200

// Short returns foreign text as it may appear in answers and logs.
func Short(foreign string) string {
	if len(foreign) > maxText {
		foreign = foreign[:maxText] + "..."
	}
	return text.Redact(foreign)
}

// maxRequestID is enough for the ids of known proxies and tracers: a UUID has 36 characters, a
// traceparent 55.
const maxRequestID = 64

// requestID returns the caller's id of a request. If there is none, or it cannot be logged safely,
// it makes a new one.
func requestID(r *http.Request) string {
	given := r.Header.Get(api.RequestIDHeader)
	if len(given) > 0 && len(given) <= maxRequestID && plainID(given) && !access.HasToken(given) {
		return given
	}
	var id [8]byte
	binary.BigEndian.PutUint64(id[:], rand.Uint64())
	return string(hex.AppendEncode(make([]byte, 0, 2*len(id)), id[:]))
}

func plainID(text string) bool {
	return strings.Trim(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:/+=") == ""
}

const (
	// After an early answer, the client may keep sending for lingerMax, with pauses of up to
	// LingerPause. Meanwhile it uses an idle connection, but none of the limits on requests.
	LingerPause = 10 * time.Second
	lingerMax   = 30 * time.Second
	// SharedLingerPause is for HTTP/2, where a client may stop sending without a word, and wait for the end
	// of the answer, as Go's does.
	SharedLingerPause = time.Second
)

// requestBody is the body of a request. It remembers whether it was read to its end.
type requestBody struct {
	in    io.Reader
	ended bool        // there is nothing more to read
	whole atomic.Bool // because all of it was read
	lease *lease      // while a handler runs that needs a role

	// For the first read: the connection, and its count of reads when the request was authorized.
	from  *conn
	reads uint64
}

func (b *requestBody) Read(p []byte) (int, error) {
	n, err := b.in.Read(p)
	if err != nil {
		b.ended = true
		b.whole.Store(err == io.EOF)
	}
	// A short body has usually come with its header, so it was sent while the right held.
	early := b.from != nil && b.from.reads.Load() == b.reads
	if b.from = nil; n > 0 && !early {
		if lost := b.lease.holds(); lost != nil {
			return 0, lost
		}
	}
	return n, err
}

// setEmpty makes it a body without bytes, which needs no read to end.
func (b *requestBody) setEmpty() {
	b.in, b.ended = http.NoBody, true
	b.whole.Store(true)
}

// ExpectBody sets the deadline for a request's body, and allows an answer before the body is
// complete. It must not set a deadline if there is no body: net/http clears the deadline when the
// body is read, and without a body it reads in the background to notice a client that disconnects.
//
// Call it before the request is authorized: the bytes that have arrived until now count as sent with that right.
func (r *Reply) ExpectBody(request *http.Request, now time.Time) {
	if request.Body == nil || request.Body == http.NoBody || r.shared && request.ContentLength == 0 {
		r.body.setEmpty()
		return
	}
	r.body.in = request.Body
	if r.conn != nil {
		r.body.from, r.body.reads = r.conn, r.conn.reads.Load()
	}
	_ = http.NewResponseController(r.ResponseWriter).EnableFullDuplex() // fails only in tests
	_ = r.SetReadDeadline(now.Add(ReadTimeout))
	if r.shared && request.Method != http.MethodPost && request.Method != http.MethodPut {
		r.body.setEmpty()
		go dropBody(request.Body)
	}
}

// Linger reads what a client still sends after it got its answer. Many clients read nothing before
// they have sent everything. If the connection ended early, they would see a broken connection, and
// not the reason (RFC 9112, section 9.6).
func (r *Reply) Linger(request *http.Request) {
	if r.Status == 0 || r.body.ended || http.NewResponseController(r.ResponseWriter).Flush() != nil {
		return // even if nobody is left to answer
	}
	stop := context.AfterFunc(request.Context(), func() { _ = r.SetReadDeadline(time.Now()) })
	defer stop()
	rest, pause := make([]byte, 8<<10), LingerPause
	if r.shared {
		pause = SharedLingerPause
	}
	for last := time.Now().Add(lingerMax); !r.body.ended && time.Now().Before(last) && request.Context().Err() == nil; {
		_ = r.SetReadDeadline(time.Now().Add(pause))
		_, _ = r.body.Read(rest)
	}
}
