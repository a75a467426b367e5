// Package transparency publishes a follower's copy of the log as a transparency log in the formats of C2SP. It has three
// parts, see README.md and docs/witnesses.md:
//
//   - The builder turns blocks into tiles. About once a second it makes them durable, and hands the tree on.
//   - The cosigner signs that tree, and those of other members if they are a prefix of it.
//   - The publisher asks the others for their cosignatures, and writes the checkpoint when it has a quorum.
//
// The builder never waits for the publisher. So members who wait for each other's signatures still make progress.
//
// Package tiles has the files, and c2sp the text formats. This layer may import those below it. Its owner hands it the blocks,
// so it imports neither internal/log nor internal/follow.
package transparency

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/mod/sumdb/tlog"
	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
	"abad/ledger"
)

// The files beside the tiles.
const (
	CheckpointFile = "checkpoint"
	PolicyFile     = "policy"
)

const (
	// pause is the least time between two trees that a follower signs by itself, and between two checkpoints. Each leaves
	// partial tiles.
	pause = time.Second
	// longestPause is that time while there is no quorum. It leaves requests on slow links time to arrive.
	longestPause = 4 * time.Second
	// patience is how long a cosigner waits for a tree that it does not have yet.
	patience = 5 * time.Second
)

// Blocks is a verified copy of the log, see logstore.Reader.
type Blocks interface {
	Height() uint64
	Lacks(height uint64) bool // its values
	WaitHeight(ctx context.Context, height uint64) error
	Block(height uint64) (*ledger.Block, error)
	Values(height uint64) ([]batch.Value, error)
}

// Config describes a follower's part in a transparency log.
type Config struct {
	Tiles  string // the directory for readers
	State  string // a directory for nobody else
	Origin string // the name of the log; "": that in Policy
	// Policy has the keys of this follower, and the addresses of those to ask. Nil: it signs alone.
	Policy              *c2sp.Policy
	LogKey, CosignerKey ed25519.PrivateKey
	Quorum              bft.Quorum     // of the cluster
	RootCAs             *x509.CertPool // for the addresses in Policy; nil: those of the system
	Interval            time.Duration  // for each request to a witness that is no follower; 0: [DefaultInterval]
	Log                 *slog.Logger   // required
}

// Log is a transparency log. It is safe for concurrent use. Create one with [Open], run it, and close it.
type Log struct {
	conf      Config
	dir       *tiles.Dir
	state     *state
	original  *original
	tiles     *tiles.Mender
	earlier   []tlog.Tree // what was signed or published before, and must be the start of all that follows
	others    *others
	builder   *builder
	cosigner  *cosigner
	publisher *publisher
	unwritten bool // the policy, for lack of room
}

// Open checks the directories, and writes the policy. It starts nothing.
func Open(conf Config) (_ *Log, err error) {
	self, err := identify(conf)
	if err != nil {
		return nil, err
	}
	l := &Log{conf: conf}
	if l.dir, err = tiles.Open(conf.Tiles); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.Close())
		}
	}()
	if l.state, err = openState(conf.State, self.origin(), conf.Log); err != nil {
		return nil, err
	}
	if l.state.last != nil {
		l.earlier = append(l.earlier, l.state.last.Tree)
	}
	found, err := l.readCheckpoint(self)
	if err != nil {
		return nil, err
	}
	if err := l.checkPolicy(self.policy, found); err != nil {
		return nil, err
	}
	if err := l.writePolicy(self.policy); err != nil && !l.unwritten {
		return nil, err
	}
	if members, _ := self.policy.Group(Members); members.Needed < conf.Quorum.Amplify() {
		conf.Log.Warn("a checkpoint does not show that a correct member has this log: the policy's group "+Members+" needs too few cosignatures",
			"needs", members.Needed, "should_need", conf.Quorum.Amplify())
	}
	l.original = &original{state: l.state, log: conf.Log}
	l.state.sizes.original, l.dir.Mended = l.original, l.original.mended
	l.tiles = &tiles.Mender{Dir: l.dir, Leaves: l.original.leaves, Mended: l.original.mended}
	l.others = newOthers(self, conf.RootCAs)
	l.cosigner = &cosigner{self: self, tiles: l.tiles, evidence: newEvidence(conf.State, conf.Log), early: map[c2sp.Key]*claim{}}
	l.publisher = newPublisher(conf, l.cosigner, l.others, found)
	l.builder = &builder{conf: conf, dir: l.dir, state: l.state, earlier: l.earlier, others: l.others, cosigner: l.cosigner, pause: l.publisher.pause}
	if found == nil { // readers may have seen any of these
		for _, t := range l.earlier {
			l.publisher.least = max(l.publisher.least, t.N)
		}
	}
	return l, nil
}

