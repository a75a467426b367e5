package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"sync"
	"time"

	"abad/app/internal/probe"
	"abad/coin"
	"abad/internal/base/codec"
)

// Block is the input of [Machine.Apply]: what one block of the log holds for the application.
type Block struct {
	Height   uint64
	Era      uint64    // of the log, see [api.Block]
	Time     time.Time // not before that of the block before
	Values   uint64    // number of values in the block, which may be more than Commands
	Commands []Command // in order of their positions, all in this block
	// Beacon returns the 32 random bytes of the block. It is only called if a command
	// needs them.
	Beacon func(context.Context) ([32]byte, error)
	// Certificates are in order of their positions, too. The machine checks them with Key, which returns the cluster's
	// key in this era or an earlier one. See [Machine.Reveals].
	Certificates []Certificate
	Key          func(ctx context.Context, era uint64) (*coin.PublicKey, error)
	// Reopenings is what [Reopenings] returns for the commands of this block.
	Reopenings uint64

	older bool // its first command was not put into the log by a host that knows rules 1
	mark  mark
}

// Apply applies a block. It must have a greater height than all before. If it was
// applied already, nothing happens. After an error, call Apply again with the same
// block: the error is that of ctx, of the beacon, of the key or of the disk, and never the
// application's.
func (m *Machine) Apply(ctx context.Context, b Block) error {
	if b.Height < m.at.Block {
		return nil
	}
	var err error
	for err == nil && !apart(func() { err = m.apply(ctx, b) }) {
		m.exits, err = true, m.reload() // and again, as after a crash
	}
	if err != nil {
		return errors.Join(fmt.Errorf("block %d: %w", b.Height, err), m.reload())
	}
	return nil
}

func (m *Machine) apply(ctx context.Context, b Block) error {
	if b.Height > m.at.Block {
		m.at.Block, m.at.Woken = b.Height, 0
	}
	if b.mark.Height > 0 { // with the first write, since a crash can leave a part of the block
		m.state.set(markKey, codec.Marshal(b.mark))
		m.state.keep()
	}
	m.era, m.key = b.Era, func() (*coin.PublicKey, error) { return b.Key(ctx, b.Era) }
	m.reopened = b.Reopenings
	m.noteReopenings(b.Reopenings)
	m.adoptRules(b)
	random := sync.OnceValues(func() ([32]byte, error) { return b.Beacon(ctx) })
	if err := m.runWakeUps(ctx, b, random); err != nil {
		return err
	}
	certificates := b.Certificates
	revealBefore := func(index uint64) (err error) {
		for ; err == nil && len(certificates) > 0 && certificates[0].At.Index < index; certificates = certificates[1:] {
			err = m.reveal(ctx, b, certificates[0], random)
		}
		return err
	}
	for _, c := range b.Commands {
		if err := revealBefore(c.At.Index); err != nil {
			return err
		}
		c.Time = b.Time
		if err := m.once(c, random); err != nil {
			return err
		}
		if err := m.endCommand(ctx); err != nil {
			return err
		}
	}
	if err := revealBefore(math.MaxUint64); err != nil {
		return err
	}
	return m.endBlock(b.Era)
}

