package faults

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/store"
)

// The only source of a damaged archive has pruned. The archive serves again, and keeps its damaged files until it has all values.
func TestADamagedArchive(t *testing.T) {
	tier.Slow(t)
	m := &members{cluster: newCluster(t, 1)}
	m.startAll()
	m.ready(0)
	archive, other := m.follower(), m.follower()
	old, kept := m.submit(0, "old"), m.submit(0, "kept")
	serves := func(c *cluster, block uint64, want int) {
		t.Helper()
		c.poll(fmt.Sprint("status ", want, " for block ", block), func() error {
			if status, body := get(fmt.Sprint(c.nodes[0].url, "/v1/log/", block, ".0")); status != want {
				return fmt.Errorf("%d %s", status, body)
			}
			return nil
		})
	}
	for _, f := range []*cluster{archive, other} {
		f.start(0)
		serves(f, kept.Block, http.StatusOK)
	}
	archive.stop(0)
	m.stop(0)
	s, err := store.Open(filepath.Join(m.nodes[0].home, home.DataDir), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	data := filepath.Join(archive.nodes[0].home, home.DataDir)
	head := filepath.Join(data, "HEAD")
	if err := errors.Join(logstore.SetPruned(s, old.Block), s.DropBatches(old.Block), s.Close(), changeByte(head, 20, 1), changeByte(head, 4096+20, 1)); err != nil {
		t.Fatal(err)
	}
	m.start(0)
	archive.start(0)
	archive.said(0, "the damaged store is kept while")
	serves(archive, kept.Block, http.StatusOK)
	serves(archive, old.Block, http.StatusGone)

	// It needs no source to serve after a restart.
	archive.stop(0)
	m.stop(0)
	archive.start(0)
	serves(archive, kept.Block, http.StatusOK)
	archive.stop(0)
	aside, _ := filepath.Glob(filepath.Join(data, "replaced-*", "values"))
	if len(aside) != 1 {
		t.Fatalf("the damaged values are in %v", aside)
	}

	m.start(0)
	command := archive.nodes[0].host
	command[len(command)-1] += "," + other.nodes[0].url
	archive.start(0)
	serves(archive, old.Block, http.StatusOK)
	archive.poll("the end of the damaged store", func() error {
		if _, err := os.Stat(aside[0]); err == nil {
			return errors.New("it is there")
		}
		return nil
	})
}
