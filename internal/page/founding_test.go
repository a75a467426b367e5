//go:build browser

package page_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"testing"

	"abad"
	"abad/internal/base/freeport"
	"abad/internal/member/home"
	"abad/internal/testing/browser"
)

// While a cluster is being founded, the page says who is missing.
func TestFounding(t *testing.T) {
	t.Parallel()
	first, err := freeport.Reserve(5)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { freeport.Release(first) })
	dir, api := t.TempDir(), first+4
	var cards []home.Card
	for i := range 4 {
		card, err := home.NewCard(filepath.Join(dir, fmt.Sprint(i)), home.Card{Addr: freeport.Addr(first + i)}, api, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		cards = append(cards, card)
	}
	own := filepath.Join(dir, "0")
	if _, err := home.Found(own, cards); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	log, out := io.Pipe()
	go func() {
		err := abad.Found(ctx, own, 0, abad.Options{Output: out})
		out.Close()
		ended <- err
	}()
	defer func() {
		stop()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	}()
	if _, err := log.Read(make([]byte, 1)); err != nil { // the API is there before the first line
		t.Fatal(err)
	}
	go io.Copy(io.Discard, log)
	p := browser.Open(t, "http://"+freeport.Addr(api))
	p.Until("who is missing", fmt.Sprintf(`document.querySelector("#verdict").textContent.includes("connected 1 of 4 members") && document.querySelector("#verdict").textContent.includes("%s is not connected")`, freeport.Addr(first+3)))
	for _, width := range []int64{1280, 390} {
		p.Size(width, 800)
		p.Screenshot(fmt.Sprintf("founding-%d.png", width))
	}
	p.AtHome()
}
