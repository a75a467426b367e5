package client_test

import (
	"fmt"
	"io"
	"math"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad"
	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// dated gives a node a clock that is ahead by so much.
func dated(ahead time.Duration, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Date", time.Now().Add(ahead).UTC().Format(http.TimeFormat))
		h.ServeHTTP(w, r)
	})
}

// birthOf describes an id by its height, or by how many hours its time is ahead.
func birthOf(id batch.ValueID) string {
	if height, ok := id.Height(); ok {
		return fmt.Sprint("height ", height)
	}
	return fmt.Sprint("time ", int(math.Round(time.Until(time.UnixMilli(int64(id.Birth()))).Hours())))
}

// bubbleTime is when each synctest begins, in Unix milliseconds.
const bubbleTime = 946_684_800_000

// alone is the status of a node without links.
func alone(height, idTime uint64) api.Status {
	return api.Status{Rules: 2, Faulty: 1, Peers: make([]api.Peer, 3), Height: height, IDTime: idTime}
}

// A node has just been started, and learns after a second where the log is. Without links the value goes out all the same.
func TestIDWaitsForLinks(t *testing.T) {
	for after, want := range map[time.Duration]string{time.Second: "height 9000", time.Hour: "time 0"} {
		synctest.Test(t, func(t *testing.T) {
			c, _, d := shortcut(t, client.Config{})
			linked, node := time.Now().Add(after), d.handler
			d.handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch {
				case r.URL.Path != "/v1/status":
					node.ServeHTTP(w, r)
				case time.Now().Before(linked):
					reporting(alone(5, bubbleTime)).ServeHTTP(w, r)
				default:
					reporting(api.Status{Rules: 2, Height: 5, Behind: 8995}).ServeHTTP(w, r)
				}
			})
			if r, err := c.Submit(t.Context(), []byte("x")); err != nil || birthOf(r.ID) != want {
				t.Errorf("links after %s: %s: %v", after, birthOf(r.ID), err)
			}
		})
	}
}

func TestBirthOfAnID(t *testing.T) {
	const h = time.Hour
	node := func(rules bft.Rules, height uint64, clock time.Duration) http.Handler {
		return dated(clock, reporting(api.Status{Nodes: 4, Rules: rules, Height: height}))
	}
	good, old := node(2, 1000, 0), node(1, 1000, 0)
	high, low := node(2, math.MaxUint64, 8*h), node(2, 0, -8*h)
	late := slow(slow(good))
	for name, c := range map[string]struct {
		nodes hosts
		clock time.Duration
		want  string
	}{
		"one node":                      {hosts{good}, 8 * h, "height 1000"},
		"one that is behind":            {hosts{reporting(api.Status{Rules: 2, Height: 10, Behind: 990})}, 0, "height 1000"},
		"one that is cut off":           {hosts{dated(-8*h, reporting(alone(5, bubbleTime)))}, 8 * h, "time 0"},
		"and has no block":              {hosts{dated(-8*h, reporting(alone(0, 0)))}, 8 * h, "height 0"},
		"a liar is high":                {hosts{high, late, late, late}, 8 * h, "height 1000"},
		"a liar is low":                 {hosts{low, late, late, late}, -8 * h, "height 1000"},
		"a liar is low, and one lags":   {hosts{low, node(2, 1, 0), good, dated(0, delayed(time.Second/2, good))}, 0, "height 1000"},
		"a liar says rules 1":           {hosts{old, good, good, nil}, 0, "height 1000"},
		"a liar says rules 2":           {hosts{good, slow(old), slow(old), slow(old)}, 0, "time 0"},
		"only a liar says rules 2":      {hosts{good, nil, nil, nil}, 0, "time 0"},
		"two liars of seven":            {hosts{high, high, good, good, late, late, late}, 0, "height 1000"},
		"a liar of three":               {hosts{low, good, late}, 8 * h, "height 1000"},
		"two agree":                     {hosts{good, node(2, 1002, 0)}, 8 * h, "height 1000"},
		"a liar of two is high":         {hosts{high, late}, 0, "time 0"},
		"a liar of two is low":          {hosts{low, late}, 0, "time 0"},
		"one of two is down":            {hosts{nil, good}, -8 * h, "time 0"},
		"one of two hangs":              {hosts{hangs, good}, 8 * h, "time 0"},
		"rules 1, a fast clock":         {hosts{old}, 8 * h, "time 0"},
		"rules 1, a slow clock":         {hosts{old}, -8 * h, "time 0"},
		"rules 1, years off":            {hosts{old, old}, -100_000 * h, "time 0"},
		"rules 1, the node's is wrong":  {hosts{dated(-8*h, reporting(api.Status{Rules: 1, Skew: -8 * 3600}))}, 0, "time 0"},
		"rules 1, a liar's is wrong":    {hosts{node(1, 0, -8*h), slow(old), slow(old), slow(old)}, 8 * h, "time 0"},
		"rules 1, only a liar's, a day": {hosts{node(1, 0, 25*h), nil}, 0, "time 0"},
		"nobody answers":                {hosts{nil, hangs}, 8 * h, "time 8"},
	} {
		synctest.Test(t, func(t *testing.T) {
			maker := sealer(t, nil, c.nodes...)
			maker.SetClock(c.clock)
			if got := birthOf(maker.NewID()); got != c.want {
				t.Errorf("%s: %s, not %s", name, got, c.want)
			}
		})
	}
}

