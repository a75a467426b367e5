package doctor

import (
	"context"
	"os"

	"abad/internal/member/home"
	"abad/store"
)

// follower runs the checks that a follower's home allows. Its cluster and its nodes are on its command line, so only one
// that runs can tell of them.
func (e *examination) follower(ctx context.Context) Report {
	if conf, err := home.ReadConfig(e.Dir); err != nil {
		e.fail("home", "fix it, or move it away: abad follow writes a new one", "%v", err)
	} else {
		e.ok("home", "a follower's home: it has no member keys")
		e.home = &home.Home{Dir: e.Dir, Self: -1, Config: conf}
		_, err := os.Stat(e.home.Data())
		e.home.First = err != nil
		e.access()
		e.askNode(ctx)
		e.apiPort()
	}
	for _, p := range e.status.Peers {
		who := p.Addr
		if p.Name != "" {
			who = p.Name + " at " + p.Addr
		}
		if p.Up {
			e.ok("peers", "%s has block %d", who, p.Height)
		} else {
			e.warn("peers", "see AbadFollowerSourceDown in docs/runbook.md", "%s is unusable: %q", who, p.Error)
		}
	}
	if n := len(e.status.Gaps); n > 0 && e.status.Gaps[n-1].First > 1 {
		gap := e.status.Gaps[n-1]
		e.warn("store", "add a source that has them to --api", "it lacks the values of blocks %d to %d; abad status lists all gaps", gap.First, gap.Last)
	}
	if e.home != nil && store.Replacing(e.home.Data()) {
		e.warn("store", "add a source that has all blocks to --api, or delete data/replaced-* to give up what the new store lacks",
			"a damaged store is kept in %s, because it may be the only copy of some blocks", e.home.Data())
	}
	e.clock()
	e.descriptors()
	e.disk()
	return e.Report
}
