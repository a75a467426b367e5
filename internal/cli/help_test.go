package cli

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/urfave/cli/v2"

	"abad/internal/testing/tier"
)

// `abad help COMMAND` and `abad COMMAND --help` list all flags and subcommands.
func TestHelpNamesEveryOption(t *testing.T) {
	tier.Slow(t)
	var look func(path []string, commands []*cli.Command)
	look = func(path []string, commands []*cli.Command) {
		for _, c := range commands {
			names := append(slices.Clone(path), c.Name)
			look(names, c.Subcommands)
			for _, args := range [][]string{append([]string{"help"}, names...), append(slices.Clone(names), "--help")} {
				var out bytes.Buffer
				app := NewApp()
				app.Writer = &out
				if err := app.RunContext(context.Background(), flagsFirst(app, append([]string{"abad"}, args...))); err != nil {
					t.Errorf("%v: %v", args, err)
				}
				for _, flag := range c.VisibleFlags() {
					if name := "   --" + flag.Names()[0]; len(flag.Names()[0]) > 1 && !strings.Contains(out.String(), name) {
						t.Errorf("abad %s leaves out %s", strings.Join(args, " "), name)
					}
				}
				for line := range strings.Lines(out.String()) {
					if utf8.RuneCountInString(strings.TrimRight(line, "\n")) > 80 {
						t.Errorf("abad %s has a line of %d characters: %s", strings.Join(args, " "), len(line), line)
					}
				}
				for _, below := range c.VisibleCommands() {
					if !strings.Contains(out.String(), "   "+below.Name+" ") {
						t.Errorf("abad %s leaves out %s", strings.Join(args, " "), below.Name)
					}
				}
			}
		}
	}
	for line := range strings.Lines(NewApp().CustomAppHelpTemplate) {
		if utf8.RuneCountInString(strings.TrimRight(line, "\n")) > 80 {
			t.Errorf("abad help has a long line: %s", line)
		}
	}
	look(nil, slices.DeleteFunc(NewApp().Commands, func(c *cli.Command) bool { return c.Name == "help" }))
}

// A shell may ask at any place of a command line. Nothing runs then: a value in the log stays for ever.
func TestCompletionRunsNothing(t *testing.T) {
	tier.Slow(t)
	ran := false
	fake := func(*cli.Context) error { ran = true; return nil }
	var arm func(commands []*cli.Command)
	arm = func(commands []*cli.Command) {
		for i, c := range commands {
			armed := *c // the library has one help command for all apps
			armed.Action, commands[i] = fake, &armed
			arm(c.Subcommands)
		}
	}
	ask := func(args ...string) string {
		app := NewApp()
		var out bytes.Buffer
		app.Writer, app.ErrWriter, app.Action, ran = &out, &out, fake, false
		arm(app.Commands)
		args = slices.Concat([]string{"abad"}, args, []string{askedByShell})
		if err := dispatch(context.Background(), app, args); err != nil || ran {
			t.Errorf("%q ran a command, or failed: %v", args, err)
		}
		return out.String()
	}
	t.Setenv("ABAD_API", "no URL")
	places := [][]string{{}, {"-"}, {"--"}, {"--", ""}, {"--", "--"}, {"value"}, {"value", "--"}, {"--unknown"}, {"--unknown", "x", "--"}, {"--help"}, {"--version"}}
	var walk func(path []string, flags []cli.Flag, commands []*cli.Command)
	walk = func(path []string, flags []cli.Flag, commands []*cli.Command) {
		for _, place := range places {
			ask(slices.Concat(path, place)...)
		}
		for _, f := range flags {
			name := Dashed(f.Names()[0])
			ask(slices.Concat(path, []string{name})...)
			ask(slices.Concat(path, []string{name, "--"})...)
			if !strings.Contains(ask(slices.Concat(path, []string{"--"})...), name+"\n") && len(name) > 2 && isVisible(f) {
				t.Errorf("abad %s -- offers no %s", strings.Join(path, " "), name)
			}
		}
		for _, c := range commands {
			walk(append(slices.Clone(path), c.Name), c.Flags, c.Subcommands)
		}
	}
	app := NewApp()
	walk(nil, app.Flags, app.Commands)
}

func isVisible(f cli.Flag) bool {
	visible, ok := f.(cli.VisibleFlag)
	return ok && visible.IsVisible()
}
