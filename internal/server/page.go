package server

import "net/http"

// pageRoute is the label for all files of the page in metrics.
const pageRoute = "page"

// servePage serves the page next to the API. It needs no token, because a browser needs the page to
// enter one. Its files are public anyway.
func (s *Server) servePage(mux *http.ServeMux) {
	if len(s.conf.Page) > 0 {
		s.requests.expect(pageRoute)
	}
	for path, file := range s.conf.Page {
		m := methods{http.MethodGet: func(w *reply, r *http.Request) error {
			extendDeadline(w)
			file.ServeHTTP(w, r)
			return nil
		}}
		if path == "/" {
			path = "/{$}" // only this path, nothing below it
		}
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			out := w.(*reply)
			defer func() { s.requests.count(pageRoute, out.status) }()
			s.dispatch(out, r, "/", m)
		})
	}
}
