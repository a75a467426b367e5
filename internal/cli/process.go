package cli

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/lab"
)

// init keeps Main on the first thread of the process, which [letTimersBeLate] needs.
func init() { runtime.LockOSThread() }

// Main runs the command line of the process, and exits.
func Main() {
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
	app := NewApp()
	if ofNode(args) {
		app.ErrWriter = newLogPipe(os.Stderr)
	}
	errs := app.ErrWriter
	err := pace.Within(ctx.Done(), stopLimit, func() error { return dispatch(ctx, app, args) })
	switch {
	case err == nil:
		return 0
	case errors.Is(err, pace.ErrStuck):
		err = command.Hintf(fmt.Errorf("the command was still running %v after the request to stop, and was aborted", stopLimit), "if this was a node, its disk may be unresponsive: check dmesg")
	case ctx.Err() != nil && errors.Is(err, context.Canceled):
		err = command.Interrupted(err)
	}
	return command.PrintError(errs, err)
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
