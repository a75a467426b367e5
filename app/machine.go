package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/pace"
)

// Config says whose state a [Machine] keeps, and where.
type Config struct {
	// Name is the application's name: 1 to 32 lower-case letters, digits and dashes.
	Name string
	// Dir is the directory of the state. "": it is in memory.
	Dir string
	// Log gets panics of the application, and warnings. Default: slog.Default().
	Log *slog.Logger
}

// Machine keeps the state of an application, and applies blocks to it. Apply and Close
// are for one goroutine, everything else can be called at any time in between.
type Machine struct {
	app    App
	config Config
	db     *badger.DB
	broken context.Context // ends when the database fails; the cause is the reason

	at     progress // with what is not written yet
	sum    sum
	state  *state
	unsaid unsaid

	mu      sync.RWMutex
	done    progress // as it is written
	readers map[*state]uint64
	using   sync.WaitGroup
	closed  bool
}

// Open opens the state of an application, or begins a new one. The caller must call
// Close.
func Open(a App, c Config) (*Machine, error) {
	if err := checkName(c.Name); err != nil {
		return nil, err
	}
	if c.Log == nil {
		c.Log = slog.Default()
	}
	broken, fail := context.WithCancelCause(context.Background())
	db, err := openDatabase(c.Dir, c.Log, fail)
	if err != nil {
		return nil, err
	}
	m := &Machine{app: a, config: c, db: db, broken: broken, readers: map[*state]uint64{}}
	err = m.reload()
	if err == nil && m.at.Version == 0 && db.MaxVersion() > 0 { // a crash has left a part of a snapshot
		err = errors.Join(m.empty(), m.reload())
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("state in %q: %w", c.Dir, err), db.Close())
	}
	return m, nil
}

func checkName(name string) error {
	if name == "" || len(name) > 32 || strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return fmt.Errorf("%q is no name for an application: it has 1 to 32 lower-case letters, digits and dashes", name)
	}
	return nil
}

// reload goes back to what is written.
func (m *Machine) reload() error {
	p, err := readProgress(m.db, ^uint64(0))
	if err != nil {
		return err
	}
	if p.Version > 0 && p.App != m.config.Name {
		return fmt.Errorf("it belongs to application %q, not to %q", p.App, m.config.Name)
	}
	p.App, p.Cluster = m.config.Name, cmp.Or(p.Cluster, m.at.Cluster)
	m.at = p
	m.sum.load(p.Sum)
	m.unsaid.said.Store(max(m.unsaid.said.Load(), p.Said))
	m.renew()
	return nil
}

// bind says which cluster's log this is. The state of another one is refused.
func (m *Machine) bind(cluster string) error {
	if m.at.Cluster != "" && m.at.Cluster != cluster {
		return fmt.Errorf("state in %q: it is from cluster %.8s, and the node is in %.8s", m.config.Dir, m.at.Cluster, cluster)
	}
	m.at.Cluster = cluster
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done.Cluster = cluster
	return nil
}

// cluster returns the id of the cluster in hexadecimal, or "" if it is not known yet.
func (m *Machine) cluster() string { return m.written().Cluster }

// renew begins with the last version that is written.
func (m *Machine) renew() {
	if m.state != nil {
		m.state.txn.Discard()
	}
	m.state = newState(m.db.NewTransactionAt(m.at.Version, false))
	m.unsaid.list = nil
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done = m.at
	oldest := min(m.at.Points[1].Version, m.at.Whole)
	for _, version := range m.readers {
		oldest = min(oldest, version)
	}
	m.db.SetDiscardTs(oldest)
}

// ErrClosed means that the machine is closed.
var ErrClosed = errors.New("the application has stopped")

// use keeps the database open until the caller calls m.using.Done.
func (m *Machine) use() error {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if m.closed {
		return ErrClosed
	}
	m.using.Add(1)
	return nil
}

// Close waits for all running calls, and closes the database. Later calls return
// [ErrClosed]. If the database has failed, and cannot be closed for that reason, Close returns
// the reason.
func (m *Machine) Close() error { return m.guard(m.close) }

// endWithin is how long calls can take once the database has failed. Tests change it.
var endWithin = 5 * time.Second

// guard calls run, which uses the database, and returns its error. On a disk without room for
// another file, run can hang for ever. Then guard returns why the database has failed.
func (m *Machine) guard(run func() error) error {
	err := pace.Within(m.broken.Done(), endWithin, run)
	if errors.Is(err, pace.ErrStuck) {
		err = context.Cause(m.broken)
	}
	return err
}

func (m *Machine) close() error {
	m.mu.Lock()
	m.closed = true
	m.mu.Unlock()
	m.using.Wait()
	m.state.txn.Discard()
	return m.db.Close()
}

// Next returns the height of the block that [Machine.Apply] needs next.
func (m *Machine) Next() uint64 { return m.written().Block }

// Height returns the height of the last block that was applied, or 0.
func (m *Machine) Height() uint64 { return m.written().Last }

func (m *Machine) written() progress {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.done
}
