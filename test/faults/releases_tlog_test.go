package faults

import (
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// witness returns one of the two followers that have cosigned the release's transparency log.
func (s *stored) witness(i int) *daemon {
	s.t.Helper()
	return s.follower(fmt.Sprint("witness", i), witnessPort+i, i, "--policy", filepath.Join(s.dir, "policy"), "--tiles", s.tiles(i))
}

func (s *stored) tiles(i int) string { return filepath.Join(s.dir, fmt.Sprint("tiles", i)) }

// verifiesLeaf checks a proof of the transparency log with the policy that readers have from the release.
func (s *stored) verifiesLeaf(value, file string) {
	s.t.Helper()
	command(s.t, "verify", "--policy", filepath.Join(s.said, "policy"), "--proof", file, value)
}

// transparency lets the followers go on with their tree. They prove old and new values, and the checkpoint that the
// release has published is the beginning of theirs.
func (s *stored) transparency() {
	s.t.Helper()
	c := s.beside(s.witness(0), s.witness(1))
	const value = "a new leaf"
	id := s.m.submit(0, value).ID
	c.startAll()
	defer c.kill(c.all()...)
	policy, err := c2sp.ParsePolicy(s.read("policy"))
	s.must(err)
	was, err := policy.Open(s.read("checkpoint"))
	s.must(err)
	for i, d := range c.nodes {
		var proof []byte
		c.poll("a checkpoint with the new value", func() (err error) {
			proof, err = d.client.TlogProof(within(s.t), id)
			return err
		})
		s.verifiesLeaf(value, s.save(string(proof)))
		s.verifiesLeaf("from all nodes, a1", s.save(command(s.t, "proof", "--api", s.url(witnessPort+i), "--format", "tlog", "a1")))

		read := func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(s.tiles(i), name)) }
		checkpoint, err := read("checkpoint")
		s.must(err)
		now, err := policy.Open(checkpoint)
		s.must(err)
		root, err := tiles.NewReader(now.Tree, func(t tlog.Tile) ([]byte, error) { return read(tiles.Path(t)) }).Root(was.N)
		if err != nil || root != was.Hash || now.N <= was.N {
			s.t.Errorf("follower %d has %d leaves, of which the first %d have the root %s, and not %s: %v", i, now.N, was.N, root, was.Hash, err)
		}
	}
}
