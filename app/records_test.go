package app

import (
	"errors"
	"log/slog"
	"maps"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
)

// readers counts the versions that are being read, besides the machine's own.
func readers(m *Machine) int {
	count := must(m.db.records.GetProperty("leveldb.alivesnaps"))
	return must(strconv.Atoi(count)) - 1
}

// Each version that is kept reads as a map would, whatever bytes its keys have.
func TestVersions(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	word := func(most int) (w string) {
		for range r.IntN(most + 1) {
			w += []string{"\x00", "\x01", "b", "\xff"}[r.IntN(4)]
		}
		return w
	}
	d := must(openDatabase("", slog.Default()))
	defer d.close()
	model := []map[string]string{{}}
	for version := uint64(1); version < 100; version++ {
		u, now, changed := d.atomically(version), maps.Clone(model[version-1]), map[string]bool{}
		for range 8 {
			key := ofApp + word(3)
			if changed[key] {
				continue
			}
			var before, value []byte
			if old, had := now[key]; had {
				before = []byte(old)
			}
			if delete(now, key); r.IntN(3) > 0 {
				now[key] = word(2)
				value = []byte(now[key])
			}
			changed[key] = true
			check(t, u.set(key, before, value))
		}
		check(t, u.commit())
		check(t, d.dropBefore(version/20*10))
		model = append(model, now)
		for at := d.oldest; at <= version; at++ {
			v, prefix := d.at(at), ofApp+word(1)
			from, want := prefix+word(2), maps.Clone(model[at])
			value, had := want[from]
			if got := must(v.get(from)); string(got) != value || had != (got != nil) {
				t.Fatalf("version %d of %d has %q at %q, want %q", at, version, got, from, value)
			}
			maps.DeleteFunc(want, func(key, _ string) bool { return key < from || !strings.HasPrefix(key, prefix) })
			if got := recordsOf(t, v, prefix, from); !maps.Equal(got, want) {
				t.Fatalf("version %d of %d has %q, want %q", at, version, got, want)
			}
			v.Discard()
		}
	}
	check(t, d.dropBefore(99))
	if must(d.has(ofReplaced)) {
		t.Error("old versions are left")
	}
}

// A crash in the middle of a rollback changes nothing.
func TestAnUpdateThatWasNotFinished(t *testing.T) {
	s := newSpecimen(t)
	m := open(t, tally{}, Config{Dir: s.copy(t)})
	u, count := m.db.inBulk(m.at.Version+1), ofApp+"count/user1"
	check(t, errors.Join(u.set(count, m.state.stored(count), nil), u.set(count+"x", nil, []byte("1")), u.commit(), m.Close()))
	if m = open(t, tally{}, m.config); !s.honest(t, m) {
		t.Error("something is lost")
	}
}
