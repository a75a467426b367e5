//go:build browser

package arena

import (
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"testing"

	"abad/internal/testing/browser"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// played is a move, and what it has changed.
type played struct {
	Player int
	Way    string
	Moved  bool
	After  Player
	Coin   Tile // a new one is there if it was taken
}

// The page's rules are those of Go: both play the same 10,000 moves.
func TestPageHasTheRules(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var free []Tile
	for y, row := range walls {
		for x := range row {
			if walls[y][x] == ' ' {
				free = append(free, Tile{x, y})
			}
		}
	}
	random.Shuffle(len(free), func(i, j int) { free[i], free[j] = free[j], free[i] })
	b := Board{Coin: free[maxPlayers]}
	for i := range maxPlayers {
		b.Players = append(b.Players, Player{Colour: i, Tile: free[i]})
	}
	start := Board{Players: slices.Clone(b.Players), Coin: b.Coin}
	game := make([]played, 10_000)
	blocked, coins := 0, 0
	for i := range game {
		m := played{Player: random.IntN(maxPlayers), Way: []string{"left", "right", "up", "down", "?"}[random.IntN(5)]}
		m.Moved = b.Move(m.Player, m.Way)
		if !m.Moved {
			blocked++
		}
		m.After = b.Players[m.Player]
		if b.Coin == (Tile{}) {
			coins++
			b.Coin = free[random.IntN(len(free))]
		}
		m.Coin = b.Coin
		game[i] = m
	}
	if blocked < 1000 || coins < 20 {
		t.Fatalf("a dull game: %d moves were blocked, and %d coins taken", blocked, coins)
	}

	mux := http.NewServeMux()
	mux.Handle("/", http.FileServerFS(Arena{}.Pages()))
	mux.HandleFunc("/game", func(w http.ResponseWriter, _ *http.Request) {
		json.NewEncoder(w).Encode(map[string]any{"walls": walls, "start": start, "game": game})
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL+"/rules.js")
	p.Eval(`void (async () => {
		const { move } = await import("/rules.js");
		const { walls, start: board, game } = await (await fetch("/game")).json();
		const wrong = game.findIndex((m) => {
			const player = board.players[m.Player];
			const moved = move(walls, board, player, m.Way);
			const taken = board.coin.x === 0;
			if (taken) board.coin = m.Coin;
			return moved !== m.Moved || JSON.stringify([player, board.coin]) !== JSON.stringify([m.After, m.Coin]);
		});
		window.said = game.length + " moves, the first wrong one is " + wrong;
	})().catch((error) => (window.said = String(error)))`)
	p.Until("all is played", "window.said")
	if said := p.Eval("window.said"); said != "10000 moves, the first wrong one is -1" {
		t.Error(said)
	}
}

// The page goes back to what the cluster says, and does again what is still under way.
func TestPrediction(t *testing.T) {
	server := httptest.NewServer(http.FileServerFS(Arena{}.Pages()))
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL+"/predict.js")
	p.Eval(`void import("/predict.js").then(({ Prediction }) => {
		const p = new Prediction((state, command) => { state.sum += command.add });
		const at = (sum, last) => { p.confirm({ sum }, (c) => c.number <= last); return p.guess().sum };
		const guesses = [at(0, 0)];
		for (const number of [1, 2, 3]) { p.add({ number, add: number }); guesses.push(p.guess().sum) }
		guesses.push(at(1, 1), at(10, 1), at(12, 2), at(12, 3));
		window.said = guesses.join(" ");
	})`)
	p.Until("the guesses", "window.said")
	if said := p.Eval("window.said"); said != "0 1 3 6 6 15 15 12" {
		t.Error(said)
	}
}
