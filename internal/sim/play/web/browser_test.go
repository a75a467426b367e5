//go:build browser

package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"abad/internal/sim/play"
	"abad/internal/sim/play/web"
	"abad/internal/testing/browser"
	"abad/internal/testing/tier"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// player plays in a page, by its buttons.
type player struct {
	*browser.Tab
	t *testing.T
}

func serve(t *testing.T) string {
	server := httptest.NewServer(web.Handler())
	t.Cleanup(server.Close)
	return server.URL + "/"
}

// open opens a level with a seed that is always the same, or else any address. The page does not wait between steps.
func open(t *testing.T, home, place string) player {
	t.Helper()
	if g, err := play.New(place, 1, nil); err == nil {
		place = g.Trace()
	}
	p := player{browser.Open(t, home+"#"+place), t}
	p.Motion("reduce")
	p.Until("the page is there", `document.querySelector("#loading").hidden`)
	p.Eval(`((wait) => (window.setTimeout = (work, ms) => wait(work, ms > 100 && ms <= 1000 ? 0 : ms)))(window.setTimeout)`)
	return p
}

func (p player) text(css string) string {
	return p.Eval(fmt.Sprintf("document.querySelector(%q).innerText", css))
}

// changes does something, and waits until the page has a new game in its address.
func (p player) changes(what string, do func()) {
	p.t.Helper()
	before := p.Eval("location.hash")
	do()
	p.Until(what, fmt.Sprintf("location.hash !== %q", before))
}

func (p player) choose(css, value string) {
	p.t.Helper()
	p.Eval(fmt.Sprintf(`((s) => { s.value = %q; s.dispatchEvent(new Event("change", { bubbles: true })) })(document.querySelector(%q))`, value, css))
}

// rests waits until no run goes on.
func (p player) rests() {
	p.t.Helper()
	p.Until("the run has ended", `document.querySelector("#run").textContent === "Run"`)
}

// move makes a move of a script.
func (p player) move(move string) {
	p.t.Helper()
	words := append(strings.Split(move, ":"), "")
	at := func(node string) { p.Click(fmt.Sprintf(`#picker [data-node="%s"]`, node)) }
	more := func(node string) {
		if at(node); p.Eval(`document.querySelector("#more").open`) == "false" {
			p.Click("#more summary")
		}
	}
	if words[0] == "run" && p.Eval(`document.querySelector("#run").disabled`) == "true" {
		return // finishing has run already
	}
	p.changes(move, func() {
		switch words[0] {
		case "run", "step":
			if move == "run:split" {
				p.Click(`[data-do="rest"]`)
				break
			}
			p.choose("#strategy", words[1])
			p.Click("#" + words[0])
		case "end":
			p.Click("#end")
		case "act":
			more(words[1])
			p.choose("#behaviour", words[2])
			p.Click("#behave button")
		case "say":
			more(words[1])
			p.choose("#say-kind", words[3])
			p.choose("#say-to", words[2])
			p.choose("#say-slot", words[4])
			p.choose("#say-value", words[6])
			p.Click("#say button")
		case "twice": // the first message goes to node 1
			at("1")
			p.Click(fmt.Sprintf("button[data-move=%q]", move))
		case "keep", "lure":
			p.Click(fmt.Sprintf("button[data-move=%q]", move))
		default:
			at(words[1])
			p.Click(fmt.Sprintf("button[data-move=%q]", move))
		}
	})
	p.rests()
}

func (p player) play(moves string) {
	p.t.Helper()
	for _, move := range strings.Fields(moves) {
		p.move(move)
	}
}

// replays checks that the address of the page leads to the same logs and the same end outside the browser.
func (p player) replays() {
	p.t.Helper()
	g, err := play.Replay(p.t.Context(), p.Eval("location.href"), nil)
	if err != nil {
		p.t.Fatal(err)
	}
	var want, got []string
	for _, n := range g.View().Nodes {
		for _, b := range n.Blocks {
			want = append(want, fmt.Sprintf("%s hash %s %d %s", n.Name, b.Hash, b.Height, b.Values))
		}
	}
	shown := p.Eval(`JSON.stringify([...document.querySelectorAll(".chain [title]")].map((b) => [b.closest("section").ariaLabel, b.title, b.textContent.replace(" (differs)", "")].join(" ")))`)
	if err := json.Unmarshal([]byte(shown), &got); err != nil || !slices.Equal(got, want) {
		p.t.Errorf("the page has the blocks %q, and its trace %q: %v", got, want, err)
	}
	if v := g.Verdict(); v == nil || !strings.Contains(p.text("#result"), v.Text) {
		p.t.Errorf("the page says %q, and its trace %+v", p.text("#result"), v)
	}
}

var headlines = map[string]string{"won": "You have won.", "lost": "The nodes have won."}

