package app

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/testing/tier"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// crowdedLog has records of most kinds, in several versions, and two points. The tests store all but its last block.
var crowdedLog = func() (log []Block) {
	for _, height := range []uint64{1, 64, 65, 128, 129, 130} {
		b := Block{Height: height, Time: time.Unix(int64(height), 0), Values: 60, mark: mark{Height: height, Hash: bft.Hash{byte(height)}}}
		for i := range b.Values {
			body := []string{`{"Add":1}`, `{"Add":2}`, `{"Add":-1}`, `{"Add":4,"Later":true}`}[(height+i)%4]
			b.Commands = append(b.Commands, Command{From: fmt.Sprint("user", i), Number: height, Body: []byte(body), At: api.Position{Block: height, Index: i}})
		}
		log = append(log, b)
	}
	return log
}()

const storedBlocks = 5

func applyAll(t *testing.T, m *Machine, log []Block) error {
	for _, b := range log {
		if err := m.Apply(t.Context(), b); err != nil {
			return err
		}
	}
	return nil
}

// told returns all that a machine tells, before and after the last block. What it refuses as damaged is left out.
func told(t *testing.T, m *Machine) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, when := range []string{"before", "after"} {
		note := func(what string, err error, answer ...any) {
			if !errors.Is(err, ErrDamaged) {
				all[when+" "+what] = fmt.Sprint(answer, err)
			}
		}
		answer, _, err := m.Ask("all", nil)
		note("answer", err, string(answer))
		for _, b := range crowdedLog {
			hash, ok, err := m.hash(b.Height)
			note(fmt.Sprint("hash ", b.Height), err, hash, ok)
			for _, c := range b.Commands {
				done, err := m.Outcome(c)
				note("outcome "+c.At.String(), err, done)
			}
		}
		var snapshot bytes.Buffer
		if err = m.Snapshot(&snapshot); len(m.db.lost) == 0 {
			note("snapshot", err, bft.Sum(snapshot.Bytes()))
		}
		list, err := m.statements()
		note("statements", err, list)
		last, err := m.mark()
		note("mark", err, last)
		if err := applyAll(t, m, crowdedLog); errors.Is(err, ErrDamaged) {
			break
		} else {
			check(t, err)
		}
	}
	return all
}

// specimen is a state with two tables and a journal, as a crash leaves it, and what its machine tells.
type specimen struct {
	files map[string][]byte
	truth map[string]string
}

func newSpecimen(t *testing.T) *specimen {
	dir := t.TempDir()
	for _, blocks := range []int{2, 4} {
		m := open(t, tally{}, Config{Dir: dir})
		check(t, errors.Join(applyAll(t, m, crowdedLog[:blocks]), m.Close()))
	}
	m := open(t, tally{}, Config{Dir: dir})
	check(t, applyAll(t, m, crowdedLog[:storedBlocks]))
	return &specimen{filesIn(dir), told(t, m)}
}

// filesIn returns the files under dir that have bytes, by their paths in it.
func filesIn(dir string) map[string][]byte {
	files := map[string][]byte{}
	fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error {
		if data, _ := os.ReadFile(filepath.Join(dir, name)); len(data) > 0 {
			files[name] = data
		}
		return nil
	})
	return files
}

func (s *specimen) copy(t *testing.T) (dir string) {
	dir = t.TempDir()
	for name, data := range s.files {
		path := filepath.Join(dir, name)
		check(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, data, 0o600)))
	}
	return dir
}

// honest checks that a machine tells nothing wrong, and reports whether it tells all.
func (s *specimen) honest(t *testing.T, m *Machine) (whole bool) {
	t.Helper()
	got := told(t, m)
	for what, answer := range got {
		if answer != s.truth[what] {
			t.Fatalf("%s: %.200s, want %.200s", what, answer, s.truth[what])
		}
	}
	return len(got) == len(s.truth) || len(m.db.lost) > 0 && len(got) == len(s.truth)-2
}

// heals checks that a host is whole when it has started and read the log.
func (s *specimen) heals(t *testing.T, dir string) {
	t.Helper()
	h := hostIn(t, dir)
	check(t, applyAll(t, h.machine, crowdedLog[:storedBlocks]))
	if !s.honest(t, h.machine) {
		t.Error("it is still damaged")
	}
}