// endCommand ends a command. It writes when much has come together, so that no transaction
// becomes too large.
func (m *Machine) endCommand(ctx context.Context) error {
	m.state.keep()
	if m.state.size+m.unsaid.size() > commitAfter {
		if err := m.write(nil); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// slowAfter is how long a command can take without a warning. Most take microseconds. None
// can be stopped: that would happen at another place at each host.
const slowAfter = time.Second

// execute has the application carry out a command. err is the application's, and fault that
// of the machine.
func (m *Machine) execute(c Command, random func() ([32]byte, error)) (result json.RawMessage, err, fault error) {
	c.Rules = m.at.rules()
	watcher, watched := m.app.(probe.Watcher)
	if watched {
		c.decoded = watcher.Decoded
	}
	tx := &Tx{view: view{state: m.state, inline: !m.exits, reopenings: m.reopened}, command: c, random: random, app: m.config.Name, era: m.era, key: m.key}
	slow := time.AfterFunc(slowAfter, func() {
		m.config.Log.Warn("a command is slow; the application is blocked until it returns", "at", c.At.String())
	})
	defer slow.Stop()
	result, err = tx.call(m.app, func(cause any) {
		if m.state.err == nil {
			m.complain(slog.LevelError, "a command failed and had no effect", "at", c.At.String(), "cause", fmt.Sprint(cause))
		}
	})
	if m.state.err != nil {
		return nil, nil, m.state.err
	}
	m.checkLoops(&tx.view, "at", c.At)
	if err != nil {
		m.state.revert()
		tx.said, tx.wakes, tx.reveals = nil, nil, 0
	}
	if tx.reveals > 0 {
		m.revealed.Store(c.At.Block)
	}
	m.unsaid.add(tx.said)
	for _, key := range tx.wakes {
		m.agenda.add(key)
	}
	if watched {
		fault = m.state.attempt(func() {
			watcher.Watch(probe.Call{
				Result: result, Refusal: err, Unfinished: tx.view.unfinished,
				Wakes: len(tx.wakes) + tx.reveals, Effect: len(tx.said) > 0 || m.state.altered(),
			})
		})
	}
	return result, err, fault
}

// checkLoops warns of what iter.Pull keeps until the process ends.
func (m *Machine) checkLoops(v *view, where ...any) {
	if v.unfinished > 0 {
		m.complain(slog.LevelWarn, "the application did not stop an iterator over the state, which leaks memory each time", where...)
	}
}

// complain logs what the application has done wrong. Users can make it do so again and again, so not each time.
func (m *Machine) complain(level slog.Level, what string, args ...any) {
	if due, skipped := m.complaints.AllowBurst(what, 10, time.Now()); due {
		if skipped > 0 {
			args = append(args, "skipped", skipped)
		}
		m.config.Log.Log(context.Background(), level, what, args...)
	}
}

// endBlock ends a block.
func (m *Machine) endBlock(era uint64) error {
	height := m.at.Block
	attested := height/attestEvery > m.at.Last/attestEvery
	m.at.Block, m.at.Woken, m.at.Last, m.at.Era = height+1, 0, height, era
	return m.write(func() (string, []byte) {
		m.at.Whole = m.at.Version
		hash := m.sum.hash()
		if attested {
			m.at.Points = [2]point{{height, m.at.Version, era}, m.at.Points[0]}
			m.unsaid.add(append(sizeStatements(m.at.Points[0], m.size), statement{stateTopic(era, height), []byte(hash.String())}))
		}
		return numbered(ofHashes, height%keptHashes), codec.Marshal(stateHash{height, hash})
	})
}

// write writes everything so far, and the record that more returns. That sees the new version, sum and size.
func (m *Machine) write(more func() (key string, value []byte)) error {
	m.at.Version++
	u := m.db.atomically(m.at.Version)
	set := func(key string, value []byte) {
		if err := m.put(u, key, value); err != nil {
			m.state.fail(err)
		}
	}
	err := m.state.attempt(func() {
		for _, key := range m.state.keys {
			set(key, m.state.recent[key])
		}
		if more != nil {
			set(more())
		}
		m.unsaid.write(set, &m.at)
		set(sizeKey, codec.Marshal(storedSize{m.at.Version, m.size}))
	})
	if m.at.Sum = m.sum.bytes(); err == nil {
		err = u.finish(m.at)
	}
	if err != nil {
		return fmt.Errorf("the state cannot be written: %w", err)
	}
	return m.renew()
}

// put writes a changed entry, and changes sum and size with it. A write has each key only once.
func (m *Machine) put(u *update, key string, value []byte) error {
	before := m.state.stored(key)
	if same(before, value) {
		return nil
	}
	if before != nil && hashed(key) {
		m.sum.remove(key, before)
		m.size -= entrySize(key, before)
	}
	if value != nil && hashed(key) {
		m.sum.add(key, value)
		m.size += entrySize(key, value)
	}
	return u.set(key, before, value)
}