// playScripts plays the scripts whose level is wanted.
func playScripts(t *testing.T, home string, wanted []string) {
	data, err := os.ReadFile("../testdata/scripts.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, level := range wanted {
		t.Run(level, func(t *testing.T) {
			_, line, _ := strings.Cut(string(data), "\n"+level+" ")
			line, _, _ = strings.Cut(line, "\n")
			moves, end, _ := strings.Cut(line, " => ")
			outcome, says, _ := strings.Cut(end, " ")
			p := open(t, home, level)
			p.play(moves)
			if result := p.text("#result"); p.text("#outcome") != headlines[outcome] || !strings.Contains(result, says) {
				t.Errorf("the page says %q, want %s", result, end)
			}
			if cited := p.Eval(`document.querySelector("#result cite") !== null`); cited != fmt.Sprint(outcome == "won") {
				t.Errorf("a paper is named: %s", cited)
			}
			p.replays()
			p.Quiet()
			p.AtHome()
		})
	}
}

func TestEveryLevel(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	playScripts(t, serve(t), play.Names())
}

// The static files work below any path of a server that knows nothing of them, and their games replay here.
func TestSite(t *testing.T) {
	if _, err := exec.LookPath("mdbook"); err != nil {
		tier.Lacks(t, "mdbook")
	}
	t.Parallel()
	dir := t.TempDir()
	if out, err := exec.Command("../../../../scripts/site", filepath.Join(dir, "a talk")).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	home := server.URL + "/a%20talk/play.html"
	playScripts(t, home, []string{"amnesia", "early-share", "seven"})

	if err := os.Remove(filepath.Join(dir, "a talk", "game", "engine.wasm")); err != nil {
		t.Fatal(err)
	}
	if got := open(t, home, "").text("#problem"); !strings.Contains(got, "engine.wasm: 404") {
		t.Errorf("without its engine the page says %q", got)
	}
}

func (p player) press(keys string) {
	p.t.Helper()
	if err := chromedp.Do(p.Ctx, chromedp.KeyEvent(keys)); err != nil {
		p.t.Fatal(err)
	}
}

// enter presses Tab until an element has the focus, and then Enter.
func (p player) enter(css string) {
	p.t.Helper()
	for tabs := 0; p.Eval(fmt.Sprintf("document.activeElement.matches(%q)", css)) != "true"; tabs++ {
		if p.press(kb.Tab); tabs > 80 {
			p.t.Fatalf("the keyboard does not get to %s", css)
		}
	}
	p.press(kb.Enter)
}

func TestKeyboard(t *testing.T) {
	t.Parallel()
	p := open(t, serve(t), "")
	focus := func(css string) {
		t.Helper()
		p.Until("the focus is on "+css, fmt.Sprintf("document.activeElement.matches(%q)", css))
	}
	p.enter(`#flawed [href="#echo"]`)
	focus("#title")
	for _, move := range []string{"tell:3:0:A", "tell:3:1:B", "tell:3:2:B", "cut:3:0"} {
		p.changes(move, func() { p.enter(fmt.Sprintf("button[data-move=%q]", move)) })
	}
	focus(`[data-move="heal:3:0"]`) // a switch keeps it
	p.changes("it is taken back", func() { p.enter("#undo") })
	p.enter(`#picker [data-node="0"]`)
	p.changes("a message has arrived", func() { p.enter(`[data-move^="pass:"]`) })
	focus("#moves-title") // its button is gone
	p.enter("#run")
	focus("#status") // and not a button that another Enter would press
	p.enter("#end")
	focus("#outcome")
	if got := p.text("#outcome"); got != headlines["won"] {
		t.Error(got)
	}
	p.enter("#back")
	focus("#home-title")
	if got := p.text(`#flawed [href="#echo"] .mark`); got != "won" {
		t.Errorf("the level is marked %q", got)
	}
	p.Quiet()
}

// swipe moves a finger to the right.
func (p player) swipe(at input.TouchPoint, by float64) {
	p.t.Helper()
	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		if err := chromedp.Do(p.Ctx, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
			_, err := cdp.Call(ctx, target, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, points...)})
			return err
		})); err != nil {
			p.t.Fatal(err)
		}
	}
	touch(input.DispatchTouchEventTypeTouchStart, &at)
	for range 6 {
		at.X += by / 6
		touch(input.DispatchTouchEventTypeTouchMove, &at)
	}
	touch(input.DispatchTouchEventTypeTouchEnd)
}

