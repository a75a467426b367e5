package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"sync"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/access"
	"abad/internal/pace"
)

// Pages is what an [App] can have besides its two methods: files that the host serves, such
// as the application's web page.
type Pages interface {
	Pages() fs.FS
}

// Done is the answer to a command that was carried out.
type Done struct {
	Block  uint64          `json:"block"`
	Index  uint64          `json:"index"`
	Result json.RawMessage `json:"result"`
}

// HostStatus is the answer of GET /status.
type HostStatus struct {
	App     string `json:"app"`
	Cluster string `json:"cluster"` // is part of what users sign
	Block   uint64 `json:"block"`   // the last one that was applied
	State   string `json:"state"`   // hash of the state after it
	// Attested is the last state that f+1 nodes attest, with their signature.
	Attested *api.Attestation `json:"attested,omitempty"`
	// Differs is there while another host has another state, and nobody can tell who is right.
	Differs *Difference `json:"differs,omitempty"`
}

// BlockState is the answer of GET /blocks/HEIGHT.
type BlockState struct {
	Block uint64 `json:"block"`
	State string `json:"state"` // hash of the state after it
}

// problem is an error with an HTTP status.
type problem struct {
	status     int
	text, hint string
}

func (p problem) Error() string { return p.text }

// renumber is the problem of a command that does not count because of its number, unless it was
// sent before.
type renumber struct {
	problem
	next uint64 // is free
}

func (r renumber) Unwrap() error { return r.problem }

// refusal is the answer to a request that failed.
type refusal struct {
	Error string `json:"error"`
	Hint  string `json:"hint,omitempty"`
	Next  uint64 `json:"next,omitempty"` // see renumber
}

// ServeHTTP serves users. The paths are relative: to serve it elsewhere than at /, use
// [http.StripPrefix].
func (h *Host) ServeHTTP(w http.ResponseWriter, r *http.Request) { h.routes.ServeHTTP(w, r) }

// NewServer returns a server with the limits that a host needs when strangers can reach it: for
// connections, and for those that send slowly or nothing. A browser opens connections before it needs them, so the
// time is long: if one is closed by then, the page lacks a script. [Main] uses it.
func NewServer(handler http.Handler) *http.Server {
	return &http.Server{
		Handler: handler, ReadTimeout: 2 * time.Minute, MaxHeaderBytes: 16 << 10,
		ConnState: newCrowd(maxConnections).track,
	}
}

func (h *Host) newRoutes(a App) http.Handler {
	mux := http.NewServeMux()
	for path, handle := range map[string]func(http.ResponseWriter, *http.Request) error{
		"POST /commands":       h.postCommand,
		"GET /ask/{path...}":   h.getAnswer,
		"GET /status":          h.getStatus,
		"GET /blocks/{height}": h.getBlock,
		"GET /snapshot":        h.getSnapshot,
	} {
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			if !h.begun.Load() {
				h.refuse(w, errNotReady)
			} else if err := handle(w, r); err != nil {
				h.refuse(w, err)
			}
		})
	}
	if pages, ok := a.(Pages); ok {
		mux.Handle("GET /", http.FileServerFS(pages.Pages()))
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Commands are signed and everybody may read. So a page can go on at another host
		// when its own does not answer.
		w.Header().Set("Access-Control-Allow-Origin", "*")
		mux.ServeHTTP(steady{w}, r)
	})
}

func (h *Host) refuse(w http.ResponseWriter, err error) {
	var p problem
	if !errors.As(err, &p) {
		p = problem{status: http.StatusServiceUnavailable, text: err.Error(), hint: "try again, here or at another host"}
	}
	if p.status == http.StatusTooManyRequests || p.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	var r renumber
	errors.As(err, &r)
	reply(w, p.status, refusal{p.text, p.hint, r.next})
}

func reply(w http.ResponseWriter, status int, document any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(document) // an error means that the user has gone
}

// commandWait is how long a user waits for the outcome of a command.
const commandWait = 30 * time.Second

// postCommand puts a command into the log, and answers when it was carried out here.
func (h *Host) postCommand(w http.ResponseWriter, r *http.Request) error {
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, int64(maxCommand+MaxBody)))
	if err != nil {
		return problem{http.StatusRequestEntityTooLarge, fmt.Sprintf("a command has at most %d bytes", MaxBody), ""}
	}
	c, err := h.verify(text)
	if err != nil {
		return err
	}
	if !h.waiting.Acquire(c.From, 1) {
		return problem{http.StatusTooManyRequests, "too many commands are under way at this host",
			fmt.Sprintf("a user can have %d here, and all together %d", maxOfUser, maxWaiting)}
	}
	defer h.waiting.Release(c.From, 1)
	if r.URL.Query().Get("preview") == "true" {
		c.Time = time.Now().UTC()
		result, err := h.machine.Preview(c.Command)
		if err != nil {
			return problem{http.StatusUnprocessableEntity, err.Error(), ""}
		}
		reply(w, http.StatusOK, Done{Result: result})
		return nil
	}
	ctx, cancel := context.WithTimeout(r.Context(), commandWait)
	defer cancel()
	ctx, leave, err := h.link.while(ctx)
	if err != nil {
		return err
	}
	defer leave()
	done, err := h.carryOut(ctx, c.Command, text)
	if err != nil {
		return err
	}
	if done.Refused != "" {
		return problem{http.StatusUnprocessableEntity, done.Refused, ""}
	}
	reply(w, http.StatusOK, Done{Block: done.At.Block, Index: done.At.Index, Result: done.Result})
	return nil
}