// readCheckpoint returns the checkpoint in the directory, if it is valid.
func (l *Log) readCheckpoint(self identity) (*c2sp.Signed, error) {
	path := l.dir.File(CheckpointFile)
	data, err := text.ReadBytes(path, c2sp.MaxNote)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil && !system.BadRead(err) {
		return nil, err
	}
	unreadable := err != nil
	data = text.Clean(data)
	c, err := c2sp.Unsigned(data)
	ours := bytes.HasPrefix(data, []byte(self.origin()+"\n")) || bytes.Contains(data, []byte("\n— "+self.origin()+" "))
	if unreadable || ours && (err != nil || c.Origin != self.origin()) {
		l.conf.Log.Warn("the checkpoint is damaged, and will be replaced", "file", path)
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w: remove it, or choose another directory", path, err)
	}
	if c.Origin != self.origin() {
		return nil, fmt.Errorf("%s belongs to the log %.60q, not to %q: choose another directory", path, c.Origin, self.origin())
	}
	if s, err := self.policy.Open(data); err == nil {
		l.earlier = append(l.earlier, c.Tree)
		return &s, nil
	}
	if _, err := c2sp.Open(data, self.log.Key); err == nil { // under an earlier policy
		l.earlier = append(l.earlier, c.Tree)
	}
	return nil, nil
}

// ErrNoPolicy says that a follower would sign alone where readers trust other keys.
var ErrNoPolicy = errors.New("names other signers, and this follower has no policy")

// checkPolicy returns an error if the policy in the directory must not be replaced.
func (l *Log) checkPolicy(policy *c2sp.Policy, found *c2sp.Signed) error {
	path := l.dir.File(PolicyFile)
	old, err := ReadPolicy(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case system.BadRead(err) && (l.conf.Policy != nil || found != nil && l.signedAlone()):
		l.conf.Log.Warn("the policy is damaged, and will be replaced", "file", path)
	case err != nil:
		return fmt.Errorf("%w: remove it, or choose another directory", err)
	case l.conf.Policy == nil && old.String() != policy.String():
		return fmt.Errorf("%s %w", path, ErrNoPolicy)
	}
	return nil
}

// signedAlone reports whether the checkpoint has only the two signatures that one follower makes.
func (l *Log) signedAlone() bool {
	data, err := text.ReadBytes(l.dir.File(CheckpointFile), c2sp.MaxNote)
	return err == nil && bytes.Count(data, []byte("\n— ")) == 2
}

func (l *Log) writePolicy(policy *c2sp.Policy) error {
	err := l.dir.Replace(PolicyFile, []byte(policy.String()))
	l.unwritten = system.NoRoom(err)
	return err
}

// publish first writes the policy, if there was no room at the start. A failure ends the builder too, so it waits for
// the signature that pruning needs.
func (l *Log) publish(ctx context.Context) error {
	if l.unwritten {
		if _, err := l.cosigner.head.wait(ctx, func(*head) bool { return true }); err != nil {
			return err
		}
		if err := l.writePolicy(l.cosigner.self.policy); err != nil {
			return err
		}
	}
	return l.publisher.run(ctx)
}

// Run publishes the blocks until ctx ends, and then returns nil. An error is about this machine, [ErrDamaged],
// [ErrOtherLog] or [ErrPruned], or wraps one of blocks. After it, Run can be called again.
func (l *Log) Run(ctx context.Context, blocks Blocks) error {
	l.builder.blocks = blocks
	l.original.blocks.set(&blocks)
	parts, running := errgroup.WithContext(ctx)
	parts.Go(func() error { return l.builder.run(running) })
	parts.Go(func() error { return l.publish(running) })
	if err := parts.Wait(); ctx.Err() == nil {
		return fmt.Errorf("transparency log: %w", err)
	}
	return nil
}

