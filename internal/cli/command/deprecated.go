package command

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

// WithFormerNames adds a hidden copy of each command that has a former name.
func WithFormerNames(path string, commands []*cli.Command) []*cli.Command {
	for _, c := range commands {
		name := path + " " + c.Name
		c.Subcommands = WithFormerNames(name, c.Subcommands)
		if formerNames[name] != "" {
			former := *c
			former.Name, former.Usage, former.Hidden, former.Flags = formerNames[name], "deprecated: "+name, true, slices.Clone(c.Flags)
			commands = append(commands, &former)
		}
	}
	return commands
}

// FlagOrFormer returns the name to read for a flag that also has a former one.
func FlagOrFormer(c *cli.Context, name, former string) string {
	if c.IsSet(former) && !c.IsSet(name) {
		return former
	}
	return name
}
