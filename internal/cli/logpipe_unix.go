//go:build unix

package cli

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// logPatience is how long a node waits until its log can be written. After that,
	// lines are lost. Other nodes do not wait for it any longer than that.
	logPatience = time.Second
	// logPiece fits into a pipe that has any room (PIPE_BUF in pipe(7)).
	logPiece = 4096
)

// logPipe writes the log of a node. A log shipper that hangs, or a terminal after
// ctrl-S, must not stop the node. So lines are lost if nobody reads them, and logPipe
// counts them.
type logPipe struct {
	mu       sync.Mutex
	file     *os.File
	patience time.Duration
	lost     int // number of lines lost since the last successful write
}

func newLogPipe(file *os.File) io.Writer { return &logPipe{file: file, patience: logPatience} }

func (l *logPipe) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	patience := l.patience
	if l.lost > 0 {
		patience = 0
	}
	if !l.writable(patience) {
		l.lost++
		return len(line), nil
	}
	if l.lost > 0 {
		notice := `level=WARN msg="log output was blocked: lines were dropped" lines=%d` + "\n"
		if line[0] == '{' {
			notice = `{"level":"WARN","msg":"log output was blocked: lines were dropped","lines":%d}` + "\n"
		}
		fmt.Fprintf(l.file, notice, l.lost)
		l.lost = 0
	}
	for at := 0; at < len(line); at += logPiece {
		if at > 0 && !l.writable(l.patience) {
			l.lost++
			break
		}
		if _, err := l.file.Write(line[at:min(at+logPiece, len(line))]); err != nil {
			return at, err
		}
	}
	return len(line), nil
}

// writable waits until a write would not block.
func (l *logPipe) writable(patience time.Duration) bool {
	fds := []unix.PollFd{{Fd: int32(l.file.Fd()), Events: unix.POLLOUT}}
	for deadline := time.Now().Add(patience); ; {
		n, err := unix.Poll(fds, int(max(0, time.Until(deadline)).Milliseconds()))
		if err != unix.EINTR {
			return n > 0 || err != nil // the write will report an error
		}
	}
}
