package idindex

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"

	"abad/batch"
)

// overtakingLog prunes its first two blocks as soon as one of them is read.
type overtakingLog struct{ *memoryLog }

func (l overtakingLog) IDs(height uint64, visit func(uint64, batch.ValueID)) (int, error) {
	if height <= 2 {
		l.with(func() { l.pruned = 2 })
		return 0, errors.New("pruned")
	}
	return l.memoryLog.IDs(height, visit)
}

func TestPruningThatOvertakesTheBuilderIsNoStall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines bytes.Buffer
		log := overtakingLog{&memoryLog{blocks: [][]batch.ValueID{{{1}}, {{2}}, {{3}}}}}
		x := New(t.TempDir(), log, slog.New(slog.NewTextHandler(&lines, &slog.HandlerOptions{Level: slog.LevelWarn})))
		ctx, cancel := context.WithCancel(t.Context())
		go x.Run(ctx)
		synctest.Wait()
		missing := x.Missing(1, 3)
		cancel()
		<-x.ended
		if missing > 0 || lines.Len() > 0 {
			t.Errorf("%d blocks are not indexed, and the log has %q; want none, and no warning", missing, &lines)
		}
	})
}
