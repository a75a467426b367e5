package main

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"
)

// eachCommand calls visit for every command that the help shows, parents first.
func eachCommand(commands []*cli.Command, path string, visit func(path string, c *cli.Command)) {
	for _, c := range commands {
		if !c.Hidden && c.Name != "help" {
			visit(path+" "+c.Name, c)
			eachCommand(c.Subcommands, path+" "+c.Name, visit)
		}
	}
}

// A hint is of no use if it names what does not exist, or hides a command of ours.
func TestHintsNameOurCommands(t *testing.T) {
	commands := newApp().Commands
	mention := regexp.MustCompile(`abad ((?:member |topic )?[a-z-]+(?: --[a-z-]+)*)`)
	for _, hint := range slices.Concat(slices.Collect(maps.Values(foreignCommands)), slices.Collect(maps.Values(foreignArguments))) {
		for _, m := range mention.FindAllStringSubmatch(hint, -1) {
			if unknown := unknownWord(commands, strings.Fields(m[1])); unknown != "" {
				t.Errorf("%q: there is no %s", hint, unknown)
			}
		}
	}
	unused := maps.Clone(foreignFlags)
	eachCommand(commands, "abad", func(path string, c *cli.Command) {
		if foreignCommands[path] != "" {
			t.Errorf("%s is ours", path)
		}
		maps.DeleteFunc(unused, func(ours string, _ []string) bool { return hasFlag(c, ours) })
	})
	for ours := range unused {
		t.Errorf("no command has --%s", ours)
	}
}

func TestCommandsThatPrintFactsTakeJSON(t *testing.T) {
	without := map[string][]string{
		"prints no result":           {"start", "follow", "local", "restore", "recover-share", "member abort", "token", "token add", "token remove", "tlog", "topic"},
		"prints a file's content":    {"backup", "member ca", "tlog identity", "tlog policy", "completion"},
		"is for a person to look at": {"demo", "play", "generals", "top", "sim play", "sim replay", "sim explain"},
	}
	excused := slices.Concat(slices.Collect(maps.Values(without))...)
	eachCommand(newApp().Commands, "abad", func(path string, c *cli.Command) {
		if has := hasFlag(c, "json"); has == slices.Contains(excused, strings.TrimPrefix(path, "abad ")) {
			t.Errorf("%s: has --json: %t", path, has)
		}
	})
}
