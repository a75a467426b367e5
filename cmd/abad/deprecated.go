package main

import (
	"slices"

	"github.com/urfave/cli/v2"
)

// Scripts may still use the names in this file. No help shows them, and they work without a warning.

// formerNames maps a command to the name under which it was released.
var formerNames = map[string]string{
	"abad identity":      "card",
	"abad bootstrap":     "found",
	"abad recover-share": "recover",
	"abad member abort":  "none",
	"abad tlog identity": "card",
}

// withFormerNames adds a hidden copy of each command that has a former name.
func withFormerNames(path string, commands []*cli.Command) []*cli.Command {
	for _, c := range commands {
		name := path + " " + c.Name
		c.Subcommands = withFormerNames(name, c.Subcommands)
		if formerNames[name] != "" {
			former := *c
			former.Name, former.Usage, former.Hidden, former.Flags = formerNames[name], "deprecated: "+name, true, slices.Clone(c.Flags)
			commands = append(commands, &former)
		}
	}
	return commands
}

// flagOrFormer returns the name to read for a flag that also has a former one.
func flagOrFormer(c *cli.Context, name, former string) string {
	if c.IsSet(former) && !c.IsSet(name) {
		return former
	}
	return name
}

func rekeyCommand() *cli.Command {
	return &cli.Command{
		Name: "rekey", Usage: "deprecated: abad member rekey", Hidden: true,
		Flags: []cli.Flag{homeFlag()}, Action: maxArgs(0, rekeyMember),
	}
}

func benchFloodCommand() *cli.Command {
	return &cli.Command{
		Name: "flood", Usage: "deprecated: abad bench attack --only client:", Hidden: true,
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "only", Value: "client:", Hidden: true},
			&cli.Float64Flag{Name: "seconds", Value: 5, Usage: "how long to measure, before and during each scenario"},
			&cli.Float64Flag{Name: "rate", Value: 200, Usage: "values per second in all"},
			&cli.IntFlag{Name: "rounds", Usage: "deprecated: no effect"},
			&cli.IntFlag{Name: "streams", Usage: "deprecated: no effect"},
		},
		Action: maxArgs(0, runAttack),
	}
}
