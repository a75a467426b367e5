package app

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"abad/internal/tier"
)

func coldKey(i int) string { return fmt.Sprintf("%scold/%05d%s", ofApp, i, strings.Repeat("x", 200)) }

// withColdKeys returns a machine at block 2 whose records and checksums each fill two tables.
func withColdKeys(t *testing.T) *Machine {
	m := open(t, tally{}, Config{Dir: t.TempDir()})
	applyOne(t, m, 1, "alice", `{"Add":1}`)
	for i := range 12_000 {
		if m.state.set(coldKey(i), []byte("1")); i%1000 == 999 {
			check(t, m.write(nil))
		}
	}
	applyOne(t, m, 2, "alice", `{"Add":1}`)
	return m
}

// mergeLosing makes badger merge all it has. The first tables of the result cannot be created, because their names are taken.
func mergeLosing(t *testing.T, db *badger.DB, tables uint64) {
	first := uint64(1)
	for _, info := range db.Tables() {
		first = max(first, info.ID+1)
	}
	first++ // the memtable is written before
	for id := first; id < first+tables; id++ {
		path := table.NewFilename(id, db.Opts().Dir)
		check(t, os.Mkdir(path, 0o700))
		defer os.Remove(path)
	}
	txn := db.NewTransactionAt(1, true)
	check(t, errors.Join(txn.Set([]byte("~"), nil), txn.CommitAt(1, nil), db.DropPrefix([]byte("~"))))
	if left := len(db.Tables()); left != max(0, 2-int(tables)) {
		t.Fatalf("%d tables are left", left)
	}
}

// rebuilds checks that the next host begins again if tables were lost, and only then.
func rebuilds(t *testing.T, dir string, lost bool) {
	m := hostIn(t, dir).machine
	if lost != (m.Height() == 0) {
		t.Fatalf("it starts at block %d", m.Height())
	}
	applyOne(t, m, 1, "alice", `{"Add":1}`)
	applyOne(t, m, 2, "alice", `{"Add":1}`)
	if answer, _, err := m.Ask("all", nil); string(answer) != "2" || err != nil {
		t.Errorf("%s, %v", answer, err)
	}
}

// The records and the checksums lose the same keys: none, the old ones, or all.
func TestAMergeLosesTablesOfARunningHost(t *testing.T) {
	tier.Slow(t)
	for lost := range uint64(3) {
		t.Run(fmt.Sprint(lost), func(t *testing.T) {
			m := withColdKeys(t)
			mergeLosing(t, m.db.records, lost)
			mergeLosing(t, m.db.checksums, lost)
			var want error
			if lost > 0 {
				want = ErrDamaged
			}
			if stopped := m.broken.Err() != nil; stopped != (lost > 0) {
				t.Errorf("stopped: %t", stopped)
			}
			if value, err := m.state.txn.get(coldKey(0)); !errors.Is(err, want) {
				t.Errorf("a cold key is %q, %v", value, err)
			}
			if answer, _, err := m.Ask("all", nil); !errors.Is(err, want) {
				t.Errorf("the answer is %s, %v", answer, err)
			}
			if err := m.Apply(t.Context(), crowdedLog[1]); !errors.Is(err, want) {
				t.Errorf("the next block: %v", err)
			}
			check(t, m.Close())
			if lost > 0 {
				rebuilds(t, m.config.Dir, true)
			}
		})
	}
}

// Nobody watches the merge, as under an earlier release. The first one wrote no total.
func TestAMergeLosesTablesBeforeAStart(t *testing.T) {
	tier.Slow(t)
	for _, total := range []bool{true, false} {
		for lost := range uint64(3) {
			t.Run(fmt.Sprint(lost, total), func(t *testing.T) {
				m := withColdKeys(t)
				if !total {
					txn := m.db.records.NewTransactionAt(m.at.Version, true)
					check(t, errors.Join(txn.Set([]byte(progressKey), m.state.stored(progressKey)), txn.CommitAt(m.at.Version, nil)))
				}
				check(t, m.Close())
				db := must(openBadger(m.config.Dir, badgerLog{slog.New(slog.DiscardHandler), func(err error) { t.Error(err) }}))
				mergeLosing(t, db, lost)
				check(t, db.Close())
				rebuilds(t, m.config.Dir, lost > 0)
			})
		}
	}
}