func TestPointer(t *testing.T) {
	t.Parallel()
	p := open(t, serve(t), "stop")
	p.Motion("no-preference")
	// middle returns where the message from node 0 to node 1 is, which goes to the right.
	middle := func() input.TouchPoint {
		t.Helper()
		p.Eval(`document.querySelector("#board").scrollIntoView()`)
		p.Until("all stands still", `document.getAnimations().length === 0`)
		var box struct{ X, Y, Width, Height float64 }
		if err := json.Unmarshal([]byte(p.Eval(`JSON.stringify(document.querySelector('.message[data-id="1"]').getBoundingClientRect())`)), &box); err != nil {
			t.Fatal(err)
		}
		return input.TouchPoint{X: box.X + box.Width/2, Y: box.Y + box.Height/2}
	}
	drag := func(by float64) {
		t.Helper()
		at := middle()
		x, y := at.X, at.Y
		if err := chromedp.Do(p.Ctx, chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x, y, chromedp.ButtonLeft), chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x+by, y, chromedp.ButtonLeft),
			chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x+by, y, chromedp.ButtonLeft)); err != nil {
			t.Fatal(err)
		}
	}
	drag(0)
	p.Until("it has buttons", `document.querySelector('#picked [data-move="twice:1"]')`)
	p.Accessible("a message is chosen", 390, 1280)
	p.changes("it is held", func() { drag(-40) })
	p.changes("it has arrived", func() { drag(40) })
	p.changes("it is taken back", func() { p.Click("#undo") })
	p.Size(390, 1200)
	p.changes("a finger has let it arrive", func() { p.swipe(middle(), 60) })
	if got := p.Eval("location.hash"); !strings.Contains(got, ",hold:1,pass:1,") {
		t.Error(got)
	}
	p.Quiet()
}

// A second click that comes too soon does not undo the first, and a game that was finishing goes on when it is opened.
func TestHaste(t *testing.T) {
	t.Parallel()
	p := open(t, serve(t), "stop")
	again := func(css string) {
		p.Eval(fmt.Sprintf(`document.querySelector(%q).dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 2 }))`, css))
	}
	p.move("kill:0")
	again(`[data-move="start:0"]`)
	p.Eval(`document.querySelector("#end").click(), document.querySelector("#end").click()`)
	p.Until("the game is over", `document.querySelector("#outcome")`)
	if got := p.Eval("location.hash"); !strings.Contains(got, ",kill:0,end,") || p.text("#problem") != "" {
		t.Errorf("%s: %s", got, p.text("#problem"))
	}

	g, err := play.New("fork", 1, nil)
	if err != nil || g.Move("end") != nil {
		t.Fatal(err)
	}
	p.Eval(fmt.Sprintf("location.hash = %q", g.Trace()))
	p.Until("that one is over too", `document.querySelector("#result").innerText.includes("the same log")`)

	p.Eval(`document.querySelector("#undo").click(), document.querySelector("#back").click()`) // before the answer is there
	p.Until("the levels are shown", `!document.querySelector("#home").hidden`)
	p.Quiet()
}

// What an address or the engine has to complain of is said, as text.
func TestProblems(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(web.Handler())
	defer server.Close()
	p := open(t, server.URL+"/", "v2,echo")
	for place, want := range map[string]string{
		"v9,echo":            "does not fit this version",
		"v1,echo,1,step,abc": "cut off",
		"<b>maze</b>":        "maze",
	} {
		p.Eval(fmt.Sprintf("location.hash = %q", place))
		p.Until(want, fmt.Sprintf(`document.querySelector("#problem").textContent.includes(%q) && !document.querySelector("#problem *") && !document.querySelector("#home").hidden`, want))
	}
	p.Click(`#defended [href="#stop"]`)
	p.Until("the level is open", `!document.querySelector("#game").hidden && document.querySelector("#problem").textContent === ""`)
	p.Quiet()
	server.Close()
	p.Click("#run")
	p.Until("the engine is gone", `document.querySelector("#problem").textContent.includes("is not responding")`)
	p.rests()
}

// The pictures show each kind of page at 1440 and 390 pixels, in light and in dark.
func TestLooks(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	home := serve(t)
	for _, c := range []struct{ name, level, moves string }{
		{"levels", "", ""},
		{"adversary", "echo", "tell:3:0:A tell:3:1:B tell:3:2:B step"},
		{"won", "amnesia", "cut:2:0 cut:2:1 treat:3:0:yes treat:3:1:yes treat:3:2:yes run kill:1 cut:0:1 heal:1:2 start:1 run"},
		{"coin", "early-share", "keep:retreat keep:attack keep:retreat lure say:3:0:DECIDE:0:0:0"},
		{"seven", "seven", "take:6 step kill:3 cut:0:1 stall:0"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := open(t, home, c.level)
			p.play(c.moves)
			p.Size(1280, 1262)
			p.Window(c.name + ".png")
			if c.level != "" {
				p.Click("#words summary")
			}
			p.Accessible(c.name, 1440, 390)
			for _, width := range []int64{1440, 390} {
				for _, scheme := range []string{"light", "dark"} {
					p.Size(width, 900)
					p.Scheme(scheme)
					if p.Eval("document.documentElement.scrollWidth > innerWidth") == "true" {
						t.Errorf("it is wider than %d pixels", width)
					}
					p.Screenshot(fmt.Sprintf("%s-%d-%s.png", c.name, width, scheme))
				}
			}
			p.Quiet()
		})
	}
}
