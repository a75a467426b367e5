package lab

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/bench"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/lab/attack"
	"abad/internal/member/home"
	"abad/internal/netem"
)

// FlagNetwork is a hidden flag of abad start and abad bench wire. It names a file with delays and
// losses, see package netem.
const FlagNetwork = "test-network"

// Bench measures a scenario, once for each rate.
type Bench struct {
	Scenario bench.Scenario
	Rates    []float64 // values per second; 0: as many as possible
	Depth    int       // see [bench.Config]

	URLs   []string      // of a running cluster; nil: start one
	Access client.Config // to that cluster

	Profiles string                           // directory for profiles of the nodes that are started; "": none
	Errs     io.Writer                        // gets what explains a failure
	Progress func(format string, args ...any) // shows a line in place of the previous one
}

// Check returns an error if the run is impossible with any of the rates. It starts nothing.
func (b Bench) Check() error {
	for _, conf := range b.runs(b.planned()) {
		if _, err := conf.Validate(); err != nil {
			return err
		}
	}
	return nil
}

// CheckQuorum returns an error if the faults take more than f nodes at a time.
func (b Bench) CheckQuorum() error { return b.planned().CheckQuorum() }

// planned returns a configuration that can be checked before any node runs.
func (b Bench) planned() bench.Config {
	if b.URLs != nil {
		return b.config(b.given())
	}
	conf := b.config(slices.Repeat([]bench.Node{{Process: &process{}}}, b.Scenario.Nodes))
	conf.SetAway = func(context.Context, int, bool) error { return errors.ErrUnsupported }
	return conf
}

// Run measures. With an error, it returns the results so far.
func (b Bench) Run(ctx context.Context) (results []bench.Result, err error) {
	if b.URLs != nil {
		return b.measure(ctx, b.config(b.given()))
	}
	err = withFleet(ctx, "bench", b.Scenario.Nodes, Dealt, b.Errs, func(ctx context.Context, f *fleet) (err error) {
		results, err = b.runOn(ctx, f)
		return err
	})
	return results, err
}

func (b Bench) runOn(ctx context.Context, f *fleet) ([]bench.Result, error) {
	s := b.Scenario
	network, err := f.networkFor(s)
	if err != nil {
		return nil, err
	}
	flags, err := networkFlags(f.dir, network)
	if err != nil {
		return nil, err
	}
	if s.Retain > 0 {
		if err := retain(f.homes, s.Retain); err != nil {
			return nil, err
		}
	}
	var all, left float64
	if s.Ceiling {
		if all, left, err = b.ceilings(ctx, f.homes, flags); err != nil {
			return nil, fmt.Errorf("ceiling: %w", err)
		}
	}
	ofNodes := slices.Clip(flags)
	if b.Profiles != "" {
		ofNodes = append(ofNodes, "--pprof")
	}
	if err := f.start(s.Nodes, ofNodes...); err != nil {
		return nil, err
	}
	if err := f.connect(ctx, ""); err != nil {
		return nil, err
	}
	conf := b.config(f.targets())
	conf.SetAway = func(ctx context.Context, node int, away bool) error {
		return f.setAway(ctx, s.Moving.Kind, node, away, ofNodes)
	}
	results, err := b.measure(ctx, conf)
	err = cmp.Or(context.Cause(ctx), err) // a node has ended
	if err == nil && s.Ceiling {
		f.stop() // the bare processes need its ports
		allAfter, leftAfter, err := b.ceilings(ctx, f.homes, flags)
		if err != nil {
			return nil, fmt.Errorf("ceiling: %w", err)
		}
		// The speed of a shared machine changes within a minute, so use the mean.
		all, left = (all+allAfter)/2, (left+leftAfter)/2
	}
	for i := range results {
		results[i].Network = s.Network.String()
		results[i].Against(all, left)
	}
	return results, err
}

// networkFlags writes a simulated network into dir, and returns the flags that make a process use it.
func networkFlags(dir string, network netem.Network) ([]string, error) {
	if network.Idle() {
		return nil, nil
	}
	data, err := json.Marshal(network)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "network.json")
	return []string{"--" + FlagNetwork, file}, os.WriteFile(file, data, 0o666)
}

