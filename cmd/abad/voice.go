package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/charmbracelet/x/term"
	"github.com/urfave/cli/v2"

	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/internal/member/home"
	"abad/internal/sim"
	"abad/store"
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
	if hinted, ok := errors.AsType[hintedError](err); ok {
		return hintedError{errors.New("interrupted"), hinted.hint}
	}
	return errors.New("interrupted")
}

// printError prints an error with its hint, and returns the exit code.
func printError(w io.Writer, err error) int {
	if newer, ok := errors.AsType[*release.NewerError](err); ok {
		err = newer // what else is said about the file is beside the point
	}
	message := err.Error()
	if !errors.Is(err, sim.ErrInternal) { // which has a stack
		message = text.OneLine(message)
	}
	w = text.NewMessageScreen(w)
	fmt.Fprintf(w, "abad: error: %s\n", message)
	hint := ""
	if hinted, ok := errors.AsType[hintedError](err); ok {
		hint = hinted.hint
	} else {
		hint = wayOut(err)
	}
	if hint != "" {
		fmt.Fprintf(w, "abad: hint: %s\n", text.OneLine(hint))
	}
	var coded cli.ExitCoder
	switch {
	case errors.As(err, new(usageError)):
		return exitUsage
	case errors.As(err, &coded):
		return coded.ExitCode()
	}
	return exitFailure
}

// wayOut returns what to do about an error with a file or a store, or "" if the cause
// is unknown.
func wayOut(err error) string {
	path := ""
	if file, ok := errors.AsType[*fs.PathError](err); ok {
		path = file.Path
	}
	_, newer := errors.AsType[*release.NewerError](err)
	switch {
	case newer:
		return "abad version shows which release this is. Nothing was changed"
	case errors.Is(err, store.ErrLocked):
		return "a node is running on this home: query it with abad status, or stop it first to use the home for something else"
	case errors.Is(err, store.ErrVersion):
		return "use the release that wrote it; abad version shows which one this is"
	case errors.Is(err, store.ErrIdentity):
		return "the data directory came from another home: restore this node's own"
	case errors.Is(err, store.ErrDamaged):
		return "in a cluster of four or more, abad start repairs or replaces it automatically. Otherwise move the data directory away, and restore a backup with abad restore"
	case path == os.Stdout.Name():
		return "check the destination of the output. The output is incomplete, but the files in the homes are intact"
	case errors.Is(err, syscall.EBUSY):
		return "it is a mount point: mount its parent directory, or let abad adopt copy the files into a home of the node's own"
	case errors.Is(err, syscall.EROFS):
		return "remount the file system read-write; if the kernel made it read-only, dmesg shows why. Nothing has to be deleted"
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return "free some disk space, and try again. If df shows free space, check for exhausted inodes with df -i"
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return "allow more open files (ulimit -n, or LimitNOFILE= of the service)"
	case errors.Is(err, syscall.ENOMEM):
		return "allow more memory (ulimit -v, or MemoryMax= of the service)"
	case errors.Is(err, syscall.EIO):
		return "the disk is failing: check dmesg. Copy the home to a healthy disk, and try again there"
	case path != "" && (errors.Is(err, syscall.EACCES) || errors.Is(err, syscall.EPERM)):
		return refusedTo(path)
	}
	return ""
}

// refusedTo says to whom a file belongs that this user cannot access.
func refusedTo(path string) string {
	me, file := "this user", path
	if u, err := user.Current(); err == nil {
		me = u.Username
	}
	for {
		if info, err := os.Stat(path); err == nil {
			if owner, ok := home.OwnerOf(info); ok {
				hint := fmt.Sprintf("%s belongs to %s, and this command runs as %s", path, owner, me)
				if inHome(path, file) {
					hint += fmt.Sprintf(": give %s all files of the home (chown -R), or run the command as %s", me, owner)
				}
				return hint
			}
			return ""
		}
		up := filepath.Dir(path)
		if up == path {
			return ""
		}
		path = up
	}
}

// inHome reports whether a path is the home of a node, or a file in one. If nobody may look, it goes by the file that
// the command wanted: the advice must not be to give away all files of another directory.
func inHome(path, wanted string) bool {
	ours := filepath.Ext(wanted) == ".toml" || filepath.Ext(wanted) == ".key"
	for _, dir := range []string{path, filepath.Dir(path), filepath.Dir(filepath.Dir(path))} { // the store is in data
		if _, err := os.Stat(filepath.Join(dir, home.ConfigFile)); err == nil || ours && errors.Is(err, fs.ErrPermission) {
			return true
		}
	}
	return false
}

// listenHint adds a hint to the error for an address that the node cannot use.
func listenHint(err error, key string) error {
	where := fmt.Sprintf("change %s in %s", key, home.ConfigFile)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return hintf(err, "%s, or stop the process that uses the port", where)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return hintf(err, "this machine does not have that address: %s", where)
	case errors.Is(err, syscall.EACCES):
		return hintf(err, "ports below 1024 require privileges: %s", where)
	}
	return hintf(err, "%s", where)
}

// colourful reports whether out is a terminal whose user has not asked for plain
// text (no-color.org).
func colourful(out io.Writer) bool { return os.Getenv("NO_COLOR") == "" && terminal(out) }

// terminal reports whether out is a terminal that can rewrite its lines.
func terminal(out io.Writer) bool {
	f, ok := text.Behind(out).(*os.File)
	if !ok || os.Getenv("TERM") == "dumb" {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// progress returns a function that rewrites the present line if out is a terminal.
func progress(out io.Writer) (show func(format string, args ...any)) {
	if !terminal(out) {
		return func(string, ...any) {}
	}
	return func(format string, args ...any) {
		fmt.Fprint(text.Behind(out), "\r\x1b[K", text.Conceal(text.Printable(fmt.Sprintf(format, args...))))
	}
}

// verbatim returns where to write data that a file or a pipe must get byte for byte. A terminal gets it as text.
func verbatim(out io.Writer) io.Writer {
	out = text.Behind(out)
	if f, ok := out.(*os.File); ok && term.IsTerminal(f.Fd()) {
		return text.NewScreen(out)
	}
	return out
}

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
			return hintf(usagef("--%s: - means standard input or output, but this flag requires a %s name", flag, map[bool]string{true: "file", false: "directory"}[flag == "doc"]),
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

// blockTime shows the time of a block, which is in Unix milliseconds.
func blockTime(ms uint64) string {
	return time.UnixMilli(int64(ms)).UTC().Format("2006-01-02T15:04:05.000Z")
}

func jsonFlag() cli.Flag { return &cli.BoolFlag{Name: "json", Usage: "print JSON"} }

func printJSON(c *cli.Context, document any) error {
	return json.NewEncoder(c.App.Writer).Encode(document)
}

// printFact prints a result of one line. With --json it is the only field of an object.
func printFact(c *cli.Context, field, line string) error {
	if c.Bool("json") {
		return printJSON(c, map[string]string{field: line})
	}
	_, err := fmt.Fprintln(c.App.Writer, text.Printable(line))
	return err
}

// printBefore prints a fact without which a change must not be made.
func printBefore(c *cli.Context, field, line string) error {
	if err := printFact(c, field, line); err != nil {
		return hintf(err, "nothing was changed")
	}
	return nil
}

// toFile writes a file, or standard output for -. It does nothing if the name is empty. A regular file is replaced as a whole
// or not at all.
func toFile(name string, write func(io.Writer) error) error {
	switch name {
	case "":
		return nil
	case text.Dash:
		return write(verbatim(os.Stdout))
	}
	return system.WriteFile(name, write)
}
