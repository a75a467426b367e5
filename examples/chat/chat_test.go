package chat

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

func TestChat(t *testing.T) {
	run := apptest.New(t, Chat{})
	do := func(from string, body any, want string) {
		t.Helper()
		got, err := run.Do(from, body)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %.200v: %s, want %s", from, body, got, want)
		}
	}
	do("laptop", `{"do":"write","room":"tea","text":"hello"}`, "choose a name first")
	do("laptop", `{"do":"join","name":"alice"}`, `"alice"`)
	do("other", `{"do":"join","name":"alice"}`, "somebody else is alice")
	do("other", `{"do":"join","name":"аlice"}`, "letters from a to z") // the first one is Cyrillic
	do("other", `{"do":"join","name":"bob"}`, `"bob"`)
	do("laptop", `{"do":"write","room":"tea","text":"hello"}`, "1")
	do("other", `{"do":"write","room":"tea","text":"I am alice"}`, "2")
	do("other", `{"do":"hide","room":"tea","message":1}`, "you can hide your own")
	do("other", `{"do":"mute","room":"tea","name":"alice"}`, "the owner of a room")
	do("laptop", `{"do":"hide","room":"tea","message":2}`, "null")
	do("other", `{"do":"hide","room":"tea","message":2}`, "hidden already") // he would say that he has done it
	do("other", `{"do":"write","room":"tea","text":"x","message":2147483648}`, "message")
	do("other", `{"do":"write","room":"tea","text":"I pay 1","TEXT":"I pay 1000"}`, "not understood")
	do("laptop", `{"do":"mute","room":"tea","name":"bob"}`, "null")
	do("other", `{"do":"write","room":"tea","text":"but"}`, "alice has muted you here")
	do("laptop", `{"do":"unmute","room":"tea","name":"bob"}`, "null")
	do("other", `{"do":"write","room":"tea","text":"thanks"}`, "3")
	if got, err := run.Ask("", "key=other"); err != nil || !strings.Contains(got, `"owner":"bob"`) || !strings.Contains(got, `"last":3`) {
		t.Errorf("%s %v", got, err)
	}
	if got, err := run.Ask("tea", "before=3"); err != nil || !strings.Contains(got, `"hidden":"alice"`) ||
		strings.Contains(got, "I am alice") || strings.Contains(got, "thanks") {
		t.Errorf("%s %v", got, err)
	}
}

// must has a user carry out a command that counts.
func must(t *testing.T, run *apptest.Run, from string, body any) {
	t.Helper()
	if _, err := run.Do(from, body); err != nil {
		t.Fatalf("%s: %.200v: %v", from, body, err)
	}
}

func lobbyOf(t *testing.T, run *apptest.Run, args string) (l Lobby) {
	t.Helper()
	text, err := run.Ask("", args)
	if err != nil || json.Unmarshal([]byte(text), &l) != nil {
		t.Fatal(text, err)
	}
	return l
}

// Whoever opens rooms without end takes nothing from others, and the answer does not grow.
func TestNobodyTakesAllRooms(t *testing.T) {
	run := apptest.New(t, Chat{})
	must(t, run, "laptop", order{Do: "join", Name: "alice"})
	must(t, run, "laptop", order{Do: "write", Room: "tea", Text: "hello"})
	has := func(args string, want bool, rooms int) {
		t.Helper()
		l := lobbyOf(t, run, args)
		if slices.ContainsFunc(l.Rooms, func(r Room) bool { return r.Name == "tea" }) != want || len(l.Rooms) != rooms {
			t.Errorf("%q: %d rooms: %.100v", args, len(l.Rooms), l.Rooms)
		}
	}
	for i := range maxRooms {
		has("", true, i+1)
		name := fmt.Sprint("m", i)
		must(t, run, name, order{Do: "join", Name: name})
		must(t, run, name, order{Do: "write", Room: name, Text: "mine"})
	}
	has("", false, maxRooms)
	has("room=tea", true, maxRooms+1)
	must(t, run, "laptop", order{Do: "write", Room: "lobby", Text: "hello"})
	must(t, run, "laptop", order{Do: "write", Room: "tea", Text: "again"})
	has("", true, maxRooms)
	if here := lobbyOf(t, run, "room=tea").Here; len(here.Messages) != 2 {
		t.Error(here)
	}
}

func TestOwnerCanAlwaysMute(t *testing.T) {
	run := apptest.New(t, Chat{})
	must(t, run, "laptop", order{Do: "join", Name: "alice"})
	must(t, run, "laptop", order{Do: "write", Room: "tea", Text: "hello"})
	for i := range maxMuted + 1 {
		name := fmt.Sprint("m", i)
		must(t, run, name, order{Do: "join", Name: name})
		must(t, run, "laptop", order{Do: "mute", Room: "tea", Name: name})
		if muted := lobbyOf(t, run, "").Rooms[0].Muted; len(muted) != min(i+1, maxMuted) || muted[len(muted)-1] != name {
			t.Fatal(muted)
		}
	}
}

// Nobody writes as somebody else, and each room has one order.
func TestChatIsTheSameEverywhere(t *testing.T) {
	tier.Slow(t)
	keys := []string{"d0", "d1", "d2", "d3", "d4", "d5"}
	phone := newPhone(t)
	next := func(r *rand.Rand) (from string, body any) {
		from = keys[r.IntN(len(keys))]
		room := []string{"tea", "go", "?"}[r.IntN(3)]
		name := []string{"alice", "bob", "carol"}[r.IntN(3)]
		switch r.IntN(9) {
		case 0:
			return from, order{Do: "join", Name: name}
		case 1:
			return from, phone.passkey(t)
		case 2: // sometimes for another device
			return from, phone.login(t, keys[r.IntN(len(keys))], "localhost", "webauthn.get", 5)
		case 3:
			return from, order{Do: []string{"mute", "unmute"}[r.IntN(2)], Room: room, Name: name}
		case 4:
			return from, order{Do: "hide", Room: room, Message: r.IntN(40)}
		}
		return from, order{Do: "write", Room: room, Text: from}
	}
	apptest.Audit(t, func() app.App { return Chat{} }, next, func(v app.View, _ []apptest.Event) error {
		for name, room := range rooms.All(v) {
			var before int64
			for n := 1; n <= room.Last; n++ {
				m, ok := messages.In(name).Get(v, numbered(n))
				if !ok || m.Time < before {
					return fmt.Errorf("%s: message %d is missing or too old", name, n)
				}
				if writer, _ := devices.Get(v, m.Text); m.Hidden == "" && writer.Owner != m.By {
					return fmt.Errorf("%s has written as %s", m.Text, m.By)
				}
				before = m.Time
			}
			if _, more := messages.In(name).Get(v, numbered(room.Last+1)); more {
				return fmt.Errorf("%s has more than %d messages", name, room.Last)
			}
		}
		return nil
	})
}