// retain sets how many blocks the nodes keep with their payload.
func retain(homes []Home, blocks int) error {
	const unset = "# retain = 0\n"
	for _, h := range homes {
		path := filepath.Join(h.Dir, home.ConfigFile)
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		before, after, found := strings.Cut(string(data), unset)
		if !found {
			return fmt.Errorf("%s does not say %q", path, unset)
		}
		if err := os.WriteFile(path, fmt.Appendf(nil, "%sretain = %d\n%s", before, blocks, after), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// given returns the nodes of the running cluster.
func (b Bench) given() (nodes []bench.Node) {
	for _, url := range b.URLs {
		nodes = append(nodes, bench.Node{URL: url})
	}
	return nodes
}

// targets returns the nodes that were started.
func (f *fleet) targets() (nodes []bench.Node) {
	for i, p := range f.nodes {
		nodes = append(nodes, bench.Node{URL: f.homes[i].API, Process: p})
	}
	return nodes
}

func (b Bench) config(nodes []bench.Node) bench.Config {
	s := b.Scenario
	return bench.Config{
		Nodes: nodes, Client: b.Access, Size: s.Size, Seconds: s.Seconds, Warmup: s.Warmup, Clients: s.Clients, Depth: b.Depth,
		Alone: s.Alone, Requests: s.Requests, Bulk: s.Bulk, HTTP2: s.HTTP2, RandomIDs: s.RandomIDs, Faults: s.Faults, Moving: s.Moving, Delay: s.Delay, Read: s.Sealed,
	}
}

// runs returns the configuration of each run.
func (b Bench) runs(conf bench.Config) (runs []bench.Config) {
	for _, conf.Rate = range b.Rates {
		runs = append(runs, conf)
		if s := b.Scenario; s.Sealed || s.Topics {
			other := conf
			other.Sealed, other.Topics = s.Sealed, s.Topics
			runs = append(runs, other)
		}
	}
	return runs
}

// measure runs the scenario once for each rate, and shows the progress. With an error, it returns the
// results so far.
func (b Bench) measure(ctx context.Context, conf bench.Config) ([]bench.Result, error) {
	s := b.Scenario
	var results []bench.Result
	for _, conf := range b.runs(conf) {
		if s.Idle {
			conf.Rate = 0
		}
		var profiling sync.WaitGroup
		if b.Profiles != "" && b.URLs == nil {
			for i, n := range conf.Nodes {
				profiling.Go(func() { b.profile(ctx, i, n.URL) })
			}
		}
		length := (s.Warmup + time.Duration(s.Seconds*float64(time.Second))).Round(time.Second)
		conf.Tell = func(done, rate float64) {
			b.Progress("%s  %.0f %% of %v  %.0f values/s", s.Name, 100*done, length, rate)
		}
		run := bench.Run
		if s.Idle {
			run = bench.Idle
		}
		r, err := run(ctx, conf)
		b.Progress("")
		profiling.Wait()
		if r.Seconds > 0 {
			r.Name = s.Name
			results = append(results, r)
		}
		if err != nil {
			return results, err
		}
	}
	return results, nil
}

// wireSeconds is the longest time for which a ceiling is measured, after a warm-up of a
// second.
const wireSeconds = 4.0

// ceilings measures the ceiling of all nodes, and that of the nodes that remain after
// the faults.
func (b Bench) ceilings(ctx context.Context, homes []Home, flags []string) (all, left float64, err error) {
	gone := map[int]bool{}
	for _, f := range b.Scenario.Faults {
		gone[f.Node] = true
	}
	seconds := min(wireSeconds, b.Scenario.Seconds)
	if all, err = b.ceiling(ctx, homes, seconds, flags); err != nil {
		return 0, 0, err
	}
	// All links are the same, so any nodes can stand for the remaining ones. A file
	// with a simulated network needs all nodes.
	if n := len(homes) - len(gone); len(gone) > 0 && n > 1 && len(flags) == 0 {
		left, err = b.ceiling(ctx, homes[:n], seconds, flags)
	}
	return all, left, err
}

func (b Bench) ceiling(ctx context.Context, homes []Home, seconds float64, flags []string) (float64, error) {
	var commands []*exec.Cmd
	for _, h := range homes {
		cmd, err := command(append([]string{"bench", "wire", "--home", h.Dir, "--nodes", fmt.Sprint(len(homes)), "--seconds", fmt.Sprint(seconds)}, flags...)...)
		if err != nil {
			return 0, err
		}
		cmd.Stderr = b.Errs
		commands = append(commands, cmd)
	}
	return bench.Ceiling(ctx, commands)
}

// profile writes profiles of a node during the measurement. If that fails, it only
// prints a message, because the measurement is still valid.
func (b Bench) profile(ctx context.Context, node int, url string) {
	s := b.Scenario
	err := os.MkdirAll(b.Profiles, 0o755)
	if err == nil {
		err = pace.Sleep(ctx, s.Warmup)
	}
	for _, kind := range []string{fmt.Sprintf("profile?seconds=%d", max(1, int(s.Seconds)-1)), "allocs", "mutex", "block"} {
		if err != nil {
			break
		}
		name, _, _ := strings.Cut(kind, "?")
		err = fetchTo(ctx, filepath.Join(b.Profiles, fmt.Sprintf("%s-node%d.%s.pprof", s.Name, node, name)), url+"/debug/pprof/"+kind)
	}
	if err != nil && ctx.Err() == nil {
		fmt.Fprintf(b.Errs, "abad: no profile of node %d: %v\n", node, err)
	}
}

func fetchTo(ctx context.Context, file, url string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", url, resp.Status)
	}
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o666)
}

// Attacked is what came of a deed.
type Attacked struct {
	Before, During Phase
	Lost, Twice    int // the most values that a node's log shows
}

// Phase is a run beside the hostile member. The rates are per second, and each is that of the node
// that has spent most on the member. See [attack.Usage].
type Phase struct {
	bench.Result
	Bytes    float64
	Unasked  float64 // Bytes without requests and answers
	Requests float64
}

func runPhase(ctx context.Context, conf bench.Config, member *attack.Member) (p Phase, err error) {
	began, before := time.Now(), member.Usage()
	p.Result, err = bench.Run(ctx, conf)
	after, seconds := member.Usage(), time.Since(began).Seconds()
	for i := range after {
		bytes := float64(after[i].Bytes - before[i].Bytes)
		p.Bytes = max(p.Bytes, bytes/seconds)
		p.Unasked = max(p.Unasked, (bytes-float64(after[i].Answers-before[i].Answers))/seconds)
		p.Requests = max(p.Requests, float64(after[i].Requests-before[i].Requests)/seconds)
	}
	return p, err
}

// Attack measures one deed on a new cluster of three processes and a hostile member. conf has the load of
// the other clients, and the delay between all four. errs gets what explains a failure.
func Attack(ctx context.Context, deed attack.Deed, conf bench.Config, errs io.Writer) (a Attacked, err error) {
	err = withFleet(ctx, "bench", 4, Dealt, errs, func(ctx context.Context, f *fleet) error { return a.measure(ctx, f, deed, conf) })
	return a, err
}

func (a *Attacked) measure(ctx context.Context, f *fleet, deed attack.Deed, conf bench.Config) error {
	tokens, err := attackTokens(f.homes[:3])
	if err != nil {
		return err
	}
	network := netem.Uniform(len(f.homes), conf.Delay)
	flags, err := networkFlags(f.dir, network)
	if err != nil {
		return err
	}
	member, err := attack.NewMemberOn(f.homes[3].Dir, network)
	if err != nil {
		return err
	}
	f.hostile.Go(func() { member.Run(ctx) }) // if it cannot, no link comes up
	if err := f.start(3, flags...); err != nil {
		return err
	}
	if err := f.connect(ctx, tokens["others"]); err != nil {
		return err
	}
	api, err := url.Parse(f.homes[0].API)
	if err != nil {
		return err
	}
	var receipts attack.Receipts
	conf.Nodes, conf.Client.Token, conf.Answer = f.targets(), tokens["others"], receipts.Add
	if a.Before, err = runPhase(ctx, conf, member); err != nil {
		return err
	}
	doing, done := context.WithCancel(ctx)
	defer done()
	ready := make(chan struct{})
	f.hostile.Go(func() {
		target := attack.Target{Member: member, API: api.Host, Reader: tokens["reader"], Writer: tokens["writer"]}
		deed.Do(doing, target, func() { close(ready) })
	})
	begun, giveUp := context.WithTimeoutCause(ctx, fleetReady, fmt.Errorf("the attack scenario has not started after %v", fleetReady))
	defer giveUp()
	select {
	case <-ready:
	case <-begun.Done():
		return context.Cause(begun)
	}
	if a.During, err = runPhase(ctx, conf, member); err != nil {
		return err
	}
	done()
	for _, node := range f.apis {
		lost, twice, err := receipts.Check(ctx, node)
		if err != nil {
			return err
		}
		a.Lost, a.Twice = max(a.Lost, lost), max(a.Twice, twice)
	}
	return context.Cause(ctx) // nil, unless a node has ended
}

// attackTokens makes the same tokens for all nodes, by who has them.
func attackTokens(homes []Home) (map[string]string, error) {
	tokens := map[string]string{}
	first := filepath.Join(homes[0].Dir, home.TokensFile)
	for name, role := range map[string]access.Role{"others": access.Submit, "reader": access.Read, "writer": access.Submit} {
		token, err := home.AddToken(first, name, role)
		if err != nil {
			return nil, err
		}
		tokens[name] = string(token)
	}
	data, err := os.ReadFile(first)
	if err != nil {
		return nil, err
	}
	for _, h := range homes[1:] {
		if err := os.WriteFile(filepath.Join(h.Dir, home.TokensFile), data, 0o600); err != nil {
			return nil, err
		}
	}
	return tokens, nil
}
