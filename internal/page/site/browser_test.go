//go:build browser

package main

import (
	"html"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"abad/internal/testing/browser"
	"abad/internal/testing/tier"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

func TestManual(t *testing.T) {
	if _, err := exec.LookPath("mdbook"); err != nil {
		tier.Lacks(t, "mdbook")
	}
	dir := t.TempDir()
	site := filepath.Join(dir, "manual") // it works below any path
	if out, err := exec.Command("../../../scripts/site", site).CombinedOutput(); err != nil || strings.Contains(string(out), "WARN") {
		t.Fatalf("%v: %s", err, out)
	}
	checkLinks(t, os.DirFS(site))
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()

	pages, err := filepath.Glob("../../../docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		if _, err := os.Stat(filepath.Join(site, "docs", strings.TrimSuffix(inBook(filepath.Base(page)), ".md")+".html")); err != nil {
			t.Error(err)
		}
	}
	for _, name := range []string{"index", "docs/index", "docs/operations", "docs/cli", "docs/metrics", "docs/routes", "docs/performance"} {
		tab := browser.Open(t, server.URL+"/manual/"+name+".html")
		for width, look := range map[int64]string{1280: "wide", 375: "narrow"} {
			tab.Size(width, 800)
			if err := chromedp.Do(tab.Ctx, chromedp.Reload()); err != nil { // a page decides about its sidebar when it loads
				t.Fatal(err)
			}
			tab.Until(name+" fits "+look, `[document.documentElement, document.querySelector("main")].every((e) => e.scrollWidth <= e.clientWidth + 1)`)
			tab.Window(path.Base(strings.TrimSuffix(name, "/index")) + "-" + look)
		}
		tab.Quiet()
		tab.Until("it loads nothing from elsewhere", `performance.getEntriesByType("resource").every((r) => r.name.startsWith(location.origin))`)
		tab.Close()
	}

	tab := browser.Open(t, server.URL+"/manual/")
	tab.Click("#mdbook-search-toggle")
	tab.Until("the search is open", `document.activeElement.id === "mdbook-searchbar"`)
	tab.Type("#mdbook-searchbar", "replace member")
	tab.Until("the guide is found", `!!document.querySelector('#mdbook-searchresults a[href*="members.html"][href$="#replace-a-member"]')`)
	tab.Window("search")
	if err := chromedp.Do(tab.Ctx, chromedp.Navigate(tab.Eval(`document.querySelector('main a[href="play.html"]').href`))); err != nil {
		t.Fatal(err)
	}
	tab.Until("the game has loaded", `document.querySelector("#loading")?.hidden === true`)
	tab.Quiet()
}

var (
	linked = regexp.MustCompile(`<(?:a|img|link|script|source)\s(?:[^>]*\s)?(?:href|src|srcset)="([^"]*)"`)
	named  = regexp.MustCompile(`\sid="([^"]*)"`)
)

// checkLinks follows every link of every page to its file and its heading.
func checkLinks(t *testing.T, site fs.FS) {
	pages, anchors := map[string]string{}, map[string]bool{}
	err := fs.WalkDir(site, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".html" {
			return err
		}
		data, err := fs.ReadFile(site, name)
		pages[name] = string(data)
		for _, m := range named.FindAllStringSubmatch(pages[name], -1) {
			anchors[name+"#"+m[1]] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for name, page := range pages {
		for _, m := range linked.FindAllStringSubmatch(page, -1) {
			link, err := url.Parse(html.UnescapeString(m[1]))
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if link.IsAbs() {
				continue
			}
			count++
			to := name
			if link.Path != "" {
				to = path.Join(path.Dir(name), link.Path)
			}
			if info, err := fs.Stat(site, to); err != nil || info.IsDir() {
				t.Errorf("%s: %s leads to no file", name, m[1])
			} else if link.Fragment != "" && to != "play.html" && !anchors[to+"#"+link.Fragment] { // those of the game are levels
				t.Errorf("%s: %s leads to no heading", name, m[1])
			}
		}
	}
	if count < 1000 {
		t.Errorf("found only %d links", count)
	}
}
