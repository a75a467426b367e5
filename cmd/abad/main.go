// Command abad runs a node of a cluster. The nodes agree on one log of values, even if
// up to a third of them are faulty, and even if the network delays messages for any
// time. The command also creates clusters, submits values and reads the log.
//
// Results go to standard output, and everything else to standard error. The exit code
// is 0 after success, 1 after a failure and 2 after a wrong command line. `abad sim`
// has more.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/internal/lab"
	"abad/internal/pace"
	"abad/internal/text"
)

// init keeps main on the first thread of the process, which [letTimersBeLate] needs.
func init() { runtime.LockOSThread() }

func main() {
	if ofNode(os.Args) {
		signal.Ignore(syscall.SIGHUP) // until hangups handles it
		letTimersBeLate()
	}
	runtime.UnlockOSThread()
	os.Exit(run(os.Args))
}

// ofNode reports whether the command runs a node, or a bare process of abad bench in
// place of one.
func ofNode(args []string) bool {
	return len(args) > 1 && args[1] == "start" || len(args) > 2 && args[1] == "bench" && args[2] == "wire"
}

// stopLimit is how long a command has to end after a signal. Then the process ends anyway, within
// the ten seconds that service managers give it.
const stopLimit = 9 * time.Second

// A command that has started nodes needs a second to end after the last of them.
const _ = uint64(stopLimit - lab.StopGrace - time.Second)

func run(args []string) int {
	log.SetFlags(0) // what has no logger of its own speaks in our voice
	log.SetPrefix("abad: ")
	text.Environment("ABAD_")
	ctx := handleSignals(args)
	app := newApp()
	if ofNode(args) {
		app.ErrWriter = newLogPipe(os.Stderr)
	}
	err := pace.Within(ctx.Done(), stopLimit, func() error { return dispatch(ctx, app, args) })
	switch {
	case err == nil:
		return 0
	case errors.Is(err, pace.ErrStuck):
		err = hintf(fmt.Errorf("it had not ended %v after the request to stop, and was cut off", stopLimit), "if it was a node, its disk may not answer: dmesg says more. Nothing is lost")
	case ctx.Err() != nil && errors.Is(err, context.Canceled):
		err = interrupted(err)
	}
	return printError(app.ErrWriter, err)
}

// dispatch runs the command of args, or answers the question of a shell.
func dispatch(ctx context.Context, app *cli.App, args []string) error {
	if last := len(args) - 1; last > 0 && args[last] == askedByShell {
		for _, word := range completions(app, args[:last]) {
			fmt.Fprintln(app.Writer, word)
		}
		return nil
	}
	if err := refuseAutocorrected(app, args); err != nil {
		return err
	}
	return app.RunContext(ctx, flagsFirst(app, args))
}

func newApp() *cli.App {
	groups := groups()
	cli.VersionPrinter = func(c *cli.Context) { fmt.Fprintln(c.App.Writer, version()) }
	app := &cli.App{
		Name:                  "abad",
		CustomAppHelpTemplate: overview(groups),
		Version:               node.Version, // makes --version work

		Action:          noCommand,
		OnUsageError:    badFlag,
		CommandNotFound: badTopic,
		ExitErrHandler:  func(*cli.Context, error) {}, // run reports errors
	}
	for _, g := range groups {
		app.Commands = append(app.Commands, g.commands...)
	}
	app.Commands = append(app.Commands, rekeyCommand())
	ownUsageErrors(app.Commands)
	addAccessFlags(app.Commands)
	cli.FlagStringer = typeset(app.Commands)
	app.Setup()
	app.Command("help").Usage = "explain a command"
	return app
}

// ownUsageErrors makes all commands report wrong command lines in our own words, with a hint.
func ownUsageErrors(commands []*cli.Command) {
	for _, c := range commands {
		c.OnUsageError = badFlag
		c.HideHelpCommand = true
		if takesArguments(c) {
			c.Description = strings.Replace(c.Description, "\n\nExample", "\n\nW"+dashHint[1:]+".\n\nExample", 1)
		}
		if c.Action != nil {
			c.Action = withUsageHint(c.Action)
		}
		ownUsageErrors(c.Subcommands)
	}
}
