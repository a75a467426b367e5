package lab

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"abad/api"
	"abad/bench"
	"abad/internal/netem"
)

// linkStates are the moving faults that happen in the emulated network.
var linkStates = map[string]netem.State{bench.Cut: netem.Cut, bench.Slow: netem.Slow}

func (f *fleet) statesFile() string { return filepath.Join(f.dir, "links") }

// networkFor returns the network of a scenario, with what its moving fault needs.
func (f *fleet) networkFor(s bench.Scenario) (netem.Network, error) {
	if _, ok := linkStates[s.Moving.Kind]; !ok {
		return s.Network, nil
	}
	s.Network.States = f.statesFile()
	return s.Network, os.WriteFile(f.statesFile(), nil, 0o666)
}

// setAway begins or ends a moving fault at a node. flags are those with which the node was started.
func (f *fleet) setAway(ctx context.Context, kind string, node int, away bool, flags []string) error {
	switch {
	case kind == bench.Freeze && away:
		return f.nodes[node].Stop()
	case kind == bench.Freeze:
		return f.nodes[node].Continue()
	case kind == bench.Restart && away:
		return f.nodes[node].Kill()
	case kind == bench.Restart:
		return f.restart(ctx, node, flags)
	case away:
		return netem.SetState(f.statesFile(), node, linkStates[kind])
	}
	return netem.SetState(f.statesFile(), node, netem.Up)
}

// restart starts a node again, and waits until its API answers. It does not wait for links or blocks: that time
// is what the bench measures.
func (f *fleet) restart(ctx context.Context, node int, flags []string) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	p, err := f.spawnNode(node, flags...)
	if err != nil {
		return err
	}
	f.nodes[node] = p
	ctx, cancel := context.WithTimeoutCause(ctx, fleetReady, fmt.Errorf("its API does not respond after %v", fleetReady))
	defer cancel()
	_, err = awaitStatus(ctx, f.apis[node], func(api.Status) bool { return true })
	return err
}
