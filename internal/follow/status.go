package follow

import (
	"context"
	"fmt"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/log/health"
	"abad/internal/log/logstore"
	"abad/store"
)

// nextEra says what to do at the end of an era.
const nextEra = "the membership or the key has changed, and no node proves the next era. Restart the follower with the new cluster.toml"

// eraOver reports whether the copy ends with its era.
func (f *Follower) eraOver() (bool, error) {
	height := f.store.Height()
	if height == 0 || height <= f.conf.Rules.Ended.Last().Height {
		return false, nil
	}
	block, err := f.Block(height)
	return err == nil && block.Header.Last, err
}

// Cluster returns the id of the cluster.
func (f *Follower) Cluster() bft.Hash { return f.conf.Rules.Cluster }

// Status describes the follower in the words of a node. Its peers are those that it asks, in the given
// order. If the last block cannot be read, the error says why, and only Integrity is of use.
func (f *Follower) Status(context.Context) (s health.Status, err error) {
	s = health.New(f.conf.Quorum, f.conf.Rules.Cluster, f.conf.Rules.Ended, f.conf.Rules.Rules)
	s.Node, s.Started, s.Integrity = -1, f.view.started, f.copy.Repairer.Status()
	s.SetNames(f.conf.Names)
	s.Height, s.Certified = f.Height(), f.certified()
	f.Describe(&s.Status)
	s.Unopened = f.copy.Unsealer.Unopened()
	over := false
	if s.Hash, err = logstore.HashAt(f.store, s.Height); err == nil {
		over, err = f.eraOver()
	}
	if err != nil {
		return s, err
	}
	standing := f.view.standing(s.Height, time.Now())
	s.Peers, s.Behind, s.Left = standing.peers, standing.last-s.Height, f.progress.Left(s.Height, standing.last)
	s.Lag = standing.lag.Round(time.Millisecond).Seconds()
	checks := standing.checks(s.Behind)
	if why := f.stuck.Load(); why != nil && !standing.caughtUp {
		checks[len(checks)-1].Text = *why
	}
	if f.full.Load() || f.conf.Full != nil && f.conf.Full() {
		s.Halted, checks = api.HaltDiskFull, append(checks, api.ReadyCheck{Name: "store", Text: fullText})
	}
	if over {
		checks = append(checks, api.ReadyCheck{Name: "members", Text: nextEra})
	}
	topics, more := f.copy.Topics.Status()
	s.Topics = topics
	s.SetChecks(append(checks, more...)...)
	return s, nil
}

// checks names no peer, because everybody may read /readyz.
func (s standing) checks(behind uint64) []api.ReadyCheck {
	peers := api.ReadyCheck{
		Name: "peers", OK: s.inTouch > 0,
		Text: fmt.Sprintf("%d of the %d nodes that the follower asks have answered and were ready within %v, and it needs 1", s.inTouch, len(s.peers), maxLag),
	}
	if s.untrusted > 0 {
		peers.Text += fmt.Sprintf("; it does not trust the TLS certificates of %d", s.untrusted)
	}
	caughtUp := api.ReadyCheck{Name: "caught_up", OK: s.caughtUp, Text: fmt.Sprintf("the follower is %d blocks behind", behind)}
	if !s.caughtUp && behind == 0 {
		caughtUp.Text = "the follower does not know how far behind it is"
	}
	return []api.ReadyCheck{peers, caughtUp}
}

// Whole reports whether the copy lacks no block that its retention keeps.
func (f *Follower) Whole() bool {
	skipped, err := logstore.Skipped(f.store)
	return err == nil && len(skipped)+len(f.store.Gaps()) == 0
}

// caughtUpMeta marks a store that has replaced a damaged one, and has reached the end of the log since.
const caughtUpMeta = "caught-up"

// SetCaughtUp marks the store, and HasCaughtUp reports whether that was done.
func (f *Follower) SetCaughtUp() error { return f.store.SetMeta(caughtUpMeta, []byte{1}) }
func (f *Follower) HasCaughtUp() bool {
	_, err := f.store.Meta(caughtUpMeta)
	return err == nil
}

// Unsealed returns the last block up to which the follower has the openings of all sealed values.
func (f *Follower) Unsealed() uint64 { return f.copy.Unsealer.Complete() }

// Usage returns what the copy takes on the disk.
func (f *Follower) Usage() (store.Usage, error) { return f.store.Usage() }
