package cli

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/server"
	"abad/topic"
)

func TestLogMarksRefusedEntries(t *testing.T) {
	n, _ := topicNode(t, nil)
	succeed(t, "topic keygen other")
	succeed(t, "submit --topic t accepted")
	fail(t, "submit --topic t stranger --sign other", "not allowed")
	fail(t, "submit --topic t late --if-count 0", "count")

	// Only a faulty member logs a forgery. One comes after a whole page of receipts.
	var values []batch.Value
	for i := range api.MaxEntries {
		signed, err := topic.Sign(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), topic.Entry{Cluster: n.Cluster(), Topic: "u", Value: fmt.Append(nil, "true ", i)})
		if err != nil {
			t.Fatal(err)
		}
		values = append(values, batch.Value{ID: n.Mempool.NewID(), Payload: signed.Encode()})
	}
	first := values[0].Payload
	values = append(values, batch.Value{ID: n.Mempool.NewID(), Payload: first}, batch.Value{ID: n.Mempool.NewID(), Payload: bytes.Replace(first, []byte("true 0"), []byte("forged"), 1)})
	ticket, err := n.Mempool.Enqueue(time.Now(), values...)
	if err == nil {
		_, err = ticket.Wait(t.Context(), len(values)-1)
	}
	if err != nil {
		t.Fatal(err)
	}

	for _, line := range []string{"log", "log --time", fmt.Sprint("log --follow --limit ", 3+len(values))} {
		said := succeed(t, line)
		for _, want := range []string{
			`"accepted" sent to topic t`, `"stranger" sent to topic t (refused: not allowed)`, `"late" sent to topic t (refused: condition failed)`,
			`"true 0" sent to topic u`, `"true 0" sent to topic u (ignored: repeated or invalid)`, `"forged" sent to topic u (ignored: repeated or invalid)`,
		} {
			if !strings.Contains(said, " "+want+"\n") {
				t.Errorf("abad %s lacks: %s", line, want)
			}
		}
		if marks := strings.Count(said, "("); marks != 4 {
			t.Errorf("abad %s marks %d entries, not 4", line, marks)
		}
	}
	for _, line := range []string{"log --json", "log --json --time"} {
		if said := succeed(t, line); strings.Count(said, `"refused":`) != 4 || !strings.Contains(strings.Split(said, "\n")[1], `"refused":"not_allowed"`) {
			t.Errorf("abad %s: %.2000s", line, said)
		}
	}

	honest, err := server.New(server.Config{Node: server.Of(n)})
	if err != nil {
		t.Fatal(err)
	}
	for name, answer := range map[string]http.HandlerFunc{
		"an older node": http.NotFound,
		"a node that lags": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprint(w, `{"receipts":[],"more":false,"height":0}`)
		},
	} {
		mux := http.NewServeMux()
		mux.Handle("/", honest)
		mux.Handle("/v1/topic-receipts", answer)
		other := httptest.NewServer(mux)
		t.Cleanup(other.Close)
		out, errs, err := runInProcess(t, "log", "--limit", "3", "--api", other.URL)
		if err != nil || strings.Count(out, "topic t\n") != 3 || strings.Count(errs, "may not be marked") != 1 {
			t.Errorf("%s: %v\n%s%s", name, err, out, errs)
		}
	}
}

func TestLogNamesWriters(t *testing.T) {
	topicNode(t, nil)
	other := strings.TrimSpace(succeed(t, "topic keygen other"))[:len("SHA256:")+43]
	succeed(t, "topic create t --anybody")
	succeed(t, "submit --topic t one")
	succeed(t, "submit --topic t two --sign other")
	key, err := os.ReadFile("me.pub")
	if err == nil {
		err = os.WriteFile("signers", append([]byte("ann@example.org "), key...), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	if said := succeed(t, "log --topic t --signers signers"); !strings.Contains(said, "Z ann@example.org one\n") || !strings.Contains(said, "Z "+other+" two\n") {
		t.Error(said)
	}
	if said := succeed(t, "log --topic t --signers signers --json"); strings.Count(said, "writer_names") != 1 || !strings.Contains(said, `"writer_names":["ann@example.org"]`) {
		t.Error(said)
	}
	fail(t, "log --topic t --signers absent", "--signers: ")
}
