package faults

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"abad/api"
	"abad/internal/testing/knobs"
)

// lyingAPI is the API of a Byzantine node. Each request goes to one of its twins, and every second answer is false. It forges
// no receipts and no plain reads: clients are told that these are one node's word.
type lyingAPI struct {
	url   string
	twins atomic.Pointer[[]string] // their URLs
}

func newLiar(t *testing.T, node string) *lyingAPI {
	l := &lyingAPI{}
	l.twins.Store(&[]string{node})
	server := &http.Server{Handler: &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			twins := *l.twins.Load()
			to, _ := url.Parse(twins[rand.IntN(len(twins))])
			r.SetURL(to)
			r.Out.Header.Del("Accept-Encoding")
		},
		ModifyResponse: falsify,
		ErrorLog:       log.New(io.Discard, "", 0),
		ErrorHandler:   func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}}
	listener := must(knobs.Here().Listen("127.0.0.1:0"))
	go server.Serve(listener)
	t.Cleanup(func() { server.Close() })
	l.url = "http://" + listener.Addr().String()
	return l
}

func falsify(answer *http.Response) error {
	var body []byte
	refuse := func(status int, code api.Code) {
		answer.StatusCode, body = status, fmt.Appendf(nil, `{"error": "a lie", "code": %q}`, code)
		answer.Header.Set("Content-Type", "application/json")
	}
	switch r := answer.Request; {
	case rand.IntN(2) == 0:
		return nil
	case r.Method == http.MethodPost && r.URL.Path == "/v1/values": // the node has taken the value
		refuse([]int{http.StatusGone, http.StatusGone, http.StatusConflict, http.StatusTooEarly, http.StatusUnauthorized}[rand.IntN(5)], "")
	case r.Method == http.MethodPost && r.URL.Path == "/v1/topics":
		refuse(http.StatusUnprocessableEntity, api.CodeBadEntry)
	case r.Method == http.MethodGet && strings.HasPrefix(r.URL.Path, "/v1/values/") && !strings.HasSuffix(r.URL.Path, "/proof"):
		refuse(http.StatusNotFound, api.CodeNotFound)
	case r.URL.Query().Has("fresh"), r.URL.Query().Has("proof") && strings.HasPrefix(r.URL.Path, "/v1/topics/"),
		r.URL.Path == "/v1/status", strings.HasSuffix(r.URL.Path, "/proof"), strings.Contains(r.URL.Path, "/public/"):
		var err error
		if body, err = io.ReadAll(answer.Body); err != nil {
			return err
		}
		changeDigit(body)
	default:
		return nil
	}
	answer.Body.Close()
	answer.Body, answer.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	answer.Header.Set("Content-Length", fmt.Sprint(len(body)))
	return nil
}

// changeDigit changes a digit of a document, half the time that of its height.
func changeDigit(document []byte) {
	from := rand.IntN(len(document) + 1)
	if at := bytes.Index(document, []byte(`"height"`)); at >= 0 && rand.IntN(2) == 0 {
		from = at
	}
	if at := bytes.IndexAny(document[from:], "0123456789"); at >= 0 {
		document[from+at] = byte('1' + rand.IntN(9))
	}
}
