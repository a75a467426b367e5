//go:build browser

package page_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"abad"
	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/freeport"
	"abad/internal/node"
	"abad/internal/page"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/browser"
	"abad/internal/testing/testnet"
	"abad/topic"
)

// single is a cluster of one node that serves the page, and a client of it.
func single(t *testing.T, change func(*node.Config)) (*apitest.Cluster, *client.Client) {
	t.Helper()
	c := apitest.StartClusterWith(t, 1, change, func(_ int, conf *server.Config) {
		conf.Page, conf.Members = page.Handlers(), func(context.Context) (api.Members, error) { return api.Members{Changes: []api.Change{}}, nil }
	})
	to := must(client.New(client.Config{URL: c.URLs[0]}))
	t.Cleanup(func() { to.Close() })
	return c, to
}

// shows waits until the elements that a selector finds have these texts.
func shows(t *testing.T, p *browser.Tab, css string, texts ...string) {
	t.Helper()
	want := strings.Join(texts, "|")
	p.Until(css+" is "+want, fmt.Sprintf(`[...document.querySelectorAll(%q)].map((e) => e.textContent).join("|") === %q`, css, want))
}

// says waits until the view has a text.
func says(p *browser.Tab, text string) {
	p.Until(text, fmt.Sprintf(`document.querySelector("#results").innerText.includes(%q)`, text))
}

// downFrom returns the texts for the numbers from last down to first.
func downFrom(format string, last, first int) (texts []string) {
	for i := last; i >= first; i-- {
		texts = append(texts, fmt.Sprintf(format, i))
	}
	return texts
}

func visit(p *browser.Tab, fragment string) { p.Eval(fmt.Sprintf("location.hash = %q", fragment)) }

func search(p *browser.Tab, what string) {
	p.Put("#find-what", what)
	p.Click("#find button")
}

// The links of a pager.
const (
	newest = "#found .pager a:nth-child(1)[href]"
	newer  = "#found .pager a:nth-child(2)[href]"
	older  = "#found .pager a:nth-child(3)[href]"
	oldest = "#found .pager a:nth-child(4)[href]"
)

const values = "#found tbody .content"

// pictures keeps screenshots, and fails if the page is wider than a phone.
func pictures(t *testing.T, p *browser.Tab, name string) {
	t.Helper()
	p.Size(360, 800)
	p.Scheme("dark")
	p.Screenshot(name + "-dark-360.png")
	if wide := p.Eval("document.documentElement.scrollWidth"); wide != "360" {
		t.Errorf("%s: at 360 pixels the page is %s wide", name, wide)
	}
	p.Size(1280, 800)
	p.Scheme("light")
	p.Screenshot(name + "-light-1280.png")
}

// Pages begin and end within blocks, and none skips or repeats a value. The back button and a reload keep the place.
func TestPagesOfTheLog(t *testing.T) {
	t.Parallel()
	c, to := single(t, nil)
	n := 0
	for _, size := range []int{1, 26, 3, 1, 14} {
		var block []batch.Value
		for range size {
			n++
			block = append(block, batch.Value{ID: batch.ValueID{byte(n)}, Payload: fmt.Appendf(nil, "value %d", n)})
		}
		submitTogether(t, c, block)
	}
	p := browser.Open(t, c.URLs[0]+"/#/log")
	shows(t, p, values, downFrom("value %d", 45, 26)...)
	must(to.Submit(t.Context(), []byte("value 46")))
	shows(t, p, values, downFrom("value %d", 46, 27)...)
	var first api.Block
	getJSON(c.URLs[0]+"/v1/blocks/1", &first)
	pictures(t, p, "log")
	p.Click(older)
	shows(t, p, values, downFrom("value %d", 26, 7)...)
	p.Click(older)
	shows(t, p, values, downFrom("value %d", 6, 1)...)
	if got := p.Eval(`Date.parse(document.querySelector("#found tbody tr:last-child time").dateTime)`); got != fmt.Sprint(first.Time) {
		t.Errorf("the first value has the time %s, and its block %d", got, first.Time)
	}
	shows(t, p, older)
	p.Click(newer)
	shows(t, p, values, downFrom("value %d", 26, 7)...)
	p.Click(oldest)
	shows(t, p, values, downFrom("value %d", 20, 1)...)
	p.Click("#found tbody a")
	shows(t, p, "#found .chosen .content", "value 20")
	reload(t, p)
	shows(t, p, "#found .chosen .content", "value 20")
	p.Eval("history.back()")
	shows(t, p, values, downFrom("value %d", 20, 1)...)
	p.Click(newest)
	shows(t, p, values, downFrom("value %d", 46, 27)...)
	p.Quiet()
	p.AtHome()
}

