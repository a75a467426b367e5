package auth

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"abad/internal/base/access"
	"abad/internal/httpio"
)

// sessionAge is how long a browser stays logged in: one working day.
const sessionAge = 12 * time.Hour

// sessions are for browsers, where some requests cannot send a token, such as those of EventSource.
// A page posts the token once and gets a cookie (RFC 6265). The node stores one key per process, and
// only the sessions that were logged out. The cookie contains the token's name and an expiry time, with a MAC over both
// and the token's hash. So a session also ends when the token is revoked or the node restarts. For a member
// token it contains the claims in place of the name.
type sessions struct {
	name string // of the cookie; browsers send cookies of a host to all its ports

	mu    sync.Mutex
	key   [32]byte
	last  int64           // the expiry of the newest session, in microseconds: no two have the same
	ended map[string]bool // cookies
}

// maxEnded is how many logouts are remembered, in 1 MB. One more ends all sessions.
const maxEnded = 4096

func newSessions() *sessions {
	s := &sessions{ended: map[string]bool{}}
	rand.Read(s.key[:]) // never fails
	sum := sha256.Sum256(s.key[:])
	s.name = "abad_session_" + hex.EncodeToString(sum[:4])
	return s
}

// begin returns the cookie of a new session.
func (s *sessions) begin(g access.Grant) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.last = max(s.last+1, time.Now().Add(sessionAge).UnixMicro())
	end := strconv.FormatInt(s.last, 10)
	if g.Member != "" {
		g = access.Grant{Name: memberSession + g.Claims.String()}
	}
	return g.Name + ":" + end + ":" + s.code(g, end)
}

// memberSession begins the cookie of a member token, and no name.
const memberSession = "~"

var errNoSession = errors.New("no session")

// end ends the session of a request, also for other tabs and for copies of the cookie.
func (s *sessions) end(r *http.Request, grants access.Grants) {
	cookie, err := r.Cookie(s.name)
	if _, known := s.signed(r, grants); err != nil || !known {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ended[strings.Clone(cookie.Value)] = true; len(s.ended) > maxEnded {
		rand.Read(s.key[:])
		clear(s.ended)
	}
}

func (s *sessions) code(g access.Grant, end string) string {
	mac := hmac.New(sha256.New, s.key[:])
	mac.Write(binary.BigEndian.AppendUint16(nil, uint16(len(g.Name))))
	mac.Write([]byte(g.Name + end))
	mac.Write(g.Hash[:])
	return hex.EncodeToString(mac.Sum(nil))
}

// find returns the grant of the request's session.
func (s *sessions) find(r *http.Request, grants access.Grants, issuers *access.Members) (access.Grant, error) {
	g, known := s.signed(r, grants)
	text, ofMember := strings.CutPrefix(g.Name, memberSession)
	switch {
	case !known:
		return g, errNoSession
	case !ofMember:
		return g, nil
	}
	claims, _ := access.ParseClaims(text) // begin wrote them
	return issuers.Admit(r.Context(), claims)
}

// signed returns the grant for which begin made the request's cookie.
func (s *sessions) signed(r *http.Request, grants access.Grants) (access.Grant, bool) {
	cookie, err := r.Cookie(s.name)
	if err != nil {
		return access.Grant{}, false
	}
	parts := strings.Split(cookie.Value, ":") // names contain no colon
	if len(parts) != 3 {
		return access.Grant{}, false
	}
	end, err := strconv.ParseInt(parts[1], 10, 64)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil || time.Now().UnixMicro() >= end || s.ended[cookie.Value] {
		return access.Grant{}, false
	}
	if strings.HasPrefix(parts[0], memberSession) {
		grants = access.Grants{{Name: parts[0]}}
	}
	for _, g := range grants {
		if g.Name == parts[0] && subtle.ConstantTimeCompare([]byte(s.code(g, parts[1])), []byte(parts[2])) == 1 {
			return g, true
		}
	}
	return access.Grant{}, false
}

// PostSession starts a session for the token of the request.
func (g *Guard) PostSession(w *httpio.Reply, r *http.Request) error {
	if w.Policy.Enforced {
		grant, err := g.bearer(r, w.Policy)
		if err != nil {
			return httpio.Problemf(http.StatusUnauthorized, "creating a session requires a token").WithHint(`send "Authorization: Bearer TOKEN"`)
		}
		g.setSession(w, r, g.sessions.begin(grant), int(sessionAge.Seconds()))
	}
	httpio.SetHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// DeleteSession ends the session, and deletes the cookie in the browser.
func (g *Guard) DeleteSession(w *httpio.Reply, r *http.Request) error {
	g.sessions.end(r, w.Policy.Grants)
	g.setSession(w, r, "", -1)
	httpio.SetHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// setSession sets the cookie. Scripts cannot read it, and browsers send it only for pages of the
// same site. That includes other ports of this machine, whose pages [Guard.Admit] refuses.
func (g *Guard) setSession(w http.ResponseWriter, r *http.Request, value string, age int) {
	http.SetCookie(w, &http.Cookie{
		Name: g.sessions.name, Value: value, Path: "/", MaxAge: age,
		HttpOnly: true, SameSite: http.SameSiteStrictMode,
		Secure: r.TLS != nil || strings.EqualFold(r.Header.Get("X-Forwarded-Proto"), "https"),
	})
}
