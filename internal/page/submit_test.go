//go:build browser

package page_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"abad/internal/testing/browser"
)

const lastReceipt = `document.querySelector("#receipts li")?.textContent`

func TestSubmitWithAWrongClock(t *testing.T) {
	t.Parallel()
	node, _ := renewed(t)
	p := browser.Open(t, node.String())
	p.Until("the box can be ticked", `!document.querySelector("#submit-seal").disabled`)
	p.Eval(`void (window.realNow = Date.now)`)
	for _, sealed := range []string{"", " sealed,"} {
		for _, hours := range []int{8, -8} {
			p.Eval(fmt.Sprintf(`void (Date.now = () => realNow() + %d * 3600000)`, hours))
			words := fmt.Sprint(hours, " hours", sealed)
			p.Type("#submit-text", words+kb.Enter)
			p.Until(words, fmt.Sprintf(`%s.includes("%s ✓%s in block ")`, lastReceipt, words, sealed))
		}
		p.Click("#submit-seal")
	}
}

// After a 410 the page asks whether the log has the value, and leaves a second id to the user.
func TestSubmitWithAnExpiredID(t *testing.T) {
	t.Parallel()
	p := browser.Open(t, four(t).URLs[0])
	p.Eval(`(() => {
		const real = window.fetch;
		window.posts = 0;
		window.fetch = async (url, options) => {
			if (options.method !== "POST" || ++posts > 2) return real(url, options);
			if (options.body === "taken") await real(url, options);
			return new Response("{}", { status: 410 });
		};
	})(), 1`)
	p.Type("#submit-text", "taken"+kb.Enter)
	p.Until("it is found", lastReceipt+`.includes("taken ✓ in block ")`)
	p.Type("#submit-text", "dropped"+kb.Enter)
	p.Until("it is not there", lastReceipt+`.includes("is not in the log")`)
	if posts := p.Eval("posts"); posts != "2" {
		t.Errorf("%s submissions of two values", posts)
	}
	p.Click("#receipts button")
	p.Until("a receipt", lastReceipt+`.includes("dropped ✓ in block ")`)
}
