//go:build browser

// Package browser tests pages in a real browser.
package browser

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// Patience is how long a test waits for what must come. It only bounds a failure: with half a core for
// several clusters and browsers, an answer can take minutes.
const Patience = 6 * time.Minute

// browser is the one browser of the test process.
var browser context.Context

// Run runs the tests of a package, all of them in one browser. It is for TestMain.
func Run(m *testing.M) (code int) {
	options := []chromedp.ExecAllocatorOption{
		chromedp.NoSandbox, // Chromium's own refuses to run as root; the page is ours
		chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("no-proxy-server", true),
		chromedp.WSURLReadTimeout(Patience),
	}
	if name := os.Getenv("ABAD_BROWSER"); name != "" {
		options = append(options, chromedp.ExecPath(name))
	}
	ctx, cancel := chromedp.NewContext(context.Background(), chromedp.WithAllocatorOptions(options...))
	defer cancel()
	if err := chromedp.Do(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "start the browser:", err)
		return 1
	}
	browser = ctx
	return m.Run()
}

// Tab is a page in a real browser, with what went wrong in it.
type Tab struct {
	t    testing.TB
	Ctx  context.Context // of the tab
	home string          // where the page is

	mu       sync.Mutex
	errors   []string
	requests []string
}

// Open opens a page in a window of its own, with a fresh profile.
func Open(t testing.TB, home string) *Tab {
	t.Helper()
	tab := &Tab{t: t, home: home}
	ctx, cancel := chromedp.NewContext(browser, chromedp.WithNewBrowserContext(), chromedp.WithListener(tab.event))
	t.Cleanup(cancel)
	tab.Ctx = ctx
	tab.Size(1280, 800)
	tab.do(chromedp.Navigate(home))
	return tab
}

// Close closes the window, as its user would.
func (tab *Tab) Close() {
	tab.t.Helper()
	tab.check(chromedp.Cancel(tab.Ctx))
}

// event takes in what the browser tells.
func (tab *Tab) event(e any) {
	tab.mu.Lock()
	defer tab.mu.Unlock()
	switch e := e.(type) {
	case *runtime.EventExceptionThrown:
		tab.errors = append(tab.errors, fmt.Sprintf("%+v", *e.ExceptionDetails))
	case *runtime.EventConsoleAPICalled:
		if e.Type == "error" || e.Type == "warning" {
			tab.errors = append(tab.errors, fmt.Sprintf("console: %s %v", e.Type, e.Args))
		}
	case *log.EventEntryAdded:
		if e.Entry.Level == log.EntryLevelError || e.Entry.Level == log.EntryLevelWarning {
			tab.errors = append(tab.errors, e.Entry.Text+" "+e.Entry.URL)
		}
	case *network.EventRequestWillBeSent:
		tab.requests = append(tab.requests, e.Request.URL)
	}
}

func (tab *Tab) do(steps ...chromedp.Action[chromedp.Void]) {
	tab.t.Helper()
	tab.check(chromedp.Do(tab.Ctx, steps...))
}

// Until waits until an expression is true in the page.
func (tab *Tab) Until(what, expression string) {
	tab.t.Helper()
	poll := chromedp.Poll[bool]("Boolean("+expression+")", chromedp.WithPollingTimeout(Patience), chromedp.WithPollingInterval(50*time.Millisecond))
	if _, err := chromedp.Run(tab.Ctx, poll); err != nil {
		tab.Screenshot("failure.png")
		tab.Quiet()
		tab.t.Fatalf("waited in vain: %s: %v; the page says: %s", what, err, tab.Eval("document.body.innerText"))
	}
}

// Eval gives an expression's value as text.
func (tab *Tab) Eval(expression string) string {
	tab.t.Helper()
	value, err := chromedp.Run(tab.Ctx, chromedp.Evaluate[string]("String("+expression+")"))
	if err != nil {
		tab.t.Fatalf("%s: %v", expression, err)
	}
	return value
}

// Await is Eval for an expression that may use await.
func (tab *Tab) Await(expression string) string {
	tab.t.Helper()
	value, err := chromedp.Run(tab.Ctx, chromedp.Evaluate[string]("(async () => String(await ("+expression+")))()", chromedp.EvalAwaitPromise))
	if err != nil {
		tab.t.Fatalf("%.300s: %v", expression, err)
	}
	return value
}

