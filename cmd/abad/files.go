package main

import (
	"io"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/internal/text"
)

// Wherever a command takes the name of a file, - is standard input or output. [text.Open] reads it.

var (
	// results are the flags that name a file for results. Then standard output has nothing else.
	results = []string{"json", "out", "png", "svg", "trace"}
	// places are the flags that name a directory, or a file that is changed.
	places = []string{"dir", "doc", "from", "home", "plots", "profile", "results"}
)

// checkDashes prepares standard output for a command, and refuses a - that can be no stream.
func checkDashes(c *cli.Context) error {
	for _, flag := range places {
		if c.String(flag) == text.Dash {
			return hintf(usagef("--%s: - is a stream, and this takes the name of a %s", flag, map[bool]string{true: "file", false: "directory"}[flag == "doc"]),
				"if that is its name, write ./-")
		}
	}
	streams := slices.DeleteFunc(slices.Clone(results), func(flag string) bool { return c.String(flag) != text.Dash })
	if len(streams) > 1 {
		return usagef("--%s and --%s cannot both go to standard output", streams[0], streams[1])
	}
	if len(streams) > 0 {
		c.App.Writer = c.App.ErrWriter
	}
	return nil
}

// toFile writes a file, or standard output for -. It does nothing if the name is empty.
func toFile(name string, write func(io.Writer) error) (err error) {
	switch name {
	case "":
		return nil
	case text.Dash:
		return write(os.Stdout)
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer func() {
		if closed := file.Close(); err == nil {
			err = closed
		}
	}()
	return write(file)
}
