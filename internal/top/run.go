package top

import (
	"context"
	"errors"
	"io"
	"os"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/term"

	"abad/internal/survey"
)

// Run shows the view until the user presses q or ctrl-C, or ctx ends. If in or out is
// not a terminal, it prints one sample and returns.
func Run(ctx context.Context, targets []survey.Target, in io.Reader, out io.Writer) error {
	if !terminal(in) || !terminal(out) {
		s := NewSample(ctx, targets)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return s.Print(out)
	}
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	_, err := tea.NewProgram(NewModel(func() Sample { return NewSample(asking, targets) }), tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out),
		tea.WithoutSignalHandler()).Run()
	if ctx.Err() != nil || errors.Is(err, tea.ErrInterrupted) {
		return nil // this is a normal end
	}
	return err
}

func terminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}
