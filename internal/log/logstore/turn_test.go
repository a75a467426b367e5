package logstore

import (
	"context"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/ledger"
)

// Client a asks for many certificates at once. Then b and c ask for one each.
func TestClientsTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		served := ""
		o := onDemandCertifier{gather: func(ctx context.Context, _ uint64) (c ledger.Certificate, err error) {
			served += ClientOf(ctx)
			time.Sleep(100 * time.Millisecond)
			return c, nil
		}}
		var asking sync.WaitGroup
		for _, client := range strings.Split("aaaaaabc", "") {
			asking.Go(func() { _, _ = o.certifyOld(ForClient(t.Context(), client), 1) })
			synctest.Wait()
		}
		if asking.Wait(); served != "abcaaaaa" {
			t.Errorf("the clients are served in the order %s", served)
		}
	})
}

func TestCallsThatGiveUpLeaveTheTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var turn turn
		end, _ := turn.await(ForClient(t.Context(), "a"))
		for _, client := range []string{"a", "b"} {
			soon, cancel := context.WithTimeout(ForClient(t.Context(), client), time.Second)
			if _, err := turn.await(soon); err == nil {
				t.Errorf("%s gets a turn that is taken", client)
			}
			cancel()
		}
		end()
		end, _ = turn.await(ForClient(t.Context(), "b"))
		if end(); len(turn.queues) > 0 {
			t.Errorf("%d clients are remembered", len(turn.queues))
		}
	})
}

// A group gets no more turns by having more clients, and none of them waits for all calls of another.
func TestAGroupSharesItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var turn turn
		var asking sync.WaitGroup
		served := ""
		for _, client := range strings.Fields("g.a g.a g.a g.a g.b c") {
			asking.Go(func() {
				end, _ := turn.await(ForClient(t.Context(), strings.Replace(client, ".", GroupMark, 1)))
				served += client[len(client)-1:]
				time.Sleep(time.Second)
				end()
			})
			synctest.Wait()
		}
		if calls := turn.calls(); calls != 6 {
			t.Errorf("%d calls are counted", calls)
		}
		if asking.Wait(); served != "acbaaa" || len(turn.queues) > 0 {
			t.Errorf("the order is %s, and %d clients are remembered", served, len(turn.queues))
		}
	})
}
