//go:build browser

package play_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"abad/internal/testing/browser"
	"abad/internal/testing/tier"
)

// TestMishaps does to one cluster what people do, and looks at what the pages say of it.
func TestMishaps(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	hosts := abadPlay(t)
	t.Run("clock", func(t *testing.T) { clockWasAhead(t, hosts) })
	t.Run("slots", func(t *testing.T) { oneSpin(t, hosts) })
	t.Run("chat", func(t *testing.T) { oneRoom(t, hosts) })
	t.Run("outlook", func(t *testing.T) { outlook(t, hosts) })
	t.Run("machines", func(t *testing.T) { tooMany(t, hosts) }) // the last, since it kills them
}

func reload(t *testing.T, p *browser.Tab) {
	t.Helper()
	if _, err := chromedp.Run(p.Ctx, chromedp.Reload()); err != nil {
		t.Fatal(err)
	}
}

// The clock of a browser was eight hours ahead. When it is right again, its user can go on, also after a
// reload: then the page has forgotten which numbers it has used.
func clockWasAhead(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[0]+"/")
	p.Until("the page", `document.querySelector("#add button")`)
	p.Eval(`void (async () => {
		const { Application } = await import("/web/live.js"), { Signer } = await import("/web/keys.js");
		const sum = new Application("sum"), { now } = Date, { random } = Math;
		const key = await crypto.subtle.generateKey("Ed25519", false, ["sign"]);
		Math.random = () => 0; // the same slot
		const before = await Signer.of(key), after = await Signer.of(key);
		Math.random = random;
		Date.now = () => now() + 8 * 60 * 60 * 1000;
		await sum.insist({ add: 1 }, () => {}, before);
		Date.now = now;
		window.sent = (await sum.insist({ add: 1 }, () => {}, after)).result.sum;
	})().catch((error) => (window.sent = String(error)))`)
	p.Until("both commands", "window.sent")
	if sent := p.Eval("window.sent"); sent != "2" {
		t.Error(sent)
	}
}

// hold has the requests whose address contains a text wait until release is called.
func hold(p *browser.Tab, part string) (release func()) {
	p.Eval(fmt.Sprintf(`void (() => {
		const real = window.fetch, held = new Promise((go) => (window.release = () => { window.fetch = real; go() }));
		window.fetch = async (url, options) => { if (String(url).includes(%q)) await held; return real(url, options) };
	})()`, part))
	return func() { p.Eval("void window.release()") }
}

// What the page shows of a spin is all of one moment.
func oneSpin(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[1]+"/slots/")
	p.Until("ready", `document.querySelector("#credits")?.textContent`)
	p.Click("#spin")
	p.Until("the first spin is checked", text("#proof", "That is what the hosts have said"))
	p.Until("ready again", `!document.querySelector("#spin").disabled`)
	p.Eval(`void new MutationObserver(() => {
		const say = (css) => document.querySelector(css).textContent;
		if (say("#outcome")) window.moment = { reels: say("#reels"), latest: say("#latest .shown"), proof: say("#proof"), spins: document.querySelectorAll("#latest li").length };
	}).observe(document.querySelector("#outcome"), { childList: true })`)
	release := hold(p, "/certificate")
	p.Click("#spin")
	p.Until("the reels have stopped", "window.moment")
	if p.Eval("moment.reels === moment.latest && moment.spins === 2") != "true" || !strings.Contains(p.Eval("moment.proof"), "are asked") {
		t.Errorf("beside each other: %s", p.Eval("JSON.stringify(moment)"))
	}
	release()
	p.Until("the second spin is checked", text("#proof", "That is what the hosts have said"))
	p.Quiet()
}

// Whoever goes to another room no longer sees the messages of the last one.
func oneRoom(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[1]+"/chat/#tea")
	join(p, "rose")
	p.Type("#write-text", "Hello\r")
	p.Until("it is in the room", texts+` === "Hello"`)
	release := hold(p, "room=garden")
	p.Eval(`location.hash = "garden"`)
	p.Until("the other room", text("#room-title", "garden"))
	if got := p.Eval(texts); got != "" {
		t.Errorf("the garden shows %q", got)
	}
	release()
	p.Quiet()
}

// outlook looks at what the start page says of machines: k are killed, w compute wrongly, and l lie.
func outlook(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[1]+"/")
	p.Eval(`void import("/sum/outlook.js").then((m) => (window.judge = m.outlook))`)
	p.Until("the module", "window.judge")
	for machines, want := range map[string]string{
		"....": "good",
		"k...": "warn Machine 0 is down: no further crash can be tolerated",
		".w..": "warn Host 1 computes wrongly",
		".wk.": "warn Machine 2 is down, machine 1 computes wrongly, and it still works",
		".ww.": "bad Hosts 1 and 2 compute wrongly: do not believe them, nor the majority",
		"kww.": "bad Hosts 1 and 2 compute wrongly: do not believe them, nor the majority",
		"k.k.": "bad Machines 0 and 2 are down: nothing can be decided",
		"kwk.": "bad Machines 0 and 2 are down: nothing can be decided",
		".l..": "warn Host 1 lies",
		".lw.": "bad Hosts 1 and 2 compute wrongly or lie: do not believe them, nor the majority",
		"kkkk": "bad Machines 0, 1, 2 and 3 are down: nothing can be decided",
	} {
		got := p.Eval(fmt.Sprintf(`judge([...%q].map((m) => ({ node: m !== "k", host: m !== "k", wrong: m === "w", lies: m === "l" }))).slice(0, 2).join(" ").trim()`, machines))
		if got != want {
			t.Errorf("%s: %s, want %s", machines, got, want)
		}
	}
}

// Two machines are killed, one of them that which the page comes from. A click waits, and says so. The
// page can be reloaded, and its user is the same.
func tooMany(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[2]+"/")
	p.Until("the sum", text(".machine .big", "2"))
	user := p.Eval(`document.querySelector(".you b").title`)
	do(t, hosts[1:], 0, "crash")
	p.Until("one is down", text("#outlook", "The others go on."))
	do(t, hosts[1:], 2, "crash")
	p.Until("two are down", text("#outlook", "nothing can be decided"))
	if said := p.Eval(`document.querySelector("#machines").innerText`); strings.Contains(said, "go on") {
		t.Error(said)
	}
	reload(t, p)
	p.Until("the page is there again", text("#outlook", "nothing can be decided"))
	if again := p.Eval(`document.querySelector(".you b").title`); again != user {
		t.Errorf("%s has become %s", user, again)
	}
	p.Click("#add button")
	p.Until("what a click does", text("#said", "has to wait"))
	p.Until("the third answer", text("#said", "not known yet whether this took effect"))
	p.Screenshot("unknown.png")
	do(t, hosts[1:], 2, "start")
	p.Until("it has waited", text(".machine:nth-child(2) .big", "3"))

	p.Until("host 3 has it too, and will not add it twice", text(".machine:nth-child(4) .big", "3"))
	do(t, hosts[1:], 3, "err")
	p.Until("the lesson", text("#outlook", "Its node is honest"))
	do(t, hosts[1:], 0, "start")
	p.Until("all hosts are there", state("same same same same"))
	do(t, hosts[1:], 2, "err")
	p.Until("both hosts will be wrong", text("#outlook", "Hosts 2 and 3 compute wrongly"))
	p.Click("#add button")
	p.Until("two against two", state("unclear unclear unclear unclear"))
	p.Until("and what that means", text("#foot", "Nobody can tell who is right"))
}
