package arena

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

func look(t *testing.T, run *apptest.Run) (b Board) {
	t.Helper()
	text, err := run.Ask("", "")
	if err != nil || json.Unmarshal([]byte(text), &b) != nil {
		t.Fatal(text, err)
	}
	return b
}

func TestArena(t *testing.T) {
	run := apptest.New(t, Arena{})
	if _, err := run.Do("alice", order{Do: "move", Way: "up", Move: 1}); err == nil {
		t.Error("somebody moves who is not there")
	}
	for i := range maxPlayers + 1 {
		if _, err := run.Do(fmt.Sprint("player", i), order{Do: "join"}); (err != nil) != (i == maxPlayers) {
			t.Errorf("player %d: %v", i, err)
		}
	}
	if _, err := run.Do("player1", order{Do: "look", Key: "player0"}); err == nil {
		t.Error("a player has removed another")
	}
	run.Do("player0", order{Do: "move", Move: 7})
	if _, err := run.Do("player0", order{Do: "move", Move: 7}); err == nil || !strings.Contains(err.Error(), "overtaken") {
		t.Error("an old move counts:", err)
	}
	run.Pass(patience - time.Second)
	run.Do("player0", order{Do: "move", Move: 8})
	run.Pass(2 * time.Second)
	if b := look(t, run); len(b.Players) != 1 || b.Players[0].Key != "player0" {
		t.Errorf("only one is still there, not %v", b.Players)
	}
	run.Pass(patience)
	if b := look(t, run); len(b.Players) != 0 {
		t.Errorf("all have gone, but not %v", b.Players)
	}
}

func TestNobodyStaysForEver(t *testing.T) {
	run := apptest.New(t, Arena{})
	for i := range maxPlayers {
		run.Do(fmt.Sprint("player", i), order{Do: "join"})
	}
	for round := 1; round <= int(turn/(patience/2)); round++ {
		if _, err := run.Do("alice", order{Do: "join"}); err == nil && round < int(turn/patience) {
			t.Fatal("somebody had to give way before his turn was over")
		}
		for i := range maxPlayers {
			run.Do(fmt.Sprint("player", i), order{Do: "move", Move: round})
		}
		run.Pass(patience / 2)
	}
	run.Do("alice", order{Do: "join"})
	if b := look(t, run); b.find("alice") < 0 || b.find("player0") >= 0 || len(b.Players) != maxPlayers {
		t.Error(b.Players)
	}
	run.Pass(2 * patience)
	run.Read(func(v app.View) {
		for key := range entered.All(v) {
			t.Errorf("%s has gone, and is still watched", key)
		}
	})
}

func TestMovesFit32Bits(t *testing.T) {
	run := apptest.New(t, Arena{})
	run.Do("alice", order{Do: "join"})
	for _, move := range []int64{1<<31 - 1, 1 << 31} {
		if _, err := run.Do("alice", map[string]any{"do": "move", "move": move}); (err == nil) != (move < 1<<31) {
			t.Errorf("move %d: %v", move, err)
		}
	}
}

// A script cannot run faster than the others.
func TestTenMovesASecond(t *testing.T) {
	var p Player
	moves := 0
	for now := range int64(10_000) {
		if p.ready(now) {
			moves++
		}
	}
	if moves < 100 || moves > 100+burst/moveTime+1 {
		t.Errorf("%d moves in ten seconds", moves)
	}
}

// No two players stand on one tile, and none in a wall.
func TestArenaIsTheSameEverywhere(t *testing.T) {
	tier.Slow(t)
	moves := 0
	next := func(r *rand.Rand) (from string, body any) {
		moves++
		from = fmt.Sprint("player", r.IntN(10))
		if r.IntN(5) == 0 {
			return from, order{Do: []string{"join", "look"}[r.IntN(2)]}
		}
		return from, order{Do: "move", Way: []string{"left", "right", "up", "down", "?"}[r.IntN(5)], Move: moves - r.IntN(3)}
	}
	apptest.Audit(t, func() app.App { return Arena{} }, next, func(v app.View, _ []apptest.Event) error {
		b, _ := boards.Get(v, "")
		on := map[Tile]string{}
		for _, p := range b.Players {
			if other := on[p.Tile]; other != "" || walls[p.Y][p.X] != ' ' {
				return fmt.Errorf("%s stands on %v, with %q on %q", p.Key, p.Tile, other, walls[p.Y][p.X])
			}
			on[p.Tile] = p.Key
		}
		return nil
	})
}
