package clients

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
	"abad/net/nettest"
)

// cluster is real daemons. The first keeps as few blocks as it may.
type cluster struct {
	t         *testing.T
	program   string
	homes     []string
	urls      []string
	processes []*proctest.Process
	file, key string // cluster.toml and the public key, of the first era
}

// startCluster lets pages from these origins use the nodes.
func startCluster(t *testing.T, program string, nodes int, origins ...string) *cluster {
	dir, port := proctest.Init(t, program, nodes)
	c := &cluster{t: t, program: program, processes: make([]*proctest.Process, nodes)}
	for i := range nodes {
		c.homes, c.urls = append(c.homes, filepath.Join(dir, fmt.Sprint("node", i))), append(c.urls, fmt.Sprint("http://127.0.0.1:", port+i))
	}
	configure := func(home, section, lines string) {
		config := filepath.Join(home, "config.toml")
		must(t, os.WriteFile(config, []byte(strings.Replace(read(t, config), "\n"+section+"\n", "\n"+section+"\n"+lines+"\n", 1)), 0o600))
	}
	configure(c.homes[0], "[store]", "retain = 512\nprune_anyway = true")
	for _, home := range c.homes {
		configure(home, "[access]", "origins = "+strings.ReplaceAll(fmt.Sprintf("%q", origins), " ", ","))
	}
	c.file = read(t, filepath.Join(c.homes[0], "cluster.toml"))
	c.key = keyOf(c.file)
	for i := range nodes {
		c.start(i)
	}
	c.await(t, "ready nodes", func(s api.Status) bool { return s.Ready })
	return c
}

var clusterKey = regexp.MustCompile(`[0-9a-f]{192}`)

func keyOf(file string) string { return clusterKey.FindString(file) }

func read(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	must(t, err)
	return string(data)
}

func (c *cluster) start(node int) {
	c.processes[node] = proctest.Start(c.t, exec.Command(c.program, "start", "--home", c.homes[node]))
	c.t.Cleanup(c.processes[node].Kill)
}

func (c *cluster) run(t *testing.T, args ...string) string {
	t.Helper()
	return strings.TrimSpace(proctest.Output(t, exec.Command(c.program, args...)))
}

// reference returns the Go client of a node.
func (c *cluster) reference(t *testing.T, node int) *client.Client {
	reference, err := client.New(client.Config{URL: c.urls[node], Fresh: true})
	must(t, err)
	t.Cleanup(func() { reference.Close() })
	return reference
}

// await waits until a condition holds for the status of each node.
func (c *cluster) await(t *testing.T, what string, holds func(api.Status) bool) {
	t.Helper()
	for node := range c.urls {
		reference := c.reference(t, node)
		testnet.Eventually(t, what, func() bool {
			s, err := reference.Status(t.Context())
			return err == nil && holds(s)
		})
	}
}

// log returns the log from a block on, as the Go client reads it at the last node.
func (c *cluster) log(t *testing.T, from uint64) (log []api.Entry) {
	t.Helper()
	for e, err := range c.reference(t, len(c.urls)-1).Log(t.Context(), api.Position{Block: from}) {
		must(t, err)
		log = append(log, e)
	}
	return log
}

// has checks how often the log has a value.
func (c *cluster) has(t *testing.T, value []byte, want int) {
	t.Helper()
	got := 0
	for _, e := range c.log(t, 1) {
		if bytes.Equal(e.Value, value) {
			got++
		}
	}
	if got != want {
		t.Fatalf("the log has %q %d times, not %d", value, got, want)
	}
}

// all is a client with cluster.toml.
func (c *cluster) all() object { return object{"cluster": c.file, "timeout": patience.Seconds()} }

// at is a client with addresses, and no key.
func at(urls ...string) object { return object{"urls": urls, "timeout": patience.Seconds()} }

// after is a client whose first address is not that of node 0.
func (c *cluster) after(first string) object { return at(append([]string{first}, c.urls[1:]...)...) }

func with(client object, name string, value any) object {
	client[name] = value
	return client
}

// brief is for calls that can end only when their time is up.
func brief(client object) object { return with(client, "timeout", 4) }

// dead returns an address that refuses connections.
func dead(t *testing.T) string { return fmt.Sprint("http://127.0.0.1:", nettest.FreePorts(t, 1)) }

