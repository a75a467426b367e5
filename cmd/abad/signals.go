package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/pace"
)

// handleSignals sets up the signals for a command, and returns a context that ends when the
// process should stop.
//
//   - SIGTERM and ctrl-C end every command in order. A second ctrl-C ends it at once. More
//     SIGTERM have no effect, because some service managers send several.
//   - SIGHUP means that the terminal was closed, and ends a command like SIGTERM. A node reads
//     its configuration again instead.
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
	if command != "start" && !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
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
