package main

import (
	"encoding/json"
	"fmt"

	"github.com/urfave/cli/v2"

	"abad/examples/play"
	"abad/internal/freeport"
	"abad/internal/lab"
)

// playPort is the first port of the hosts, where users expect it.
const playPort = 7600

func playCommand() *cli.Command {
	return &cli.Command{
		Name:      "play",
		Usage:     "play with applications that run on four nodes, in a browser",
		UsageText: "abad play [--port 7600]",
		Description: "It runs four nodes on this machine, and beside each a host with all example applications. Open the\n" +
			"address of any host in a browser. There you can stop nodes and hosts, and make a host compute\n" +
			"wrongly. ctrl-C stops everything, and deletes it.\n\n" +
			"Example:\n   abad play",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "port", Value: playPort, Usage: "first port of the hosts; 0 takes free ones"},
		},
		Action: runPlay,
		Subcommands: []*cli.Command{{
			Name:      "host",
			Hidden:    true, // abad play runs it
			Usage:     "run the host beside one node",
			UsageText: "abad play host JSON",
			Action:    runPlayHost,
		}},
	}
}

func runPlay(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	first := c.Int("port")
	if first < 0 || first > 65536-lab.PlayPorts {
		return usagef("--port: %d is no port", first)
	}
	if first == 0 || !freeport.Free(first, lab.PlayPorts) {
		took, err := freeport.Reserve(lab.PlayPorts)
		if err != nil {
			return err
		}
		if first != 0 {
			fmt.Fprintf(c.App.ErrWriter, "abad: the ports from %d on are not all free: taking those from %d on\n", first, took)
		}
		first = took
	}
	return lab.Play(c.Context, first, c.App.Writer, func(url string) {
		fmt.Fprintf(c.App.ErrWriter, "abad: four nodes and their hosts are ready\n\n   play   %s in a browser\n   stop   ctrl-C, which deletes everything\n", url)
	})
}

func runPlayHost(c *cli.Context) error {
	var h play.Host
	if err := json.Unmarshal([]byte(c.Args().First()), &h); err != nil {
		return usagef("what the host needs to know: %v", err)
	}
	return h.Run(c.Context)
}
