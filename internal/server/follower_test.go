package server_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"abad/internal/server"
)

// A follower answers everything. It refuses what only members of the cluster do.
func TestFollowerHasNoVote(t *testing.T) {
	s, err := server.New(server.Config{Follower: single(t)})
	if err != nil {
		t.Fatal(err)
	}
	refused := 0
	for path, methods := range s.Paths() {
		if strings.Contains(path, "stream/") || path == "/v1/log/stream" || strings.HasPrefix(path, "/debug/") {
			continue // they take long
		}
		for _, method := range methods {
			url := strings.NewReplacer("{name...}", "x", "{id}", strings.Repeat("0", 32), "{height}", "1", "{epoch}", "1", "{position}", "1").Replace(path)
			r := httptest.NewRequest(method, "http://localhost"+url, strings.NewReader("x"))
			w := httptest.NewRecorder()
			s.ServeHTTP(w, r)
			switch {
			case w.Code >= 500 && path != "/readyz":
				t.Errorf("%s %s: %d %s", method, path, w.Code, w.Body)
			case w.Code != http.StatusOK && strings.Contains(w.Body.String(), "read-only follower"): // openapi.json has these words too
				refused++
			case method == http.MethodPost && path != "/v1/session" && !strings.Contains(w.Body.String(), "no transparency log"):
				t.Errorf("%s %s: %d %s", method, path, w.Code, w.Body)
			}
		}
	}
	if refused != 19 {
		t.Errorf("%d methods are for members only", refused)
	}
}
