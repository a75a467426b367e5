package connect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/cli/command"
)

// addTimeout gives --timeout to a command that asks an API. It holds for the whole command.
func addTimeout(command *cli.Command) {
	if command.Name == "follow" || slices.ContainsFunc(command.Flags, func(f cli.Flag) bool { return f.Names()[0] == "timeout" }) {
		return // a daemon, or one that has its own
	}
	command.Flags = append(command.Flags, &cli.DurationFlag{Name: "timeout", Usage: "fail if the command has not finished within this time", DefaultText: "no limit"})
	action := command.Action
	command.Action = func(c *cli.Context) error {
		if !c.IsSet("timeout") {
			return action(c)
		}
		d, err := TimeoutFlag(c)
		if err != nil {
			return err
		}
		ctx, cancel := context.WithTimeoutCause(c.Context, d, TimedOut(d))
		defer cancel()
		c.Context = ctx
		if command.Name == "bench" || command.Name == "reopen" { // they have nodes to stop, or files to finish
			err = action(c)
		} else {
			err = Within(d, func() error { return action(c) })
		}
		if errors.Is(err, context.DeadlineExceeded) && ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return err
	}
}

func TimeoutFlag(c *cli.Context) (time.Duration, error) {
	d := c.Duration("timeout")
	if d <= 0 {
		return 0, command.Usagef("--timeout: %v is not a positive duration", d)
	}
	return d, nil
}

// Within gives up on a command that is blocked where no context reaches, as in a pipe that nobody reads.
func Within(d time.Duration, run func() error) error {
	over, cancel := context.WithTimeout(context.Background(), d)
	defer cancel()
	err := pace.Within(over.Done(), 2*troublePatience, run)
	if errors.Is(err, pace.ErrStuck) {
		return command.Hintf(TimedOut(d), "it was waiting for its input, or for its output to be read")
	}
	return err
}

// TimedOut is the error of a command that has reached its --timeout.
type TimedOut time.Duration

func (t TimedOut) Error() string { return fmt.Sprintf("timed out after %v", time.Duration(t)) }

// Undecided is the error of a command that has waited for so long.
type Undecided time.Duration

func (u Undecided) Error() string { return fmt.Sprintf("not decided after %v", time.Duration(u)) }

// troublePatience is how long a command whose time is up waits for a node to say why it decides nothing.
const troublePatience = time.Second

// Afterword returns the context for that.
func Afterword(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), troublePatience)
}

// TroubleOf returns why a node cannot take part in decisions, or "" if it can or does not answer.
func TroubleOf(ctx context.Context, node *client.Client) string {
	status, err := node.Status(ctx)
	if err != nil || status.Ready {
		return ""
	}
	return text.Printable(strings.Join(status.Unready, "; "))
}

// WithTrouble adds a node's trouble to the error of a wait that was in vain.
func WithTrouble(err error, trouble string) error {
	if trouble == "" || !errors.As(err, new(Undecided)) {
		return err
	}
	return fmt.Errorf("%w: %s", err, trouble)
}

// longWait is how long a command waits before it says for what. The client says sooner if something is wrong.
const longWait = 10 * time.Second

// SayWaiting tells somebody who waits for long what the command waits for. The caller stops it when the wait is over.
func SayWaiting(out io.Writer, what string) (stop func() bool) {
	return time.AfterFunc(longWait, func() { fmt.Fprintln(out, "abad: still waiting for", what) }).Stop
}
