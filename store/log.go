package store

import (
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
)

// badgerLog passes badger's warnings and errors to slog. It also gives the errors to failed,
// because badger sometimes logs a disk failure and continues.
type badgerLog struct {
	log    *slog.Logger
	failed func(error)
}

func (l badgerLog) Errorf(format string, args ...any) {
	text := oneLine(format, args)
	l.log.Error("store: badger reports an error", "err", text)
	l.failed(badgerError(text))
}

func (l badgerLog) Warningf(format string, args ...any) {
	text := oneLine(format, args)
	l.log.Warn("store: badger warns", "err", text)
	if strings.Contains(text, "Compact FAILED") { // badger tries again for ever, and writes wait for it
		l.failed(badgerError(text))
	}
}

// oneLine leaves out what badger says in further lines, which is the same again.
func oneLine(format string, args []any) string {
	text, _, _ := strings.Cut(strings.TrimSpace(fmt.Sprintf(format, args...)), "\n")
	return text
}

// unreadable finds the number of the file in badger's message about a value that it cannot
// read.
var unreadable = regexp.MustCompile(`^Unable to read: .*(?:Fid:|file with ID: )(\d+)`)

// badgerError returns the error for a message of badger.
func badgerError(text string) error {
	if file := unreadable.FindStringSubmatch(text); file != nil {
		_, why, _ := strings.Cut(text, "Error: ")
		return damaged(fmt.Sprintf("%06s.vlog", file[1]), "%s", why)
	}
	err := errors.New("badger: " + text)
	if refused := systemError(err); refused != nil {
		return refused
	}
	if strings.Contains(strings.ToLower(text), "checksum") {
		return damaged("badger's files", "%s", text)
	}
	return err
}

func (badgerLog) Infof(string, ...any)  {}
func (badgerLog) Debugf(string, ...any) {}
