package topics

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/protocol/topictree"
	"abad/store"
	"abad/topic"
)

// Current values go to peers on request, and into backups. Whoever takes one checks it against its own record.

const (
	// MaxWanted is how many values a request names at most. They fit into a URL.
	MaxWanted = 500
	// supplyWork is how many bytes of batches are read for an answer, apart from the last batch.
	supplyWork = 8 << 20
	// A peer stays the first to be asked while it supplies leastSupply bytes per second. Each value counts valueBonus more.
	leastSupply, valueBonus = 256 << 10, 1 << 10
	// The pause before a peer is asked again doubles from firstAskPause: up to failedAskPause if it does not answer, and up
	// to lackingAskPause if it lacks the values.
	firstAskPause, failedAskPause, lackingAskPause = 250 * time.Millisecond, time.Minute, time.Hour
	// failingPatience is how long readiness waits for a peer that does not answer. After a start, its link is not up yet.
	failingPatience = 5 * time.Second
	// valuesMeta begins the names of the meta records in which a backup has the slots.
	valuesMeta = "topics-values-"
)

// Values answers a node or a follower that wants the entries at some places of the journal. The answer is for the first of them,
// and has an empty item for each that is not here.
func (s *Service) Values(ctx context.Context, places []uint64, turn Turn) (entries [][]byte, err error) {
	if len(places) > MaxWanted {
		return nil, fmt.Errorf("the request names %d values, and the limit is %d", len(places), MaxWanted)
	}
	err = s.read(ctx, 0, func(v view) error {
		return turn.run(ctx, func() error {
			entries = nil
			log := s.conf.Reader.NewCursor()
			for size := 0; len(entries) < len(places) && size < chunkBytes && log.Work() < supplyWork; {
				data, err := s.valueAt(v, places[len(entries)], log)
				if err != nil {
					return err
				}
				entries, size = append(entries, data), size+len(data)
			}
			return nil
		})
	})
	return entries, err
}

// valueAt returns an entry from its slot or the log, or nothing.
func (s *Service) valueAt(v view, place uint64, log *logstore.Cursor) ([]byte, error) {
	if place >= v.Records {
		return nil, nil
	}
	r, err := v.state.record(topictree.Journal, place)
	if err != nil {
		return nil, err
	}
	var kept slot
	if !s.conf.PruneCurrent {
		err = s.withValues(func(values currentValues, _ swept) (err error) {
			kept, _, err = values.slot(r.Topic)
			return err
		})
	}
	if err != nil || kept.place == place && len(kept.data) > 0 {
		return kept.data, err
	}
	if e, err := loggedEntry(r, log); err == nil && isCurrent(r, e) {
		return e.Encode(), nil
	}
	return nil, nil
}

// source is how far a peer has been asked for the wanted values. Each has its own pass through them, so none can hold up another.
type source struct {
	from    uint64    // the place with which its pass continues
	due     time.Time // of the next request
	failing time.Time // since when its requests fail; zero: the last one has not
	asked   bool      // its pass has ended, or it has long failed, since a value was last wanted
	pauses  pace.Backoff
}

// rest ends the requests to a peer for a while.
func (p *source) rest(longest time.Duration) {
	p.pauses.Min, p.pauses.Max = firstAskPause, longest
	p.due = time.Now().Add(p.pauses.Next())
}

// askAnew is for a newly wanted value.
func (k *keeper) askAnew() {
	clear(k.sources)
	k.awaitUntil(time.Now().Add(valuesPatience))
}

// fetchValues asks one peer once, and reports whether any was due.
func (k *keeper) fetchValues(ctx context.Context, v view) (busy bool, err error) {
	some, err := k.values.wanted(0, 1)
	if err == nil && (len(some) == 0 || !slices.ContainsFunc(k.sources, func(p source) bool { return !p.asked })) {
		k.awaitUntil(time.Time{})
		err = k.values.setAsked()
	}
	if err != nil || len(some) == 0 {
		return false, err
	}
	for range k.sources {
		if !time.Now().Before(k.sources[k.next].due) {
			fast, err := k.askSource(ctx, v, k.next)
			if !fast {
				k.next = (k.next + 1) % len(k.sources)
			}
			return true, errors.Join(err, k.values.flush())
		}
		k.next = (k.next + 1) % len(k.sources)
	}
	return false, nil
}

// askSource continues the pass of a peer, and reports whether it has supplied values at a good rate.
func (k *keeper) askSource(ctx context.Context, v view, peer int) (fast bool, err error) {
	p := &k.sources[peer]
	listed, err := k.values.wanted(p.from, MaxWanted)
	if len(listed) == 0 {
		p.from, p.asked = 0, true
		p.rest(lackingAskPause)
		return false, err
	}
	places, records, err := k.stillWanted(v, listed)
	if err != nil || len(places) == 0 {
		p.from = listed[len(listed)-1] + 1
		return false, err
	}
	began := time.Now()
	asking, cancel := pace.WithTimeout(ctx, askTimeout, k.conf.Trip)
	defer cancel()
	answer, failed := k.conf.AskValues(asking, k.conf.Peers[peer], places)
	if failed != nil || len(answer) == 0 || len(answer) > len(places) {
		if p.failing.IsZero() {
			p.failing = began
		}
		p.asked = p.asked || time.Since(p.failing) >= failingPatience
		p.rest(failedAskPause)
		return false, nil
	}
	p.from, p.failing = places[len(answer)-1]+1, time.Time{}
	worth := time.Duration(k.takeValues(places, records, answer)) * time.Second / leastSupply
	if worth == 0 && len(answer) < len(places) { // or a faulty peer could have the same records read without a pause
		p.due = time.Now().Add(firstAskPause)
	}
	k.awaitLonger(worth)
	return worth > time.Since(began), nil
}

