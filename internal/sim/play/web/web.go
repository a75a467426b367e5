// Package web serves the page of the game to this machine's user.
package web

import (
	"embed"
	"io"
	"net/http"

	"abad/internal/base/access"
	"abad/internal/page"
	"abad/internal/sim/play"
)

//go:embed assets
var assets embed.FS

// Handler returns the page and its engine. It refuses other sites' pages, also those whose name leads
// to this machine (DNS rebinding).
func Handler() http.Handler {
	mux := http.NewServeMux()
	shared := page.Handlers()
	for _, path := range []string{"/page/style.css", "/page/dom.js", "/page/icon.svg"} {
		mux.Handle("GET "+path, shared[path])
	}
	for path, file := range page.Files(assets, "/game/") {
		if path == "/" {
			path = "/{$}"
		}
		mux.Handle("GET "+path, file)
	}
	engine := make(desk, 1)
	engine <- new(play.Engine)
	mux.Handle("POST /game/engine", engine)
	routes := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !access.Loopback(r.Host) {
			http.Error(w, "this page is for its own machine: call it by 127.0.0.1 or localhost", http.StatusMisdirectedRequest)
			return
		}
		routes.ServeHTTP(w, r)
	})
}

// desk has the engine while no request uses it.
type desk chan *play.Engine

// ServeHTTP answers a request, or gives up as soon as its page is closed.
func (d desk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	request, err := io.ReadAll(http.MaxBytesReader(w, r.Body, play.MaxRequest))
	if err != nil {
		http.Error(w, "the request is longer than any game, or cut off", http.StatusRequestEntityTooLarge)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Write(d.answer(r, request))
}

func (d desk) answer(r *http.Request, request []byte) []byte {
	select {
	case engine := <-d:
		defer func() { d <- engine }()
		return engine.Answer(r.Context(), request)
	case <-r.Context().Done():
		return nil
	}
}
