package main

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

const cometBFTName = "CometBFT"

func newCometBFT() *system {
	return &system{
		name: cometBFTName, nodes: 4, rotates: true, start: startCometBFT,
		pinned: "cometbft", module: "github.com/cometbft/cometbft", program: "cometbft",
		settings: map[string]string{
			"proxy_app":                            "noop",
			"log_level":                            "error",
			"consensus.create_empty_blocks":        "false",
			"consensus.timeout_commit":             "0s",
			"consensus.skip_timeout_commit":        "true",
			"consensus.peer_gossip_sleep_duration": "5ms",
			"p2p.flush_throttle_timeout":           "1ms",
			"p2p.max_packet_msg_payload_size":      "65536",
			"p2p.send_rate":                        "1000000000",
			"p2p.recv_rate":                        "1000000000",
			"mempool.recheck":                      "false",
			"mempool.size":                         "100000",
			"mempool.cache_size":                   "100000",
			"rpc.max_body_bytes":                   "2000000",
			"rpc.max_open_connections":             "0",
			"storage.discard_abci_responses":       "true",
			"tx_index.indexer":                     "null",
		},
		timeouts: cometBFTTimeouts,
	}
}

func cometBFTTimeouts(delay time.Duration) map[string]map[string]string {
	if delay == 0 {
		return map[string]map[string]string{short: {
			"consensus.timeout_propose": "30ms", "consensus.timeout_propose_delta": "50ms",
			"consensus.timeout_prevote": "10ms", "consensus.timeout_prevote_delta": "10ms",
			"consensus.timeout_precommit": "1ms", "consensus.timeout_precommit_delta": "10ms",
			"consensus.peer_query_maj23_sleep_duration": "100ms",
		}}
	}
	delays := func(n time.Duration) string { return (n * max(delay, 5*time.Millisecond)).String() }
	return map[string]map[string]string{short: {
		"consensus.timeout_propose": delays(3), "consensus.timeout_propose_delta": delays(1),
		"consensus.timeout_prevote": delays(2), "consensus.timeout_prevote_delta": delays(1),
		"consensus.timeout_precommit": delays(1), "consensus.timeout_precommit_delta": delays(1),
		"consensus.peer_query_maj23_sleep_duration": delays(2),
	}}
}

// cometBFT learns of commits from the blocks that the nodes push. broadcast_tx_commit would be simpler, but it
// has the node match each transaction against each waiting request.
type cometBFT struct {
	*cluster
	web *http.Client

	mu      sync.Mutex
	commits map[string]*commit // by id
}

type commit struct {
	once sync.Once
	done chan struct{}
}

func startCometBFT(ctx context.Context, s *system, c *cluster) (service, error) {
	if _, err := output(c.command(ctx, s.program, "testnet", "--v", strconv.Itoa(s.nodes), "--o", c.dir, "--populate-persistent-peers=false")); err != nil {
		return nil, err
	}
	b := &cometBFT{cluster: c, web: newWeb(ctx), commits: map[string]*commit{}}
	var earlier []string // two nodes that dial each other may drop both connections, and try again seconds later
	for node := range s.nodes {
		config := map[string]string{
			"rpc.laddr": "tcp://" + c.api(node), "p2p.laddr": "tcp://" + c.peer(node), "p2p.persistent_peers": strings.Join(earlier, ","),
			"p2p.pex": "false", "p2p.addr_book_strict": "false", "p2p.allow_duplicate_ip": "true",
		}
		maps.Copy(config, s.settings)
		if err := configure(filepath.Join(c.home(node), "config", "config.toml"), config); err != nil {
			return nil, err
		}
		id, err := output(c.command(ctx, s.program, "show-node-id", "--home", c.home(node)))
		if err != nil {
			return nil, err
		}
		earlier = append(earlier, id+"@"+c.peer(node))
		if err := c.start(s.program, "start", "--home", c.home(node)); err != nil {
			return nil, err
		}
		subscribed := make(chan struct{})
		go b.follow(ctx, node, sync.OnceFunc(func() { close(subscribed) }))
		select {
		case <-subscribed:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	for node := range s.nodes {
		for !b.votes(ctx, node) {
			if !sleep(ctx, poll) {
				return nil, context.Cause(ctx)
			}
		}
	}
	return b, nil
}

// votes reports whether a node has left block sync. Until then it takes values, but a fault would be the second one.
func (b *cometBFT) votes(ctx context.Context, node int) bool {
	text, err := post(ctx, b.web, "http://"+b.api(node), http.Header{}, `{"jsonrpc":"2.0","id":1,"method":"status","params":{}}`)
	return err == nil && bytes.Contains(text, []byte(`"catching_up":false`))
}

// configure changes keys like "p2p.pex" in a file of CometBFT, which would ignore one that is misspelt.
func configure(file string, settings map[string]string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	left, section := maps.Clone(settings), ""
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, "[") {
			section = strings.Trim(line, "[]") + "."
		}
		key, _, _ := strings.Cut(line, " = ")
		if value, ok := left[section+key]; ok {
			lines[i] = fmt.Sprintf("%s = %q", key, value) // it reads numbers from strings too
			delete(left, section+key)
		}
	}
	for key := range left {
		return fmt.Errorf("unknown setting %q", key)
	}
	return os.WriteFile(file, []byte(strings.Join(lines, "\n")), 0o600)
}

func (b *cometBFT) commit(id string) *commit {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.commits[id] == nil {
		b.commits[id] = &commit{done: make(chan struct{})}
	}
	return b.commits[id]
}

func (b *cometBFT) put(ctx context.Context, node int, v value) error {
	tx := base64.StdEncoding.EncodeToString([]byte(v.id + "=" + v.text))
	text, err := post(ctx, b.web, "http://"+b.api(node), http.Header{}, `{"jsonrpc":"2.0","id":1,"method":"broadcast_tx_async","params":{"tx":"`+tx+`"}}`)
	var answer struct{ Error *struct{ Data string } }
	if bad := json.Unmarshal(text, &answer); bad != nil && err == nil {
		err = bad
	}
	if answer.Error != nil {
		err = fmt.Errorf("refused: %q", answer.Error.Data)
		if strings.Contains(answer.Error.Data, "already exists") { // from an earlier attempt
			err = nil
		}
	}
	if err != nil {
		return err
	}
	select {
	case <-b.commit(v.id).done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// follow keeps a subscription to a node's blocks.
func (b *cometBFT) follow(ctx context.Context, node int, subscribed func()) {
	for sleep(ctx, poll) {
		conn, _, err := new(websocket.Dialer).DialContext(ctx, "ws://"+b.api(node)+"/websocket", nil)
		if err != nil {
			continue
		}
		stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
		b.read(conn, subscribed)
		stop()
		_ = conn.Close()
	}
}

func (b *cometBFT) read(conn *websocket.Conn, subscribed func()) {
	const request = `{"jsonrpc":"2.0","id":1,"method":"subscribe","params":{"query":"tm.event='NewBlock'"}}`
	if conn.WriteMessage(websocket.TextMessage, []byte(request)) != nil {
		return
	}
	for {
		var event struct {
			Result *struct {
				Data struct {
					Value struct {
						Block struct{ Data struct{ Txs [][]byte } }
					}
				}
			}
		}
		if conn.ReadJSON(&event) != nil || event.Result == nil {
			return
		}
		subscribed()
		for _, tx := range event.Result.Data.Value.Block.Data.Txs {
			id, _, _ := bytes.Cut(tx, []byte("="))
			c := b.commit(string(id))
			c.once.Do(func() { close(c.done) })
		}
	}
}
