package member

import (
	"cmp"
	"context"
	"slices"
	"time"

	"abad/internal/base/pace"
	"abad/internal/follow"
	"abad/internal/member/home"
	"abad/proof"
)

// A follower that begins with a recent cluster.toml has seen no earlier key end. Without those links its proofs would fail
// under the earlier keys, so it gets them from its peers, and never drops one.

const (
	// linksPatience is how long the start of a follower waits for links.
	linksPatience = time.Second
	// lastLinksPause is the longest pause before the peers are asked for them again.
	lastLinksPause = 10 * time.Second
)

// withLinks adds to an introduction those links of a list that it lacks and that fit its roster. The roster has the hash
// and the keys of each, so the list needs no trust.
func withLinks(i home.Introduction, list []proof.Link) home.Introduction {
	tried := map[uint64]bool{}
	for _, l := range i.Links {
		tried[l.Header.Era] = true
	}
	i.Links = slices.Clone(i.Links)
	for _, l := range list {
		if !tried[l.Header.Era] && sound(home.Introduction{Roster: i.Roster, Links: []proof.Link{l}}) {
			i.Links = append(i.Links, l)
		}
		tried[l.Header.Era] = true
	}
	slices.SortFunc(i.Links, func(a, b proof.Link) int { return cmp.Compare(a.Header.Era, b.Header.Era) })
	return i
}

// lacksLinks reports whether an introduction has no link for some change of the key.
func lacksLinks(i home.Introduction) bool {
	for era := uint64(1); era < i.Roster.Ended.Era(); era++ {
		changed := i.Roster.KeyIn(era).String() != i.Roster.KeyIn(era+1).String()
		if changed && !slices.ContainsFunc(i.Links, func(l proof.Link) bool { return l.Header.Era == era }) {
			return true
		}
	}
	return false
}

// askLinks asks all peers once for the links that an introduction lacks. It reports whether it has got any.
func askLinks(ctx context.Context, i home.Introduction, peers []follow.Peer, patience time.Duration) (home.Introduction, bool) {
	if !lacksLinks(i) {
		return i, false
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	lists := make(chan []proof.Link, len(peers))
	for _, p := range peers {
		go func() {
			var theirs home.Introduction
			if document, err := p.API.Eras(ctx); err == nil {
				theirs, _ = home.ReadEras(document)
			}
			lists <- theirs.Links
		}()
	}
	had := len(i.Links)
	for range peers {
		if i = withLinks(i, <-lists); !lacksLinks(i) {
			cancel()
		}
	}
	return i, len(i.Links) > had
}

// awaitLinks asks the peers until they add to the links of an introduction, and then returns [errMoved]: the follower
// begins again, and stores them. It returns nil if none is missing, or ctx ends.
func (l *follower) awaitLinks(ctx context.Context, i home.Introduction) error {
	for pause := (pace.Backoff{Min: linksPatience, Max: lastLinksPause}); lacksLinks(i) && pause.Wait(ctx) == nil; {
		if more, got := askLinks(ctx, i, l.peers, askTimeout); got {
			l.links = more.Links
			return errMoved
		}
	}
	return nil
}

// completeLinks adds the links that the peers have, and stores them.
func (l *follower) completeLinks(ctx context.Context, i home.Introduction) home.Introduction {
	more, _ := askLinks(ctx, withLinks(i, l.links), l.peers, linksPatience)
	if l.links = more.Links; len(more.Links) > len(i.Links) {
		if err := l.home.WriteFollowed(more); err != nil { // a full disk still serves readers
			l.options.Log.Warn("cannot store the links from earlier keys", "err", err)
		}
	}
	return more
}
