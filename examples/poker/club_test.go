package poker

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/coin"
	"abad/examples/poker/internal/deck"
	"abad/seal"
)

// scene is what players see of a table, and their secrets.
type scene struct {
	game     // without tx
	last     []byte
	secrets  map[string]deck.Secret // by key
	random   io.Reader
	envelope func(topic string, value []byte, owner string, text []byte) []byte
	key      *coin.PublicKey // of the cluster
	rules    int64           // that the players name
}

func newScene() *scene {
	return &scene{secrets: map[string]deck.Secret{}, random: rand.NewChaCha8([32]byte{}), envelope: apptest.Envelope, key: apptest.Key(), rules: newestRules}
}

func (s *scene) look(v app.View, id string) {
	t, _ := tables.Get(v, id)
	h, _ := hands.Get(v, id)
	s.game = game{table: &t, hand: &h}
	s.last, _ = shuffles.In(id).Get(v, strconv.Itoa(len(h.those(func(p *player) bool { return p.Shuffled }))-1))
}

func (s *scene) deck() deck.Deck {
	if s.last == nil {
		return s.newDeck()
	}
	return s.newDeck().After(s.last)
}

func (s *scene) shares(i int, positions []int) deck.Shares {
	return s.deck().Share(s.secrets[string(s.hand.Players[i].Key)], positions, s.random)
}

func (s *scene) seal(i int, name string, positions []int) []byte {
	return s.envelope(s.within(name), []byte(due), s.hand.Players[i].User, s.shares(i, positions).Data)
}

// madeEscrows has them by name and key. They take long to make, and many tests have the same names.
var madeEscrows sync.Map

func (s *scene) escrow(i int) deck.Escrow {
	p := s.hand.Players[i]
	name, statement := s.prover(p).Name, seal.Statement{Topic: apptest.Name + "/" + s.escrowTopic(p), Value: []byte(due)}
	lock := deck.Lock{Key: s.key.Bytes(), Message: statement.Message()}
	id := fmt.Sprint(name, lock)
	made, _ := madeEscrows.LoadOrStore(id, sync.OnceValue(func() deck.Escrow {
		return deck.NewEscrow(name, lock, rand.NewChaCha8(sha256.Sum256([]byte(id))))
	}))
	return made.(func() deck.Escrow)()
}

// honest returns a player's command for this step. His bet is a call.
func (s *scene) honest(i int) command {
	h, p := s.hand, s.hand.Players[i]
	do := command{Do: h.Step, Table: s.ID, Hand: h.Number, Rules: s.rules}
	switch h.Step {
	case keying:
		secret := deck.NewSecret(s.within(p.User), s.random)
		do.Data, s.secrets[string(secret.Key)] = secret.Key, secret
	case shuffling:
		do.Data = s.deck().Shuffle(s.secrets[string(p.Key)], s.random)
	case dealing:
		if h.Rules == 0 {
			do.Data = s.shares(i, h.others(i)).Data
		} else {
			escrow := s.escrow(i)
			do.Data, do.Escrow = s.seal(i, unlocking, h.others(i)), escrow.Data
			do.Rest = s.deck().Rest(s.secrets[string(p.Key)], escrow, h.board(), s.random).Data
		}
		for n, street := range streets {
			do.Envelopes = append(do.Envelopes, s.seal(i, street.name, h.street(n)))
		}
	case betting:
		do.Move, do.Chips = h.Move, h.Level-p.Stake
	case showing:
		do.Data = s.shares(i, own(i)).Data
	}
	return do
}

func (s *scene) showEnvelope(i int) [][]byte {
	return [][]byte{s.seal(i, fmt.Sprint("show/", s.hand.Players[i].Seat), own(i))}
}

// sound returns an error unless the chips add up, and the hand waits for nobody without a clock.
func (s *scene) sound() error {
	chips, stakes := s.hand.Pot, s.hand.Dead
	for _, seat := range s.Seats {
		if chips += seat.Chips; seat.Chips < 0 {
			return fmt.Errorf("%s has %d chips", seat.User, seat.Chips)
		}
	}
	for _, p := range s.hand.Players {
		if s.hand.Step != over {
			stakes += p.Stake
		}
	}
	switch {
	case chips != s.Brought || stakes != s.hand.Pot:
		return fmt.Errorf("%d chips were brought, and %d are there; the stakes are %d, and the pot is %d", s.Brought, chips, stakes, s.hand.Pot)
	case len(s.hand.Due) > 0 && !s.Waking:
		return fmt.Errorf("no clock runs in step %s", s.hand.Step)
	}
	return nil
}

// club has one table, whose players are honest unless a test says otherwise.
type club struct {
	*apptest.Run
	*scene
	t  *testing.T
	id string

	wakes   int // that have come
	reveals int // likewise
}

// newClub takes the players of the first hand in their order, like "ann bob:300 cid": the last has the button, and bob has 300 chips.
func newClub(t *testing.T, players string) *club {
	t.Helper()
	return newClubUnder(t, newestRules, players)
}

func newClubUnder(t *testing.T, rules int64, players string) *club {
	t.Helper()
	c := &club{scene: newScene(), t: t}
	c.rules, c.Run = rules, apptest.New(t, staked{wakes: &c.wakes, reveals: &c.reveals, key: &c.key})
	c.envelope = c.Envelope
	list := strings.Fields(players)
	for i := range list { // the button begins at the second seat
		user, chips, _ := strings.Cut(list[(i+len(list)-2)%len(list)], ":")
		if i == 0 {
			c.id = strings.Trim(c.must(user, command{Do: "open", Rules: rules}), `"`)
		} else {
			c.must(user, command{Do: "sit"})
		}
		if n, err := strconv.ParseInt(chips, 10, 64); err == nil {
			c.must(user, command{Do: "have", Chips: n})
		}
	}
	c.start()
	return c
}

