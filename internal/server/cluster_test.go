package server_test

import (
	"net/http"
	"strings"
	"testing"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/server/auth"
)

func TestRequestForAnotherCluster(t *testing.T) {
	s := serve(t, nil)
	ours, theirs := s.log.Cluster().String(), strings.Repeat("ab", 32)
	for path, methods := range s.srv.Paths() {
		for _, method := range methods {
			if auth.Needed(path, method) != access.Nobody {
				s.want(s.call(method, path, "x", api.ClusterHeader, theirs), http.StatusPreconditionFailed, "is for cluster abababab")
			}
		}
	}
	s.want(s.call("POST", "/v1/values", "x", api.ClusterHeader, ours, api.ClusterHeader, theirs), http.StatusPreconditionFailed, ours[:8])
	for _, wrong := range []string{"", ours[1:], ours + "0", strings.Repeat("g", 64)} {
		s.want(s.call("POST", "/v1/values", "x", api.ClusterHeader, wrong), http.StatusBadRequest, "64 hexadecimal digits")
	}
	if s.log.Asked() > 0 {
		t.Error("a value was taken")
	}
	s.want(s.call("GET", "/healthz", "", api.ClusterHeader, theirs), http.StatusOK, "")
	page := s.call("GET", "/v1/log", "", api.ClusterHeader, strings.ToUpper(ours))
	if s.want(page, http.StatusOK, ""); page.Header().Get(api.ClusterHeader) != ours {
		t.Error(page.Header())
	}
}
