package app

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/httpio"
)

// Pages is an optional interface for an [App]. The host serves the files that it returns, such as the application's web
// page.
type Pages interface {
	Pages() fs.FS
}

// Done is the answer to a command that was carried out.
type Done struct {
	Block  uint64          `json:"block"`
	Index  uint64          `json:"index"`
	Result json.RawMessage `json:"result"`
	// Hosts is how many hosts gave the [Session] this answer. If it is 1, the answer is only as trustworthy as that host.
	Hosts int `json:"-"`
}

// HostStatus is the answer of GET /status.
type HostStatus struct {
	App     string `json:"app"`
	Cluster string `json:"cluster"` // is part of what users sign
	Block   uint64 `json:"block"`   // the last one that was applied
	State   string `json:"state"`   // hash of the state after it
	// Height is the log's height, which the ids of sealed commands need. It includes empty blocks, and blocks that the
	// host has not applied yet.
	Height uint64 `json:"height,omitempty"`
	// Rules is [Command].Rules in the next block, and RulesFrom the first block with rules 1, if it is known.
	Rules     int    `json:"rules"`
	RulesFrom uint64 `json:"rules_from,omitempty"`
	// Key is the cluster's current public key in hexadecimal, to which users seal. Anybody who gets you to use a false key
	// can read what you seal: see [Session.Key].
	Key string `json:"key,omitempty"`
	// LogRules is the cluster's protocol version. Sealed commands need at least 1, both here and in Rules.
	LogRules bft.Rules `json:"log_rules"`
	// Next is a free number of the user that the request names in the header Abad-User.
	Next uint64 `json:"next,omitempty"`
	// Attested is the last state that f+1 nodes attest, with their signature.
	Attested *api.Attestation `json:"attested,omitempty"`
	// Differs is set while hosts have diverged and it is not known which of them is right.
	Differs *Difference `json:"differs,omitempty"`
}

const userHeader = "Abad-User"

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

// fate is a problem with its cause, and with what became of a command.
type fate struct {
	problem
	code    api.Code // "": that of the status
	outcome string
	at      api.Position // if the application has refused it
	next    uint64       // a free number
	sealed  api.Sealed   // why a sealed command stays shut
}

func (f fate) Unwrap() error { return f.problem }

const (
	outcomeRefused = "refused" // the command has had no effect, and never will
	outcomeUnknown = "unknown" // it may have counted, or still may
)

// refusal is the answer to a request that failed.
type refusal struct {
	Error   string     `json:"error"`
	Code    api.Code   `json:"code,omitempty"`
	Hint    string     `json:"hint,omitempty"`
	Outcome string     `json:"outcome,omitempty"`
	Block   uint64     `json:"block,omitempty"`
	Index   *uint64    `json:"index,omitempty"`
	Next    uint64     `json:"next,omitempty"`
	Sealed  api.Sealed `json:"sealed,omitempty"`
}

// ServeHTTP serves users. The paths are relative: to serve it elsewhere than at /, use
// [http.StripPrefix].
func (h *Host) ServeHTTP(w http.ResponseWriter, r *http.Request) { h.routes.ServeHTTP(w, r) }

// NewServer returns an HTTP server with the limits that a public host needs: on the number of connections, and on
// clients that send slowly or not at all. The timeout is long, because a browser opens connections before it needs
// them, and a page fails to load a script if one has been closed by then. [Main] uses this server.
func NewServer(handler http.Handler) *http.Server {
	return httpio.NewServer(handler, maxConnections)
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
			err := errNotReady
			if h.begun.Load() {
				err = handle(w, r)
			}
			if err != nil && r.Method == http.MethodPost && !isPreview(r) {
				err = fateOf(err)
			}
			if err != nil {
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
		mux.ServeHTTP(&unrouted{ResponseWriter: httpio.Steady{ResponseWriter: w, Wait: writeWait}}, r)
	})
}

// unrouted gives the answers 404 and 405 of package http the form of other errors.
type unrouted struct {
	http.ResponseWriter
	replaced bool
}

func (u *unrouted) WriteHeader(status int) {
	code := api.CodeMethodNotAllowed
	if status == http.StatusNotFound && u.Header().Get("Content-Type") != "application/json" {
		code = api.CodeUnknownPath
	} else if status != http.StatusMethodNotAllowed {
		u.ResponseWriter.WriteHeader(status)
		return
	}
	u.replaced = true
	reply(u.ResponseWriter, status, refusal{Error: fmt.Sprint(status, " ", http.StatusText(status)), Code: code})
}

func (u *unrouted) Write(piece []byte) (int, error) {
	if u.replaced {
		return len(piece), nil
	}
	return u.ResponseWriter.Write(piece)
}

// Unwrap is for [http.ResponseController].
func (u *unrouted) Unwrap() http.ResponseWriter { return u.ResponseWriter }

func (h *Host) refuse(w http.ResponseWriter, err error) {
	var p problem
	if !errors.As(err, &p) {
		p = problem{status: http.StatusServiceUnavailable, text: err.Error(), hint: "try again, here or at another host"}
	}
	if p.status == http.StatusTooManyRequests || p.status == http.StatusServiceUnavailable {
		wait := time.Second
		if refused, ok := errors.AsType[*client.Error](err); ok { // the node's quota can take hours
			wait = max(wait, refused.RetryAfter)
		}
		w.Header().Set("Retry-After", fmt.Sprint(int64(wait/time.Second)))
	}
	f, _ := errors.AsType[fate](err)
	r := refusal{Error: p.text, Code: cmp.Or(f.code, api.CodeOf(p.status)), Hint: p.hint, Outcome: f.outcome, Next: f.next, Sealed: f.sealed}
	if f.at.Block > 0 {
		r.Block, r.Index = f.at.Block, &f.at.Index
	}
	reply(w, p.status, r)
}

func reply(w http.ResponseWriter, status int, document any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(document) // an error means that the user has gone
}
