//go:build browser

package play_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/app"
	"abad/client"
	"abad/examples/poker"
	"abad/internal/testing/browser"
	"abad/internal/testing/tier"
)

// unhurried is more seconds for a step than a test waits.
const unhurried = 600

// openTable returns the path of a new table, at which the user sits.
func openTable(p *browser.Tab, seconds int) string {
	p.Until("the hosts' word", `document.querySelector("#story").textContent`)
	before := p.Eval("location.hash")
	p.Put("#seconds", strconv.Itoa(seconds))
	p.Click("#open button")
	p.Until("a new table", fmt.Sprintf("location.hash !== %q && ", before)+all(".seat", 1)+" && "+all(".seat.mine", 1))
	return "/poker/" + p.Eval("location.hash")
}

func sitDown(t testing.TB, address string) *browser.Tab {
	p := browser.Open(t, address)
	press(p, "#sit")
	p.Until("a seat", all(".seat.mine", 1))
	return p
}

func invite(p *browser.Tab, robots int) {
	for i := range robots {
		press(p, "#invite")
		p.Until("a robot", all(".seat", i+2))
	}
}

// ready is a condition: a button can be pressed.
func ready(css string) string {
	return fmt.Sprintf(`document.querySelector(%q).checkVisibility() && !document.querySelector(%[1]q).disabled`, css)
}

func press(p *browser.Tab, css string) {
	p.Until(css+" is ready", ready(css))
	p.Click(css)
}

// call has a player check, call or show whenever it is his turn, until window.calling is cleared.
func call(p *browser.Tab) {
	p.Eval(`clearInterval(window.calling), window.calling = setInterval(() => document.querySelector("#call:not([hidden]), #show:not([hidden])")?.click(), 100)`)
}

func callUntil(p *browser.Tab, condition string) {
	call(p)
	p.Until("the hand goes on", condition)
	p.Eval("clearInterval(window.calling)")
}

// chips is a condition: so many lie before the players.
func chips(n int) string {
	return fmt.Sprint(`[...document.querySelectorAll(".chips")].reduce((sum, c) => sum + Number(c.textContent), 0) === `, n)
}

const (
	ownCards = `[...document.querySelectorAll(".mine .face")].map((c) => c.ariaLabel).join()`
	isOver   = `/ chips( with .*)?\.$|void|Too few/.test(document.querySelector("#story").textContent)`
)

// patiently is for a test in which somebody's time must run out. On a busy machine that of others can too: then try reports false, and gets
// twice the time.
func patiently(t *testing.T, try func(seconds int) bool) {
	t.Helper()
	for seconds := 10; !try(seconds); seconds *= 2 {
		if t.Logf("%d seconds were too few", seconds); seconds > 150 {
			t.Fatal("honest players are always late")
		}
	}
}

// counted is poker at one more host, which counts the chips after each command. Nobody leaves, so each seat has brought 1,000.
type counted struct {
	poker.Poker
	t     *testing.T
	calls *atomic.Int64
}

func (c counted) Apply(tx *app.Tx, command app.Command) (any, error) {
	result, err := c.Poker.Apply(tx, command)
	var room struct {
		Tables []struct {
			ID    string
			Seats []struct {
				User  string
				Chips int
			}
		}
		Hand struct{ Pot int }
	}
	ask := func(id string) {
		answer, _ := c.Ask(tx, "room", url.Values{"table": {id}})
		data, _ := json.Marshal(answer)
		room.Tables = nil
		if err := json.Unmarshal(data, &room); err != nil {
			c.t.Error(err)
		}
	}
	ask("")
	for _, table := range room.Tables {
		ask(table.ID)
		more := room.Hand.Pot
		for _, s := range table.Seats {
			if s.User != "" {
				more += s.Chips - 1000
			}
		}
		if more != 0 {
			c.t.Errorf("after %s, table %s has %d chips too many", command.At, table.ID, more)
		}
	}
	c.calls.Add(1)
	return result, err
}

