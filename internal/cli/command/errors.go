package command

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"syscall"

	"github.com/urfave/cli/v2"

	"abad/internal/base/release"
	"abad/internal/base/text"
	"abad/internal/member/home"
	"abad/internal/sim"
	"abad/store"
)

// Exit codes.
const (
	ExitFailure = 1
	ExitUsage   = 2
)

// UsageError marks an error in the command line.
type UsageError struct{ error }

func (e UsageError) Unwrap() error { return e.error }

func Usagef(format string, args ...any) error {
	return UsageError{fmt.Errorf(format, args...)}
}

// HintedError is an error with a hint on what to do.
type HintedError struct {
	error
	Hint string
}

func (e HintedError) Unwrap() error { return e.error }

func Hintf(err error, format string, args ...any) error {
	return HintedError{err, fmt.Sprintf(format, args...)}
}

// Interrupted replaces the text of an error that a signal caused. It keeps the hint.
func Interrupted(err error) error {
	if hinted, ok := errors.AsType[HintedError](err); ok {
		return HintedError{errors.New("interrupted"), hinted.Hint}
	}
	return errors.New("interrupted")
}

// PrintError prints an error with its hint, and returns the exit code.
func PrintError(w io.Writer, err error) int {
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
	if hinted, ok := errors.AsType[HintedError](err); ok {
		hint = hinted.Hint
	} else {
		hint = WayOut(err)
	}
	if hint != "" {
		fmt.Fprintf(w, "abad: hint: %s\n", text.OneLine(hint))
	}
	var coded cli.ExitCoder
	switch {
	case errors.As(err, new(UsageError)):
		return ExitUsage
	case errors.As(err, &coded):
		return coded.ExitCode()
	}
	return ExitFailure
}

// WayOut returns what to do about an error with a file or a store, or "" if the cause
// is unknown.
func WayOut(err error) string {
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

// ListenHint adds a hint to the error for an address that the node cannot use.
func ListenHint(err error, key string) error {
	where := fmt.Sprintf("change %s in %s", key, home.ConfigFile)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return Hintf(err, "%s, or stop the process that uses the port", where)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return Hintf(err, "this machine does not have that address: %s", where)
	case errors.Is(err, syscall.EACCES):
		return Hintf(err, "ports below 1024 require privileges: %s", where)
	}
	return Hintf(err, "%s", where)
}
