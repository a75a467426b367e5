//go:build unix

package cli

import (
	"context"
	"io"
	"os"
	"strings"
	"testing"
	"time"
)

// If nobody reads the log, the node continues.
func TestBlockedLogDoesNotStopTheNode(t *testing.T) {
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer read.Close()
	log := &logPipe{file: write, patience: time.Millisecond}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { read.Close() }) // otherwise a blocked write would never return
	line := []byte(strings.Repeat("x", 999) + "\n")
	written := 0
	for ; log.lost < 3 && ctx.Err() == nil; written++ {
		if _, err := log.Write(line); err != nil {
			t.Fatal(err)
		}
	}
	if !stop() {
		t.Fatal("a write waits for the reader")
	}
	if _, err := io.ReadFull(read, make([]byte, (written-3)*len(line))); err != nil {
		t.Fatal(err)
	}
	log.Write([]byte("{}\n"))
	write.Close()
	rest, err := io.ReadAll(read)
	if want := `{"level":"WARN","msg":"log output was blocked: lines were dropped","lines":3}` + "\n{}\n"; string(rest) != want || err != nil {
		t.Errorf("the log goes on with %q, %v", rest, err)
	}
}