func (h *Host) verify(text []byte) (signed, error) {
	c, err := parse(text)
	cluster := h.machine.cluster()
	switch {
	case err != nil:
		return c, problem{http.StatusBadRequest, err.Error(), "docs/applications.md shows how to make one"}
	case c.app != h.options.Name:
		return c, problem{http.StatusNotFound, fmt.Sprintf("this is %q, not %q", h.options.Name, c.app), ""}
	case !c.genuine(cluster):
		return c, problem{http.StatusForbidden, "the signature is not the user's", "the cluster is part of what is signed: " + cluster}
	}
	return c, nil
}

// carryOut submits a command, unless it was carried out before, and waits for the outcome.
func (h *Host) carryOut(ctx context.Context, c Command, text []byte) (Outcome, error) {
	done, err := h.machine.Outcome(c)
	if !errors.Is(err, ErrNotYet) {
		return done, h.withFreeNumber(c, err, true)
	}
	receipt, err := h.node.SubmitID(ctx, valueID(text), text)
	if err != nil {
		return done, undecided(err)
	}
	if err := h.reach(ctx, receipt.Block); err != nil {
		return done, undecided(err)
	}
	done, err = h.machine.Outcome(c)
	return done, h.withFreeNumber(c, err, errors.Is(err, ErrNumber))
}

// clocksDiffer is by how much clocks may differ without a word.
const clocksDiffer = time.Minute

// withFreeNumber says which number is free if that of a command is not. If lost is set, it is certain that the
// command does not count.
func (h *Host) withFreeNumber(c Command, err error, lost bool) error {
	if !errors.Is(err, ErrNumber) && !errors.Is(err, ErrForgotten) {
		return err
	}
	next, failed := h.machine.nextNumber(c.From)
	if failed != nil {
		return failed
	}
	p := problem{http.StatusConflict, err.Error(), fmt.Sprintf("the next one that is free is %d", next)}
	if ahead := time.Until(time.UnixMilli(int64(next / slots))); ahead > clocksDiffer {
		p.text += fmt.Sprintf("; the user's last number is from a clock that is %v ahead of this host's", ahead.Round(time.Minute))
	}
	if lost {
		return renumber{p, next}
	}
	return p
}

func undecided(err error) error {
	var refused *client.Error
	if errors.As(err, &refused) && !refused.Passing() {
		return problem{http.StatusBadGateway, "the node refuses the command: " + refused.Message, refused.Hint}
	}
	return problem{http.StatusServiceUnavailable, "the command was not carried out yet, and still may be: " + err.Error(),
		"send the same again, here or at another host; it counts once"}
}

// Limits of a host. A user can have 64 commands under way at four hosts. One address can have half of
// everything else.
const (
	maxWaiting = 1024 // commands
	maxOfUser  = slots / 4
	maxLive    = 256 // answers that follow the state
	maxLate    = 256 // questions that wait for a block
	maxCopying = 4   // snapshots on their way
	// maxConnections leaves room for those that ask briefly. Each takes a file descriptor, and
	// without these the state cannot be written.
	maxConnections = 2048
)

// newQuota limits how many requests are under way, in total and for each user. A user is a public key or an
// address. This machine can have all places, because a proxy on it speaks for many.
func newQuota(most, each int64) *pace.Quota {
	return &pace.Quota{Limit: most, Share: func(user string) int64 {
		if user == access.ThisMachine {
			return most
		}
		return each
	}}
}

// writeWait is how long a reader can take for a piece of an answer. One that reads nothing would
// keep the answer in memory, and the host from stopping. Tests make it short.
var writeWait = 30 * time.Second

// steady writes to a reader who has to take each piece in time.
type steady struct{ http.ResponseWriter }

func (s steady) Write(piece []byte) (int, error) {
	_ = http.NewResponseController(s.ResponseWriter).SetWriteDeadline(time.Now().Add(writeWait)) // not possible in some tests
	return s.ResponseWriter.Write(piece)
}

// Unwrap is for [http.ResponseController].
func (s steady) Unwrap() http.ResponseWriter { return s.ResponseWriter }

// crowd closes new connections while there are too many. Its method is for [http.Server.ConnState].
type crowd struct {
	places *pace.Quota
	mu     sync.Mutex
	open   map[net.Conn]bool
}

func newCrowd(most int64) *crowd {
	return &crowd{places: newQuota(most, most/2), open: map[net.Conn]bool{}}
}

func (c *crowd) track(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	from := access.Origin(conn.RemoteAddr().String())
	switch {
	case state == http.StateNew && c.places.Acquire(from, 1):
		c.open[conn] = true
	case state == http.StateNew:
		conn.Close()
	case c.open[conn] && (state == http.StateClosed || state == http.StateHijacked):
		delete(c.open, conn)
		c.places.Release(from, 1)
	}
}
