package app

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/app/internal/probe"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
)

// Config says which application's state a [Machine] keeps, and where.
type Config struct {
	// Name is the application's name: 1 to 32 lower-case letters, digits and dashes.
	Name string
	// Dir is the directory of the state. "": it is in memory.
	Dir string
	// RulesFrom is only for an application that began under abad 0.1.1 (see [Options].RulesFrom). With 0, a stored state
	// keeps its application version, and a new one has version 1.
	RulesFrom uint64
	// Log gets panics of the application, and warnings. Default: slog.Default().
	Log *slog.Logger
}

// Machine keeps an application's state, and applies blocks to it. A [Host] runs one, so most programs do not use it
// directly. Call Apply and Close from one goroutine. The other methods can be called concurrently until Close.
type Machine struct {
	app    App
	config Config
	db     *database
	broken context.Context // ends when the database fails; the cause is the reason

	at     progress // with what is not written yet
	sum    sum
	size   uint64 // of what sum covers
	state  *state
	agenda agenda
	unsaid unsaid
	exits  bool // a command has ended its goroutine, so each gets one, which takes as long as most commands

	era      uint64                          // of the block that is being applied
	key      func() (*coin.PublicKey, error) // of that era
	reopened uint64                          // its [Block].Reopenings
	revealed atomic.Uint64                   // the last block with a call of Tx.Reveal since Open

	displaced  displaced
	complaints pace.Throttle[string]

	mu        sync.RWMutex
	done      progress // as it is written
	firstWake string   // of agenda, as it is written
	using     sync.WaitGroup
	closed    bool

	reopenings uint64 // the highest that the machine has heard of
}

// Open opens an application's state, or creates an empty one. It reads the whole state, and returns [ErrDamaged] if it
// is corrupt. The caller must call [Machine.Close].
func Open(a App, c Config) (*Machine, error) {
	if err := checkName(c.Name); err != nil {
		return nil, err
	}
	if c.Log == nil {
		c.Log = slog.Default()
	}
	db, err := openDatabase(c.Dir, c.Log)
	if err != nil {
		return nil, err
	}
	m := &Machine{app: a, config: c, db: db, broken: db.broken}
	m.complaints.Period = time.Minute
	err = m.reload()
	if err == nil && m.at.Version == 0 { // a crash can have left a part of a snapshot
		err = errors.Join(m.empty(), m.reload())
	}
	if err == nil {
		err = m.checkRules(m.at)
	}
	if err != nil {
		if m.state != nil {
			m.state.txn.Discard()
		}
		return nil, errors.Join(fmt.Errorf("state in %q: %w", c.Dir, err), db.close())
	}
	return m, nil
}

func checkName(name string) error {
	if name == "" || len(name) > 32 || strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return fmt.Errorf("invalid application name %q: use 1 to 32 lower-case letters, digits and dashes", name)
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
	for i, at := range p.Points {
		if slices.Contains(m.db.lost, at.Version) {
			p.Points[i] = point{}
		}
	}
	m.at = p
	m.sum.load(p.Sum)
	m.unsaid.said.Store(max(m.unsaid.said.Load(), p.Said))
	horizon := p.Last
	if p.Version > p.Whole { // a part of the next block is written
		horizon = p.Block
	}
	m.displaced.reset(horizon)
	written := newState(m.db.at(p.Version))
	defer written.txn.Discard()
	if m.size, err = readSize(written, p.Version); err != nil {
		return err
	}
	err = m.agenda.load(written)
	return cmp.Or(err, m.renew())
}

