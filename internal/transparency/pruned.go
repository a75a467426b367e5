package transparency

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/pace"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// turn is how long tiles are copied from one member before it is the next one's turn. So a slow one holds nobody up.
const turn = time.Minute

// ErrPruned says that values are missing, and that there is nobody to ask for them.
var ErrPruned = errors.New("the nodes have pruned values that the tree needs")

// copyTiles gets the leaves up to a size that the copy of the log does not have: from the directory, where somebody may
// have put another follower's tiles, or from the other members.
func (b *builder) copyTiles(ctx context.Context, size int64) error {
	members := b.others.members()
	if b.turns == 0 {
		if err := b.copyFromDir(ctx); err != nil || b.tree.Size() >= size {
			return err
		}
	}
	if len(members) == 0 {
		return fmt.Errorf("%w, from number %d on, and the policy names no member to copy them from", ErrPruned, b.tree.Size())
	}
	if due, _ := b.reports.Allow("pruned", time.Now()); due {
		var names []string
		for _, m := range members {
			names = append(names, m.Name+" at "+m.URL)
		}
		b.conf.Log.Warn("the nodes have pruned values that the tree needs: copying tiles", "from", strings.Join(names, ", "), "first", b.tree.Size())
	}
	for retry := (pace.Backoff{Min: pause, Max: reportPause}); ; {
		for range members {
			m := members[b.turns%len(members)]
			b.turns++
			lie, err := b.copyFromMember(ctx, m)
			if err != nil || ctx.Err() != nil {
				return cmp.Or(err, ctx.Err())
			}
			if lie == nil && b.tree.Size() < size {
				lie = errors.New("its checkpoint does not have them yet")
			}
			if lie != nil {
				if due, _ := b.reports.Allow("member "+m.Name, time.Now()); due {
					b.conf.Log.Warn("cannot fetch the tiles from a member", "member", m.Name, "url", m.URL, "values", b.tree.Size(), "err", lie)
				}
			}
			if b.tree.Size() >= size {
				return nil
			}
		}
		if due, _ := b.reports.Allow("nobody", time.Now()); due {
			b.conf.Log.Error("cannot fetch the tiles from any member. If too few have the values to cosign them: move the directory data of this follower away, " +
				"and start it with --api of a follower that has them")
		}
		if err := retry.Wait(ctx); err != nil {
			return err
		}
	}
}

func (b *builder) copyFromDir(ctx context.Context) (err error) {
	note, lie := os.ReadFile(b.dir.File(CheckpointFile))
	if errors.Is(lie, fs.ErrNotExist) {
		return nil
	}
	if lie == nil {
		lie, err = b.copyFrom(ctx, note, b.dir.Read)
	}
	if lie != nil && ctx.Err() == nil {
		b.conf.Log.Warn("the tiles in the directory are unusable", "dir", b.conf.Tiles, "err", lie)
	}
	return cmp.Or(err, ctx.Err())
}

func (b *builder) copyFromMember(ctx context.Context, m c2sp.Party) (lie, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, turn, errors.New("trying the next member"))
	defer cancel()
	note, lie := b.others.checkpoint(ctx, m)
	if lie != nil {
		return lie, nil
	}
	return b.copyFrom(ctx, note, func(t tlog.Tile) ([]byte, error) { return b.others.tile(ctx, m, t) })
}

// copyFrom appends the leaves of a checkpoint's tree, each after it is checked. lie is what is wrong with the source, and
// err is about this machine.
func (b *builder) copyFrom(ctx context.Context, note []byte, source tiles.Source) (lie, err error) {
	s, lie := b.vouched(note)
	if lie != nil || s.N <= b.tree.Size() {
		return lie, nil
	}
	theirs, ours := tiles.NewReader(s.Tree, source), b.tree.Tree()
	root, lie := theirs.Root(ours.N)
	if lie != nil {
		return lie, nil
	}
	if root != ours.Hash {
		return nil, fmt.Errorf("%w: the members have another root for its first %d values", ErrOtherLog, ours.N)
	}
	for b.tree.Size() < s.N {
		if ctx.Err() != nil {
			return context.Cause(ctx), nil
		}
		leaves, lie := theirs.Leaves(b.tree.Size())
		if lie != nil {
			return lie, nil
		}
		for _, leaf := range leaves {
			if err := b.tree.Append(leaf); err != nil {
				return nil, err
			}
		}
		if due, _ := b.reports.Allow("progress", time.Now()); due {
			b.conf.Log.Info("copying tiles", "values", b.tree.Size(), "of", s.N)
		}
	}
	b.conf.Log.Info("the tiles are copied and checked", "values", s.N, "cosigned_by", strings.Join(b.cosigner.self.policy.Cosigners(s), ", "))
	return nil, nil
}

// vouched checks that a correct member has computed a checkpoint: one of f+1, or this one. The quorum of the policy may be
// weaker than that, or count witnesses who know nothing of the values.
func (b *builder) vouched(note []byte) (c2sp.Signed, error) {
	self := b.cosigner.self
	s, _, err := self.policy.OpenLog(note, self.policy.Witnesses...)
	if err != nil {
		return s, err
	}
	members, _ := self.policy.Group(Members)
	count, needed := members.Count(self.policy.Cosigners(s)), b.conf.Quorum.Amplify()
	if _, own := s.By(self.cosigner.Key); !own && count < needed {
		return s, fmt.Errorf("its checkpoint is cosigned by %d of the group %s, %d required", count, Members, needed)
	}
	return s, nil
}