func hostIn(t *testing.T, dir string) *Host {
	t.Helper()
	h, err := NewHost(tally{}, Options{Name: "tally", Dir: dir, Node: client.Config{URL: "http://127.0.0.1:1"}, Log: slog.New(slog.DiscardHandler)})
	check(t, err)
	t.Cleanup(func() { h.node.Close(); h.machine.Close() })
	return h
}

func flip(t *testing.T, path string, at int, bits byte) {
	f := must(os.OpenFile(path, os.O_RDWR, 0))
	b := []byte{0}
	must(f.ReadAt(b, int64(at)))
	must(f.WriteAt([]byte{b[0] ^ bits}, int64(at)))
	check(t, f.Close())
}

// One byte changes in any file, while the host is stopped, or in a table while it runs.
func TestAChangedByte(t *testing.T) {
	tier.Slow(t)
	t.Run("this release", func(t *testing.T) { changeBytes(t, newSpecimen(t)) })
	t.Run("badger", func(t *testing.T) { changeBytes(t, oldSpecimen(t, true)) })
}

func changeBytes(t *testing.T, s *specimen) {
	var names, tables []string
	for name := range s.files {
		if names = append(names, name); filepath.Ext(name) == ".ldb" {
			tables = append(tables, name)
		}
	}
	slices.Sort(names)
	slices.Sort(tables)
	first, until := tier.Seed(t, 1), time.Now().Add(tier.Hunt(t))
	for seed := first; (seed < first+48 || time.Now().Before(until)) && !t.Failed(); seed++ {
		r, running, among := rand.New(rand.NewPCG(seed, 1)), seed%2 == 0 && tables != nil, names
		if running {
			among = tables
		}
		name := among[seed/2%uint64(len(among))]
		size := len(s.files[name])
		at := r.IntN(size)
		switch few := r.IntN(min(size, 64<<r.IntN(5))); r.IntN(4) { // heads and indexes are at the ends
		case 0:
			at = few
		case 1:
			at = size - 1 - few
		}
		t.Run(fmt.Sprintf("seed %d, byte %d of %s, running %t", seed, at, name, running), func(t *testing.T) {
			dir := s.copy(t)
			var m *Machine
			if running {
				m = open(t, tally{}, Config{Dir: dir})
			}
			flip(t, filepath.Join(dir, name), at, 1<<r.IntN(8))
			if running {
				s.honest(t, m)
				check(t, m.Close())
				if m, err := Open(tally{}, m.config); err == nil { // a filter is not needed
					for what, answer := range told(t, m) {
						if want := s.truth[strings.Replace(what, "before", "after", 1)]; answer != want {
							t.Fatalf("%s: %.200s, want %.200s", what, answer, want)
						}
					}
					check(t, errors.Join(m.db.failure(), m.Close()))
					return
				}
			}
			s.heals(t, dir)
		})
	}
}

// A record is wrong, gone, older or new, in a file with good checksums.
func TestDamageThatNoFileShows(t *testing.T) {
	tier.Slow(t)
	s := newSpecimen(t)
	count := ofApp + "count/user1"
	for name, change := range map[string]func(*Machine){
		"a wrong value": func(m *Machine) { overwrite(t, m, count, []byte("77")) },
		"a lost key":    func(m *Machine) { overwrite(t, m, count, nil) },
		"a new key":     func(m *Machine) { overwrite(t, m, count+"x", []byte("1")) },
		"an older value": func(m *Machine) {
			then := m.db.at(m.at.Points[1].Version)
			defer then.Discard()
			overwrite(t, m, markKey, must(then.get(markKey)))
		},
		"a lost statement": func(m *Machine) { overwrite(t, m, numbered(ofStatements, 0), nil) },
		"a lost progress":  func(m *Machine) { overwrite(t, m, progressKey, nil) },
	} {
		t.Run(name, func(t *testing.T) {
			dir := s.copy(t)
			m := open(t, tally{}, Config{Dir: dir})
			if m.state.stored(count) == nil {
				t.Fatal("there is no such record")
			}
			change(m)
			check(t, m.Close())
			if m, err := Open(tally{}, m.config); !errors.Is(err, ErrDamaged) {
				if t.Error("opened: ", err); err == nil {
					m.Close()
				}
			}
			s.heals(t, dir)
			if len(must(filepath.Glob(filepath.Join(dir, damagedDir, recordsDir, "*.ldb")))) == 0 {
				t.Error("the damaged state is not kept")
			}
		})
	}
}

