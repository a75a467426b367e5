package follow

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
)

const (
	// The pause between two requests for a peer's status doubles from firstWatchPause to watchPause: a follower that starts
	// together with its nodes is ready soon after them.
	firstWatchPause = 50 * time.Millisecond
	watchPause      = 2 * time.Second
	// watchTimeout is how long a peer has for its status. A node gives up on it after as long.
	watchTimeout = 5 * time.Second
	// longTrouble is how long a peer is of no use before the log says so. A restart is no news.
	longTrouble = 5 * time.Second
)

var errSilent = fmt.Errorf("it does not answer within %v", watchTimeout)

// watch asks a peer again and again how far it is. Its offers do not tell: one that is cut off offers nothing, like one whose log rests.
func (f *Follower) watch(ctx context.Context, peer bft.ID) {
	p, well, said := f.conf.Peers[peer], time.Now(), false
	for pauses := (pace.Backoff{Min: firstWatchPause, Max: watchPause}); ; {
		asked := time.Now()
		limited, cancel := context.WithTimeout(ctx, watchTimeout)
		s, trouble := p.API.Status(limited)
		if trouble == nil {
			trouble = f.judge(s)
		} else if s = (api.Status{}); limited.Err() != nil {
			trouble = errSilent
		}
		if cancel(); ctx.Err() != nil {
			return
		}
		s.Name = f.nameOf(s)
		f.view.heard(peer, s, trouble, asked, time.Now())
		f.view.reach(f.Height())
		if s.Cluster != f.Cluster() {
			s = api.Status{}
		}
		f.view.holds(peer, holdingsOf(s))
		switch {
		case trouble == nil:
			if said {
				f.conf.Log.Info("a node is up to date again", "peer", p.Name)
			}
			well, said = time.Now(), false
		case !said && (time.Since(well) >= longTrouble || errors.Is(trouble, errStranger)):
			f.conf.Log.Warn("a node cannot confirm the height of the log", "peer", p.Name, "err", trouble)
			said = true
		}
		if pauses.Wait(ctx) != nil {
			return
		}
	}
}

// nameOf returns the name of the member whose status this claims to be. It is from the follower's own roster.
func (f *Follower) nameOf(s api.Status) string {
	if s.Cluster != f.Cluster() || s.Era != f.conf.Rules.Ended.Era() {
		return ""
	}
	return f.conf.Names.Of(s.Node)
}

var errStranger = errors.New("a different node responds at that address")

// judge returns why a status says nothing about the end of the log, or nil.
func (f *Follower) judge(s api.Status) error {
	if own := f.Cluster(); s.Cluster != own {
		return fmt.Errorf("%w: it is in cluster %s, and not in %s", errStranger, s.Cluster.Short(), own.Short())
	}
	if !s.Ready {
		return fmt.Errorf("it is not ready: %.300s", strings.Join(s.Unready, "; "))
	}
	if s.Height <= f.Height() {
		if ours, err := logstore.HashAt(f.store, s.Height); err == nil && s.Height > 0 && ours != s.Hash {
			return fmt.Errorf("its block %d is not the one in this copy", s.Height)
		}
	}
	return nil
}
