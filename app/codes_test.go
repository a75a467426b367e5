package app

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"abad/api"
)

// refuser refuses everything, with the body or the path as the code.
type refuser struct{}

func (refuser) Apply(_ *Tx, c Command) (any, error) {
	return nil, fmt.Errorf("no: %w", &Refused{Code: api.Code(c.Body), Text: "never"})
}

func (refuser) Ask(_ View, path string, _ url.Values) (any, error) {
	return nil, &Refused{Code: api.Code(path), Text: "never"}
}

// A code stays with its command, and is no part of the state.
func TestCodesOfAnApplication(t *testing.T) {
	m := open(t, refuser{}, Config{})
	for i, c := range []struct{ body, want api.Code }{{"too_late", "too_late"}, {"Too late", ""}, {"", ""}} {
		height := uint64(i + 1)
		command := Command{From: "ann", Number: height * slots, Body: []byte(c.body), At: api.Position{Block: height}} // all in one slot
		if err := m.Apply(t.Context(), Block{Height: height, Values: 1, Commands: []Command{command}}); err != nil {
			t.Fatal(err)
		}
		if done, err := m.Outcome(command); err != nil || done.Code != c.want || done.Refused != "no: never" {
			t.Errorf("%q: %+v, %v", c.body, done, err)
		}
	}
	if hashed(ofCodes) {
		t.Error("codes are hashed")
	}
}

func TestCodesOfAHost(t *testing.T) {
	h := aloneHost(t)
	h.machine.app = refuser{}
	for request, want := range map[string]api.Code{
		"GET /ask/too_late": "too_late",
		"GET /ask/Late":     api.CodeUnprocessable,
		"GET /blocks/x":     api.CodeBadRequest,
		"GET /blocks/9":     api.CodeNotFound,
		"GET /nothing":      api.CodeUnknownPath,
		"PUT /status":       api.CodeMethodNotAllowed,
		"POST /commands":    api.CodeBadRequest,
	} {
		method, path, _ := strings.Cut(request, " ")
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(method, path, nil))
		var got refusal
		if err := json.Unmarshal(w.Body.Bytes(), &got); err != nil || got.Code != want || got.Error == "" {
			t.Errorf("%s: %d %s", request, w.Code, w.Body)
		}
	}
}

// A session takes a code only if the hosts that refuse agree in it. Without one, a refusal is still a refusal.
func TestCodesOfASession(t *testing.T) {
	for codes, want := range map[[2]string]api.Code{
		{`"late"`, `"late"`}: "late", {`"late"`, `"early"`}: "", {`"late"`, `null`}: "", {`7`, `7`}: "", {`"\u001b"`, `"\u001b"`}: "",
	} {
		network := offline{}
		for i, host := range []string{"a", "b"} {
			network[host] = saying(http.StatusUnprocessableEntity, `{"code":`+codes[i]+`,"error":"no","outcome":"refused"}`)
		}
		_, err := network.session(t, "a", "b").Do(t.Context(), 1)
		if r, ok := errors.AsType[*Refused](err); !ok || r.Code != want || r.Text != "no" || r.Hosts != 2 {
			t.Errorf("%s: %#v", codes, err)
		}
	}
}
