package command

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/base/pace"
)

// Hangups returns a channel with all further SIGHUP.
func Hangups() <-chan os.Signal {
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGHUP)
	return c
}

// printTime is how long a command that only computes has to print what is finished.
const printTime = time.Second

// Interruptible makes such a command end soon after a signal. It has no files, nodes or locks to take care of.
func Interruptible(action cli.ActionFunc) cli.ActionFunc {
	return func(c *cli.Context) error {
		err := pace.Within(c.Context.Done(), printTime, func() error { return action(c) })
		if errors.Is(err, pace.ErrStuck) {
			return context.Canceled
		}
		return err
	}
}
