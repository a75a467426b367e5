package topics

import (
	"errors"
	"path/filepath"
	"time"

	"github.com/syndtr/goleveldb/leveldb"

	"abad/bft"
	"abad/internal/protocol/topictree"
)

// Fill gives the directory of a store an index with so many records, as if it had fetched them before its first block.
func Fill(dir string, count uint64, record func(i uint64) topictree.Record) error {
	s, err := openState(filepath.Join(dir, indexDir))
	if err != nil {
		return err
	}
	defer s.close()
	for err == nil && s.last.Records < count {
		var records [][]byte
		for i := s.last.Records; i < min(count, s.last.Records+chunkRecords); i++ {
			records = append(records, record(i).Encode())
		}
		err = errors.Join(s.addAll(s.last.Records, records), s.save(bft.Hash{}), s.free(func(version) bool { return true }))
	}
	if err = errors.Join(err, s.save(bft.Hash{})); err != nil {
		return err
	}
	return awaitCompaction(s.files)
}

// awaitCompaction waits until the database has stopped writing. Otherwise each node that gets a copy would work off the backlog.
func awaitCompaction(db *leveldb.DB) error {
	var stats leveldb.DBStats
	for tick := time.Tick(time.Second); ; <-tick {
		written := stats.IOWrite
		if err := db.Stats(&stats); err != nil || stats.IOWrite == written {
			return err
		}
	}
}
