//go:build browser

package page_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"abad"
	"abad/bft"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/browser"
	"abad/internal/testing/testnet"
)

// renewed runs a cluster of one node in its second era. It returns the node, and what GET /v1/eras said in the first.
func renewed(t *testing.T) (node *url.URL, before []byte) {
	t.Helper()
	homes, err := abad.NewCluster(t.TempDir(), 1)
	if err != nil {
		t.Fatal(err)
	}
	opened := make(chan string, 2)
	testnet.Go(t, func(ctx context.Context) error {
		defer close(opened)
		return abad.Run(ctx, homes[0], 0, abad.Options{Output: io.Discard}, func(_ context.Context, n *abad.Node) { opened <- n.URL() })
	})
	resp, err := http.Get(<-opened + "/v1/eras")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if before, err = io.ReadAll(resp.Body); err != nil {
		t.Fatal(err)
	}
	h, err := home.Load(homes[0])
	if err == nil {
		err = home.WriteChange(homes[0], &home.Change{After: h.Roster.Hash(), Members: h.Roster.Cards()})
	}
	if err == nil {
		node, err = url.Parse(<-opened)
	}
	if err != nil {
		t.Fatal(err)
	}
	return node, before
}

// The browser seals a value, and offers to do it again when the key was too old. The page shows its text, and why others stay shut.
func TestSeal(t *testing.T) {
	t.Parallel()
	node, old := renewed(t)
	var keys, scripts, posts atomic.Int32
	var rules0 atomic.Bool
	passes := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node); r.Out.Header.Del("Accept-Encoding") },
		ModifyResponse: func(r *http.Response) error {
			if !rules0.Load() || r.Request.URL.Path != "/v1/status" {
				return nil
			}
			text, err := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(bytes.Replace(text, fmt.Append(nil, `"rules":`, bft.NewestRules), []byte(`"rules":0`), 1)))
			return err
		},
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/page/seal.js", "/page/abad-proof.js":
			scripts.Add(1)
		case "/v1/eras":
			if keys.Add(1) == 1 {
				w.Write(old)
				return
			}
		case "/v1/values":
			posts.Add(1)
			body, _ := io.ReadAll(r.Body)
			if r.Body = io.NopCloser(bytes.NewReader(body)); bytes.Contains(body, []byte("bid")) {
				t.Errorf("the node gets %q", body)
			}
		}
		passes.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	c, err := client.New(client.Config{URL: node.String()})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := c.Submit(t.Context(), []byte("abad/sealed/v1 and no more")); err != nil {
		t.Fatal(err)
	}

	p := browser.Open(t, proxy.URL)
	p.Until("the box can be ticked", `!document.querySelector("#submit-seal").disabled`)
	p.Type("#submit-text", "in the clear"+kb.Enter)
	p.Until("a receipt", `document.querySelector("#receipts li")?.textContent.includes("✓ in block ")`)
	if scripts.Load() > 0 {
		t.Error("the script for sealing is loaded without need")
	}
	p.Click("#submit-seal")
	p.Until("whom one trusts", `document.querySelector("#seal-note:not([hidden])")?.textContent.includes("come from this node")`)
	const bid = "my bid: <b>12 €</b>"
	p.Put("#submit-text", bid)
	p.Click("#submit button")
	p.Until("it stays shut", `document.querySelector("#receipts li").textContent.includes("submit as a new value")`)
	if posts.Load() != 2 {
		t.Error("the text is sealed again on the word of the node")
	}
	p.Click("#receipts button")
	p.Until("a receipt", `document.querySelector("#receipts li").textContent.includes("✓ sealed, in block ")`)
	want := strings.Join([]string{
		"was sealed " + bid, "unreadable it is sealed to a key that the cluster no longer had", "in the clear",
		"unreadable it is truncated or has an invalid length",
	}, "|")
	p.Until("the log", fmt.Sprintf(`[...document.querySelectorAll("#log .what")].map((w) => w.textContent).join("|").startsWith(%q)`, want))
	p.Click("#log li:nth-child(2) a")
	p.Until("why it is shut", `document.querySelector("#found .chosen")?.textContent.includes("unreadable it is sealed to a key")`)
	p.Click(`#tabs [href="#/"]`)
	p.Click("#receipts button")
	p.Until("the text", fmt.Sprintf(`document.querySelector("#found .chosen .content")?.textContent === %q`, bid))
	p.Until("what the proof is of", `document.querySelector("#found .chosen .proof").textContent.includes("decrypts them to this text")`)
	for width, scheme := range map[int64]string{1280: "light", 360: "dark"} {
		p.Size(width, 1500)
		p.Scheme(scheme)
		p.Screenshot(fmt.Sprintf("sealed-%s-%d.png", scheme, width))
		if wide := p.Eval("document.documentElement.scrollWidth"); wide != fmt.Sprint(width) {
			t.Errorf("at %d pixels the page is %s wide", width, wide)
		}
	}

	p.Click(`#tabs [href="#/"]`)
	rules0.Store(true)
	p.Until("why it cannot seal", `document.querySelector("#seal-note").textContent.includes("protocol version 0")`)
	sent := posts.Load()
	p.Type("#submit-text", "another bid"+kb.Enter)
	p.Until("nothing is sent", `document.querySelector("#receipts li").textContent.includes("it cannot be sealed")`)
	p.Click("#submit-seal")
	p.Until("the box cannot be ticked", `document.querySelector("#submit-seal").disabled && !document.querySelector("#seal-note").hidden`)
	if posts.Load() != sent {
		t.Error("a value is sent")
	}
	p.Quiet()
	p.AtHome()
}