// A client that makes ids all the time never waits for one, and asks twice a second.
func TestIDsOfABusyClient(t *testing.T) {
	for name, other := range map[string]hosts{"alone": {}, "one hangs": {hangs}, "one is down": {nil}} {
		for _, nodes := range []int{1, 2, 3} {
			synctest.Test(t, func(t *testing.T) {
				var asked atomic.Int32
				began := time.Now()
				height := func() uint64 { return uint64(time.Since(began) / (20 * time.Millisecond)) }
				all := append(hosts{}, other...)
				for range nodes {
					all = append(all, dated(0, delayed(50*time.Millisecond, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
						asked.Add(1)
						reporting(api.Status{Nodes: 4, Rules: 2, Height: height()}).ServeHTTP(w, r)
					}))))
				}
				c := sealer(t, nil, all...)
				c.NewID()
				if took := time.Since(began); took > 50*time.Millisecond && (nodes > 1 || took > time.Second) {
					t.Errorf("%s, and %d others: the first id takes %s", name, nodes, took)
				}
				for range 2000 {
					before := time.Now()
					born, ok := c.NewID().Height()
					if time.Since(before) > 0 || ok && (born > height() || born+55 < height()) || !ok && (nodes > 1 || len(other) == 0) {
						t.Fatalf("%s, and %d others: after %s an id takes %s, and has height %d of %d", name, nodes, before.Sub(began), time.Since(before), born, height())
					}
					time.Sleep(10 * time.Millisecond)
				}
				if most := int32(nodes * 44); asked.Load() > most {
					t.Errorf("%s, and %d others: %d requests in 20 seconds", name, nodes, asked.Load())
				}
			})
		}
	}
}

// No id is made by a wrong clock while the node is down.
func TestIDWaitsForANode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _, d := shortcut(t, client.Config{})
		c.SetClock(-8 * time.Hour)
		there := time.Now().Add(time.Minute)
		d.handler, d.err = dated(0, d.handler), func(int32) error {
			if time.Now().Before(there) {
				return errDial
			}
			return nil
		}
		if r, err := c.Submit(t.Context(), []byte("x")); err != nil || birthOf(r.ID) != "time 0" {
			t.Errorf("%s: %v", birthOf(r.ID), err)
		}
	})
}

func TestWrongClockWithRealNodes(t *testing.T) {
	tier.Slow(t)
	ctx := t.Context()
	var urls []string
	for _, home := range must(abad.NewCluster(t.TempDir(), 4)) {
		n := must(abad.Open(home, abad.Options{Output: io.Discard}))
		urls = append(urls, n.URL())
		testnet.Go(t, n.Run)
	}
	must(connect(t, client.Config{URL: urls[0], Others: urls[1:]}).Submit(ctx, []byte("the first block")))
	for _, clock := range []time.Duration{8 * time.Hour, -8 * time.Hour} {
		for name, conf := range map[string]client.Config{
			"one node":           {URL: urls[0]},
			"all nodes":          {URL: urls[0], Others: urls[1:]},
			"one of two is down": {URL: nowhere(t), Others: urls[:1]},
		} {
			c := connect(t, conf)
			c.SetClock(clock)
			answers := c.SubmitAll(ctx, [][]byte{[]byte("a"), []byte("b")})
			note := func(r client.Receipt, err error) { answers = append(answers, client.Answer{Receipt: r, Err: err}) }
			note(c.Submit(ctx, []byte("plain")))
			note(c.SubmitID(ctx, c.NewID(), []byte("with an id")))
			if len(conf.Others) != 1 { // one of two is not enough for a key
				note(c.SubmitSealed(ctx, []byte("sealed")))
			}
			for i, a := range answers {
				if a.Err != nil || i == 4 && a.Receipt.Sealed != api.SealedOpen {
					t.Errorf("%s, a clock %s ahead: value %d: %+v", name, clock, i, a)
				}
			}
		}
	}
}
