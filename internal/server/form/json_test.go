package form

import (
	"bytes"
	"reflect"
	"testing"
)

var usualSubmissions = []string{
	`{"value":"aGVsbG8="}`, `{"id":"000102030405060708090a0b0c0d0e0f","value":""}`, ` { "text": "grüße", "id": "k" }` + "\r\n", `{"text":"{\"a\":\"\\\/\b\f\n\r\t\\"}`,
}

func TestUsualSubmissionsAreReadFast(t *testing.T) {
	for _, data := range usualSubmissions {
		if _, _, ok := parseUsual([]byte(data)); !ok {
			t.Error(data)
		}
	}
}

// What the fast parser takes, encoding/json reads in the same way.
func FuzzUsualSubmission(f *testing.F) {
	for _, seed := range append([]string{
		`{}`, `}`, `{"text":"a",}`, `{"text":"a"}x`, `{"text":"a","text":"b"}`, `{"value":"","text":"b"}`, `{"id":"a","id":"b","text":"c"}`, `{"id":"a"}`,
		`{"text":"\u00e9"}`, `{"text":"\ud83d"}`, "{\"text\":\"\xff\"}", "{\"text\":\"\t\"}", "{\"value\":\"YQ\n==\"}", `{"value":"YQ"}`, `{"id":"\/","text":"a"}`, `{"text":"\"}`,
	}, usualSubmissions...) {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if payload, id, ok := parseUsual(data); ok {
			if want, wantID, err := bodyForm.parseAny(data); err != nil || !bytes.Equal(payload, want) || !reflect.DeepEqual(id, wantID) {
				t.Errorf("%q, %v; want %q, %v, %v", payload, id, want, wantID, err)
			}
		}
	})
}