func TestSearch(t *testing.T) {
	t.Parallel()
	c, to := single(t, nil)
	ids := []string{"invoice-77", "A b/c?d#e%2f", "..", "stream", "4711", "123e4567-e89b-42d3-a456-426614174000", "000102030405060708090A0B0C0D0E0F"}
	for _, id := range append(slices.Clone(ids), "2", "audit") {
		must(to.SubmitID(t.Context(), must(batch.ParseID(id)), []byte("under "+id)))
	}
	for _, name := range []string{"audit", "names/example.org"} {
		must(to.Append(t.Context(), ann, topic.Entry{Topic: name, Value: []byte("in " + name)}))
	}
	p := browser.Open(t, c.URLs[0])
	for _, id := range ids {
		search(p, " "+id+" ")
		shows(t, p, "#found .chosen .content", "under "+id)
	}
	p.Eval("history.back()") // a search that has one result leaves no step of its own
	shows(t, p, "#found .chosen .content", "under "+ids[len(ids)-2])
	search(p, "2")
	shows(t, p, "#found h2", "Block 2")
	p.Click("#found-note a")
	shows(t, p, "#found .chosen .content", "under 2")
	search(p, "audit")
	shows(t, p, "#found li a", "The value with this id, at 9.0", "The topic audit, with 1 entry")
	p.Quiet() // from here on the node says 404 of ids
	search(p, "Names/Example.org")
	shows(t, p, values, "in names/example.org")
	search(p, "names/")
	shows(t, p, "#found tbody th", "names/example.org")
	search(p, "1.5")
	says(p, "there is no value 1.5")
	search(p, "<b>\u202eno</b>")
	shows(t, p, "#found h2", `Search for “<b>\u202eno</b>”`)
	for fragment, want := range map[string]string{
		"#/topics/../status": "is not the name of a topic", "#/topics/%2e%2e/backup": "“../backup” is not", "#/log/1/../x": "is not a position",
		"#/topics/audit?entry=-1": "is not a number", "#/topics/audit?writer=x": "is not a key", "#/what": "no such view",
		"#/topics/audit?since=2027-02-30": "is not a date", "#/topics/audit?since=2027-02-01&until=2027-02-01": "the range is empty",
		"#/topics/audit?entry=2": "There is no entry 2.", "#/topics/absent": "There is no topic with this name.",
	} {
		visit(p, fragment)
		says(p, want)
	}
	p.AtHome()
}

// A follower serves the page, without what only a node has.
func TestAtAFollower(t *testing.T) {
	t.Parallel()
	dir, quiet := t.TempDir(), abad.Options{Output: io.Discard}
	home := must(abad.NewCluster(filepath.Join(dir, "cluster"), 1))[0]
	n := must(abad.Open(home, quiet))
	testnet.Go(t, n.Run)
	must(n.Append(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("copied")}))
	if _, err := n.Append(t.Context(), eve, topic.Entry{Topic: "audit", Value: []byte("intruding")}); !errors.Is(err, topic.ErrNotAllowed) {
		t.Fatal(err)
	}
	port := must(freeport.Reserve(1))
	t.Cleanup(func() { freeport.Release(port) })
	testnet.Go(t, func(ctx context.Context) error {
		return abad.Follow(ctx, abad.FollowConfig{
			Dir: filepath.Join(dir, "follower"), Port: port, Roster: filepath.Join(home, "cluster.toml"), Nodes: []client.Config{{URL: n.URL()}},
		}, quiet)
	})
	url := "http://" + freeport.Addr(port)
	testnet.Eventually(t, "the follower is ready", func() bool {
		response, err := http.Get(url + "/readyz")
		return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
	})
	p := browser.Open(t, url)
	shows(t, p, "#verdict-headline", "This follower is up to date")
	shows(t, p, "#found tbody .wide", "refused: not allowed to audit intruding", "to audit copied")
	p.Click("#found .mark.topic")
	says(p, "verified 1 signature.")
	p.Click("#prove")
	says(p, "these are all of them")
	p.Download("#download", "audit.proof.jsonl")
	says(p, "the whole topic: 1 entry")
	p.Quiet()
	p.AtHome()
}

// A link leads to its view once the token is there.
func TestALinkThatNeedsAToken(t *testing.T) {
	t.Parallel()
	token := access.NewToken()
	policy := access.Policy{Enforced: true, Grants: access.Grants{{Name: "ann", Role: access.Submit, Hash: token.Hash()}}}
	c := apitest.StartCluster(t, 1, func(_ int, conf *server.Config) {
		conf.Page, conf.Policy = page.Handlers(), func() access.Policy { return policy }
	})
	to := must(client.New(client.Config{URL: c.URLs[0], Token: string(token)}))
	defer to.Close()
	must(to.Append(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("for readers")}))
	p := browser.Open(t, c.URLs[0]+"/#/topics/audit?entry=1")
	p.Until("it asks", `document.querySelector("#token").open`)
	p.Type("#token-value", string(token)+kb.Enter)
	shows(t, p, "#found .whole", "for readers")
}

func TestAClusterWithoutTopics(t *testing.T) {
	t.Parallel()
	c, to := single(t, func(conf *node.Config) { conf.Rules = topic.Rules - 1 })
	must(to.SubmitID(t.Context(), must(batch.ParseID("audit")), []byte("plain")))
	p := browser.Open(t, c.URLs[0]+"/#/topics")
	says(p, "abad member renew")
	search(p, "audit")
	shows(t, p, "#found .chosen .content", "plain")
	visit(p, "#/topics/audit")
	says(p, "abad member renew")
}

func reload(t *testing.T, p *browser.Tab) {
	t.Helper()
	if err := chromedp.Do(p.Ctx, chromedp.Reload()); err != nil {
		t.Fatal(err)
	}
}

// submitTogether puts values into the log in their order, past the checks of the API.
func submitTogether(t *testing.T, c *apitest.Cluster, values []batch.Value) {
	t.Helper()
	ticket := must(c.Nodes[0].Mempool.Enqueue(time.Now(), values...))
	for i := range values {
		must(ticket.Wait(t.Context(), i))
	}
}

func getJSON(url string, into any) {
	response := must(http.Get(url))
	defer response.Body.Close()
	must(0, json.NewDecoder(response.Body).Decode(into))
}
