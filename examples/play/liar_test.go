//go:build browser

package play_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"abad/app"
	"abad/bft"
	"abad/examples/play"
	"abad/internal/testing/browser"
	"abad/internal/testing/liar"
	"abad/internal/testing/tier"
)

// caught waits until a page shows host 0 as a liar, and nobody else, and asks another one first.
func caught(p *browser.Tab) {
	p.Until("the liar is shown", state("lying same same same")+" && "+text("#foot", "Host 0 was caught lying"))
	p.Until("and left", `document.querySelector(".host[aria-current]").textContent !== "0"`)
}

// Everybody plays at host 0, which lies in all ways. Each game goes as it would without that.
func TestGamesWithALiar(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	hosts := abadPlay(t)
	start := browser.Open(t, hosts[1])
	start.Click(".machine:nth-child(1) .lie")
	start.Until("it lies", text("#outlook", "Host 0 lies"))
	for _, a := range play.Applications {
		answers(t, hosts[0]+"/"+a.Name+"/status")
	}
	start.Click("#add button")
	start.Until("its word", `[...document.querySelectorAll(".machine .big")].map((b) => b.textContent).join() === "2,1,1,1"`)
	start.Until("it is caught", text(".machine:nth-child(1)", "Caught lying"))
	pictures(start, "liar")

	t.Run("shop", func(t *testing.T) {
		ann, bob := browser.Open(t, hosts[0]+"/shop/"), browser.Open(t, hosts[0]+"/shop/")
		for i := range 3 {
			ann.Click("#take-oil")
			ann.Until("one more", text("#cart", fmt.Sprint(i+1, " × Olive oil")))
		}
		ann.Click("#take-amphora")
		ann.Until("ten minutes by the right clock", `/yours for (10:0|[0-9]:)/.test(document.querySelector("#until").textContent)`)
		bob.Until("he sees it", text(".offer.out .left", "in somebody’s cart"))
		bob.Click("#take-amphora")
		bob.Until("he is too late", text("#said", "Somebody was faster"))
		ann.Click("#buy")
		ann.Until("she has paid once", text("#sales", "3 × Olive oil, 1 × Amphora by Exekias, 486 drachmas"))
		ann.Until("a receipt", text("#sales", "has signed the receipt")+" && !"+text("#sales", "abababab"))
		bob.Until("the true stock", text(".offer .left", "3 left"))
		caught(ann)
		ann.Screenshot("liar-shop.png")
	})
	t.Run("slots", func(t *testing.T) {
		p := browser.Open(t, hosts[0]+"/slots/")
		for i := range 3 {
			p.Until("ready", `!document.querySelector("#spin").disabled`)
			p.Click("#spin")
			p.Until("one more spin", fmt.Sprint(`document.querySelectorAll("#latest li").length === `, i+1))
			p.Until("a true result", text("#proof", "That is what the hosts have said"))
		}
		p.Until("no credits from nothing", count("#credits")+" + "+count("#jackpot")+" === 1100")
		caught(p)
	})
	t.Run("chat", func(t *testing.T) {
		alice, bob := browser.Open(t, hosts[0]+"/chat/#tea"), browser.Open(t, hosts[0]+"/chat/#tea")
		bob.Eval(`void new MutationObserver(() => { window.fooled ||= document.body.textContent.includes("a lie") }).observe(document.body, { childList: true, subtree: true })`)
		join(alice, "alice")
		join(bob, "bob")
		alice.Type("#write-text", "one"+kb.Enter+"two"+kb.Enter+"three"+kb.Enter)
		bob.Until("each once", texts+` === "one,two,three"`)
		if bob.Eval("Boolean(window.fooled)") != "false" {
			t.Error("the page has shown a lie")
		}
		caught(alice)
	})
	t.Run("arena", func(t *testing.T) {
		ann, bob := browser.Open(t, hosts[0]+"/arena/"), browser.Open(t, hosts[0]+"/arena/")
		ann.Click("#join")
		ann.Until("she is in", text(".you", "blue")) // the liar has other colours
		ann.Click("#rival")
		bob.Until("he sees the robot run to a coin", `/ [1-9]/.test(document.querySelector("#scores").textContent)`)
		for ann.Eval(count("#moves")+" >= 8") != "true" {
			ann.Eval(`document.querySelector("#join").hidden || document.querySelector("#join").click()`) // on a slow machine she had to go
			tap(ann, "Left Up Right Down")
		}
		ann.Until("her moves count", count("#waiting")+" === 0")
		caught(ann)
	})
	t.Run("auction", func(t *testing.T) {
		ann, bob := browser.Open(t, hosts[0]+"/auction/"), browser.Open(t, hosts[0]+"/auction/")
		sell(ann)
		bid(ann, "70")
		bid(bob, "50")
		ann.Until("both bids", all("#bids .sealed", 2))
		ann.Click("#close")
		ann.Until("the true price", text("#outcome", "You win, and pay 50 drachmas")+" && "+text("#checked", "reads the same amounts"))
		ann.Until("the liar's word", text("#known > .lying", "71")+" && "+text("#known > :nth-child(2)", "70"))
		caught(ann)
		ann.Screenshot("liar-auction.png")
	})
	t.Run("poker", func(t *testing.T) {
		p := browser.Open(t, hosts[0]+"/poker/")
		openTable(p, unhurried)
		invite(p, 1)
		p.Click("#start")
		callUntil(p, text("#story", " chips with "))
		p.Until("all proofs", text("#checked", "has checked 14 proofs")+" && "+chips(2000))
		caught(p)
	})

	start.Click(".machine:nth-child(1) .start")
	start.Until("all is well again", state("same same same same"))
}

