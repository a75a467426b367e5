package node

import (
	"context"
	"sync"
	"testing"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/testing/tier"
)

// All tokens of a member count as one client, and so do all users of a shared token. Each of them waits three seconds, as a follower does.
func TestFollowersThatCountAsOneClientGetPrunedBeacons(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		n := withoutBeacons(t, 0).nodes[0]
		ctx, stop := context.WithCancel(logstore.ForClient(t.Context(), "token of this member"))
		var readers sync.WaitGroup
		defer readers.Wait()
		defer stop()
		ask := func(to uint64) bool {
			ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
			defer cancel()
			return n.ResignBeacons(ctx, 2, to) != nil
		}
		for range 16 {
			readers.Go(func() {
				for ctx.Err() == nil {
					ask(33)
				}
			})
			time.Sleep(50 * time.Millisecond)
		}
		time.Sleep(5 * time.Second)
		served := 0
		for range 5 {
			if ask(33) {
				served++
			}
		}
		if served < 5 {
			t.Errorf("beside 16 other calls, %d of a follower's 5 requests get any beacon", served)
		}
	})
}