// stillWanted returns those of some places whose slots lack their entries, with their records. It forgets the others.
func (k *keeper) stillWanted(v view, listed []uint64) (places []uint64, records []topictree.Record, err error) {
	log := k.conf.Reader.NewCursor()
	for _, place := range listed {
		if place >= k.swept.Records { // the sweep has begun anew
			k.values.dropWanted(place)
			continue
		}
		r, err := v.state.record(topictree.Journal, place)
		if err != nil {
			return nil, nil, err
		}
		kept, known, err := k.values.slot(r.Topic)
		if err != nil {
			return nil, nil, err
		}
		if !known || kept.place != place || len(kept.data) > 0 {
			k.values.dropWanted(place)
		} else if log.Work() >= supplyWork || !k.takeLogged(place, r, log) {
			places, records = append(places, place), append(records, r)
		}
	}
	return places, records, nil
}

// takeLogged reports whether the log has got a wanted entry meanwhile, by a repair or from the peers.
func (k *keeper) takeLogged(place uint64, r topictree.Record, log *logstore.Cursor) bool {
	e, err := loggedEntry(r, log)
	if err != nil {
		return false
	}
	if k.values.dropWanted(place); isCurrent(r, e) {
		k.values.setSlot(r.Topic, slot{place, e.Encode()})
	} else {
		k.values.dropSlot(r.Topic)
	}
	return true
}

// takeValues keeps the entries of an answer that match their records and signatures. It returns their worth, see [leastSupply].
func (k *keeper) takeValues(places []uint64, records []topictree.Record, answer [][]byte) (supplied int) {
	var entries []*topic.Signed
	var at []uint64
	for i, data := range answer {
		if e, err := topic.Parse(data); err == nil && isCurrent(records[i], e) {
			entries, at = append(entries, e), append(at, places[i])
		}
	}
	for _, bad := range topic.VerifyAll(entries) {
		entries[bad] = nil
	}
	for i, e := range entries {
		if e != nil {
			k.values.setSlot(e.Topic, slot{at[i], e.Encode()})
			k.values.dropWanted(at[i])
			supplied += len(e.Encode()) + valueBonus
		}
	}
	return supplied
}

// backupValue is a [slot] in a backup.
type backupValue struct {
	_     struct{} `cbor:",toarray"`
	Place uint64
	Entry []byte
}

// OwnsMeta reports whether a meta record of a backup has current values. They need not be believed, because each is checked.
func OwnsMeta(name string) bool { return strings.HasPrefix(name, valuesMeta) }

// exportValues gives the slots as meta records.
func (s *Service) exportValues(put func(store.Meta) error) error {
	if s.conf.PruneCurrent || s.conf.Reader.Lacking().Last() <= s.lastWithout() {
		return nil
	}
	for began := time.Now(); s.AwaitsValues(); time.Sleep(sweepPause) {
		if time.Since(began) >= readPatience {
			return fmt.Errorf("%w: %v", ErrUnavailable, errValuesAwaited)
		}
	}
	return s.withValues(func(values currentValues, _ swept) error {
		for after, number := "", 0; ; number++ {
			chunk, last, err := values.backupChunk(after)
			if err != nil || last == after {
				return err
			}
			if err := put(store.Meta{Name: fmt.Sprintf("%s%016x", valuesMeta, number), Data: codec.Marshal(chunk)}); err != nil {
				return err
			}
			after = last
		}
	})
}

// backupChunk returns the next slots after a name, and the last name that it has looked at.
func (c currentValues) backupChunk(after string) (chunk []backupValue, last string, err error) {
	names, err := c.names(after, MaxWanted)
	last = after
	for size := 0; err == nil && len(names) > 0 && size < chunkBytes; names = names[1:] {
		var kept slot
		last = names[0]
		if kept, _, err = c.slot(last); len(kept.data) > 0 {
			chunk, size = append(chunk, backupValue{Place: kept.place, Entry: kept.data}), size+len(kept.data)
		}
	}
	return chunk, last, err
}

// importValues moves what [Service.exportValues] has given from the store to the slots.
func (k *keeper) importValues(v view) error {
	some := false
	err := k.conf.Store.Metas(valuesMeta, func(_ string, data []byte) error {
		var chunk []backupValue
		if some = true; codec.Unmarshal(data, &chunk) != nil { // the peers may have these values
			return nil
		}
		for _, value := range chunk {
			if err := k.importSlot(v, slot{value.Place, value.Entry}); err != nil {
				return err
			}
		}
		return k.values.flush()
	})
	if err == nil && some {
		err = k.dropBackedUpValues()
	}
	k.imported = err == nil
	return err
}

// importSlot takes a slot if it is true, unless the sweep has got past it.
func (k *keeper) importSlot(v view, s slot) error {
	name, good, err := v.holds(s)
	if !good {
		return err
	}
	old, known, err := k.values.slot(name)
	if err == nil && !(known && old.place > s.place && old.place < k.swept.Records) {
		k.values.setSlot(name, s)
	}
	return err
}

func (s *Service) dropBackedUpValues() error {
	var names []string
	err := s.conf.Store.Metas(valuesMeta, func(name string, _ []byte) error {
		names = append(names, name)
		return nil
	})
	for _, name := range names {
		err = errors.Join(err, s.conf.Store.DropMeta(name))
	}
	return err
}