// countChips returns a function that waits until the chips are counted up to the block that a page has seen.
func countChips(t *testing.T, node string) func(*browser.Tab) {
	c := counted{t: t, calls: new(atomic.Int64)}
	host, err := app.NewHost(c, app.Options{Name: "poker", Dir: t.TempDir(), Node: client.Config{URL: node}, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	server, ended := httptest.NewServer(host), make(chan error)
	ctx, cancel := context.WithCancel(context.Background())
	go func() { ended <- host.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		<-ended
		server.Close()
	})
	return func(p *browser.Tab) {
		block := run(p, `const poker = new (await import("/web/live.js")).Application("poker"); await poker.ask("room"); while (!poker.seen) await new Promise((go) => setTimeout(go, 50)); return poker.seen`)
		answers(t, server.URL+"/ask/room?at="+block)
		if t.Logf("the chips were counted %d times, up to block %s", c.calls.Load(), block); c.calls.Load() < 20 {
			t.Error("a hand has more commands")
		}
	}
}

// Ann, Bob and Cid play at three hosts. Machine 0 is killed, and Cid's host computes wrongly. He closes his tab after the deal, and the
// others play to the showdown with his part of the board.
func TestPoker(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	hosts := abadPlay(t)
	counted := countChips(t, siteOf(t, hosts).Nodes[1])
	do(t, hosts, 3, "err")
	answers(t, hosts[3]+"/poker/status")
	do(t, hosts, 0, "crash")
	patiently(t, func(seconds int) bool {
		ann := browser.Open(t, hosts[1]+"/poker/")
		table := openTable(ann, seconds)
		bob, cid := sitDown(t, hosts[2]+table), sitDown(t, hosts[3]+table)
		ann.Until("three players", all(".seat", 3))
		bob.Eval(`Object.defineProperty(document, "hidden", { value: true }), document.dispatchEvent(new Event("visibilitychange"))`)
		call(ann)
		call(bob)
		press(ann, "#start")
		cid.Until("his cards", all(".mine .face", 2)+" && "+all(".back", 4)+" || "+isOver+` || document.querySelector("#faults li")`)
		name := cid.Eval(`document.querySelector(".you b").textContent`)
		cid.Close()
		ann.Until("the end", isOver)
		if ann.Eval(`document.querySelector("#faults").textContent`) != "The "+name+" has sent no bet in time. That is a fold." {
			return false
		}
		for _, p := range []*browser.Tab{ann, bob} {
			p.Until("a showdown", text("#story", " chips with ")+" && "+all(".seat .face", 4)+" && "+all("#board .face", 5)+" && "+chips(3000))
			p.Until("a tick for each proof", all("#ticks .right", 3*6+2)+" && "+all("#ticks .missing, #ticks .wrong", 0)+" && "+text("#checked", "has checked 20 proofs"))
			p.Until("the machines", state("gone same same outvoted"))
		}
		counted(ann)
		return true
	})
}

// Bob goes all in and closes his tab. His cards are shown all the same. Ann reloads her page, and has the same cards.
func TestPokerAllIn(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	hosts := abadPlay(t)
	ann := browser.Open(t, hosts[0]+"/poker/")
	openTable(ann, unhurried)
	bob := sitDown(t, hosts[1]+"/poker/") // he finds her table
	press(ann, "#start")
	ann.Until("her cards", all(".mine .face", 2))
	bob.Until("his cards", all(".mine .face", 2))
	hers, his := ann.Eval(ownCards), bob.Eval(ownCards)
	press(bob, "#most")
	ann.Until("he is all in", text("#call", "All in")+" && "+all("#ticks .sealed", 7))
	bob.Quiet()
	bob.Close()
	ann.Quiet()
	reload(t, ann)
	ann.Until("her cards again", fmt.Sprintf("%s === %q", ownCards, hers))
	press(ann, "#call")
	ann.Until("the end", text("#story", " 2000 chips with ")+" && "+chips(2000)+" && "+text("#checked", "has checked 14 proofs"))
	if shown := ann.Eval(strings.Replace(ownCards, ".mine", ".seat:not(.mine)", 1)); shown != his {
		t.Errorf("he had %s, and has shown %s", his, shown)
	}
}

// Ann's envelopes are bad. The hosts open her escrow, Bob's browser checks the cards that come of it, and the others play to the showdown.
func TestPokerEscrow(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	hosts := abadPlay(t)
	ann := browser.Open(t, hosts[0]+"/poker/")
	table := openTable(ann, unhurried)
	bob, cid := sitDown(t, hosts[1]+table), sitDown(t, hosts[2]+table)
	ann.Until("three players", all(".seat", 3))
	for _, p := range []*browser.Tab{ann, bob, cid} {
		call(p)
	}
	press(ann, "[data-cheat=envelope]")
	bob.Until("a showdown", text("#story", " chips with ")+" && "+all(".seat .face", 4)+" && "+all("#board .face", 5)+" && "+chips(3000))
	bob.Until("the verdict", text("#faults", "a bad envelope for the flop. That is a fold.")+" && "+all("#ticks .wrong", 1)+" && "+text("#checked", "has checked 20 proofs"))
	pictures(bob, "poker-escrow")
}

// Each button cheats, and is caught.
func TestPokerCheats(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	hosts := abadPlay(t)
	p := browser.Open(t, hosts[0]+"/poker/")
	openTable(p, unhurried)
	for _, c := range []struct{ cheat, verdict, then string }{
		{"master", "a key without its secret. That costs 20 chips", text(".mine .chips", "980")},
		{"forged", "a deck that is not a shuffle of the previous one. That costs 20 chips", text(".mine .chips", "960")},
		{"copied", "a deck that is not a shuffle of the previous one. That costs 20 chips", text(".mine .chips", "940")},
		{"share", "a wrong share. That costs 20 chips", text(".mine .chips", "920")},
		{"envelope", "a bad envelope for the flop. That is a fold", text("#story", " wins ") + " && " + chips(2000)},
		{"aces", "false cards. That is a fold", text("#story", " wins ") + " && " + chips(2000)},
	} {
		press(p, "[data-cheat="+c.cheat+"]")
		callUntil(p, text("#faults", "You were caught with "+c.verdict)+" && "+c.then+" && "+all("#ticks .wrong", 1)+" && "+text(".mine .said", "caught"))
	}

	for _, step := range []string{"key", "shuffle", "deal", "bet", "show"} {
		t.Run("silent "+step, func(t *testing.T) {
			t.Parallel()
			want := "You have sent no " + step + " in time. That costs 20 chips."
			switch step {
			case "deal":
				want = strings.Replace(want, step, "shares", 1)
			case "bet":
				want = "You have sent no bet in time. That is a fold."
			case "show":
				want = "You have sent no cards in time. That is a fold."
			}
			patiently(t, func(seconds int) bool {
				p := browser.Open(t, hosts[1]+"/poker/")
				defer p.Close()
				openTable(p, seconds)
				press(p, "[data-cheat='silent "+step+"']")
				callUntil(p, isOver)
				right := p.Eval(`document.querySelector("#faults").textContent`) == want && p.Eval(chips(2000)) == "true"
				press(p, "#leave") // there are only twelve tables
				p.Until("he has left", `document.querySelector("#leave").hidden`)
				return right
			})
		})
	}
}

// Hosts that all lie cannot make a browser unlock its player's cards: not with a forged deck, not with a second one, and not by asking.
func TestPokerAgainstAllHosts(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	p := browser.Open(t, abadPlay(t)[0]+"/poker/hand.js")
	run(p, `const H = await import("/poker/hand.js"), { Player } = await import("/poker/player.js"), { Application } = await import("/web/live.js");
		const cluster = new Application("poker"), users = ["a1", "b2"], name = "1.0/1";
		let sent, shuffles = [];
		const hosts = { key: () => cluster.key(), insist: async (command) => (sent = command) };
		const players = users.map((user, seat) => ({ user, seat })), told = () => ({ name, rules: 1, players, shuffles });
		window.ask = async (step, deed = "look") => {
			const work = { name, run: (what, _, ...args) => H[what](told(), ...args) };
			sent = "nothing";
			await new Player(hosts, { id: "a1" })[deed]({ table: { id: "1.0" }, hand: { number: 1, step, players, due: [0] }, work });
			return sent;
		};
		players[0].key = (await ask("key")).data;
		players[1].key = (await H.key(told(), 1, 7n)).data;
		shuffles = [(await ask("shuffle")).data];
		window.shuffle = async (cheat) => { shuffles = [shuffles[0], (await H.shuffle(told(), 1, 7n, cheat)).data] };
		window.ticks = async () => JSON.stringify((await H.review(told(), {})).ticks)`)
	for _, cheat := range []string{"forged", "copied"} {
		expect(t, p, `await shuffle("`+cheat+`"); return ticks()`, `[{"key":true,"shuffle":true},{"key":true,"shuffle":false}]`)
		expect(t, p, `return ask("deal")`, "Error: the hosts have accepted an invalid key or shuffle")
	}
	expect(t, p, `await shuffle(); return (await ask("deal")).envelopes.length`, "3")
	expect(t, p, `return [await ask("show"), await ask("allIn")]`, "nothing,nothing")
	expect(t, p, `await shuffle(); return ask("deal")`, "Error: the hosts show a different deck")
	expect(t, p, `return ask("show", "show")`, "Error: the hosts show a different deck")
}

// Somebody plays a hand with five robots. In the next he is caught, and they go on without him.
func TestPokerTable(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	p := browser.Open(t, abadPlay(t)[0]+"/poker/")
	openTable(p, unhurried)
	invite(p, 5)
	press(p, "#start")
	p.Until("the hosts agree", state("same same same same"))
	for p.Until("his turn", ready("#call")); p.Eval(all("#ticks .sealed", 6*3)) == "true"; p.Until("his turn", ready("#call")) {
		before := p.Eval(`document.querySelector("#seats").textContent`)
		p.Click("#call")
		p.Until("it has counted", fmt.Sprintf(`document.querySelector("#seats").textContent !== %q`, before))
	}
	p.Until("the flop", all("#board .face", 3))
	pictures(p, "poker")
	callUntil(p, isOver+" && "+all("#ticks .due", 0))
	pictures(p, "poker-showdown")
	press(p, "[data-cheat=copied]")
	p.Until("the others go on", text("#faults", "You were caught")+" && "+all(".back", 10))
	pictures(p, "poker-caught")
	p.Size(390, 800)
	if wide := p.Eval("document.documentElement.scrollWidth"); wide != "390" {
		t.Errorf("on a telephone the page is %s wide", wide)
	}
	press(p, "#leave")
	p.Until("all have left", text("#story", "Nobody sits here"))
}

// BenchmarkPokerCards measures the time from a click until all players see their cards. With robots, one window does everybody's work, and
// checks each proof once. Otherwise each player has a window, which checks all proofs.
func BenchmarkPokerCards(b *testing.B) {
	for _, n := range []int{2, 6, 9} {
		b.Run(fmt.Sprint(n, " with robots"), func(b *testing.B) { deals(b, 1, n-1) })
		b.Run(fmt.Sprint(n, " in windows"), func(b *testing.B) { deals(b, n, 0) })
	}
}

func deals(b *testing.B, people, robots int) {
	hosts := abadPlay(b)
	players := []*browser.Tab{browser.Open(b, hosts[0]+"/poker/")}
	table := openTable(players[0], unhurried)
	invite(players[0], robots)
	for len(players) < people {
		players = append(players, sitDown(b, hosts[len(players)%len(hosts)]+table))
	}
	var took time.Duration
	for b.Loop() {
		players[0].Until("all are there", all(".seat", people+robots)+" && "+ready("#start"))
		began := time.Now()
		players[0].Click("#start")
		for _, p := range players {
			p.Until("the cards", all(".mine .face", 2)+" && "+text("#pot", "Pot")+" && "+all("#board .face", 0))
		}
		took += time.Since(began)
		for _, p := range players {
			call(p)
		}
		for _, p := range players {
			p.Until("the end", isOver+" && "+all("#ticks .due", 0))
			p.Eval("clearInterval(window.calling)")
		}
	}
	b.ReportMetric(took.Seconds()/float64(b.N), "s/deal")
	b.ReportMetric(0, "ns/op")
}
