//go:build browser

package page_test

import (
	"fmt"
	"testing"

	"abad/batch"
	"abad/internal/testing/browser"
)

// The page breaks no rule of WCAG 2.2 A and AA that axe-core can check, in light and
// in dark, wide and narrow.
func TestAccessible(t *testing.T) {
	t.Parallel()
	c := four(t)
	p := browser.Open(t, c.URLs[0])
	receipt, err := c.Nodes[0].Mempool.Submit(t.Context(), batch.Value{ID: batch.ValueID{1}, Payload: []byte("hello")})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Nodes[0].Outcomes.Vote(t.Context(), "is this readable", true); err != nil {
		t.Fatal(err)
	}
	if err := c.Nodes[0].WaitCertificate(t.Context(), receipt.Block); err != nil {
		t.Fatal(err)
	}
	c.Kill(3)
	p.Until("a node is down", `document.querySelector("#verdict").className === "warn"`)
	p.Until("a value, an agreement, and a vote", `document.querySelector("#log li") && document.querySelector("#steps [aria-current]") && document.querySelector("#decisions tr")`)
	p.Accessible("a node is down", 1280, 360)
	p.Put("#find-what", fmt.Sprintf("%d.%d", receipt.Block, receipt.Index))
	p.Click("#find button")
	p.Until("a proof", `document.querySelector("#found .proof")?.textContent.includes("the proof is valid")`)
	p.Accessible("a value", 360)
	p.Click(`#tabs [href="#/"]`)
	c.Kill(0) // whoever reads old figures has to be able to
	p.Until("its own node does not answer", `document.body.classList.contains("stale")`)
	p.Accessible("nothing answers", 1280)
}
