package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/seal"
	"abad/topic"
)

// Config describes one run. [Config.Validate] sets the defaults.
type Config struct {
	Nodes   []Node        // at least one
	Size    int           // size of a value in bytes
	Rate    float64       // values per second over all connections; 0: as many as possible
	Seconds float64       // length of the measurement
	Warmup  time.Duration // time before the measurement
	Clients int           // number of clients, each with a connection; 0: two per node, four without a Rate, one with Topics, or 1000 with Requests
	Depth   int           // values in flight per connection if there is no Rate; 0: 65536 over all connections, or 16 MiB if that is less
	Alone   bool          // one value at a time, on an idle cluster with one connection
	// Requests makes each client send one value a request, and wait for the answer before it sends the next.
	// Otherwise values are streamed.
	Requests bool
	// Bulk makes each client of Requests send so many values a request, as JSON Lines. With a Rate, it waits until the
	// last of them is due. The default number of clients is then lower: they have as many values in flight as streams.
	Bulk int
	// HTTP2 is how many connections of HTTP/2 to each node the clients of Requests share. 0: each client has its
	// own, of HTTP/1.1.
	HTTP2 int
	// Sealed seals each value, which takes the client's time too.
	Sealed bool
	// Topics makes each value a signed entry, and gives each client a new topic. It needs a Rate. [Run] fails unless each
	// entry counts once.
	Topics bool
	// RandomIDs makes UUIDs of version 4. They have no birth, so nodes look each one up in their whole log.
	RandomIDs bool
	// Read reads the log at each node, for [Result].Read. It needs a Rate or Alone, and goes with no Faults.
	Read bool
	// Patience is how long a connection waits for an answer before it moves its values
	// to another node. 0: 3 s if there are faults, otherwise 30 s.
	Patience time.Duration
	Faults   []Fault
	// Moving needs SetAway. Clients know where it is, and send their values to the other nodes.
	Moving MovingFault
	// SetAway begins or ends the moving fault at a node, and returns when that is done. It is called from several
	// goroutines. A fault that was begun is ended, even if ctx has ended.
	SetAway func(ctx context.Context, node int, away bool) error
	// Client has the token and the trusted certificates for the nodes.
	Client client.Config
	Delay  time.Duration // simulated delay of the network, one way; the result has latencies in units of it

	// Answer, if set, gets every answer. It is called from several goroutines.
	Answer func(client.Answer)
	// Tell is called once a second during the run. done is the finished part, from 0 to 1.
	// rate is the number of values since the last call.
	Tell func(done, rate float64)
}

// Node is a node that gets load.
type Node struct {
	URL string // URL of the API
	// Process controls the node. It is nil if the node was not started here.
	Process Process
}

// here reports whether all nodes run on this machine.
func (c Config) here() bool {
	return !slices.ContainsFunc(c.Nodes, func(n Node) bool { return n.Process == nil })
}

// clients returns a client for each node. The caller closes them.
func (c Config) clients() (all []*client.Client, err error) {
	for i, n := range c.Nodes {
		conf := c.Client
		conf.URL = n.URL
		if c.Topics {
			conf.Connections = maxClients // no request waits for a connection
		}
		to, err := client.New(conf)
		if err != nil {
			closeAll(all)
			return nil, fmt.Errorf("node %d: %w", i, err)
		}
		all = append(all, to)
	}
	return all, nil
}

// valueSize is the size of what is sent.
func (c Config) valueSize() int {
	if c.Sealed {
		return seal.Size(c.Size)
	}
	if c.Topics {
		return c.Size + topic.MaxOverhead
	}
	return c.Size
}

