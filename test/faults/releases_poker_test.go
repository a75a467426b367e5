package faults

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"abad/app"
	"abad/examples/play"
)

// pokerRoom is what the test reads of a table.
type pokerRoom struct {
	Hand struct {
		Number, Move, Level int64
		Step, Void          string
		Due, Board          []int
		Players             []struct {
			User       string
			Stake, Won int64
		}
	}
}

// poker runs a host with the release's state of poker, and one that reads the log again. Both have the hashes that the
// release had, through a whole hand and the deal of a second. That one is played to its end, and its board is
// what the release's players have put into their envelopes.
func (s *stored) poker() {
	s.t.Helper()
	site := play.Site{Hosts: []string{s.url(pokerPort), s.url(pokerPort + 1)}, Nodes: []string{s.url(0), s.url(1)}}
	h := &hosts{cluster: s.beside()}
	for i, name := range []string{"play", "empty-play"} {
		site.Here = i
		dir := filepath.Join(s.dir, name)
		host, err := json.Marshal(play.Host{Site: site, Dir: dir})
		s.must(err)
		h.urls = append(h.urls, site.Hosts[i]+"/poker")
		h.nodes = append(h.nodes, &daemon{log: dir + ".log", host: []string{program, "play", "host", string(host)}})
	}
	_, err := os.Stat(filepath.Join(s.dir, "play", "poker")) // else both hosts would read the log again
	s.must(err)
	h.startAll()
	defer h.kill(h.all()...)
	s.sameStates(h, "poker-states", "room")

	var dealt struct {
		Table string
		Board []int
	}
	s.must(json.Unmarshal(s.read("poker.json"), &dealt))
	players := map[string]*app.Session{}
	for i := range 3 {
		p := app.NewSession(ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%32d", i)), h.urls[0]) // as in scripts/golden
		players[p.User()] = p
	}
	var room pokerRoom
	h.poll("the end of the hand", func() error {
		room = pokerRoom{}
		h.get(0, "/ask/room?table="+dealt.Table, &room)
		hand := room.Hand
		if hand.Step == "over" {
			return nil
		}
		if len(hand.Due) == 0 {
			return fmt.Errorf("it waits for the nodes: %+v", hand)
		}
		p := hand.Players[hand.Due[0]]
		move := map[string]any{"Do": "bet", "Table": dealt.Table, "Hand": hand.Number, "Move": hand.Move, "Chips": hand.Level - p.Stake}
		if hand.Step == "show" { // that takes the players' secrets
			move["Do"] = "fold"
		}
		// The first player's time has run out since the release, so his move can come too late.
		_, err := players[p.User].Do(within(s.t), move)
		return errors.Join(fmt.Errorf("it goes on: %+v", hand), err)
	})
	var won, staked int64
	for _, p := range room.Hand.Players {
		won, staked = won+p.Won, staked+p.Stake
	}
	if hand := room.Hand; hand.Number != 2 || hand.Void != "" || len(hand.Board) != 5 || !slices.Equal(hand.Board, dealt.Board) || won == 0 || won != staked {
		s.t.Errorf("the release has dealt the board %v, and the hand ends as %+v", dealt.Board, hand)
	}
	var states [2]app.BlockState
	last := h.last(0)
	for i := range states {
		h.get(i, fmt.Sprint("/ask/room?at=", last), new(any))
		h.get(i, fmt.Sprint("/blocks/", last), &states[i])
	}
	if states[0] != states[1] || states[0].State == "" {
		s.t.Errorf("after the hand the hosts have %+v", states)
	}
}
