package server_test

import (
	"bufio"
	"bytes"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// documentedCodes has the statuses of each code in docs/api.md.
var documentedCodes = sync.OnceValues(func() (map[api.Code]string, error) {
	page, err := os.ReadFile("../../docs/api.md")
	codes := map[api.Code]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| `(\\w+)` \\| ([0-9, ]+) \\|").FindAllStringSubmatch(string(page), -1) {
		codes[api.Code(row[1])] = row[2]
	}
	return codes, err
})

// checkCode is for every error that a test gets from the server.
func checkCode(t testing.TB, status int, code api.Code) {
	t.Helper()
	if codes, err := documentedCodes(); !strings.Contains(codes[code], strconv.Itoa(status)) {
		t.Errorf("docs/api.md does not have the code %q with the status %d (%v)", code, status, err)
	}
}

func TestCodesAreDocumented(t *testing.T) {
	source, err := os.ReadFile("../../api/code.go")
	if err != nil {
		t.Fatal(err)
	}
	documented, _ := documentedCodes()
	defined := regexp.MustCompile(`Code = "(.*)"`).FindAllStringSubmatch(string(source), -1)
	if len(defined) != len(documented) {
		t.Errorf("api/code.go has %d codes, and docs/api.md %d", len(defined), len(documented))
	}
	for _, match := range defined {
		if code := api.Code(match[1]); !code.Valid() || documented[code] == "" {
			t.Errorf("the code %q is not valid, or not in docs/api.md", code)
		}
	}
	for _, item := range readSpec(t)["paths"].(object) {
		for _, operation := range item.(object) {
			for name := range operation.(object)["responses"].(object) {
				if status, _ := strconv.Atoi(name); status >= 400 {
					checkCode(t, status, api.CodeOf(status))
				}
			}
		}
	}
}

func TestCodesTellCausesApart(t *testing.T) {
	s := serve(t, nil)
	want := func(code api.Code, method, path, body string) {
		t.Helper()
		w := s.call(method, path, body, api.IDHeader, someID)
		if got := failure(t, w.Body.Bytes()).Code; got != code {
			t.Errorf("%s %s: %q, want %q", method, path, got, code)
		}
		checkCode(t, w.Code, code)
	}
	s.call("POST", "/v1/values", "one", api.IDHeader, someID)
	want(api.CodeIDTaken, "POST", "/v1/values", "another")
	want(api.CodeBadRequest, "GET", "/v1/log?from=x", "")
	want(api.CodeUnknownParameter, "GET", "/v1/log?x=1", "")
	want(api.CodeNotFound, "GET", "/v1/blocks/9", "")
	want(api.CodeUncertified, "GET", "/v1/blocks/1/certificate", "")
	want(api.CodeUnknownPath, "GET", "/v1/later", "")
	want(api.CodeWrongAddress, "GET", "/v1/v1/status", "")
	want(api.CodeWrongAddress, "GET", "/abad/v1/status", "")
	want(api.CodeNoTlog, "GET", "/tlog/policy", "")
	s.log.Prune(1)
	want(api.CodePruned, "GET", "/v1/log", "")
	s.log.SetReady(false)
	want(api.CodeNotReady, "GET", "/readyz", "")
	s.log.Stop()
	want(api.CodeStopping, "POST", "/v1/values", "one")
}

// The client of release 34f4a9ca matches these texts, with this expression. They never change.
func TestReleasedTexts(t *testing.T) {
	unknown := regexp.MustCompile(`^there is no parameter ("\w+") here$|^nothing is at ("/v1/.*")$`)
	s := serve(t, nil)
	for path, want := range map[string]string{
		"/v1/log?later=1": `there is no parameter "later" here`,
		"/v1/later":       `nothing is at "/v1/later"`,
		"/v1/v1/status":   `nothing is at "/v1/v1/status"`,
	} {
		if got := failure(t, s.call("GET", path, "").Body.Bytes()).Error; got != want || !unknown.MatchString(got) {
			t.Errorf("%s: %q, and released clients need %q", path, got, want)
		}
	}
}

// Released clients take an answer with a code for a broken stream.
func TestStreamHasCodesOnlyIfAsked(t *testing.T) {
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New()})
	for header, want := range map[string]api.Code{"": "", "true": api.CodeUnprocessable} {
		r, err := http.NewRequest("POST", url+"/v1/values/stream", bytes.NewReader(api.AppendValue(nil, batch.ValueID{1}, nil)))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set(api.CodesHeader, header)
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if a, err := api.ReadAnswer(bufio.NewReader(resp.Body)); err != nil || a.Kind != api.Refused || a.Code != want {
			t.Errorf("%s: %q: %+v, %v", api.CodesHeader, header, a, err)
		}
	}
}
