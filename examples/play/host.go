// Package play is the host of all example applications, which abad play runs beside each of
// its nodes.
package play

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"abad/app"
	"abad/client"
	"abad/examples/arena"
	"abad/examples/auction"
	"abad/examples/chat"
	"abad/examples/poker"
	"abad/examples/shop"
	"abad/examples/slots"
	"abad/examples/web"
	"abad/internal/testing/liar"
)

// Application is one of the examples.
type Application struct {
	Name  string // also the path of its page
	Title string
	About string // one sentence, for the start page
	App   interface {
		app.App
		Pages() fs.FS
	}
}

// Applications is what every host runs.
var Applications = []Application{
	{"sum", "", "", sum{}}, // on the start page
	{"shop", "Shop", "Two people, two hosts, one last amphora. One of them gets it.", shop.Shop{}},
	{"slots", "Slot machine", "No operator can rig it, and your browser checks every spin.", slots.Slots{}},
	{"chat", "Chat", "Nobody can write in your name. Crash the machine that you use, and write on.", chat.Chat{}},
	{"arena", "Arena", "Run for a coin. Your moves show at once, and the cluster decides who was first.", arena.Arena{}},
	{"auction", "Auction", "Bid in secret. Not even the hosts can read it before the lot is closed.", auction.Auction{}},
	{"poker", "Poker", "Nobody deals, and nobody sees your cards. Try to cheat, and get caught.", poker.Poker{}},
}

// Site is what the pages know of the whole.
type Site struct {
	Here     int      `json:"here"`     // the host that serves the page
	Hosts    []string `json:"hosts"`    // URLs
	Nodes    []string `json:"nodes"`    // URLs of the nodes' pages
	Machines string   `json:"machines"` // URL where nodes and hosts can be stopped and started
}

// Host runs all applications beside one node.
type Host struct {
	Site  Site
	Dir   string // for the states
	Wrong bool   // carry out every command twice
	Lies  bool   // compute rightly, and tell users something else
}

// lies leaves out endless answers: the start page goes on listening to a liar, and would do nothing else.
var lies = slices.DeleteFunc(slices.Clone(liar.Ways), func(w liar.Way) bool { return w == liar.Endless })

// Run serves the applications until ctx ends. If one of them fails, all end.
func (h Host) Run(ctx context.Context) error {
	own, err := url.Parse(h.Site.Hosts[h.Site.Here])
	if err != nil {
		return err
	}
	node, err := url.Parse(h.Site.Nodes[h.Site.Here])
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", own.Port()))
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	parts, ctx := errgroup.WithContext(ctx)
	for _, a := range Applications {
		var program app.App = a.App
		if h.Wrong {
			program = twice{program}
		}
		host, err := app.NewHost(program, app.Options{
			Name: a.Name, Dir: filepath.Join(h.Dir, a.Name), Node: client.Config{URL: node.String()}, Log: slog.Default(),
			Inspect: true, // people want to see what an outvoted host says
		})
		if err != nil {
			return errors.Join(err, listener.Close())
		}
		parts.Go(func() error { return host.Run(ctx) })
		mux.Handle("/"+a.Name+"/", http.StripPrefix("/"+a.Name, host))
	}
	h.serveSite(mux)
	// Everybody may see what the cluster has signed. The rest of the node's API is for its operator.
	proofs := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(node)
		r.Out.URL.Path = strings.Replace(r.In.URL.Path, "/node/", "/v1/", 1)
		r.Out.Header = http.Header{} // the node would refuse what comes from the page of another host
	}}
	mux.Handle("GET /node/blocks/{height}/certificate", proofs)
	mux.Handle("GET /node/attestations/{topic...}", proofs)
	var served http.Handler = mux
	if h.Lies {
		served = liar.New(mux, 1, lies...)
	}
	server := app.NewServer(h.guard(served))
	parts.Go(func() error { return server.Serve(listener) })
	parts.Go(func() error { <-ctx.Done(); return server.Close() })
	if err := parts.Wait(); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// serveSite serves what belongs to no application.
func (h Host) serveSite(mux *http.ServeMux) {
	web.Handle(mux)
	mux.Handle("GET /{$}", http.RedirectHandler("sum/", http.StatusFound))
	mux.HandleFunc("GET /site", func(w http.ResponseWriter, _ *http.Request) { reply(w, h.Site) })
	mux.HandleFunc("GET /applications", func(w http.ResponseWriter, _ *http.Request) {
		var list []map[string]string
		for _, a := range Applications {
			list = append(list, map[string]string{"name": a.Name, "title": a.Title, "about": a.About})
		}
		reply(w, list)
	})
}

// Pages serves the pages of a host that is gone, so that somebody who uses it can reload them. All
// else gets no answer, as from a machine that was killed, and the pages go on at another host.
func (h Host) Pages() http.Handler {
	mux := http.NewServeMux()
	h.serveSite(mux)
	for _, a := range Applications {
		files := a.App.Pages()
		mux.HandleFunc("GET /"+a.Name+"/{file...}", func(w http.ResponseWriter, r *http.Request) {
			if _, err := fs.Stat(files, cmp.Or(r.PathValue("file"), ".")); err != nil {
				panic(http.ErrAbortHandler)
			}
			http.StripPrefix("/"+a.Name, http.FileServerFS(files)).ServeHTTP(w, r)
		})
	}
	mux.HandleFunc("/", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	return h.guard(mux)
}

func reply(w http.ResponseWriter, document any) {
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(document) // an error means that the reader has gone
}

// guard lets pages load nothing from elsewhere, and talk to nobody but the hosts. What users have
// written cannot become markup. The one policy of trusted types gives poker the address of its worker.
func (h Host) guard(next http.Handler) http.Handler {
	policy := "default-src 'self'; connect-src 'self' " + strings.Join(h.Site.Hosts, " ") + " " + h.Site.Machines +
		"; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types worker"
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", policy)
		w.Header().Set("Access-Control-Allow-Origin", "*")
		w.Header().Set("Access-Control-Expose-Headers", "Date") // pages take the time from several hosts
		next.ServeHTTP(w, r)
	})
}

// twice is an application on a machine that is out of order.
type twice struct{ app.App }

func (t twice) Apply(tx *app.Tx, c app.Command) (any, error) {
	if _, err := t.App.Apply(tx, c); err != nil {
		return nil, err
	}
	return t.App.Apply(tx, c)
}

func (t twice) Pages() fs.FS { return t.App.(app.Pages).Pages() }
