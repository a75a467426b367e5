package httpio

import (
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// Each reason gets one line per pause, which counts all refusals since the last one.
func TestRefusalsInTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines strings.Builder
		r := NewRefusals(slog.New(slog.NewTextHandler(&lines, nil)), func(string, string) {})
		r.Count("readers", "a")
		r.Count("readers", "b")
		r.Count("token", "a")
		time.Sleep(refusalLogPause - time.Nanosecond)
		r.Count("readers", "a")
		time.Sleep(time.Nanosecond)
		r.Count("readers", "a")
		got := regexp.MustCompile(`limit=.*`).FindAllString(lines.String(), -1)
		if want := []string{"limit=readers times=1", "limit=token times=1", "limit=readers times=3"}; !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	})
}