// Close gives up the directories.
func (l *Log) Close() error {
	if l.others != nil {
		l.others.client.CloseIdleConnections()
	}
	return errors.Join(l.state.close(), l.dir.Close())
}

// Origin returns the name of the log.
func (l *Log) Origin() string { return l.cosigner.self.origin() }

// Height returns the last block of the last tree that this process has signed. The values up to there are not read again,
// not even after a crash.
func (l *Log) Height() uint64 { return cmp.Or(l.cosigner.head.get(), new(head)).height }

// File returns [CheckpointFile] or [PolicyFile], from memory. While there is no checkpoint that the policy accepts, the
// error is a [fs.ErrNotExist].
func (l *Log) File(name string) ([]byte, error) {
	if name == PolicyFile {
		return []byte(l.cosigner.self.policy.String()), nil
	}
	if s := cmp.Or(l.publisher.published.get(), l.publisher.found); s != nil && name == CheckpointFile {
		return s.Bytes(), nil
	}
	return nil, fs.ErrNotExist
}

// Errors of [Log.Tile].
var (
	ErrNoTile   = errors.New("the tree has no such tile")
	ErrStarting = errors.New("this follower is still computing its tree")
)

// Tile returns a tile of the largest tree that was signed, checked against its root. An error is [ErrNoTile],
// [ErrStarting] or an [ErrDamaged].
func (l *Log) Tile(t tlog.Tile) (*tiles.Content, error) {
	signed := l.cosigner.head.get()
	if signed == nil {
		for _, tree := range l.earlier {
			if !tiles.InTree(t, tree.N) {
				continue
			}
			if content, err := l.tiles.Open(tree, t); err == nil {
				return content, nil
			}
		}
		return nil, ErrStarting
	}
	if !tiles.InTree(t, signed.N) {
		return nil, ErrNoTile
	}
	content, err := l.tiles.Open(signed.Tree, t)
	if err != nil {
		return nil, damaged(l.dir, err)
	}
	return content, nil
}

// Cosign answers add-checkpoint of tlog-witness. What is wrong with a request is a [*Refusal].
func (l *Log) Cosign(ctx context.Context, request []byte) ([]byte, error) {
	return l.cosigner.answer(ctx, request)
}

// Prove waits until a checkpoint is published that has the value at a position, and returns its proof.
func (l *Log) Prove(ctx context.Context, block ledger.BlockHeader, index uint64) ([]byte, error) {
	if _, err := l.cosigner.head.wait(ctx, func(h *head) bool { return h.height >= block.Epoch }); err != nil {
		return nil, err
	}
	before, err := l.original.sizeBefore(block)
	if err != nil {
		return nil, err
	}
	p := c2sp.Proof{Index: before + int64(index)}
	s, err := l.publisher.published.wait(ctx, func(s *c2sp.Signed) bool { return s.N > p.Index })
	if err != nil {
		return nil, err
	}
	if p.Hashes, err = tlog.ProveRecord(s.N, p.Index, l.tiles.Reader(s.Tree)); err != nil {
		return nil, damaged(l.dir, err)
	}
	p.Note = s.Bytes()
	return p.Bytes(), nil
}

// Metrics returns what to register.
func (l *Log) Metrics() []prometheus.Collector {
	gauge := func(name, help string, value func() int64) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, func() float64 { return float64(value()) })
	}
	return []prometheus.Collector{
		gauge("abad_tlog_tree_size", "Number of values in the last Merkle tree that this follower signed for the transparency log.", func() int64 {
			return cmp.Or(l.cosigner.head.get(), new(head)).N
		}),
		gauge("abad_tlog_checkpoint_size", "Number of values in the transparency log's published checkpoint.", func() int64 {
			return cmp.Or(l.publisher.published.get(), new(c2sp.Signed)).N
		}),
		gauge("abad_tlog_evidence_files", "Conflicting signed checkpoints stored as evidence, including those from before the process started.", l.cosigner.evidence.files),
		gauge("abad_tlog_height", "Height of the last block whose values are all in a Merkle tree that this follower has signed.", l.builder.covered.Load),
		l.publisher.cosigned, l.cosigner.evidence.count,
	}
}
