package command

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"
	"github.com/urfave/cli/v2"

	"abad/internal/base/system"
	"abad/internal/base/text"
)

// Colourful reports whether out is a terminal whose user has not asked for plain
// text (no-color.org).
func Colourful(out io.Writer) bool { return os.Getenv("NO_COLOR") == "" && terminal(out) }

// terminal reports whether out is a terminal that can rewrite its lines.
func terminal(out io.Writer) bool {
	f, ok := text.Behind(out).(*os.File)
	if !ok || os.Getenv("TERM") == "dumb" {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// Progress returns a function that rewrites the present line if out is a terminal.
func Progress(out io.Writer) (show func(format string, args ...any)) {
	if !terminal(out) {
		return func(string, ...any) {}
	}
	return func(format string, args ...any) {
		fmt.Fprint(text.Behind(out), "\r\x1b[K", text.Conceal(text.Printable(fmt.Sprintf(format, args...))))
	}
}

// Verbatim returns where to write data that a file or a pipe must get byte for byte. A terminal gets it as text.
func Verbatim(out io.Writer) io.Writer {
	out = text.Behind(out)
	if f, ok := out.(*os.File); ok && term.IsTerminal(f.Fd()) {
		return text.NewScreen(out)
	}
	return out
}

// BlockTime shows the time of a block, which is in Unix milliseconds.
func BlockTime(ms uint64) string {
	return time.UnixMilli(int64(ms)).UTC().Format("2006-01-02T15:04:05.000Z")
}

func JSONFlag() cli.Flag { return &cli.BoolFlag{Name: "json", Usage: "print JSON"} }

func PrintJSON(c *cli.Context, document any) error {
	return json.NewEncoder(c.App.Writer).Encode(document)
}

// PrintFact prints a result of one line. With --json it is the only field of an object.
func PrintFact(c *cli.Context, field, line string) error {
	if c.Bool("json") {
		return PrintJSON(c, map[string]string{field: line})
	}
	_, err := fmt.Fprintln(c.App.Writer, text.Printable(line))
	return err
}

// PrintBefore prints a fact without which a change must not be made.
func PrintBefore(c *cli.Context, field, line string) error {
	if err := PrintFact(c, field, line); err != nil {
		return Hintf(err, "nothing was changed")
	}
	return nil
}

// ToFile writes a file, or standard output for -. It does nothing if the name is empty. A regular file is replaced as a whole
// or not at all.
func ToFile(name string, write func(io.Writer) error) error {
	switch name {
	case "":
		return nil
	case text.Dash:
		return write(Verbatim(os.Stdout))
	}
	return system.WriteFile(name, write)
}

func YesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}
