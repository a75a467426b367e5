package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"abad/client"
	"abad/internal/pace"
)

// undecided is the error of a command that has waited for so long.
type undecided time.Duration

func (u undecided) Error() string { return fmt.Sprintf("not decided after %v", time.Duration(u)) }

// troublePatience is how long to wait for a node to say why it decides nothing.
const troublePatience = 2 * time.Second

// troubleOf returns why a node cannot take part in decisions, or "" if it can or does not answer.
func troubleOf(ctx context.Context, node *client.Client) string {
	ctx, cancel := context.WithTimeout(ctx, troublePatience)
	defer cancel()
	status, err := node.Status(ctx)
	if err != nil || status.Ready {
		return ""
	}
	return strings.Join(status.Unready, "; ")
}

// longWait is how long a command waits before it says why.
const longWait = 3 * time.Second

// sayTrouble tells somebody who waits for long that the node cannot decide now, and why. The caller
// stops it when the wait is over.
func sayTrouble(ctx context.Context, node *client.Client, out io.Writer) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		for pace.Sleep(ctx, longWait) == nil {
			if why := troubleOf(ctx, node); why != "" {
				fmt.Fprintf(out, "abad: still waiting: %s\n", why)
				return
			}
		}
	})
	return func() {
		cancel()
		watching.Wait()
	}
}

// withTrouble adds a node's trouble to the error of a wait that was in vain.
func withTrouble(err error, trouble string) error {
	var late undecided
	if trouble == "" || !errors.As(err, &late) {
		return err
	}
	return fmt.Errorf("%w: %s", err, trouble)
}