// bind says which cluster's log this is. The state of another one is refused.
func (m *Machine) bind(cluster string) error {
	if m.at.Cluster != "" && m.at.Cluster != cluster {
		return fmt.Errorf("state in %q: it is from cluster %.8s, but the node is in %.8s; give the host a node of its cluster, or remove the state to start over in the new one", m.config.Dir, m.at.Cluster, cluster)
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
func (m *Machine) renew() error {
	if m.state != nil {
		m.state.txn.Discard()
	}
	m.state = newState(m.db.at(m.at.Version))
	m.unsaid.list = nil
	m.mu.Lock()
	m.done = m.at
	if m.at.Version == m.at.Whole || m.firstWake == "" {
		m.firstWake = m.agenda.first()
	}
	m.mu.Unlock()
	return m.db.dropBefore(min(m.at.Points[1].Version, m.at.Whole))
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

// endWithin is how long calls can take once the database has failed.
const endWithin = 5 * time.Second

// guard calls run, which uses the database, and returns its error. On a disk that fails,
// run can hang for ever. Then guard returns why the database has failed.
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
	if m.state != nil { // nil if the database has failed during a restore
		m.state.txn.Discard()
	}
	return m.db.close()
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

// read calls fn with the state after the last block.
func (m *Machine) read(fn func(*state, progress)) error {
	return m.readAt(func(at progress) uint64 { return at.Whole }, fn)
}

// readAt calls fn with one of the versions that the progress names, and keeps that meanwhile.
func (m *Machine) readAt(version func(progress) uint64, fn func(*state, progress)) error {
	if err := m.use(); err != nil {
		return err
	}
	defer m.using.Done()
	m.mu.RLock()
	at := m.done
	s := newState(m.db.at(version(at)))
	m.mu.RUnlock()
	defer s.txn.Discard()
	return s.attempt(func() { fn(s, at) })
}

// Read calls fn with the state after the last block.
func (m *Machine) Read(fn func(View)) error {
	return m.read(func(s *state, _ progress) { fn(new(m.latestView(s, false))) })
}

// Ask asks the application. The answer is JSON of at most [MaxAnswer] bytes, from the state after block height.
func (m *Machine) Ask(path string, args url.Values) (answer json.RawMessage, height uint64, err error) {
	failed := m.read(func(s *state, at progress) {
		height = at.Last
		v := new(m.latestView(s, true))
		err = v.call(func() error {
			result, err := m.app.Ask(v, path, args)
			if err == nil {
				answer, err = json.Marshal(result)
			}
			return err
		}, func(cause any) {
			m.complain(slog.LevelError, "a question failed", "path", path, "cause", fmt.Sprint(cause))
		})
		m.checkLoops(v, "path", path)
		if watcher, ok := m.app.(probe.Watcher); ok {
			watcher.Asked(path, v.unfinished)
		}
	})
	if failed != nil {
		return nil, height, failed
	}
	if len(answer) > MaxAnswer {
		return nil, height, fmt.Errorf("an answer has at most %d MiB, and this one has %d bytes; ask for less", MaxAnswer>>20, len(answer))
	}
	return answer, height, err
}

// Preview executes a command on the current state, returns its result, and discards its writes. The error is the
// application's, or [ErrChance].
func (m *Machine) Preview(c Command) (result json.RawMessage, err error) {
	failed := m.read(func(s *state, at progress) {
		c.At, c.Rules = api.Position{Block: at.Block}, m.nextRules(at)
		tx := &Tx{view: m.latestView(s, true), command: c, random: unforeseen}
		result, err = tx.call(m.app, func(cause any) {
			m.config.Log.Debug("a preview failed", "cause", fmt.Sprint(cause))
		})
	})
	if failed != nil {
		return nil, failed
	}
	return result, err
}

const (
	// attestEvery is how often the hosts attest the state, in blocks.
	attestEvery = 64
	// keptHashes is for how many blocks the hash of the state is kept.
	keptHashes = 4096
)

type stateHash struct {
	Height uint64   `cbor:"0,keyasint"`
	Hash   bft.Hash `cbor:"1,keyasint"`
}

// Hash returns the hash of the state after a block. Two hosts whose hashes differ have
// an application that is not deterministic, or one of them lies. ok is false if the
// block had no values, or is too old, and if the state cannot be read.
func (m *Machine) Hash(height uint64) (hash bft.Hash, ok bool) {
	hash, ok, _ = m.hash(height)
	return hash, ok
}

func (m *Machine) hash(height uint64) (hash bft.Hash, ok bool, err error) {
	err = m.read(func(s *state, _ progress) {
		var h stateHash
		data := s.stored(numbered(ofHashes, height%keptHashes))
		ok = data != nil && codec.Unmarshal(data, &h) == nil && h.Height == height
		hash = h.Hash
	})
	return hash, ok, err
}
