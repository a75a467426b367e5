// Package chat is rooms in which people write. No operator can write as somebody else, change
// the order, or lose a message. Whoever writes first in a room owns it.
package chat

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"regexp"
	"slices"
	"strconv"

	"abad/app"
)

// Chat is the application.
type Chat struct{}

// Device is a key, as a browser has it. A person can have several.
type Device struct {
	Owner  string `json:"owner"` // "" after a log-out
	Logins int    `json:"logins"`
}

// Room is a list of messages, numbered from 1.
type Room struct {
	Name    string   `json:"name"`
	Owner   string   `json:"owner"`
	Muted   []string `json:"muted"`   // may not write here
	Last    int      `json:"last"`    // number of the last message
	Changes int      `json:"changes"` // so that a page knows when to read the messages again
}

// Message is what somebody has written.
type Message struct {
	By     string `json:"by"`
	Text   string `json:"text"`
	Time   int64  `json:"time"`             // in milliseconds since 1970
	Hidden string `json:"hidden,omitempty"` // by whom; the text is gone then
}

const (
	devices  = app.Table[Device]("device") // by its key
	people   = app.Table[bool]("person")
	rooms    = app.Table[Room]("room")
	messages = app.Table[Message]("message") // by room and number
	lively   = app.Table[[]string]("lively") // there is one: names of rooms, the last that was written in first
)

// numbered is the id of a message in its room.
func numbered(n int) string { return fmt.Sprintf("%09d", n) }

// Keys and names cost nothing, so one user could take all of anything that is limited, whatever each may
// have. The limits are on what is listed, and the oldest gives way.
const (
	maxText  = 2000 // bytes
	maxMuted = 100  // in a room
	maxRooms = 100  // in the lobby's list
	page     = 50   // messages in an answer
)

// names are short and without look-alikes, so that nobody can pass for somebody else.
var names = regexp.MustCompile(`^[a-z][a-z0-9]{0,15}$`)

type order struct {
	Do      string // join, login, logout, passkey, write, hide, mute or unmute
	Name    string // of a person
	Room    string
	Text    string
	Message int
	Passkey *Passkey
	Login   *Login
}

// decode reads a command. Under rules 0 the text of its error is part of the state, and names the type.
func decode(c app.Command) (o order, m making, err error) {
	if c.Rules == 0 {
		err = c.Decode(&o)
		return o, m, err
	}
	var all struct {
		order
		Making making
	}
	if err = c.Decode(&all); err == nil && all.Message != int(int32(all.Message)) {
		err = errors.New("there is no such message") // a host with 32 bits cannot even read it
	}
	return all.order, all.Making, err
}

func (Chat) Apply(tx *app.Tx, c app.Command) (any, error) {
	o, made, err := decode(c)
	if err != nil {
		return nil, err
	}
	device, _ := devices.Get(tx, c.From)
	me := device.Owner
	if c.Rules >= 1 {
		me = device.checked().Owner
	}
	if me == "" {
		switch {
		case o.Do == "join":
			return o.Name, join(tx, c.From, device, o.Name)
		case o.Do == "login" && o.Login != nil:
			return login(tx, c, device, *o.Login)
		}
		return nil, errors.New("choose a name first, or log in")
	}
	switch o.Do {
	case "logout":
		device.Owner = ""
		devices.Put(tx, c.From, device)
		return nil, nil
	case "passkey":
		return nil, addPasskey(tx, c, me, o.Passkey, made)
	case "write":
		return write(tx, c, me, o.Room, o.Text)
	case "hide":
		return nil, hide(tx, c, me, o.Room, o.Message)
	case "mute", "unmute":
		return nil, mute(tx, c, me, o.Room, o.Name, o.Do == "mute")
	}
	return nil, errors.New("this is not possible")
}

// checked logs a device out whose owner has never joined. Under rules 0 a passkey could make one up.
func (d Device) checked() Device {
	if !names.MatchString(d.Owner) {
		d.Owner = ""
	}
	return d
}

func join(tx *app.Tx, key string, device Device, name string) error {
	if !names.MatchString(name) {
		return errors.New("a name has up to 16 letters from a to z, or digits")
	}
	if _, is := people.Get(tx, name); is {
		return fmt.Errorf("somebody else is %s already", name)
	}
	people.Put(tx, name, true)
	device.Owner = name
	devices.Put(tx, key, device)
	return nil
}

