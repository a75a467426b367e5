//go:build browser

package play_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"

	"abad/internal/testing/browser"
	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// sell has a dealer put up a lot, for longer than the test takes.
func sell(p *browser.Tab) {
	p.Until("the wares", `document.querySelector("#wares button")`)
	p.Put("#seconds", "600")
	p.Click("#wares button")
	p.Until("the lot", text("#title", "Owl of Athens"))
}

func bid(p *browser.Tab, amount string) {
	p.Until("a lot", text("#seal", "id")+` && !document.querySelector("#seal").disabled`)
	p.Put("#amount", amount)
	p.Click("#seal")
}

// all is a condition: there are so many elements.
func all(css string, n int) string {
	return fmt.Sprintf(`document.querySelectorAll(%q).length === %d`, css, n)
}

// Ann and Bob bid at two hosts against three rivals and a cheat. A machine crashes before the end, and the others open the bids.
func TestAuction(t *testing.T) {
	t.Parallel()
	hosts := abadPlay(t)
	ann, bob := browser.Open(t, hosts[0]+"/auction/"), browser.Open(t, hosts[1]+"/auction/")
	sell(ann)
	bid(bob, "417")
	bob.Until("his deposit", text("#purse", "500 drachmas, and 500 on deposit. Only this page knows that you bid 417"))
	ann.Click("#rivals")
	ann.Until("three rivals", all("#bids .sealed", 4))
	ann.Click("#cheat")
	ann.Until("the copy is taken", text("#said", "you have submitted a copy"))
	bid(ann, "483")
	ann.Until("each host has six bids, and no amount", all("#known .nothing", 4*6)+" && "+text("#purse", "483"))
	ann.Until("the hosts agree", state("same same same same"))
	pictures(ann, "auction-sealed")
	ann.Quiet()

	do(t, hosts, 3, "crash")
	ann.Click("#close")
	ann.Until("the second price", text("#outcome", "You win, and pay 417 drachmas")+" && "+text("#purse", "You have 583 drachmas."))
	ann.Until("the cheat is caught", all("#bids .void", 1)+" && "+text("#bids .void", "Caught: a copy"))
	ann.Until("her browser checks it", text("#checked", "reads the same amounts"))
	ann.Until("the hosts know now", text("#known > :nth-child(3)", "417")+" && "+state("same same same gone"))
	bob.Until("his deposit is back", text("#purse", "You have 1000 drachmas."))
	bid(bob, "499")
	bob.Until("he is too late", text("#said", "Too late")+" && "+text("#said", "can read it with the signature: 499"))
	pictures(ann, "auction")
	ann.Size(390, 800)
	if wide := ann.Eval("document.documentElement.scrollWidth"); wide != "390" {
		t.Errorf("on a telephone the page is %s wide", wide)
	}

	bob.Put("#own", "<b>My</b> sandals")
	bob.Put("#seconds", "10")
	bob.Click("#offer button")
	bob.Until("a lot ends by the clock", text("#title", "<b>My</b> sandals")+" && "+text("#clock", "not sold")+" && "+text("#checked", "has checked it"))
}

// The cluster gets a new key while a lot has a bid. That bid stays shut, its deposit comes back, and the lot is sold in a second round.
func TestAuctionWithANewKey(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	dir := t.TempDir()
	hosts := abadPlay(t, "TMPDIR="+dir)
	ann := browser.Open(t, hosts[0]+"/auction/")
	sell(ann)
	bid(ann, "417")
	ann.Until("her deposit", text("#purse", "500 on deposit"))

	homes, _ := filepath.Glob(filepath.Join(dir, "*", "node?"))
	if len(homes) != len(hosts) {
		t.Fatalf("the homes are %q", homes)
	}
	run(ann, `window.asked = new (await import("/web/live.js")).Application("auction"); window.old = await asked.key()`)
	for _, home := range homes[1:] { // the first follows by itself
		proctest.Output(t, exec.Command(program, "member", "renew", "--home", home))
	}
	expect(t, ann, `while ((await asked.key()) === old) await new Promise((resolve) => setTimeout(resolve, 100)); return "new"`, "new")

	ann.Click("#close")
	ann.Until("the second round", `!document.querySelector("#again").hidden && `+text("#purse", "You have 1000 drachmas.")+" && "+all("#bids li", 0))
	bid(ann, "300")
	ann.Until("her new bid", text("#purse", "you bid 300"))
	ann.Click("#close")
	ann.Until("she wins", text("#outcome", "You win, and pay 1 drachma")+" && "+text("#checked", "reads the same amounts"))
	ann.Until("the hosts agree", state("same same same same"))
}
