package faults

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/log/idindex"
	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/proof"
	"abad/store"
)

// nodesOfVersion2 is [stored.nodes] for releases since 9eec08b. It also checks that their files have what came with that
// release, and that this is used as it is.
func (s *stored) nodesOfVersion2() {
	s.t.Helper()
	if r := s.m.roster(0); r.Rules < 2 || r.Former[0].Rules < 2 {
		s.t.Errorf("the cluster began with protocol version %d, and has %d", r.Former[0].Rules, r.Rules)
	}
	data := filepath.Join(s.m.nodes[0].home, home.DataDir)
	db, err := store.Open(data, store.Options{Log: slog.New(slog.DiscardHandler)})
	s.must(err)
	s.indexHasAll(filepath.Join(data, "ids"), db)
	var uncertified []uint64
	for h := uint64(1); h < db.Certified(); h++ {
		if _, err := db.Certificate(h); errors.Is(err, store.ErrNotFound) {
			uncertified = append(uncertified, h)
		}
	}
	if s.must(db.Close()); len(uncertified) == 0 {
		s.t.Error("every block has its own certificate")
	}

	s.nodes()
	c, err := client.New(client.Config{URL: s.url(0), Records: true})
	s.must(err)
	defer c.Close()
	for _, h := range uncertified {
		b, err := c.Block(within(s.t), h)
		if err = errors.Join(err, proof.CheckBlock(s.key(s.eras), b)); err != nil {
			s.t.Errorf("block %d gets no certificate: %v", h, err)
		}
	}
	outcomes := 0
	for e, err := range c.Log(within(s.t), client.Position{Block: 1}) {
		if s.must(err); e.Type == api.RecordOutcome {
			outcomes++
		}
	}
	if outcomes < 2*s.eras { // a vote and an agreement each
		s.t.Errorf("the log has %d outcomes of %d eras", outcomes, s.eras)
	}
}

// indexHasAll checks that the stored id index finds every value of the release's log, without reading a block.
func (s *stored) indexHasAll(dir string, db *store.Store) {
	s.t.Helper()
	if files, err := os.ReadDir(dir); len(files) == 0 {
		s.t.Fatalf("there is no id index: %v", err)
	}
	index := idindex.New(dir, withoutValues{db}, slog.New(slog.DiscardHandler))
	ctx, stop := context.WithCancel(within(s.t))
	var running sync.WaitGroup
	running.Go(func() { index.Run(ctx) })
	defer running.Wait()
	defer stop()
	var ids []batch.ValueID
	var places []api.Position
	for line := range strings.Lines(string(s.read("log"))) {
		var at api.Position
		var text string
		_, err := fmt.Sscan(line, &at.Block, &at.Index, &text)
		s.must(err)
		id, err := batch.ParseID(text)
		s.must(err)
		ids, places = append(ids, id), append(places, at)
	}
	index.Await(ctx, 1, places[len(places)-1].Block)
	for i, id := range ids {
		if _, found, _ := index.Lookup(api.Position{}, batch.Value{ID: id}); !slices.Contains(found, places[i]) {
			s.t.Errorf("value %s is at %s, and the stored index names %v", id, places[i], found)
		}
	}
}

// withoutValues is a log from which no index can be rebuilt.
type withoutValues struct{ *store.Store }

func (withoutValues) Skipped() [][2]uint64 { return nil }

func (withoutValues) WaitHeight(ctx context.Context, _ uint64) error {
	<-ctx.Done()
	return ctx.Err()
}

func (l withoutValues) Hash(height uint64) (bft.Hash, error) { return logstore.HashAt(l.Store, height) }

func (withoutValues) IDs(uint64, func(uint64, batch.ValueID)) (int, error) { return 0, nil }
