// Command abad runs a node of a cluster. The nodes agree on one log of values, even if
// up to a third of them are faulty, and even if the network delays messages for any
// time. The command also creates clusters, submits values and reads the log.
//
// Results go to standard output, and everything else to standard error. The exit code
// is 0 after success, 1 after a failure and 2 after a wrong command line. `abad sim`
// has more.
package main

import (
	"cmp"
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
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/lab"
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

// ofNode reports whether the command runs a node or a follower, or a bare process of abad bench in
// place of one.
func ofNode(args []string) bool {
	return len(args) > 1 && reloads(args[1]) || len(args) > 2 && args[1] == "bench" && args[2] == "wire"
}

// reloads reports whether a command takes SIGHUP as a request to read its configuration again.
func reloads(command string) bool { return command == "start" || command == "follow" }

// stopLimit is how long a command has to end after a signal. Then the process ends anyway, within
// the ten seconds that service managers give it.
const stopLimit = 9 * time.Second

// A command that has started nodes needs a second to end after the last of them.
const _ = uint64(stopLimit - lab.StopGrace - time.Second)

func run(args []string) int {
	log.SetFlags(0) // what has no logger of its own speaks in our voice
	log.SetPrefix("abad: ")
	log.SetOutput(text.NewMessageScreen(os.Stderr))
	text.Environment("ABAD_")
	ctx := handleSignals(args)
	app := newApp()
	if ofNode(args) {
		app.ErrWriter = newLogPipe(os.Stderr)
	}
	errs := app.ErrWriter
	err := pace.Within(ctx.Done(), stopLimit, func() error { return dispatch(ctx, app, args) })
	switch {
	case err == nil:
		return 0
	case errors.Is(err, pace.ErrStuck):
		err = hintf(fmt.Errorf("the command was still running %v after the request to stop, and was aborted", stopLimit), "if this was a node, its disk may be unresponsive: check dmesg")
	case ctx.Err() != nil && errors.Is(err, context.Canceled):
		err = interrupted(err)
	}
	return printError(errs, err)
}

// dispatch runs the command of args, or answers the question of a shell. Commands repeat what nodes, peers and files
// say, so they all write through a screen.
func dispatch(ctx context.Context, app *cli.App, args []string) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	results := text.NewResultScreen(app.Writer, func(err error) {
		if !errors.Is(err, syscall.EPIPE) { // see handleSignals
			stop(lostResult{err})
		}
	})
	app.Writer, app.ErrWriter = results, text.NewMessageScreen(app.ErrWriter)
	if last := len(args) - 1; last > 0 && args[last] == askedByShell {
		for _, word := range completions(app, args[:last]) {
			fmt.Fprintln(app.Writer, word)
		}
		return nil
	}
	withholdKeys(args)
	if err := cmp.Or(refuseAutocorrected(app, args), checkSubcommand(app, args)); err != nil {
		return err
	}
	if err := checkFlags(app, args); err != nil {
		return err
	}
	err := app.RunContext(ctx, flagsFirst(app, args))
	if lost, is := errors.AsType[lostResult](context.Cause(ctx)); is && !errors.Is(err, lost.error) {
		return lost.error
	}
	return err
}

// lostResult stops a command: it must not go on to do what nobody learns of.
type lostResult struct{ error }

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
	app.Commands = append(withFormerNames(app.Name, app.Commands), rekeyCommand())
	ownUsageErrors(app.Commands)
	addAccessFlags(app.Commands)
	cli.FlagStringer = typeset(app.Commands)
	app.Setup()
	app.Command("help").Usage = "show the help for a command"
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
			c.Action = onlyWhereNodesRun(withUsageHint(c.Action))
		}
		ownUsageErrors(c.Subcommands)
	}
}

// handleSignals sets up the signals for a command, and returns a context that ends when the
// process should stop.
//
//   - SIGTERM and ctrl-C end every command in order. A second ctrl-C ends it at once. More
//     SIGTERM have no effect, because some service managers send several.
//   - SIGHUP means that the terminal was closed, and ends a command like SIGTERM. A node or
//     a follower reads its configuration again instead.
//   - SIGPIPE means that nobody reads the output any more. It ends a command that only prints.
//     It does not end a node, or a command that must stop its nodes.
func handleSignals(args []string) context.Context {
	command := ""
	if len(args) > 1 {
		command = args[1]
	}
	asked := []os.Signal{os.Interrupt, syscall.SIGTERM}
	switch command {
	case "start", "follow", "local", "demo", "play", "generals":
		signal.Ignore(syscall.SIGPIPE) // the write still returns an error
	}
	if !reloads(command) && !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		asked = append(asked, syscall.SIGHUP)
	}
	// Never reset this: if SIGTERM arrives at the very end, the exit code must still be
	// that of a normal end.
	ctx, _ := signal.NotifyContext(context.Background(), asked...)
	context.AfterFunc(ctx, func() { signal.Reset(os.Interrupt) })
	return ctx
}

// hangups returns a channel with all further SIGHUP.
func hangups() <-chan os.Signal {
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGHUP)
	return c
}

// printTime is how long a command that only computes has to print what is finished.
const printTime = time.Second

// interruptible makes such a command end soon after a signal. It has no files, nodes or locks to take care of.
func interruptible(action cli.ActionFunc) cli.ActionFunc {
	return func(c *cli.Context) error {
		err := pace.Within(c.Context.Done(), printTime, func() error { return action(c) })
		if errors.Is(err, pace.ErrStuck) {
			return context.Canceled
		}
		return err
	}
}
