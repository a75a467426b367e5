package app

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

type parcel struct {
	*Stamp
	note
	Weight  int64 `json:"weight"`
	Count   uint8
	Fragile bool
	Label   []byte
	Size    [2]int64
	Inner   *parcel `json:"in.ner"`
	Notes   []note
	Prices  map[string]struct{ Cents int64 }
	Shelves map[string][]string
	Raw     json.RawMessage
	Any     any
}

// Stamp is exported, or package json could not allocate it.
type Stamp struct{ Cents int64 }

// someBody returns JSON that is often no parcel, and sometimes no JSON.
func someBody(r *rand.Rand) string {
	one := func(of string) string { list := strings.Split(of, " "); return list[r.IntN(len(list))] }
	var value func(depth int) string
	value = func(depth int) string {
		kind := r.IntN(2 + 2*depth)
		if kind > 2 || depth > 4 {
			return one(`null true false 0 -1 256 1.5 -1e+2 1E400 "" "a" "YQ==" "_-8=" "\u00e9\n" "é" [] {}`)
		}
		var items []string
		for range 1 + r.IntN(2) {
			item := value(depth + 1)
			if kind < 2 {
				item = `"` + one(`cents Text kind WEIGHT Count fragile Label Size in.ner in.ner Notes Prices Shelves Raw Any 1 a/b ~`) + `": ` + item
			}
			items = append(items, item)
		}
		if kind < 2 {
			return "{" + strings.Join(items, ",") + "}"
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	body := value(r.IntN(10) / 9)
	if r.IntN(3) > 0 {
		return body
	}
	at := r.IntN(len(body))
	end := []int{at, at + 1, len(body)}[r.IntN(3)]
	return body[:at] + one("“ \xff \x00 \n \t } ] { ' , : \" \\ \\u . e - 0 x ") + body[end:]
}

// The sum is what this test prints in release c2a98e9 with Go 1.26. Compare the output of -v to find a difference.
func TestErrorsOfDecodeAreAsReleased(t *testing.T) {
	bodies := []string{"", strings.Repeat("[", 10_001), strings.Repeat(`{"":`, 10_001)}
	for r := rand.New(rand.NewPCG(1, 2)); len(bodies) < 10_000; {
		bodies = append(bodies, someBody(r))
	}
	var all strings.Builder
	for _, body := range bodies {
		fmt.Fprintf(&all, "%.200q: %v\n", body, Command{Body: []byte(body)}.Decode(new(parcel)))
	}
	if testing.Verbose() {
		t.Log(all.String())
	}
	const want = "f9187f501d98c28f3b0cec42a6efa7c896c1f9b6872a72a9f416baf17c9797b6"
	if got := fmt.Sprintf("%x", sha256.Sum256([]byte(all.String()))); got != want {
		t.Errorf("the errors have the sum %s", got)
	}
}

// The texts are those of release c2a98e9 with Go 1.26.
func TestErrorsOfDecodeFindTheField(t *testing.T) {
	type plain struct{ Price int64 }
	type tagged struct {
		Cost Stamp `json:"Price"`
	}
	type offer struct {
		plain
		tagged
	}
	type envelope struct{ Payload any }
	type hidden struct{ *plain }
	var command any = new(Stamp)
	for _, c := range []struct {
		into       any
		body, want string
	}{
		{&command, `{"Cents":""}`, "cannot unmarshal string into Go struct field Stamp.Cents of type int64"},
		{&envelope{new(Stamp)}, `{"Payload":{"Cents":""}}`, "cannot unmarshal string into Go struct field Stamp.Payload.Cents of type int64"},
		{&[]any{new(string), new(Stamp)}, `["",{"Cents":""}]`, "cannot unmarshal string into Go struct field Stamp.Cents of type int64"},
		{new(offer), `{"Price":{"Cents":""}}`, "cannot unmarshal string into Go struct field Stamp.tagged.Price.Cents of type int64"},
		{new(hidden), `{"Price":1}`, "cannot set embedded pointer to unexported struct: app.plain"},
	} {
		err := Command{Body: []byte(c.body)}.Decode(c.into)
		if want := "the command is not understood: json: " + c.want; fmt.Sprint(err) != want {
			t.Errorf("%s into %T:\n got %v\nwant %s", c.body, c.into, err, want)
		}
	}
}
