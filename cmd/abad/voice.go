package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/urfave/cli/v2"

	"abad/internal/release"
)

// Exit codes.
const (
	exitFailure = 1
	exitUsage   = 2
)

// usageError marks an error in the command line.
type usageError struct{ error }

func (e usageError) Unwrap() error { return e.error }

func usagef(format string, args ...any) error {
	return usageError{fmt.Errorf(format, args...)}
}

// hintedError is an error with a hint on what to do.
type hintedError struct {
	error
	hint string
}

func (e hintedError) Unwrap() error { return e.error }

func hintf(err error, format string, args ...any) error {
	return hintedError{err, fmt.Sprintf(format, args...)}
}

// interrupted replaces the text of an error that a signal caused. It keeps the hint.
func interrupted(err error) error {
	var hinted hintedError
	if errors.As(err, &hinted) {
		return hintedError{errors.New("interrupted"), hinted.hint}
	}
	return errors.New("interrupted")
}

// printError prints an error with its hint, and returns the exit code.
func printError(w io.Writer, err error) int {
	if newer, ok := errors.AsType[*release.NewerError](err); ok {
		err = newer // what else is said about the file is beside the point
	}
	fmt.Fprintf(w, "abad: error: %v\n", err)
	var hinted hintedError
	hint := ""
	if errors.As(err, &hinted) {
		hint = hinted.hint
	} else {
		hint = wayOut(err)
	}
	if hint != "" {
		fmt.Fprintf(w, "abad: hint: %s\n", hint)
	}
	var usage usageError
	var coded cli.ExitCoder
	switch {
	case errors.As(err, &usage):
		return exitUsage
	case errors.As(err, &coded):
		return coded.ExitCode()
	}
	return exitFailure
}