// overwrite changes a record behind the machine's back.
func overwrite(t *testing.T, m *Machine, key string, value []byte) {
	out := changes{db: m.db}
	out.setNewest(key, value)
	check(t, out.write())
}

// Damage to a version that only snapshots need does not cost the state.
func TestDamageThatCostsNothing(t *testing.T) {
	s := newSpecimen(t)
	dir := s.copy(t)
	m := open(t, tally{}, Config{Dir: dir})
	out := changes{db: m.db}
	out.setReplaced(markKey, m.at.Points[0].Version+1, nil)
	check(t, out.write())
	check(t, m.Close())
	m = open(t, tally{}, Config{Dir: dir})
	if err := m.Snapshot(new(bytes.Buffer)); m.Height() != 129 || !errors.Is(err, ErrNoSnapshot) || !s.honest(t, m) {
		t.Errorf("block %d, snapshot: %v", m.Height(), err)
	}
}

// A release writes no total. Then the hash of the state tells.
func TestDamageToTheStateOfARelease(t *testing.T) {
	s := newSpecimen(t)
	for _, damaged := range []bool{false, true} {
		m := open(t, tally{}, Config{Dir: s.copy(t)})
		overwrite(t, m, totalKey, nil)
		if damaged {
			overwrite(t, m, ofApp+"count/user1", nil)
		}
		check(t, m.Close())
		m = hostIn(t, m.config.Dir).machine
		if damaged != (m.Height() == 0) {
			t.Fatalf("damaged: %t; it is at block %d", damaged, m.Height())
		}
		check(t, errors.Join(applyAll(t, m, crowdedLog), m.Close()))
		if m = open(t, tally{}, m.config); m.Height() != 130 {
			t.Errorf("it is at block %d", m.Height())
		}
	}
}

// Damage that a command meets is no refusal.
func TestDamageUnderACommand(t *testing.T) {
	dir := t.TempDir()
	m := open(t, tally{}, Config{Dir: dir})
	c := applyOne(t, m, 1, "alice", `{"Add":1}`)
	check(t, m.Close())
	m = open(t, tally{}, m.config)
	name := spoil(t, m)
	if _, err := m.Preview(c); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), name) {
		t.Error(err)
	}
	if _, _, err := m.Ask("all", nil); !errors.Is(err, ErrDamaged) {
		t.Error(err)
	}
}

// spoil puts all records into a new table, of which nothing is in the cache, and changes its first block.
func spoil(t *testing.T, m *Machine) (name string) {
	overwrite(t, m, ofResults+"none", nil)
	check(t, m.db.records.CompactRange(util.Range{}))
	tables := must(filepath.Glob(filepath.Join(m.db.dir, recordsDir, "*.ldb")))
	path := tables[len(tables)-1]
	flip(t, path, 3, 0x80)
	return filepath.Base(path)
}

// Users are sent to another host, and this one ends. After its next start it reads the log again.
func TestAHostThatFindsDamage(t *testing.T) {
	n := newStandIn(t, "cluster", "abc")
	seat := newSeat(t, n, false)
	h, end, _ := seat.start(t)
	reaches(t, h, 3)
	rests(t, n)
	spoil(t, h.machine)
	answer := httptest.NewRecorder()
	if h.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/blocks/2", nil)); answer.Code != http.StatusServiceUnavailable {
		t.Errorf("%d %s", answer.Code, answer.Body)
	}
	if err := end(); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), seat.dir) {
		t.Error(err)
	}
	h, _, _ = seat.start(t)
	reaches(t, h, 3)
	if _, ok := h.machine.Hash(2); !ok {
		t.Error("the hash is still lost")
	}
}
