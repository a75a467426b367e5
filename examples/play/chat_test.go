//go:build browser

package play_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/webauthn"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"abad/examples/play"
	"abad/internal/testing/browser"
)

// texts are the messages that the page shows and has sent.
const texts = `[...document.querySelectorAll("#messages li:not(.sending) .text")].map((t) => t.textContent).join()`

func join(p *browser.Tab, name string) {
	p.Until("the question who one is", `!document.querySelector("#join").hidden`)
	p.Type("#join-name", name+kb.Enter)
	p.Until(name+" is in", `!document.querySelector("#write").hidden`)
}

func TestChat(t *testing.T) {
	t.Parallel()
	hosts := abadPlay(t)
	t.Run("passkey", func(t *testing.T) { logIn(t, hosts) })
	t.Run("killed", func(t *testing.T) { writeOn(t, hosts) })
}

// do does something to a machine: "crash" kills its node and its host, "err" makes its host
// compute wrongly, and "lie" makes it lie.
func do(t *testing.T, hosts []string, machine int, deed string) {
	t.Helper()
	resp, err := http.Post(fmt.Sprintf("%s/%d/%s", siteOf(t, hosts).Machines, machine, deed), "", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Fatal(resp.Status)
	}
}

// leaves waits until a page has left the host that is outvoted, and uses one of those that are right.
func leaves(p *browser.Tab) {
	p.Until("it has left the wrong host", `["1", "2"].includes(document.querySelector(".host[aria-current]")?.textContent)`)
}

// Two people write at two hosts, and a third host computes wrongly. The host of one is killed while
// she writes: nothing is lost, and nothing comes twice.
func writeOn(t *testing.T, hosts []string) {
	reader := browser.Open(t, hosts[3]+"/chat/#tea")
	reader.Until("its page runs", `document.querySelector(".host[aria-current]")`)
	reader.Quiet()
	alice, bob := browser.Open(t, hosts[0]+"/chat/#tea"), browser.Open(t, hosts[1]+"/chat/#tea")
	join(alice, "alice")
	join(bob, "bob")
	small := browser.Open(t, hosts[2]+"/chat/#garden")
	join(small, "dora")
	say := func(p *browser.Tab, text string) {
		p.Type("#write-text", text+kb.Enter)
		p.Until("it is in the room", fmt.Sprintf("%s.endsWith(%q)", texts, text))
	}
	say(small, "Who waters the tomatoes this week?")
	say(alice, "Hello! Is the kettle on?")
	say(bob, "It is. Green or black?")
	say(alice, "Green, please. I use host 0, by the way.")
	say(bob, "I use host 1, and we read the same.")
	say(bob, "Buy my book about tea! Only today!")
	alice.Until("bob's last", `document.querySelectorAll("#messages li").length === 5`)
	alice.Eval(`document.querySelector("#messages li:last-child button").click()`)
	alice.Until("hidden", `document.querySelector("#messages li.hidden")`)
	pictures(alice, "chat")
	want := ""
	for i := range 12 {
		if i == 5 {
			alice.Quiet()
			bob.Quiet() // up to here: on a slow machine pages change hosts, and a wrong one refuses what is right
			do(t, hosts, 3, "err")
			do(t, hosts, 0, "crash")
		}
		word := fmt.Sprint("word ", i)
		alice.Type("#write-text", word+kb.Enter)
		want += word + ","
	}
	alice.Until("she is at another host", `document.querySelector(".host[aria-current]").textContent !== "0"`)
	alice.Until("all that she wrote", fmt.Sprintf("(%s + ',').endsWith(%q)", texts, "hidden by alice,"+want))
	bob.Type("#write-text", "I have read it"+kb.Enter)
	for _, p := range []*browser.Tab{alice, bob} {
		p.Until("the same in one order", fmt.Sprintf("%s.endsWith(%q)", texts, "hidden by alice,"+want+"I have read it"))
	}
	leaves(reader)
	reader.Until("the same there", fmt.Sprintf("%s.endsWith(%q)", texts, want+"I have read it"))
}

// Carol makes a passkey at one host, and is carol at another one by it.
func logIn(t *testing.T, hosts []string) {
	p := browser.Open(t, hosts[0]+"/chat/")
	if _, err := chromedp.Run(p.Ctx, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		if _, err := cdp.Call(ctx, target, webauthn.Enable, webauthn.EnableParams{}); err != nil {
			return err
		}
		_, err := cdp.Call(ctx, target, webauthn.AddVirtualAuthenticator, webauthn.AddVirtualAuthenticatorParams{Options: &webauthn.VirtualAuthenticatorOptions{
			Protocol: "ctap2", Transport: "internal", HasResidentKey: true, HasUserVerification: true, IsUserVerified: true, AutomaticPresenceSimulation: true,
		}})
		return err
	})); err != nil {
		t.Fatal(err)
	}
	join(p, "carol")
	p.Click("#add")
	p.Until("a passkey", `document.querySelector("#done").textContent.includes("passkey")`)
	if _, err := chromedp.Run(p.Ctx, chromedp.Navigate(hosts[2]+"/chat/")); err != nil {
		t.Fatal(err)
	}
	p.Until("a stranger there", `!document.querySelector("#join").hidden`)
	p.Click("#login")
	p.Until("carol", `document.querySelector(".you b").textContent === "carol" && !document.querySelector("#write").hidden`)
	p.Click("#logout")
	p.Until("a stranger again", `!document.querySelector("#join").hidden`)
	p.Click("#login")
	p.Until("carol again", `document.querySelector(".you b").textContent === "carol"`)
	p.Quiet()
}

func siteOf(t *testing.T, hosts []string) (site play.Site) {
	t.Helper()
	resp, err := http.Get(hosts[0] + "/site")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if err := json.NewDecoder(resp.Body).Decode(&site); err != nil {
		t.Fatal(err)
	}
	return site
}