// fault handles a request in place of a node.
type fault func(w http.ResponseWriter, r *http.Request, node http.Handler)

// faulty returns the address of a proxy in front of a node.
func (c *cluster) faulty(t *testing.T, node int, f fault) string {
	target, err := url.Parse(c.urls[node])
	must(t, err)
	honest := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Header.Del("Accept-Encoding") // faults read the body
		},
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { f(w, r, honest) }))
	t.Cleanup(func() { server.Listener.Close(); server.CloseClientConnections() })
	return server.URL
}

// allFaulty is [cluster.faulty] for each node.
func (c *cluster) allFaulty(t *testing.T, f fault) (urls []string) {
	for node := range c.urls {
		urls = append(urls, c.faulty(t, node, f))
	}
	return urls
}

// only limits a fault to the requests that match, like "POST /v1/values".
func only(pattern string, f fault) fault {
	matches := regexp.MustCompile(pattern).MatchString
	return func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if matches(r.Method + " " + r.URL.Path) {
			f(w, r, node)
		} else {
			node.ServeHTTP(w, r)
		}
	}
}

func truth(r *http.Request, node http.Handler) *httptest.ResponseRecorder {
	answer := httptest.NewRecorder()
	node.ServeHTTP(answer, r)
	return answer
}

func hangs(_ http.ResponseWriter, r *http.Request, _ http.Handler) {
	io.Copy(io.Discard, r.Body) // or the server does not notice that the client has gone
	<-r.Context().Done()
}

func losesAnswer(_ http.ResponseWriter, r *http.Request, node http.Handler) {
	truth(r, node)
	panic(http.ErrAbortHandler)
}

func refuse(w http.ResponseWriter, r *http.Request, status int, code api.Code) {
	io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(api.Error{Error: "the proxy says " + string(code), Code: code})
}

// edits changes the JSON of successful answers.
func edits(edit func(object)) fault {
	return func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		answer := truth(r, node)
		body := answer.Body.Bytes()
		var document object
		decoder := json.NewDecoder(bytes.NewReader(body))
		if decoder.UseNumber(); answer.Code == http.StatusOK && decoder.Decode(&document) == nil {
			edit(document)
			body, _ = json.Marshal(document) // it was JSON before
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(answer.Code)
		w.Write(body)
	}
}

// forges replaces each value in a document.
func forges(document object) {
	if _, has := document["value"]; has {
		document["value"] = []byte("forged")
	}
	for _, name := range []string{"values", "entries"} {
		items, _ := document[name].([]any)
		for _, item := range items {
			forges(item.(object))
		}
	}
}

// endless sends one JSON string or one event until the client has gone.
func endless(w http.ResponseWriter, r *http.Request, _ http.Handler) {
	io.Copy(io.Discard, r.Body)
	kind, begin := "application/json", `{"value":"`
	if strings.Contains(r.URL.Path, "stream") {
		kind, begin = "text/event-stream", "event: value\ndata: "+begin
	}
	w.Header().Set("Content-Type", kind)
	more := bytes.Repeat([]byte("A"), 1<<16)
	for _, err := io.WriteString(w, begin); err == nil; {
		_, err = w.Write(more)
	}
}

// cutting ends a stream in the middle of its third value.
type cutting struct {
	http.ResponseWriter
	values int
}

func (c *cutting) Unwrap() http.ResponseWriter { return c.ResponseWriter }

func (c *cutting) Write(data []byte) (int, error) {
	for line := range bytes.Lines(data) {
		if bytes.HasPrefix(line, []byte("data: ")) {
			if c.values++; c.values == 3 {
				c.ResponseWriter.Write(line[:len(line)/2])
				http.NewResponseController(c).Flush()
				panic(http.ErrAbortHandler)
			}
		}
		c.ResponseWriter.Write(line)
	}
	return len(data), nil
}

// writer is a key from ssh-keygen.
type writer struct{ private, public string }

func newWriter(t *testing.T, passphrase string) writer {
	file := filepath.Join(t.TempDir(), "key")
	proctest.Output(t, exec.Command("ssh-keygen", "-q", "-t", "ed25519", "-N", passphrase, "-C", "Zoë's key", "-f", file))
	return writer{read(t, file), read(t, file+".pub")}
}