// staked is poker in which a player can say how many chips he has, in place of playing until it is so.
type staked struct {
	Poker
	reveals *int
	wakes   *int
	key     **coin.PublicKey // as of the last command
}

func (s staked) Apply(tx *app.Tx, c app.Command) (any, error) {
	if c.Certificate != nil {
		*s.reveals++
	}
	*s.key, _ = tx.Lock("", nil)
	if c.From == "" && c.Certificate == nil {
		*s.wakes++
	}
	var do command
	if json.Unmarshal(c.Body, &do); do.Do != "have" {
		return s.Poker.Apply(tx, c)
	}
	g, _ := load(tx, do.Table, c.Time)
	g.Seats[g.seatOf(c.From)].Chips, g.Brought = do.Chips, g.Brought-buyIn+do.Chips
	g.save()
	return nil, nil
}

func (c *club) try(user string, do command) (string, error) {
	c.t.Helper()
	do.Table = c.id
	result, err := c.Do(user, do)
	c.after()
	return result, err
}

func (c *club) after() {
	c.t.Helper()
	c.Read(func(v app.View) { c.look(v, c.id) })
	if err := c.sound(); err != nil {
		c.t.Fatal(err)
	}
}

func (c *club) must(user string, do command) string {
	c.t.Helper()
	result, err := c.try(user, do)
	if err != nil {
		c.t.Fatalf("%s, %s: %v", user, do.Do, err)
	}
	return result
}

func (c *club) refused(user string, do command, why string) {
	c.t.Helper()
	if _, err := c.try(user, do); err == nil || !strings.Contains(err.Error(), why) {
		c.t.Errorf("%s, %s: %v, and not %q", user, do.Do, err, why)
	}
}

func (c *club) wait(d time.Duration) {
	c.t.Helper()
	c.Pass(d)
	c.after()
}

func (c *club) start() {
	c.t.Helper()
	i := slices.IndexFunc(c.Seats[:], func(s seat) bool { return s.User != "" && s.Out == "" })
	c.must(c.Seats[i].User, command{Do: "start", Hand: c.hand.Number + 1})
}

func (c *club) index(user string) int {
	return slices.IndexFunc(c.hand.Players, func(p *player) bool { return p.User == user })
}

func (c *club) of(user string) command { return c.honest(c.index(user)) }

// playWhile has players check and call, and the nodes sign, as long as goOn says so. It stops if only the absent could go on.
func (c *club) playWhile(goOn func() bool, absent ...string) {
	c.t.Helper()
	for moves := 0; goOn() && c.hand.Step != over; moves++ {
		if moves > 200 {
			c.t.Fatalf("the hand stands still in step %s", c.hand.Step)
		}
		i := slices.IndexFunc(c.hand.Due, func(i int) bool { return !slices.Contains(absent, c.hand.Players[i].User) })
		switch {
		case i >= 0:
			c.must(c.hand.Players[c.hand.Due[i]].User, c.honest(c.hand.Due[i]))
		case len(c.hand.Due) > 0:
			return
		default:
			c.wait(0)
		}
	}
}

func (c *club) playTo(step string, absent ...string) {
	c.t.Helper()
	c.playWhile(func() bool { return c.hand.Step != step }, absent...)
}

// playToTurn goes on until a step waits for one player alone.
func (c *club) playToTurn(step, user string) {
	c.t.Helper()
	c.playTo(step)
	c.playWhile(func() bool { return true }, user)
}

// bets takes moves like "cid:60 ann:fold bob:40", with the chips that each puts in. It must be their turns.
func (c *club) bets(moves string) {
	c.t.Helper()
	for move := range strings.FieldsSeq(moves) {
		c.playTo(betting)
		c.must(c.move(move))
	}
}

func (c *club) move(move string) (user string, do command) {
	user, what, _ := strings.Cut(move, ":")
	do = command{Do: "fold", Hand: c.hand.Number, Move: c.hand.Move}
	if chips, err := strconv.ParseInt(what, 10, 64); err == nil {
		do.Do, do.Chips = betting, chips
	}
	return user, do
}

// want compares the table with words like "hand 2 bet: ann 990, bob 980 silent".
func (c *club) want(want string) {
	c.t.Helper()
	var seats []string
	for _, s := range c.Seats {
		if s.User != "" {
			seats = append(seats, strings.TrimSpace(fmt.Sprint(s.User, " ", s.Chips, " ", s.Out)))
		}
	}
	slices.Sort(seats)
	if got := fmt.Sprintf("hand %d %s: %s", c.hand.Number, strings.TrimSpace(c.hand.Step+" "+c.hand.Void), strings.Join(seats, ", ")); got != want {
		c.t.Errorf("\n got %s\nwant %s", got, want)
	}
}

// peek opens cards with everybody's secrets.
func (c *club) peek(positions ...int) (cards []int) {
	var all []deck.Shares
	for i := range c.hand.Players {
		all = append(all, c.shares(i, positions))
	}
	for _, at := range positions {
		cards = append(cards, c.scene.deck().Open(at, all))
	}
	return cards
}

// best returns those of these players whose cards are the best with the whole board.
func (c *club) best(players ...int) (users []string) {
	var hands []*player
	for _, i := range players {
		hands = append(hands, &player{User: c.hand.Players[i].User, Best: new(bestOf(c.peek(slices.Concat(own(i), c.hand.board())...)))})
	}
	for _, p := range winners(hands) {
		users = append(users, p.User)
	}
	return users
}
