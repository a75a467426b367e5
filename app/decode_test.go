package app

import (
	"encoding/json"
	"strings"
	"testing"
)

type note struct {
	Text string
	Kind string `json:"kind"`
}

type sender struct {
	Text string `json:"from"`
}

type letter struct {
	note
	sender
	ByNumber map[int64]int
	Small    string `json:"r"`
	Large    string `json:"R"`
	Notes    []*note
	ByName   map[string]note
	Any      any
	Raw      json.RawMessage
}

var members = map[string]bool{ // whether one is there twice
	`{"from":"1","FROM":"2"}`:                        true,
	`{"bynumber":{"1":5,"2":5}}`:                     false,
	`{"bynumber":{"1":5,"+01":500}}`:                 true,
	`{"text":"1","kind":"2"}`:                        false,
	`{"text":"1","text":"2"}`:                        true,
	`{"text":"1","TEXT":"2"}`:                        true,
	`{"text":"1","\u0074ext":"2"}`:                   true,
	`{"kind":"1","\u212aind":"2"}`:                   true, // the sign of Kelvin
	`{"r":"1","R":"2"}`:                              false,
	`{"notes":[{"text":"1"},{"text":"2"},null]}`:     false,
	`{"notes":[{},{"text":"1","Text":"2"}]}`:         true,
	`{"notes":[],"NOTES":null}`:                      true,
	`{"byname":{"a":{},"A":{}}}`:                     false,
	`{"byname":{"a":{},"a":{}}}`:                     true,
	`{"byname":{"":{},"":{}}}`:                       true,
	`{"byname":{"a":{"text":"1","Text":"2"}}}`:       true,
	`{"any":[{"a":1,"A":1}],"raw":[1e999,1e999,{}]}`: false,
	`{"any":[{"a":1,"a":1}]}`:                        true,
	`{"raw":{"a":1,"a":1}}`:                          true,
}

func TestMembersTwice(t *testing.T) {
	for body, twice := range members {
		err := Command{Body: []byte(body), Rules: 1}.Decode(new(letter))
		if (err != nil) != twice || twice && !strings.Contains(err.Error(), "twice") {
			t.Errorf("%s: %v", body, err)
		}
		if err := (Command{Body: []byte(body)}).Decode(new(letter)); err != nil {
			t.Errorf("%s under rules 0: %v", body, err)
		}
	}
}

// Rules 1 refuse nothing else.
func FuzzDecode(f *testing.F) {
	for body := range members {
		f.Add([]byte(body))
	}
	f.Add([]byte(`{"any":` + strings.Repeat("[", 9000) + strings.Repeat("]", 9000) + "}"))
	f.Fuzz(func(t *testing.T, body []byte) {
		before, now := Command{Body: body}.Decode(new(letter)), Command{Body: body, Rules: 1}.Decode(new(letter))
		if (before == nil) != (now == nil) && (now == nil || !strings.HasSuffix(now.Error(), "is there twice")) {
			t.Errorf("%v, and before: %v", now, before)
		}
	})
}