// front puts servers before the hosts, and opens a page of the first, in which the modules are loaded: sum is
// the application. change can replace what each serves.
func front(t *testing.T, hosts []string, change func(host int, honest http.Handler) http.Handler) *browser.Tab {
	var site play.Site
	var servers []*httptest.Server
	for i, host := range hosts {
		address, err := url.Parse(host)
		if err != nil {
			t.Fatal(err)
		}
		proxy, mux := liar.Proxy(address), http.NewServeMux()
		mux.Handle("/", change(i, proxy))
		mux.Handle("/web/", proxy)
		mux.Handle("/page/", proxy)
		mux.HandleFunc("/site", func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(site) })
		mux.HandleFunc("/empty", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "<!doctype html>") })
		server := httptest.NewUnstartedServer(mux)
		t.Cleanup(server.Close) // after the page is closed
		servers, site.Hosts = append(servers, server), append(site.Hosts, "http://"+server.Listener.Addr().String())
	}
	for _, server := range servers {
		server.Start()
	}
	p := browser.Open(t, site.Hosts[0]+"/empty")
	run(p, `Object.assign(window, await import("/web/live.js"), await import("/web/keys.js"));
		window.sum = new Application("sum");
		sum.patience = 1e9;
		window.until = async (is) => { while (!is()) await new Promise((go) => setTimeout(go, 20)) }`)
	return p
}

// run runs the body of an async function, and gives what it returns or throws.
func run(p *browser.Tab, body string) string {
	p.Eval(`void (window.ran = null, (async () => {` + body + `})().then(String, (e) => e.constructor.name + ": " + e.message).then((text) => (window.ran = [text])))`)
	p.Until("the end of "+body, "window.ran")
	return p.Eval("ran[0]")
}

func expect(t *testing.T, p *browser.Tab, body, want string) {
	t.Helper()
	if got := run(p, body); !strings.HasPrefix(got, want) {
		t.Errorf("%s\ngives %s, not %s", body, got, want)
	}
}

// first changes only host 0.
func first(change func(honest http.Handler) http.Handler) func(int, http.Handler) http.Handler {
	return func(host int, honest http.Handler) http.Handler {
		if host > 0 {
			return honest
		}
		return change(honest)
	}
}

// instead answers requests whose path ends so.
func instead(honest http.Handler, end string, answer http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, end) {
			honest.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Access-Control-Allow-Origin", "*")
		answer(w, r)
	})
}

// replaced changes a text in a host's status.
func replaced(honest http.Handler, old, by string) http.Handler {
	return instead(honest, "/status", func(w http.ResponseWriter, r *http.Request) {
		truth := httptest.NewRecorder()
		honest.ServeHTTP(truth, r)
		w.WriteHeader(truth.Code)
		io.WriteString(w, strings.Replace(truth.Body.String(), old, by, 1))
	})
}

// liarFirst holds a request to another host back until host 0 has answered the same. A page does not wait for a slow host
// once enough others agree, and so would not hear the lie on a busy machine.
const liarFirst = `const real = window.fetch, answers = new Map();
	window.fetch = async (url, options) => {
		const { origin, pathname } = new URL(url, location);
		if (origin !== site.hosts[0]) await answers.get(pathname);
		const answer = real(url, options);
		if (origin === site.hosts[0]) answers.set(pathname, answer.catch(() => {}));
		return answer;
	}`