func write(tx *app.Tx, c app.Command, me, room, text string) (number int, err error) {
	if !names.MatchString(room) {
		return 0, errors.New("the name of a room has up to 16 letters from a to z, or digits")
	}
	if text == "" || len(text) > maxText {
		return 0, fmt.Errorf("a message has 1 to %d bytes", maxText)
	}
	r, old := rooms.Get(tx, room)
	if c.Rules == 0 && !old && len(listed(tx)) == maxRooms {
		return 0, fmt.Errorf("there are %d rooms already; use one of them", maxRooms)
	}
	if slices.Contains(r.Muted, me) {
		return 0, fmt.Errorf("%s has muted you here", r.Owner)
	}
	if c.Rules >= 1 {
		others := slices.DeleteFunc(listed(tx), func(name string) bool { return name == room })
		lively.Put(tx, "", append([]string{room}, others[:min(len(others), maxRooms-1)]...))
	}
	r.Name, r.Owner = room, cmp.Or(r.Owner, me)
	r.Last++
	r.change(tx)
	messages.In(room).Put(tx, numbered(r.Last), Message{By: me, Text: text, Time: c.Time.UnixMilli()})
	return r.Last, nil
}

// listed returns the names of the rooms in the lobby's list.
func listed(v app.View) []string {
	list, ok := lively.Get(v, "")
	if !ok { // under rules 0 there are no others
		for name := range rooms.All(v) {
			list = append(list, name)
		}
	}
	return list
}

func hide(tx *app.Tx, c app.Command, me, room string, n int) error {
	r, _ := rooms.Get(tx, room)
	m, ok := messages.In(room).Get(tx, numbered(n))
	if !ok || me != r.Owner && me != m.By {
		return errors.New("you can hide your own messages, and all in a room of yours")
	}
	if c.Rules >= 1 && m.Hidden != "" {
		return errors.New("this message is hidden already")
	}
	m.Text, m.Hidden = "", me
	messages.In(room).Put(tx, numbered(n), m)
	r.change(tx)
	return nil
}

func mute(tx *app.Tx, c app.Command, me, room, name string, on bool) error {
	r, _ := rooms.Get(tx, room)
	if me != r.Owner || name == me {
		return errors.New("the owner of a room can mute others there")
	}
	if c.Rules >= 1 && !names.MatchString(name) {
		return nil // old messages can be by such a name, and nobody can write under it any more
	}
	if _, is := people.Get(tx, name); !is {
		return fmt.Errorf("nobody is called %.16q", name)
	}
	r.Muted = slices.DeleteFunc(r.Muted, func(n string) bool { return n == name })
	if on {
		r.Muted = append(r.Muted, name)
	}
	if c.Rules == 0 && len(r.Muted) > maxMuted {
		return fmt.Errorf("%d are muted already", maxMuted)
	}
	r.Muted = r.Muted[max(0, len(r.Muted)-maxMuted):]
	r.change(tx)
	return nil
}

func (r Room) change(tx *app.Tx) {
	r.Changes++
	rooms.Put(tx, r.Name, r)
}

// Lobby is the answer to the question "", with key=KEY of a device.
type Lobby struct {
	Me    Device `json:"me"`
	Rooms []Room `json:"rooms"`          // those that were written in last, and the one that was asked for
	Here  *Part  `json:"here,omitempty"` // with room=tea: the end of that room
}

// Part is the answer to the name of a room.
type Part struct {
	First    int       `json:"first"` // number of the first message here
	Messages []Message `json:"messages"`
}

// Ask returns the end of a room, or with before=120 what is before message 120.
func (Chat) Ask(v app.View, room string, args url.Values) (any, error) {
	if room == "" {
		return lobby(v, args.Get("key"), args.Get("room")), nil
	}
	return part(v, room, args.Get("before")), nil
}

func part(v app.View, room, upTo string) Part {
	r, _ := rooms.Get(v, room)
	end := r.Last + 1
	if before, err := strconv.Atoi(upTo); err == nil {
		end = min(max(before, 1), end)
	}
	p := Part{First: max(1, end-page), Messages: []Message{}}
	for n := p.First; n < end; n++ {
		m, _ := messages.In(room).Get(v, numbered(n))
		p.Messages = append(p.Messages, m)
	}
	return p
}

func lobby(v app.View, key, room string) Lobby {
	device, _ := devices.Get(v, key)
	l := Lobby{Me: device.checked(), Rooms: []Room{}}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append(listed(v), room)))) {
		if r, is := rooms.Get(v, name); is {
			l.Rooms = append(l.Rooms, r)
		}
	}
	if room != "" {
		here := part(v, room, "")
		l.Here = &here
	}
	return l
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Chat) Pages() fs.FS { return pages }
