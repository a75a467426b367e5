package httpio

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"abad/internal/base/pace"
)

// A stream that the node refuses ends its reads, perhaps after the body. The later requests of that connection must not notice.
func TestADeadlineAfterTheBodyCancelsNothing(t *testing.T) {
	cancelled := make(chan error, 1)
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		out := &Reply{ResponseWriter: w, Exchange: &Exchange{under: w}}
		out.ExpectBody(r, time.Now())
		_, err := io.ReadAll(&out.body)
		cancelled <- errors.Join(err, out.SetReadDeadline(time.Now()), pace.Sleep(r.Context(), 100*time.Millisecond))
	}))
	defer web.Close()
	resp, err := http.Post(web.URL, "", strings.NewReader("body"))
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(resp.Body.Close(), <-cancelled); err != nil {
		t.Error(err)
	}
}
