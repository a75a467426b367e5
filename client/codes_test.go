package client_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

func codeOf(err error) api.Code {
	if refused, ok := errors.AsType[*client.Error](err); ok {
		return refused.Code
	}
	return "no refusal"
}

// The client asks again without a parameter if the code says so. The text counts only where there is no code.
func TestCodeBeforeText(t *testing.T) {
	const released = `"error":"there is no parameter \"certificate\" here"`
	for body, c := range map[string]struct {
		code  api.Code
		asked int
	}{
		`"error":"other words","code":"unknown_parameter"`: {api.CodeUnknownParameter, 2},
		`"error":"other words","code":"unknown_path"`:      {api.CodeUnknownPath, 2},
		released:                           {api.CodeUnknownParameter, 2},
		released + `,"code":7`:             {api.CodeUnknownParameter, 2},
		released + `,"code":"bad_request"`: {api.CodeBadRequest, 1},
		`"error":"this node's release does not know it"`:            {"", 1},
		`"error":"nothing is at \"/v1/blocks/1\""`:                  {api.CodeUnknownPath, 2},
		`"error":"nothing is at \"/x/v1/blocks/1\""`:                {api.CodeWrongAddress, 1},
		`"error":"no","code":"of_release_9"`:                        {"of_release_9", 1},
		`"error":"no","code":"\u001b[2J"`:                           {"", 1},
		`"error":"no","code":"` + strings.Repeat("x", 50_000) + `"`: {"", 1},
	} {
		asked := 0
		_, err := answering(t, func(w http.ResponseWriter, r *http.Request) {
			asked++
			saying(http.StatusBadRequest, "{"+body+"}")(w, r)
		}).Header(t.Context(), 1)
		if codeOf(err) != c.code || asked != c.asked {
			t.Errorf("%.80s: code %.80q after %d requests: %v", body, codeOf(err), asked, err)
		}
	}
}

func TestUnknownCodeGoesByStatus(t *testing.T) {
	for _, code := range []string{`"of_release_9"`, `{}`, `"\n"`} {
		for status, passing := range map[int]bool{http.StatusServiceUnavailable: true, http.StatusConflict: false} {
			_, err := answering(t, saying(status, `{"code":`+code+`,"error":"no","request_id":"1"}`)).Status(t.Context())
			if refused, ok := errors.AsType[*client.Error](err); !ok || refused.Status != status || refused.Message != "no" || refused.Passing() != passing {
				t.Errorf("%d, %s: %v", status, code, err)
			}
		}
	}
}

func TestCodesOfANode(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	_, err := connect(t, client.Config{URL: url + "/v1"}).Status(t.Context())
	if codeOf(err) != api.CodeWrongAddress || !strings.Contains(client.Hint(err), "without /v1") {
		t.Errorf("%q: %v (%s)", codeOf(err), err, client.Hint(err))
	}
	answers, err := connect(t, client.Config{URL: url}).SubmitOrdered(t.Context(), []batch.Value{{ID: client.NewID()}, {ID: client.NewID()}})
	if err != nil || codeOf(answers[0].Err) != api.CodeUnprocessable {
		t.Errorf("empty values: %+v, %v", answers, err)
	}
	p := pipeline(t, url)
	log.Stop()
	if err := p.Send(client.NewID(), []byte("late")); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Next(); codeOf(err) != api.CodeStopping {
		t.Errorf("the end of a pipeline: %q: %v", codeOf(err), err)
	}
}
