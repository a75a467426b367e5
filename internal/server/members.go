package server

import "net/http"

// getMembers shows the members. They change only by the files in their homes: whoever could do that here,
// at n-f nodes, would own the cluster.
func (s *Server) getMembers(r *http.Request) (any, error) {
	return inTime(r.Context(), s.conf.Members)
}

func (s *Server) getEras(*http.Request) (any, error) { return s.conf.Eras() }