// Click clicks on the element that a CSS selector finds. It clicks again if the page has moved the element away
// meanwhile.
func (tab *Tab) Click(css string) {
	tab.t.Helper()
	element := "document.querySelector(" + strconv.Quote(css) + ")"
	tab.Until("there is "+css, element)
	for late := time.Now().Add(Patience); ; {
		tab.Eval(`window.missed = true, ` + element + `.addEventListener("click", () => { window.missed = false }, { capture: true, once: true })`)
		tab.do(chromedp.Click(chromedp.CSS(css)))
		if tab.Eval("window.missed") != "true" { // it is undefined on the next page
			return
		}
		if time.Now().After(late) {
			tab.t.Fatalf("%s cannot be clicked", css)
		}
	}
}

// Download clicks on an element, and returns the file that the browser saves under a name.
func (tab *Tab) Download(css, name string) []byte {
	tab.t.Helper()
	dir, c := tab.t.TempDir(), chromedp.FromContext(tab.Ctx)
	_, err := cdp.Call(tab.Ctx, c.Browser, cdpbrowser.SetDownloadBehavior, cdpbrowser.SetDownloadBehaviorParams{
		Behavior: cdpbrowser.SetDownloadBehaviorBehaviorAllow, BrowserContextID: c.BrowserContextID, DownloadPath: dir,
	})
	tab.check(err)
	tab.Click(css)
	for late := time.Now().Add(Patience); time.Now().Before(late); <-time.After(50 * time.Millisecond) {
		if data, _ := os.ReadFile(filepath.Join(dir, name)); len(data) > 0 { // it has another name until it is whole
			return data
		}
	}
	tab.t.Fatalf("%s is not downloaded; the page says: %s", name, tab.Eval("document.body.innerText"))
	return nil
}

// Zone sets the user's time zone, like Asia/Kolkata.
func (tab *Tab) Zone(name string) {
	tab.t.Helper()
	tab.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: name})
		return err
	}))
}

// Type and Put act on the element that a CSS selector finds.

func (tab *Tab) Type(css, keys string) {
	tab.t.Helper()
	tab.do(chromedp.SendKeys(chromedp.CSS(css), keys))
}

func (tab *Tab) Put(css, text string) {
	tab.t.Helper()
	tab.do(chromedp.SetValue(chromedp.CSS(css), text))
}

func (tab *Tab) Size(width, height int64) {
	tab.t.Helper()
	tab.do(chromedp.EmulateViewport(width, height))
}

// Scheme and Motion set a preference of the user, and clear the other one.

func (tab *Tab) Scheme(name string) {
	tab.t.Helper()
	tab.prefer("prefers-color-scheme", name)
}

func (tab *Tab) Motion(name string) {
	tab.t.Helper()
	tab.prefer("prefers-reduced-motion", name)
}

func (tab *Tab) prefer(feature, value string) {
	tab.t.Helper()
	tab.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: feature, Value: value}},
		})
		return err
	}))
}

// Screenshot keeps a picture of the whole page with the test's artifacts.
func (tab *Tab) Screenshot(name string) {
	tab.t.Helper()
	const png = 100
	tab.keep(name, chromedp.FullScreenshot(png))
}

// Window does the same with what the window shows.
func (tab *Tab) Window(name string) {
	tab.t.Helper()
	tab.keep(name, chromedp.CaptureScreenshot())
}

func (tab *Tab) keep(name string, picture chromedp.Action[[]byte]) {
	tab.t.Helper()
	data, err := chromedp.Run(tab.Ctx, picture)
	tab.check(err)
	where := filepath.Join(tab.t.ArtifactDir(), name)
	tab.check(os.WriteFile(where, data, 0o644))
	tab.t.Log(where)
}

// Quiet fails the test for anything that the page complained of so far.
func (tab *Tab) Quiet() {
	tab.t.Helper()
	tab.mu.Lock()
	defer tab.mu.Unlock()
	for _, e := range tab.errors {
		tab.t.Error("in the browser: ", e)
	}
	tab.errors = nil
}

// AtHome fails the test for any request to elsewhere.
func (tab *Tab) AtHome() {
	tab.t.Helper()
	tab.mu.Lock()
	defer tab.mu.Unlock()
	home, err := url.Parse(tab.home)
	tab.check(err)
	for _, r := range tab.requests {
		if u, err := url.Parse(r); err != nil || u.Host != home.Host || u.Scheme != home.Scheme {
			tab.t.Errorf("the page asks %s", r)
		}
	}
	if len(tab.requests) < 10 {
		tab.t.Errorf("only %d requests were seen: %s", len(tab.requests), strings.Join(tab.requests, " "))
	}
}

func (tab *Tab) check(err error) {
	tab.t.Helper()
	if err != nil {
		tab.t.Fatal(err)
	}
}
