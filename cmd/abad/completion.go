package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"
)

// Completion scripts. They ask this program for the possible words, so they always fit
// its version.
var (
	//go:embed completion/abad.bash
	bashCompletion string
	//go:embed completion/abad.zsh
	zshCompletion string
)

// askedByShell is the last argument if a shell asks for the possible words.
const askedByShell = "--generate-bash-completion"

var shells = []string{"bash", "zsh", "fish"}

func completionCommand() *cli.Command {
	return &cli.Command{
		Name:      "completion",
		Usage:     "print the completion script for a shell",
		UsageText: "abad completion bash|zsh|fish",
		Description: "Examples:\n   source <(abad completion bash)            # now; in ~/.bashrc: always\n" +
			"   source <(abad completion zsh)             # in ~/.zshrc, after compinit\n" +
			"   abad completion fish > ~/.config/fish/completions/abad.fish",
		Action: showCompletion,
	}
}

// completions returns the words that may follow args, or take the place of the last one if it begins with
// a dash. It only looks at what the app has: completion never runs a command, whatever the words mean.
func completions(app *cli.App, args []string) (words []string) {
	begun := ""
	if last := args[len(args)-1]; len(args) > 1 && strings.HasPrefix(last, "-") {
		begun, args = last, args[:len(args)-1] // "--" too: scripts of older releases send it
		if command, _, _ := commandOf(app, args); command != nil && takesValue(command, begun) {
			return nil // the shell asks for its value
		}
	}
	if slices.Contains(args, "--") {
		return nil // what follows is no word of ours
	}
	if len(args) > 1 && args[1] == "help" {
		args = args[1:]
	}
	commands, flags := app.Commands, app.VisibleFlags()
	if command, _, _ := commandOf(app, args); command != nil {
		commands, flags = command.Subcommands, append(command.VisibleFlags(), cli.HelpFlag)
		if command.Name == "completion" {
			words = shells
		}
	}
	if begun == "" {
		for _, command := range commands {
			if !command.Hidden {
				words = append(words, command.Name)
			}
		}
		return words
	}
	words = nil
	for _, flag := range flags {
		for _, name := range flag.Names() {
			if name = dashed(name); name != begun && strings.HasPrefix(name, begun) && !slices.Contains(args, name) {
				words = append(words, name)
			}
		}
	}
	return words
}

func showCompletion(c *cli.Context) error {
	if err := atMost(c, 1); err != nil {
		return err
	}
	text := ""
	switch shell := c.Args().First(); shell {
	case "bash":
		text = bashCompletion
	case "zsh":
		text = zshCompletion
	case "fish":
		var err error
		if text, err = c.App.ToFishCompletion(); err != nil {
			return err
		}
	case "":
		return hintf(usagef("no shell"), "abad completion %s", strings.Join(shells, "|"))
	default:
		return usagef("%q is none of the shells %s", shell, strings.Join(shells, ", "))
	}
	_, err := fmt.Fprint(c.App.Writer, text)
	return err
}