// sealingKey returns the key to seal to; nil if values are not sealed. They hold no secret, so one node's word will do.
func (c Config) sealingKey(ctx context.Context, node *client.Client) (*coin.PublicKey, error) {
	if !c.Sealed {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	return node.SealingKey(ctx)
}

func closeAll(clients []*client.Client) {
	for _, c := range clients {
		c.Close()
	}
}

// Process controls a node, to cause faults.
type Process interface {
	Kill() error     // like kill -9
	Stop() error     // like SIGSTOP: the process exists, but does nothing
	Continue() error // undoes Stop
}

const (
	defaultFlight = 65536
	// defaultFlightBytes keeps large values from queueing for so long that the run ends before
	// they are decided.
	defaultFlightBytes = 16 << 20
	// If a client gives up a node that is only slow, it repeats the values elsewhere,
	// and that slows down everything. So the default without faults is long.
	faultPatience   = 3 * time.Second
	defaultPatience = 30 * time.Second
	// alonePause gives the cluster time to become idle between two values.
	alonePause = 100 * time.Millisecond
	maxClients = 4096
	maxRate    = 10_000_000
	// defaultCallers is the number of clients with which such systems are usually compared. Four nodes let
	// maxCallers submissions wait.
	defaultCallers = 1000
	maxCallers     = 16384
	// otherFiles is what the bench needs beside its connections for each node, and once more for itself.
	otherFiles = 8
)

// drainTime is how long to wait for answers after the last value was sent. After that, a
// value without an answer counts with the time that it has waited. Tests change it.
var drainTime = 10 * time.Second

// Validate checks the configuration and sets the defaults.
func (c Config) Validate() (Config, error) {
	most := maxClients
	if c.Requests && c.Bulk > 0 && c.Size > 0 {
		c.Clients = cmp.Or(c.Clients, min(defaultCallers, max(len(c.Nodes), min(defaultFlight, defaultFlightBytes/c.Size)/c.Bulk)))
	}
	if c.Requests {
		most, c.Clients, c.Depth = maxCallers, cmp.Or(c.Clients, defaultCallers), cmp.Or(c.Depth, 1)
	}
	switch {
	case len(c.Nodes) == 0:
		return c, errors.New("there is no node to load")
	case c.Size < 1 || c.Size > batch.MaxPayload:
		return c, fmt.Errorf("values of %d bytes: the size must be 1 to %d", c.Size, batch.MaxPayload)
	case !(c.Rate >= 0 && c.Rate <= maxRate):
		return c, fmt.Errorf("a rate of %v values per second is not from 0 to %d", c.Rate, maxRate)
	case !(c.Seconds > 0 && c.Seconds <= 24*3600):
		return c, fmt.Errorf("a duration of %v seconds is out of range: the maximum is a day", c.Seconds)
	case c.Clients < 0 || c.Clients > most || c.Depth < 0 || c.HTTP2 < 0 || c.Warmup < 0 || c.Patience < 0:
		return c, fmt.Errorf("a number is negative, or there are more than %d clients", most)
	case c.Requests && (c.Alone || c.Depth > 1):
		return c, errors.New("a client of requests has one value in flight, and is not alone")
	case c.Bulk != 0 && !c.Requests:
		return c, errors.New("only clients of requests send values in bulk")
	case c.Bulk < 0 || c.Bulk > api.MaxBulkLines || c.Bulk > 1 && c.Bulk*c.valueSize() > api.MaxBulkBytes:
		return c, fmt.Errorf("%d values a request: 1 to %d are possible, with %d bytes together", c.Bulk, api.MaxBulkLines, api.MaxBulkBytes)
	case c.HTTP2 > 0 && !c.Requests:
		return c, errors.New("only clients of requests share connections of HTTP/2")
	case c.Alone && c.Rate > 0:
		return c, errors.New("values that are alone have no rate")
	case c.Read && (c.Rate == 0 && !c.Alone || len(c.Faults) > 0 || c.Moving.set()):
		return c, errors.New("readers keep up only with a rate, and only with nodes that run")
	case c.Topics && (c.Rate == 0 || c.Requests || c.Sealed || c.RandomIDs || c.Read || len(c.Faults) > 0 || c.Moving.set()):
		return c, errors.New("entries of topics need a rate and nodes that run, and go with no other kind of load")
	case c.Topics && c.valueSize() > batch.MaxPayload:
		return c, fmt.Errorf("entries of %d bytes: with a header and a signature, %d are possible", c.Size, batch.MaxPayload-topic.MaxOverhead)
	case c.valueSize() > batch.MaxPayload:
		return c, fmt.Errorf("texts of %d bytes have %d once padded and sealed: %d are possible", c.Size, c.valueSize(), batch.MaxPayload)
	}
	for _, f := range c.Faults {
		if err := f.check(c); err != nil {
			return c, err
		}
	}
	if err := c.Moving.check(c); err != nil {
		return c, err
	}
	if c.Topics {
		c.Clients = cmp.Or(c.Clients, len(c.Nodes))
	}
	if c.Clients == 0 {
		c.Clients = 2 * len(c.Nodes)
		if c.Rate == 0 {
			c.Clients *= 2 // a node accepts only 4,096 values in advance per connection
		}
	}
	if c.Depth == 0 {
		c.Depth = max(1, min(defaultFlight, defaultFlightBytes/c.Size)/c.Clients)
	}
	if c.Alone {
		c.Clients, c.Depth = 1, 1
	}
	if c.Patience == 0 {
		c.Patience = defaultPatience
		if len(c.Faults) > 0 || c.Moving.set() {
			c.Patience = faultPatience
		}
	}
	if c.Tell == nil {
		c.Tell = func(float64, float64) {}
	}
	return c, c.checkConnections(system.OpenFiles())
}

// checkConnections returns an error if connections would stay unused, or if there are too many for a process
// that may open so many files.
func (c Config) checkConnections(files uint64) error {
	connections := c.Clients
	if c.HTTP2 > 0 {
		if perNode := (c.Clients-1)/len(c.Nodes) + 1; c.HTTP2 > perNode {
			return fmt.Errorf("%d connections to each node are more than its %d clients", c.HTTP2, perNode)
		}
		connections = c.HTTP2 * len(c.Nodes)
	}
	if need := uint64(connections + otherFiles*(len(c.Nodes)+1)); need > files {
		return fmt.Errorf("%d connections need %d open files, and this process may have %d: raise the limit (ulimit -n), or use fewer", connections, need, files)
	}
	return nil
}

// Fault is a fault of one node during a run.
type Fault struct {
	Kind string  `json:"kind"` // "kill" or "stop"
	Node int     `json:"node"` // index in Config.Nodes
	At   float64 `json:"at_s"` // seconds after the start of the measurement; negative during the warm-up
}

// ParseFault parses a text like "3@10" or "3@10s": node 3, ten seconds after the start.
func ParseFault(kind, text string) (Fault, error) {
	wrong := func() (Fault, error) {
		return Fault{}, fmt.Errorf("%q is not a node and a time, like 3@10s", text)
	}
	node, when, ok := strings.Cut(text, "@")
	if !ok {
		return wrong()
	}
	n, err := strconv.ParseUint(node, 10, 16)
	if err != nil {
		return wrong()
	}
	at, err := strconv.ParseFloat(when, 64)
	if err != nil {
		d, err := time.ParseDuration(when)
		if err != nil {
			return wrong()
		}
		at = d.Seconds()
	}
	if !(at >= 0 && at <= 24*3600) {
		return wrong()
	}
	return Fault{Kind: kind, Node: int(n), At: at}, nil
}

func (f Fault) check(c Config) error {
	switch {
	case f.Node >= len(c.Nodes):
		return fmt.Errorf("%s %d@%gs: there are %d nodes", f.Kind, f.Node, f.At, len(c.Nodes))
	case c.Nodes[f.Node].Process == nil:
		return fmt.Errorf("%s %d@%gs: the benchmark does not control that node", f.Kind, f.Node, f.At)
	case f.At >= c.Seconds || f.At < -c.Warmup.Seconds():
		return fmt.Errorf("%s %d@%gs: the run has %g seconds", f.Kind, f.Node, f.At, c.Seconds)
	}
	return nil
}

// strike waits for the time of the fault, and causes it.
func (f Fault) strike(ctx context.Context, start time.Time, n Node) error {
	if pace.Sleep(ctx, time.Until(start.Add(seconds(f.At)))) != nil {
		return nil
	}
	var err error
	if f.Kind == "kill" {
		err = n.Process.Kill()
	} else {
		err = n.Process.Stop()
	}
	if err != nil {
		return fmt.Errorf("%s node %d: %w", f.Kind, f.Node, err)
	}
	return nil
}

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }
