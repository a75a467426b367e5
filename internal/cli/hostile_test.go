package cli

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"unicode"
	"unicode/utf8"

	"abad/api"
	"abad/bft"
	"abad/internal/base/freeport"
	"abad/internal/cli/command"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/topic"
	"abad/topic/sshkey"
)

// hostile sets the title, clears the screen, turns the direction, and poses as a line of the command.
const hostile = "evil\x1b]0;title\a\x1b[2J\u009b31m\x7f\u202e\u2028\r\b\nforged\tline"

// poisoned returns a document in which every text is hostile, and every list has one element.
func poisoned[T any]() (document T) {
	var fill func(v reflect.Value)
	fill = func(v reflect.Value) {
		switch {
		case !v.CanSet():
		case v.Kind() == reflect.String:
			v.SetString(hostile)
		case v.Type() == reflect.TypeFor[[]byte]():
			v.SetBytes([]byte(hostile))
		case v.Type() == reflect.TypeFor[bft.Tip]():
			v.Set(reflect.ValueOf(bft.Tip{Height: 1, Hash: bft.Hash{1}}))
		case v.Kind() == reflect.Slice:
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			fill(v.Index(0))
		case v.Kind() == reflect.Pointer:
			v.Set(reflect.New(v.Type().Elem()))
			fill(v.Elem())
		case v.Kind() == reflect.Struct:
			for i := range v.NumField() {
				fill(v.Field(i))
			}
		}
	}
	fill(reflect.ValueOf(&document).Elem())
	return document
}

// hostileNode answers what commands ask, well enough that they print it. While refuses is set, it refuses everything.
func hostileNode(cluster bft.Hash, refuses *atomic.Bool) http.HandlerFunc {
	status, page, proof := poisoned[api.Status](), poisoned[api.Page](), poisoned[api.Proof]()
	status.Cluster, status.Nodes, status.Peers[0].Node, status.Converted, status.MaxValue = cluster, 2, 1, nil, 1000
	page.Values[0].Block, page.Values[0].Type, page.Next = 1, "", api.Position{Block: 2}
	decision, list, agreement, attestation := poisoned[api.Decision](), poisoned[api.Decisions](), poisoned[api.Agreement](), poisoned[api.Attestation]()
	decision.Name, list.Next, agreement.Name, attestation.Topic = "x", 1, "x", "x"
	_, writer, _ := ed25519.GenerateKey(nil)
	signed, _ := topic.Sign(writer, topic.Entry{Cluster: cluster, Topic: "x", Value: []byte(hostile)})
	entry := api.TopicEntry{Number: 1, Writer: signed.Writer, Digest: signed.Digest(), Signature: signed.Armor()}
	entry.Header, entry.Value = signed.Split()
	page.Values = append(page.Values, api.Entry{Block: 1, Index: 1, Value: signed.Encode()})
	documents := map[string]any{
		"/v1/topics/x": api.TopicPage{Cluster: cluster, Topic: "x", Count: 1, Entries: []api.TopicEntry{entry}},
		"/v1/status":   status, "/v1/log": page, "/v1/values/" + proof.ID.String() + "/proof": proof, "/v1/values/" + proof.ID.String() + "/tlog-proof": hostile,
		"/v1/decisions": list, "/v1/decisions/x": decision, "/v1/agreements/x": agreement, "/v1/attestations/x": attestation,
		"/v1/members": poisoned[api.Members](), "/v1/eras": poisoned[api.Eras](), "/v1/log/level": poisoned[api.LogLevel](),
		"/v1/links": poisoned[api.Links](), "/v1/activity": api.Activity{}, "/v1/epochs": api.Epochs{}, "/healthz": hostile,
	}
	return func(w http.ResponseWriter, r *http.Request) {
		document, ok := documents[r.URL.Path]
		switch {
		case r.URL.Path == "/v1/log/stream":
			w.Header().Set("Content-Type", "text/event-stream")
			fmt.Fprintf(w, "event: value\ndata: %s\n\n", page.Values[0].Append(nil))
			return
		case !ok || refuses.Load():
			w.Header().Set("Connection", "close") // without reading the rest of a pipeline
			w.WriteHeader(http.StatusBadRequest)
			document = poisoned[api.Error]()
		}
		json.NewEncoder(w).Encode(document)
	}
}

// transcript is the output of a command. It ends a follower, which would go on for ever, at its first complaint.
type transcript struct {
	mu   sync.Mutex
	text bytes.Buffer
	stop func()
}

func (t *transcript) Write(data []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if bytes.Contains(data, []byte("cannot fetch the log")) {
		t.stop()
	}
	return t.text.Write(data)
}

func speak(t *testing.T, args ...string) string {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	out, app := &transcript{stop: stop}, NewApp()
	app.Reader, app.Writer, app.ErrWriter = strings.NewReader(""), out, out
	if err := dispatch(ctx, app, append([]string{"abad"}, args...)); err != nil {
		command.PrintError(out, err)
	}
	out.mu.Lock()
	defer out.mu.Unlock()
	return out.text.String()
}

// No command lets a node or a file control the terminal, or begin a line.
func TestHostileTexts(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	port, err := freeport.Reserve(3)
	if err != nil {
		t.Fatal(err)
	}
	homes, err := home.Create(home.CreateOptions{Dir: dir, Nodes: 1, Port: port, APIPort: port + 1})
	if err != nil {
		t.Fatal(err)
	}
	var refuses atomic.Bool
	node := httptest.NewUnstartedServer(hostileNode(home.Identify(homes[0]).Cluster, &refuses))
	node.Listener.Close()
	if node.Listener, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", port+1)); err != nil {
		t.Fatal(err)
	}
	node.Start()
	defer node.Close()
	t.Setenv("ABAD_API", node.URL)
	// A home whose every file has a hostile key, in TOML. It is no JSON and no backup either.
	bad := t.TempDir()
	key, _ := json.Marshal(hostile)
	for _, name := range []string{home.ConfigFile, home.ClusterFile, "file"} {
		if err := os.WriteFile(filepath.Join(bad, name), fmt.Appendf(nil, "%s = 1\n", bytes.ReplaceAll(key, []byte{0x7f}, []byte(`\u007f`))), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	signer, page := filepath.Join(dir, "signer"), filepath.Join(dir, "page")
	document, _ := json.Marshal(api.TopicPage{Topic: hostile})
	if _, err := sshkey.Create(signer, "", nil); err != nil || os.WriteFile(page, document, 0o600) != nil {
		t.Fatal("cannot write the files: ", err)
	}
	words := map[string]string{
		"SIGNER": signer, "PAGE": page, "UNMADE": filepath.Join(dir, "unmade"),
		"URL": node.URL, "HOME": homes[0], "KEY": filepath.Join(homes[0], home.ClusterFile), "ID": strings.Repeat("0", 32), "PORT": fmt.Sprint(port + 2),
		"NEW": filepath.Join(dir, "new"), "BAD": bad, "FILE": filepath.Join(bad, "file"), "NOWHERE": filepath.Join(bad, "file", hostile), "EVIL": hostile,
	}
	unheard := []string{"demo", "play", "generals", "completion", "version", "help"} // they read nothing
	for _, line := range []string{
		"submit x", "submit --json x y", "submit --sealed x", "submit --sealed --key KEY x y",
		"log", "log --json", "log --follow --limit 1", "get --json ID", "get --json 1.0", "block", "block --json 1", "beacon", "key",
		"proof ID", "proof --format tlog ID", "log-level", "log-level debug", "log-level --json",
		"vote x yes", "decision x", "decision --json x", "decisions", "decisions --json", "agree x y", "agree --json x", "attest x y", "attest --json x",
		"status", "status --json", "status --cluster URL", "status --cluster URL --json", "top --cluster URL", "member", "member list", "member list --json",
		"doctor --home HOME", "doctor --home HOME --json", "health --home HOME", "health --home HOME --ready", "reopen --cluster URL",
		"topic list", "topic show x", "topic create x --sign SIGNER", "topic writers x --sign SIGNER --anybody", "topic transfer x SIGNER --sign SIGNER",
		"submit --topic x --sign SIGNER y", "log --topic x", "log --topic x --json", "log --time", "get --topic x --json", "proof --topic x",
		"backup NEW", "follow --key KEY --home NEW --port PORT", "bench --cluster URL --alone --warmup 0s --seconds 0.1",

		"verify --key FILE --proof FILE", "verify --key KEY --proof NOWHERE", "sim explain NOWHERE", "sim replay NOWHERE", "sim play EVIL", "doctor --home BAD",
		"start --home BAD", "inspect --home BAD", "recover --home BAD", "restore --home BAD FILE", "rekey --home BAD", "member renew --home BAD",
		"member accusations --home BAD", "member accusations --home HOME --clear EVIL",
		"member rename --home HOME EVIL", "member remove --home HOME EVIL", "identity --home UNMADE --address a:1 --name EVIL", "init --dir UNMADE --names EVIL",
		"found --home BAD FILE", "join --home BAD NOWHERE", "token list --home BAD", "access --home BAD --operator NOWHERE", "card --home NOWHERE",
		"identity --home NOWHERE", "bootstrap --home BAD FILE", "recover-share --home BAD",
		"adopt --from NOWHERE --home NOWHERE", "init --dir NOWHERE", "local --dir NOWHERE",
		"topic keygen NOWHERE", "topic create EVIL", "topic create x --sign NOWHERE", "topic create x --sign SIGNER --writer NOWHERE", "verify --key KEY --proof PAGE",
		"tlog policy --key KEY FILE", "tlog card --home NEW --origin NOWHERE --name n --url URL", "verify --policy FILE --proof FILE x",
	} {
		args := strings.Fields(line)
		unheard = append(unheard, args[0])
		for i, arg := range args {
			if word, ok := words[arg]; ok {
				args[i] = word
			}
		}
		var said string
		for _, all := range []bool{false, true} {
			refuses.Store(all)
			said += speak(t, args...)
		}
		obeyed := func(r rune) bool { return r != '\n' && !unicode.IsGraphic(r) }
		if !utf8.ValidString(said) || strings.ContainsFunc(said, obeyed) || strings.Contains(said, "\nforged") {
			t.Errorf("abad %s says %q", line, said)
		}
		if !strings.Contains(said, "evil") {
			t.Errorf("abad %s does not get to the hostile text: %s", line, said)
		}
	}
	for _, c := range NewApp().Commands {
		if !slices.Contains(unheard, c.Name) {
			t.Errorf("abad %s needs a line in this test", c.Name)
		}
	}
	refuses.Store(false)
	if said := speak(t, "doctor", "--home", homes[0]); !strings.Contains(said, "they are unavailable: evil") {
		t.Errorf("abad doctor leaves out the trouble with topics: %s", said)
	}
	var status api.Status
	if err := json.Unmarshal([]byte(speak(t, "status", "--json")), &status); err != nil || !slices.Equal(status.Unready, []string{hostile}) {
		t.Errorf("JSON has become another: %q, %v", status.Unready, err)
	}
}

// What is meant for a pipe passes the screen untouched.
func TestVerbatim(t *testing.T) {
	var out bytes.Buffer
	app := NewApp()
	app.Writer = &out
	if err := dispatch(t.Context(), app, []string{"abad", "version"}); err != nil {
		t.Fatal(err)
	}
	out.Reset()
	if io.WriteString(command.Verbatim(app.Writer), hostile+"\xff"); out.String() != hostile+"\xff" {
		t.Errorf("%q", out.String())
	}
}