// TestModules uses the modules as a page does.
func TestModules(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	hosts := abadPlay(t)
	added := 0 // ones, so far
	for _, way := range liar.Ways {
		t.Run(string(way), func(t *testing.T) {
			p := front(t, hosts, first(func(honest http.Handler) http.Handler { return liar.New(honest, 1, way) }))
			added++
			// The others happen to honest hosts too.
			provable := !slices.Contains([]liar.Way{liar.Unavailable, liar.HangUp, liar.Silent, liar.Clock}, way)
			if provable {
				run(p, liarFirst)
			}
			// Each use has an Application of its own, which does not know the liar yet.
			expect(t, p, `const fresh = () => Object.assign(new Application("sum"), { patience: 1e9 }), shown = [];
				sum.follow("total", (total, block) => shown.push({ ...total, block }));
				const first = fresh(), { block, result } = await first.send({ add: 1 });
				const refused = await fresh().send({ add: 10 }).catch((e) => e instanceof Refused && e.message);
				const second = fresh(), asked = await second.ask("total?at=" + block), signed = await second.signed(result.count);
				await until(() => shown.at(-1)?.count === result.count && sum.block !== null);
				const number = Number((await me.command("", "", 0)).split("\n")[3]), hour = 3600000;
				window.liars = () => [sum, first, second].flatMap((a) => a.states.flatMap((s, i) => (s === "lying" ? [i] : [])));
				return [result.sum, asked.sum, signed.value, refused, shown.every((s) => s.sum === s.count && s.block < 1e6), block < 1e6,
					Math.abs(number / 64 - Date.now()) < hour, Math.abs(now() - Date.now()) < hour, liars().some((host) => host > 0)]`,
				fmt.Sprintf("%d,%d,%d,add 1 to 9,true,true,true,true,false", added, added, added))
			if provable {
				p.Until("the liar is caught", "liars().length > 0")
			}
		})
	}

	t.Run("many at once", func(t *testing.T) {
		p := front(t, hosts, first(func(honest http.Handler) http.Handler {
			return liar.New(honest, 1, liar.Unavailable, liar.HangUp, liar.Renumber)
		}))
		added += 80
		// The first command gets nowhere until all others have counted, so its slot must stay its own.
		expect(t, p, `const shown = [], real = window.fetch;
			let slowest, others = 0;
			window.fetch = (url, options) => (options.body && (slowest ??= options.body) === options.body && others < 79 ? Promise.reject(new TypeError("lost")) : real(url, options));
			sum.follow("total", (total) => shown.push(total.sum));
			const signed = new Set(), command = me.command.bind(me);
			me.command = async (...all) => { const text = await command(...all); signed.add(text); return text };
			const sums = await Promise.all(Array.from({ length: 80 }, () => sum.send({ add: 1 }).then((done) => (others++, done.result.sum))));
			await until(() => shown.at(-1) === Math.max(...sums));
			return [new Set(sums).size, signed.size, Math.max(...sums), shown.every((n, i) => i === 0 || n > shown[i - 1])]`, fmt.Sprintf("80,80,%d,true", added))
	})

	t.Run("the browser's clock is wrong", func(t *testing.T) {
		p := front(t, hosts, first(func(honest http.Handler) http.Handler { return liar.New(honest, 1, liar.Clock) }))
		run(p, `const real = Date.now, hour = 3600000;
			Date.now = () => real() - 8 * hour;
			await until(() => Math.abs(now() - real()) < hour)`)
	})

	t.Run("a false key", func(t *testing.T) {
		p := front(t, hosts, first(func(honest http.Handler) http.Handler { return replaced(honest, `"key":"`, `"key":"false`) }))
		expect(t, p, `const word = async (host) => (await (await fetch(site.hosts[host] + "/sum/status")).json()).key;
			return [(await sum.key()) === (await word(1)), (await word(0)).slice(0, 5)]`, "true,false")
	})

	t.Run("sealed", func(t *testing.T) {
		p := front(t, hosts, first(func(honest http.Handler) http.Handler { return liar.New(honest, 1, liar.MadeUp) }))
		added++
		expect(t, p, `const real = window.fetch, sent = [];
			window.fetch = (url, options) => (options.body && sent.push(options.body), real(url, options));
			const { result } = await sum.send({ add: 1 }, me, { sealed: true });
			const refused = await sum.send({ add: 10 }, me, { sealed: true }).catch((e) => e instanceof Refused && e.message);
			const shut = sent.every((b) => /^abad.sealed/.test(new TextDecoder().decode(b))), ids = new Set(sent.map((b) => hex(b.subarray(22, 38))));
			return [result.sum, refused, shut, 2 * ids.size <= sent.length, [...ids].every((id) => /^fff0{5}.{4}7/.test(id))]`, fmt.Sprintf("%d,add 1 to 9,true,true,true", added))
	})

	t.Run("sealed too late", func(t *testing.T) {
		p := front(t, hosts, func(_ int, honest http.Handler) http.Handler { return honest })
		added++
		expect(t, p, `const real = window.fetch, gone = () => new Response('{"error":"shut","outcome":"unknown","sealed":"expired"}', { status: 410 });
			let late;
			window.fetch = async (url, options) => (options.body && (late ??= hex(options.body)) === hex(options.body) ? gone() : real(url, options));
			return (await sum.send({ add: 1 }, me, { sealed: true })).result.sum`, fmt.Sprint(added))
	})

	t.Run("sealed once", func(t *testing.T) {
		p := front(t, hosts, func(_ int, honest http.Handler) http.Handler { return honest })
		added++
		expect(t, p, `const real = window.fetch, ids = [];
			window.fetch = async (url, options) => {
				if (!options.body || ids.push(hex(options.body.subarray(22, 38))) > 12) return real(url, options);
				return new Response('{"error":"shut","outcome":"unknown"}', { status: url.startsWith(site.hosts[0]) ? 410 : 503 });
			};
			return [(await sum.send({ add: 1 }, me, { sealed: true })).result.sum, new Set(ids).size, ids[0][12]]`, fmt.Sprint(added, ",1,7"))
	})

	for name, c := range map[string]struct{ rules, want string }{
		"sealed under rules 0":      {"0", "Refused: sealed commands need protocol version 1"},
		"sealed with a used number": {"1", "1 signed: the hosts do not accept this command’s sequence number"},
	} {
		t.Run(name, func(t *testing.T) {
			p := front(t, hosts, func(_ int, honest http.Handler) http.Handler {
				used := instead(honest, "/commands", func(w http.ResponseWriter, _ *http.Request) {
					w.WriteHeader(http.StatusConflict)
					io.WriteString(w, `{"error":"used","outcome":"refused","next":64}`)
				})
				return replaced(used, fmt.Sprint(`"log_rules":`, bft.NewestRules), `"log_rules":`+c.rules)
			})
			expect(t, p, `const command = me.command.bind(me);
				let signed = 0;
				me.command = (...all) => (signed++, command(...all));
				return sum.send({ add: 1 }, me, { sealed: true }).catch((e) => (signed ? signed + " signed: " + e.message : Promise.reject(e)))`, c.want)
		})
	}

	t.Run("not known", func(t *testing.T) {
		p := front(t, hosts, func(_ int, honest http.Handler) http.Handler { return honest })
		added++
		expect(t, p, `const real = window.fetch, commands = new Set();
			let lost = true;
			window.fetch = async (url, options) => {
				const response = await real(url, options);
				if (options.body) commands.add(options.body);
				if (options.body && lost && !url.startsWith(site.hosts[0])) throw new TypeError("lost");
				return response;
			};
			sum.patience = 0;
			let unknown = await sum.send({ add: 1 }).catch((e) => e);
			await until(() => commands.size > 0);
			unknown = await unknown.again().catch((e) => e);
			[lost, sum.patience] = [false, 1e9];
			return [unknown instanceof Unknown, unknown instanceof Refused, (await unknown.again()).result.sum, commands.size]`, fmt.Sprintf("true,false,%d,1", added))
	})

	for name, c := range map[string]struct {
		status     int
		body, want string
	}{
		"forgotten":     {409, `{"error":"%d","outcome":"unknown"}`, "Unknown: the hosts no longer know"},
		"old hosts":     {409, `{"error":"%d","next":64}`, "Unknown: the hosts no longer know"},
		"several texts": {422, `{"error":"%d","outcome":"refused","block":3,"index":0}`, "Refused: the hosts refuse this, and give different reasons"},
	} {
		t.Run(name, func(t *testing.T) {
			p := front(t, hosts, func(host int, honest http.Handler) http.Handler {
				return instead(honest, "/commands", func(w http.ResponseWriter, _ *http.Request) {
					w.WriteHeader(c.status)
					fmt.Fprintf(w, c.body, host)
				})
			})
			expect(t, p, `await sum.send({ add: 1 })`, c.want)
		})
	}

	// A page acts on a code, so one host cannot choose it.
	t.Run("codes", func(t *testing.T) {
		var bodies atomic.Pointer[[4]string]
		p := front(t, hosts, func(host int, honest http.Handler) http.Handler {
			return instead(honest, "/commands", func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(http.StatusUnprocessableEntity)
				fmt.Fprintf(w, `{"outcome":"refused",%s}`, bodies.Load()[host])
			})
		})
		const late, old, odd = `"error":"no","code":"late"`, `"error":"no"`, `"error":"no","code":["late"]`
		for says, want := range map[[4]string]string{
			{late, late, late, late}: "<late>",
			{late, old, old, old}:    "<>",
			{odd, odd, odd, odd}:     "<>",
			{late, `"error":"nay","code":"late"`, `"error":"never"`, `"error":"not"`}: "<late>",
		} {
			bodies.Store(&says)
			expect(t, p, `return "<" + (await sum.send({ add: 1 }).catch((e) => e)).code + ">"`, want)
		}
	})

	// Hosts 0 and 1 skip different answers, and come to the last one at different blocks. Host 2 has its own.
	t.Run("skipped answers", func(t *testing.T) {
		streams := []string{"1:1 2:2 4:4 5:5 7:6", "1:1 3:3 4:4 8:6", "4:40 9:90", ""}
		p := front(t, hosts, func(host int, honest http.Handler) http.Handler {
			return instead(honest, "/ask/total", func(w http.ResponseWriter, r *http.Request) {
				for event := range strings.FieldsSeq(streams[host]) {
					id, data, _ := strings.Cut(event, ":")
					fmt.Fprintf(w, "id: %s\ndata: %s\n\n", id, data)
				}
				http.NewResponseController(w).Flush()
				<-r.Context().Done()
			})
		})
		expect(t, p, `const shown = [];
			sum.follow("total", (n, block) => shown.push(n + "@" + block));
			await until(() => shown.length === 3 && sum.states[2] === "lying");
			return shown`, "1@1,4@4,6@7")
	})

	t.Run("the largest answer", func(t *testing.T) {
		p := front(t, hosts, func(_ int, honest http.Handler) http.Handler {
			return instead(honest, "/ask/total", func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprintf(w, "id: 1\ndata: %q\n\n", strings.Repeat("a", app.MaxAnswer-2))
			})
		})
		expect(t, p, `return (await sum.ask("total")).length`, fmt.Sprint(app.MaxAnswer-2))
	})

	// Six streams would take all connections to the hosts.
	t.Run("hidden pages", func(t *testing.T) {
		p := front(t, hosts, func(_ int, honest http.Handler) http.Handler { return honest })
		added++
		expect(t, p, `const sums = [], hide = (value) => { Object.defineProperty(document, "hidden", { value, configurable: true }); document.dispatchEvent(new Event("visibilitychange")) };
			for (let i = 0; i < 5; i++) sum.follow("total", (total) => (sums[i] = total.sum));
			await until(() => sums.filter(Boolean).length === 5);
			hide(true);
			sum.follow("total", () => {});
			const { result } = await sum.send({ add: 1 }), before = sums[0];
			hide(false);
			await until(() => sums.every((n) => n === result.sum));
			return [before, result.sum]`, fmt.Sprintf("%d,%d", added-1, added))
	})
}

