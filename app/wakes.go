package app

import (
	"context"
	"encoding/binary"
	"log/slog"
	"slices"
	"time"

	"abad/api"
)

// wakeKey sorts wake-ups by their time, and then in the order in which they were asked for.
func wakeKey(due time.Time, by api.Position, count int) string {
	key := []byte(numbered(ofWakes, uint64(max(due.UnixMilli(), 0))))
	key = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(key, by.Block), by.Index)
	return string(append(key, byte(count)))
}

// wakeOf returns when a wake-up is due, and which block has asked for it.
func wakeOf(key string) (due time.Time, block uint64) {
	numbers := []byte(key[len(ofWakes):])
	return time.UnixMilli(int64(binary.BigEndian.Uint64(numbers))), binary.BigEndian.Uint64(numbers[8:])
}

// noWake is greater than the key of any wake-up.
const noWake = ofWakes + "\xff"

// agenda says where the wake-ups are. The database steps over each deleted key that it meets, so no search may
// begin among those that were carried out.
type agenda struct {
	done string   // the keys below it were carried out, but for those in late
	late []string // were asked for when their time had passed
	next string   // the first key from done on, or noWake
}

// load finds the first wake-up of a state.
func (a *agenda) load(s *state) error {
	*a = agenda{next: noWake}
	return s.attempt(func() {
		for key := range s.scan(ofWakes, ofWakes) {
			a.next = key
			break
		}
	})
}

func (a *agenda) add(key string) {
	if key < a.done {
		a.late = append(a.late, key)
	} else {
		a.next = min(a.next, key)
	}
}

// first returns the key of the next wake-up, or noWake.
func (a *agenda) first() string {
	if len(a.late) > 0 {
		return slices.Min(a.late)
	}
	return a.next
}

// take returns some keys below until, in order, and none when there are no more.
func (a *agenda) take(s *state, until string) (keys []string, err error) {
	if a.next >= until {
		return nil, nil
	}
	from := a.next
	a.next = noWake
	err = s.attempt(func() {
		for key := range s.scan(ofWakes, from) {
			if key >= until || len(keys) == wakesAtOnce {
				a.next = key
				break
			}
			keys = append(keys, key)
		}
	})
	return keys, err
}

// wakesAtOnce is how many keys one search finds. Fewer make it slower, and more do not make it faster.
const wakesAtOnce = 512

// runWakeUps carries out what is due. What was asked for in this block waits for the next one,
// so that a crash in between changes nothing.
func (m *Machine) runWakeUps(ctx context.Context, b Block, random func() ([32]byte, error)) (err error) {
	until := numbered(ofWakes, uint64(max(b.Time.UnixMilli(), 0))+1)
	due := m.agenda.late
	slices.Sort(due)
	m.agenda.late, m.agenda.done = nil, max(m.agenda.done, until)
	for {
		for _, key := range due {
			if _, block := wakeOf(key); block >= b.Height || key >= until {
				m.agenda.late = append(m.agenda.late, key)
			} else if err := m.wake(ctx, b, key, random); err != nil {
				return err
			}
		}
		if due, err = m.agenda.take(m.state, until); len(due) == 0 || err != nil {
			return err
		}
	}
}

func (m *Machine) wake(ctx context.Context, b Block, key string, random func() ([32]byte, error)) error {
	c := Command{At: api.Position{Block: b.Height, Index: b.Values + m.at.Woken}, Time: b.Time}
	if err := m.state.attempt(func() { c.Body = m.state.get(key) }); err != nil || c.Body == nil {
		return err // without a body, a search has found it again
	}
	m.state.set(key, nil)
	m.state.keep()
	_, refused, err := m.execute(c, random)
	if err != nil {
		return err
	}
	if refused != nil {
		m.complain(slog.LevelWarn, "a wake-up was refused", "at", c.At.String(), "err", refused)
	}
	m.at.Woken++
	return m.endCommand(ctx)
}

// nextWake returns when the next wake-up is due, if there is one.
func (m *Machine) nextWake() (due time.Time, any bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if m.firstWake == noWake {
		return due, false
	}
	due, _ = wakeOf(m.firstWake)
	return due, true
}
