package clients

import (
	"cmp"
	"context"
	"crypto"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"abad"
	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/topic"
)

// goDriver has the operations on topics, for [readerCases]. Package client has its own tests of the rest.
type goDriver struct {
	dir string

	mu      sync.Mutex
	clients map[string]*client.Client
	replies *json.Encoder
}

type goRequest struct {
	Call, Take                       int
	Client                           json.RawMessage
	Op, Topic, Prefix, Signer, Owner string
	Value                            []byte
	Writers                          []string
	Follow, Fresh                    bool
}

type goOptions struct {
	Cluster, Key string
	URLs         []string
	Timeout      float64
}

func startGoDriver(t *testing.T) *driver {
	requests, in := io.Pipe()
	out, replies := io.Pipe()
	g := &goDriver{dir: t.TempDir(), clients: map[string]*client.Client{}, replies: json.NewEncoder(replies)}
	t.Cleanup(func() { in.Close(); out.Close() })
	go func() {
		for d := json.NewDecoder(requests); ; {
			var r goRequest
			if d.Decode(&r) != nil {
				return
			}
			go g.serve(t.Context(), r)
		}
	}()
	return newDriver("go", library{}, in, out)
}

func (g *goDriver) reply(r goRequest, member string, value any) {
	sending := object{"call": r.Call, member: value}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.replies.Encode(sending)
}

func (g *goDriver) serve(ctx context.Context, r goRequest) {
	var options goOptions
	json.Unmarshal(r.Client, &options)
	if !r.Follow {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Duration(options.Timeout*float64(time.Second)))
		defer cancel()
	}
	var result any
	c, err := g.client(options, r.Fresh)
	if err == nil {
		result, err = g.run(ctx, c, r)
	}
	switch {
	case err == nil:
		g.reply(r, "result", result)
	case errors.Is(err, topic.ErrNotAllowed):
		g.reply(r, "error", failure{Kind: "Refused", Code: string(api.EntryNotAllowed), Message: err.Error()})
	case errors.Is(err, client.ErrOtherLog):
		g.reply(r, "error", failure{Kind: "Refused", Message: err.Error()})
	default:
		g.reply(r, "error", failure{Kind: "Unavailable", Message: err.Error()})
	}
}

func (g *goDriver) client(o goOptions, fresh bool) (c *client.Client, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	name := fmt.Sprint(o, fresh)
	if c = g.clients[name]; c != nil {
		return c, nil
	}
	if o.Cluster != "" {
		file := filepath.Join(g.dir, "cluster.toml")
		if err = os.WriteFile(file, []byte(o.Cluster), 0o600); err == nil {
			c, err = abad.OpenClient(file, "")
		}
	} else {
		conf := client.Config{URL: o.URLs[0], Others: o.URLs[1:], Fresh: fresh}
		if key, _ := hex.DecodeString(o.Key); len(key) > 0 {
			conf.Key, _ = coin.ParsePublicKey(key)
		}
		c, err = client.New(conf)
	}
	g.clients[name] = c
	return c, err
}

func (g *goDriver) run(ctx context.Context, c *client.Client, r goRequest) (any, error) {
	_, generated, _ := ed25519.GenerateKey(nil)
	given, _ := ssh.ParseRawPrivateKey([]byte(r.Signer))
	var signer crypto.Signer = generated
	if key, ok := given.(*ed25519.PrivateKey); ok {
		signer = *key
	}
	switch r.Op {
	case "append":
		return c.Append(ctx, signer, topic.Entry{Topic: r.Topic, Value: r.Value})
	case "set_writers":
		var writers []topic.Key
		for _, line := range r.Writers {
			key, _ := topic.ParseKey(line)
			writers = append(writers, key)
		}
		return c.SetWriters(ctx, signer, r.Topic, writers...)
	case "transfer":
		key, _ := topic.ParseKey(r.Owner)
		return c.Transfer(ctx, signer, r.Topic, key)
	case "policy":
		t, err := c.Topic(ctx, r.Topic)
		if errors.Is(err, client.ErrNoTopic) {
			return nil, nil
		}
		return object{"owner": t.Policy.Owner, "writers": t.Policy.Writers, "version": t.Version}, err
	case "last":
		e, err := c.Last(ctx, r.Topic)
		if errors.Is(err, client.ErrNoEntries) {
			return nil, nil
		} else if errors.Is(err, client.ErrValueGone) {
			return object{"number": e.Number, "pruned": true}, nil
		}
		return object{"number": e.Number, "block": e.Block, "value": e.Value}, err
	case "topics":
		return nil, replyAll(g, r, c.Topics(ctx, r.Prefix))
	case "entries":
		read := c.Entries
		if r.Follow {
			read = c.FollowTopic
		}
		return nil, replyAll(g, r, read(ctx, api.TopicQuery{Topic: r.Topic}))
	}
	return nil, fmt.Errorf("the Go driver has no operation %q", r.Op)
}

func replyAll[T any](g *goDriver, r goRequest, items func(func(T, error) bool)) error {
	left := cmp.Or(r.Take, -1)
	for item, err := range items {
		if err != nil {
			return err
		}
		g.reply(r, "item", item)
		if left--; left == 0 {
			break
		}
	}
	return nil
}