// What somebody writes is text, and stays in its place.
func TestHostileTexts(t *testing.T) {
	t.Parallel()
	p := browser.Open(t, abadPlay(t)[0]+"/chat/#tea")
	join(p, "mallory")
	written, err := json.Marshal([]string{
		`<img src=x onerror=alert(1)><script>alert(1)</script>&lt;b&gt; <a href="javascript:alert(1)">x</a>`,
		"\x1b[31m control \x07 \x00 \u009b31m \u202e right to left",
		strings.Repeat("W", 300),
		"Z" + strings.Repeat("\u0334\u0310\u0348\u0301", 220),
		"high" + strings.Repeat("\n", 1990) + "low",
		"the end",
	})
	if err != nil {
		t.Fatal(err)
	}
	run(p, `const chat = new (await import("/web/live.js")).Application("chat");
		for (const text of `+string(written)+`) await chat.insist({ do: "write", room: "tea", text }, () => {})`)
	p.Until("all are there", texts+`.endsWith("the end")`)
	p.Size(1280, 1400)
	p.Screenshot("hostile.png")
	expect(t, p, `const scroll = document.querySelector("#scroll");
		return [scroll.querySelectorAll("img, script, a").length, scroll.scrollWidth <= scroll.clientWidth, scroll.scrollHeight < 2000]`, "0,true,true")
	p.Quiet()
}
