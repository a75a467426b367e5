package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/access"
	"abad/internal/doctor"
	"abad/internal/home"
	"abad/internal/node"
	"abad/store"
)

func doctorCommand() *cli.Command {
	return &cli.Command{
		Name:      "doctor",
		Usage:     "find out why a node does not run well",
		UsageText: "abad doctor --home DIR/node0 [OPTIONS]",
		Description: "It checks keys, ports, links, clock, UDP buffers, file limit and disk, and says what to do. If\n" +
			"the node is stopped, it also reads the whole store, which can take a while. Run it as the node's\n" +
			"user. The exit code is 1 if a check fails, and 0 if there are only warnings.\n\n" +
			"Example:\n   abad doctor --home cluster/node0",
		Flags: []cli.Flag{
			homeFlag(), tokenFlag(),
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object for each finding"},
		},
		Action: runDoctor,
	}
}

func runDoctor(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	dir := c.String("home")
	if dir == "" {
		return hintf(usagef("--home is missing"), "it is the directory from which abad start runs the node")
	}
	report := doctor.Examine(c.Context, doctor.Patient{Dir: dir, Client: ownClient(c), Store: func(h *home.Home) (string, string, error) { return readStore(c.Context, h) }})
	if c.Context.Err() != nil {
		return c.Context.Err()
	}
	if c.Bool("json") {
		out := json.NewEncoder(c.App.Writer)
		for _, f := range report {
			if err := out.Encode(f); err != nil {
				return err
			}
		}
	} else if err := report.Print(c.App.Writer); err != nil {
		return err
	}
	if n := report.Count(doctor.Fail); n > 0 {
		return fmt.Errorf("%d of %d checks failed", n, len(report))
	}
	return nil
}

// ownClient returns a client for the node of a home. It uses --token, and trusts the
// node's certificate.
func ownClient(c *cli.Context) func(*home.Home) (*client.Client, error) {
	return func(h *home.Home) (*client.Client, error) {
		conf := client.Config{URL: h.Config.OwnURL(), Token: c.String("token")}
		if file := h.Config.Access.Certificate; file != "" {
			pool, err := access.Trusted(file)
			if err != nil {
				return nil, err
			}
			conf.RootCAs = pool
		}
		return client.New(conf)
	}
}

// readStore checks the whole store of a stopped node.
func readStore(ctx context.Context, h *home.Home) (found, do string, err error) {
	there, err := store.Exists(h.Data())
	switch {
	case err != nil:
		return "", wayOut(err), err
	case !there && h.First:
		return "there is none yet: the node has never run", "", nil
	case !there:
		return "", "put it back, or start the node: it keeps silent until that is safe, and fetches everything from the others",
			errors.New("it is gone, and the node has run")
	}
	r, err := node.Inspect(ctx, h.Data(), keysOf(h.Roster), nil)
	err = errors.Join(err, h.Settle())
	if err == nil && len(r.Problems) > 0 {
		err = fmt.Errorf("%w: %s", store.ErrDamaged, r.Problems[0])
	}
	return fmt.Sprintf("%d blocks with %d values, all whole", r.Height, r.Values), wayOut(err), err
}
