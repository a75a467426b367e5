//go:build browser

package play_test

import (
	"fmt"
	"testing"

	"abad/internal/testing/browser"
)

// tap presses arrow keys, faster than the rules allow.
func tap(p *browser.Tab, ways string) {
	p.Eval(fmt.Sprintf(`void %q.split(" ").forEach((way) => ["keydown", "keyup"].forEach((type) => document.body.dispatchEvent(new KeyboardEvent(type, { key: "Arrow" + way, bubbles: true }))))`, ways))
}

func count(css string) string { return `Number(document.querySelector("` + css + `").textContent)` }

// Ann and Bob play at two hosts. The page shows Ann's moves at once, and takes them back if the
// cluster has decided otherwise. Another host computes wrongly, her machine crashes, and she runs on.
func TestArena(t *testing.T) {
	t.Parallel()
	hosts := abadPlay(t)
	ann, bob := browser.Open(t, hosts[0]+"/arena/"), browser.Open(t, hosts[1]+"/arena/")
	ann.Click("#join")
	ann.Until("she is in", text(".you", "blue"))
	bob.Click("#join")
	bob.Until("he is in", text(".you", "orange"))
	ann.Until("she sees him", text("#scores", "orange 0"))

	ann.Quiet()
	ann.Put("#delay", "1000")
	ann.Click("#rival")
	ann.Until("a robot", text("#scores", "robot"))
	ann.Until("it can run", `!document.querySelector("#scores").textContent.includes("robot 0")`)
	stays := func() { // whoever does nothing for a minute has to go, and a slow machine takes as long for a few pictures
		ann.Eval(`document.querySelector("#join").hidden || document.querySelector("#join").click()`)
		ann.Until("she is in", `document.querySelector("#join").hidden`)
	}
	for ann.Eval(count("#wrong")+" > 0") != "true" { // there and back: the cluster stops her on the way
		stays()
		tap(ann, "Left Left Up Up Left Left Up Up Right Right Down Down Right Right Down Down")
		ann.Until("the cluster has spoken", count("#waiting")+" === 0")
	}
	tap(bob, "Left")
	tap(ann, "Left Up Right Down Left Up")
	pictures(ann, "arena")

	carol := browser.Open(t, hosts[3]+"/arena/")
	carol.Until("her page runs", `document.querySelector(".host[aria-current]")`)
	carol.Quiet()
	do(t, hosts, 3, "err")
	do(t, hosts, 0, "crash")
	ann.Until("she is at another host", `document.querySelector(".host[aria-current]").textContent !== "0"`)
	for before := ann.Eval(count("#moves")); ann.Eval(count("#moves")+" > "+before) != "true"; {
		stays()
		tap(ann, "Left")
	}
	ann.Until("her move counts", count("#waiting")+" === 0")
	leaves(carol)
}
