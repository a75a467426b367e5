package main

import (
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"

	"abad/app"
	"abad/app/apptest"
)

func TestCounter(t *testing.T) {
	run := apptest.New(t, counter{})
	for _, c := range []struct{ body, want string }{{`{"add":2}`, "2"}, {`{"add":3}`, "5"}, {`{"add":-1}`, "add 1 to 10"}} {
		got, err := run.Do("alice", c.body)
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", c.body, got, c.want)
		}
	}
}

func TestCounterIsTheSameEverywhere(t *testing.T) {
	add := func(r *rand.Rand) (from string, body any) {
		return "alice", map[string]int{"add": r.IntN(12)}
	}
	apptest.Audit(t, func() app.App { return counter{} }, add, nil)
}

// The pages show what is here.
func TestPageIsTrue(t *testing.T) {
	var code string
	for _, file := range []string{"main.go", "main_test.go", "../auction/auction.go", "../auction/settle.go"} {
		code += read(t, file)
	}
	pages := read(t, "../../docs/applications.md") + read(t, "../../docs/app-contract.md")
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(pages, -1)
	for _, b := range blocks {
		if !strings.Contains(code, b[1]) {
			t.Errorf("in no example:\n%s", b[1])
		}
	}
	if len(blocks) != 5 {
		t.Errorf("%d blocks", len(blocks))
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
