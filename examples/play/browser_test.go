//go:build browser

package play_test

import (
	"net/http"
	"os"
	"os/exec"
	"testing"
	"time"

	"abad/examples/play"
	"abad/internal/testing/browser"
	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
)

// program is abad, which is built once.
var program string

func TestMain(m *testing.M) {
	os.Exit(proctest.Main(func(path string) int { program = path; return browser.Run(m) }, "../../cmd/abad"))
}

// abadPlay runs the command with more variables in its environment, and returns the addresses of its hosts.
func abadPlay(t testing.TB, env ...string) (hosts []string) {
	t.Helper()
	cmd := exec.Command(program, "play", "--port", "0")
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), t.Output()
	p, hosts := proctest.StartCluster(t, cmd, "host", 4)
	t.Cleanup(func() {
		if err := p.Stop(); err != nil {
			t.Error(err)
		}
	})
	for _, host := range hosts {
		for _, a := range play.Applications {
			answers(t, host+"/"+a.Name+"/status")
		}
	}
	return hosts
}

// answers waits until an application is ready.
func answers(t testing.TB, url string) {
	t.Helper()
	var resp *http.Response
	var err error
	if !testnet.Poll(browser.Patience, 50*time.Millisecond, func() bool {
		resp, err = http.Get(url)
		return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
	}) {
		t.Fatalf("%s: %v, %v", url, resp, err)
	}
}

// pictures takes a page in light, in dark and on a telephone.
func pictures(p *browser.Tab, name string) {
	p.Screenshot(name + ".png")
	p.Scheme("dark")
	p.Screenshot(name + "-dark.png")
	p.Scheme("light")
	p.Size(390, 800)
	p.Screenshot(name + "-phone.png")
	p.Size(1280, 800)
}

// text is a condition: an element says something.
func text(css, part string) string {
	return `document.querySelector("` + css + `")?.textContent.includes("` + part + `")`
}

// state is a condition: the hosts are so, in order: "gone same same outvoted".
func state(want string) string {
	return `[...document.querySelectorAll(".hosts .host")].map((h) => h.className.slice(5)).join(" ") === "` + want + `"`
}

// Ann and Bob use different hosts. They want the same amphora. Ann's machine crashes, another one
// computes wrongly, and nothing changes for them.
func TestStory(t *testing.T) {
	t.Parallel()
	hosts := abadPlay(t)
	start := browser.Open(t, hosts[2])
	start.Until("a new log", text("#foot", "nobody has done anything yet"))
	start.Click("#add button")
	start.Until("the sum at every host", `[...document.querySelectorAll(".machine .big")].every((b) => b.textContent === "1")`)
	start.Until("a signature", text("#signed", "the sum is 1"))

	ann, bob := browser.Open(t, hosts[0]+"/shop/"), browser.Open(t, hosts[1]+"/shop/")
	ann.Click("#take-amphora")
	ann.Until("she has it", text("#cart", "1 × Amphora"))
	bob.Until("he sees it", text(".offer.out .left", "in somebody’s cart"))
	bob.Click("#take-honey")
	bob.Until("he has it", text("#cart", "1 × Honey"))
	bob.Click("#take-amphora")
	bob.Until("he is too late", text("#said", "Somebody was faster"))
	pictures(bob, "shop")

	start.Click(".machine:nth-child(4) .err")
	start.Until("it runs again", text(".machine:nth-child(4)", "every command twice"))
	start.Click(".machine:nth-child(1) .crash")
	start.Until("a crash", text(".machine:nth-child(1)", "kill -9"))
	start.Click("#add button:last-child")
	start.Until("who is outvoted", state("gone same same outvoted"))
	start.Until("the right sum", text(".machine:nth-child(3) .big", "6"))
	start.Until("the wrong one", text(".machine:nth-child(4) .big", "11"))
	start.Until("the signature on the right one", text("#signed", "the sum is 6"))
	pictures(start, "play")

	ann.Click("#buy")
	ann.Until("her cart was at the other hosts, too", text("#sales", "1 × Amphora"))
	ann.Until("two nodes sign for it", text("#sales", "has signed the receipt"))
	bob.Until("it is sold", text(".offer.out .left", "sold"))

	player := browser.Open(t, hosts[3]+"/slots/")
	spin := func() {
		t.Helper()
		player.Until("ready", `!document.querySelector("#spin").disabled`)
		player.Click("#spin")
	}
	spin()
	player.Until("a true result, though its host is wrong", text("#proof", "That is what the hosts have said"))
	player.Until("the page uses another one", `document.querySelector(".host[aria-current]").textContent !== "3"`)
	spin()
	player.Until("a true result", text("#proof", "That is what the hosts have said"))
	player.Until("both spins", `document.querySelectorAll("#latest li").length === 2`)
	pictures(player, "slots")
	other := browser.Open(t, hosts[1]+"/slots/")
	other.Until("the spins of the first player", `document.querySelectorAll("#latest li").length === 2`)
	other.Until("ready", `!document.querySelector("#spin").disabled`)
	other.Click("#spin")
	player.Until("a spin at the other host", `document.querySelectorAll("#latest li").length === 3`)

	start.Click(".machine:nth-child(1) .start")
	start.Click(".machine:nth-child(4) .start")
	start.Until("all is well again", state("same same same same"))
	start.Until("and the sum is right everywhere", `[...document.querySelectorAll(".machine .big")].every((b) => b.textContent === "6")`)
}
