package main

import (
	"context"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// system is a program that keeps a replicated log.
type system struct {
	name     string
	program  string
	version  string
	nodes    int  // as many as survive one fault
	rotates  bool // its nodes propose in turn, so that a distant one holds up the others
	settings map[string]string

	// timeouts returns the settings of each choice of timeouts, for a delay between nodes. nil: there is no choice.
	timeouts func(delay time.Duration) map[string]map[string]string

	// pinned is the directory of the module that pins the program, module the path that it requires.
	pinned, module string

	// start starts the nodes in c, and need not wait until they serve. ctx ends with the run.
	start func(ctx context.Context, s *system, c *cluster) (service, error)
}

// service is the API of a running cluster.
type service interface {
	// put gives a value to a node, and returns when it is committed. It may be repeated, also at other nodes.
	put(ctx context.Context, node int, v value) error
}

// led is a service in which one node leads until it fails.
type led interface {
	leads(ctx context.Context, node int) bool
	handOver(ctx context.Context, leader, successor int) error
}

func newSystems(names, programs, changes []string) ([]*system, error) {
	if len(programs) == 0 {
		programs = []string{"bin/abad"}
	}
	var all []*system
	for _, name := range names {
		switch name {
		case "abad":
			for _, program := range programs {
				if len(programs) > 1 {
					name = program
				}
				for slices.ContainsFunc(all, func(s *system) bool { return s.name == name }) {
					name += " again" // a build against itself shows the noise
				}
				all = append(all, &system{name: name, program: program, nodes: 4, start: startAbad})
			}
		case "etcd":
			all = append(all, newEtcd())
		case "cometbft":
			all = append(all, newCometBFT())
		default:
			return nil, fmt.Errorf("unknown system %q: there are abad, etcd and cometbft", name)
		}
	}
	for _, change := range changes {
		name, rest, _ := strings.Cut(change, ".")
		key, value, ok := strings.Cut(rest, "=")
		named := func(s *system) bool { return s.isPeer() && s.pinned == name }
		if !ok || !slices.ContainsFunc(all, named) {
			return nil, fmt.Errorf("-set %q: want etcd.KEY=VALUE or cometbft.KEY=VALUE, for a system in -systems", change)
		}
		for _, s := range all {
			if named(s) {
				s.settings[key] = value
				if s.timeouts != nil && s.timeouts(0)[short][key] != "" {
					s.timeouts = nil // the user has chosen
				}
			}
		}
	}
	return all, nil
}

func (s *system) isPeer() bool { return s.pinned != "" }

// prepare finds the program. A peer is built into Go's cache.
func (s *system) prepare(ctx context.Context, progress io.Writer) (err error) {
	if !s.isPeer() {
		_, err = exec.LookPath(s.program)
		return err
	}
	dir := filepath.Join("tools", "compare", s.pinned)
	if s.version, err = output(exec.CommandContext(ctx, "go", "-C", dir, "list", "-m", "-f", "{{.Version}}", s.module)); err != nil {
		return fmt.Errorf("is this the root of abad's repository? %w", err)
	}
	if !isInside() {
		fmt.Fprintf(progress, "building %s %s, which takes minutes the first time\n", s.name, s.version)
	}
	s.program, err = output(exec.CommandContext(ctx, "go", "-C", dir, "tool", "-n", s.program))
	return err
}

// output runs a command to its end.
func output(cmd *exec.Cmd) (string, error) {
	var complaint strings.Builder
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", cmd, err, strings.TrimSpace(complaint.String()))
	}
	return strings.TrimSpace(string(out)), nil
}
