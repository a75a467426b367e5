package store

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// Linux answers EINVAL for pages that are locked, and before 5.4 for all pages. Nobody has to hear of that
// every ten seconds.
func TestNoWarningWithoutPageOut(t *testing.T) {
	s, _, _ := withGarbage(t, LargeBatch-1)
	var log bytes.Buffer
	s.options.Log = slog.New(slog.NewTextHandler(&log, nil))
	maps, err := os.ReadFile("/proc/self/maps")
	if err != nil {
		t.Fatal(err)
	}
	locked := 0
	for line := range strings.Lines(string(maps)) {
		var from uintptr
		if !strings.Contains(line, s.dir) || !strings.HasSuffix(line, ".vlog\n") {
			continue
		}
		if _, err := fmt.Sscanf(line, "%x-", &from); err != nil {
			t.Fatal(err)
		}
		if _, _, errno := unix.Syscall(unix.SYS_MLOCK, from, 1, 0); errno != 0 {
			t.Fatal(errno)
		}
		locked++
	}
	s.maintain(context.Background())
	if locked < 2 || log.Len() > 0 {
		t.Errorf("%d files are locked, and the log says %s", locked, &log)
	}
}
