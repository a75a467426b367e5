package follow

import (
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/testing/apitest"
)

// scene is a view with a clock.
type scene struct {
	*view
	now time.Time
}

func newScene(peers int) *scene {
	now := time.Unix(1e9, 0)
	return &scene{newView(make([]Peer, peers), now), now}
}

func (s *scene) pass(d time.Duration) { s.now = s.now.Add(d) }

func (s *scene) says(peer bft.ID, height uint64, lag time.Duration) {
	s.heard(peer, api.Status{Cluster: bft.Hash{1}, Height: height, Lag: lag.Seconds()}, nil, s.now, s.now)
}

func (s *scene) expect(t *testing.T, when string, height uint64, caughtUp bool, behind uint64) {
	t.Helper()
	if got := s.standing(height, s.now); got.caughtUp != caughtUp || got.last-height != behind {
		t.Errorf("%s: %+v", when, got)
	}
}

func TestCutOff(t *testing.T) {
	s := newScene(1)
	s.expect(t, "before any answer", 7, false, 0)
	s.says(0, 7, 0)
	s.heard(0, api.Status{}, errSilent, s.now, s.now)
	s.pass(maxLag - 1)
	s.expect(t, "during a restart", 7, true, 0)
	s.pass(1)
	s.expect(t, "after that", 7, false, 0)
	if got := s.standing(7, s.now); got.inTouch != 0 || got.peers[0].Up || got.peers[0].Error != errSilent.Error() {
		t.Errorf("%+v", got)
	}
	s.says(0, 9, 0)
	s.expect(t, "back, and behind", 7, false, 2)
	s.expect(t, "with the blocks", 9, true, 0)
}

// Under load a follower never has the last block.
func TestBusyLog(t *testing.T) {
	s := newScene(1)
	s.says(0, 0, 0)
	s.expect(t, "at the start", 0, true, 0)
	for height := uint64(0); height < 5000; height += 100 {
		s.pass(watchPause)
		s.says(0, height+100, 0)
		s.saw(height+90, false, s.now)
		s.expect(t, "keeping up", height, true, 100)
	}
	s.pass(maxOwed - 1)
	s.expect(t, "slow", 4900, true, 100)
	s.pass(1)
	s.expect(t, "too slow", 4900, false, 100)
}

func TestLiesAboutTheHeight(t *testing.T) {
	s := newScene(2)
	for range 20 {
		s.says(0, math.MaxUint64, -time.Hour)
		s.says(1, 7, 0)
		s.expect(t, "beside one that names too much", 7, true, 0)
		s.pass(watchPause)
	}

	s = newScene(1)
	s.says(0, math.MaxUint64, 0)
	s.says(0, 7, -time.Hour)
	s.expect(t, "after a lie", 7, true, 0)
	s.pass(maxLag)
	s.expect(t, "after a word from the future", 7, false, 0)

	s = newScene(2)
	s.says(0, 0, 0)
	s.saw(200, true, s.now)
	s.expect(t, "beside one that names too little", 7, false, 193)
	s.expect(t, "between two offers", 200, false, 0)
	s.saw(0, false, s.now)
	s.expect(t, "if the rest was made up", 200, true, 0)
}

// Two followers follow each other, and have lost their node.
func TestFollowersDoNotKeepEachOtherReady(t *testing.T) {
	a, b := newScene(2), newScene(1)
	a.says(1, 7, 0)
	for began := a.now; a.now.Sub(began) < maxLag; b.now = a.now {
		b.says(0, 7, a.standing(7, a.now).lag)
		a.says(0, 7, b.standing(7, b.now).lag)
		b.expect(t, "at first", 7, true, 0)
		a.pass(watchPause)
	}
	a.expect(t, "the first", 7, false, 0)
	b.expect(t, "the second", 7, false, 0)
}

// A peer that was down, and then has another log, is news twice. Otherwise the log would not say why the follower stands still.
func TestFirstFaultIsNews(t *testing.T) {
	s := newScene(1)
	for i, c := range []struct{ lied, news bool }{{false, true}, {false, false}, {true, true}, {true, false}} {
		if got := s.failed(0, errors.New("no"), c.lied); got != c.news {
			t.Errorf("failure %d is news: %v", i, got)
		}
	}
}

// Only a peer that is ready, and has our log, vouches for the copy.
func TestWhoVouches(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, "value")
	cluster := c.Nodes[0].Cluster()
	conf := config(t, c, c.URLs...)
	f, follower, stop := run(t, conf)
	same(t, c, f, follower, height)
	for s := (api.Status{}); !s.Ready; {
		var err error
		if s, err = follower.Status(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	stop()
	for why, status := range map[string]api.Status{
		"it is not ready: cut off":    {Cluster: cluster, Unready: []string{"cut off"}},
		"it is in cluster":            {Cluster: bft.Hash{1}, Ready: true},
		"is not the one in this copy": {Cluster: cluster, Ready: true, Height: height},
	} {
		conf.Peers = config(t, c, claiming(t, status)).Peers
		_, follower, stop := run(t, conf)
		for said := ""; !strings.Contains(said, why); {
			s, err := follower.Status(t.Context())
			if err != nil || s.Ready {
				t.Fatalf("%s: %+v, %v", why, s, err)
			}
			said = s.Peers[0].Error
		}
		stop()
	}
}
