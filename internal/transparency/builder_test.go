package transparency

import (
	"bytes"
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/release"
	"abad/internal/testing/tier"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// lose removes what is named: files of the follower, or its copy.
func (w *world) lose(m *member, names string) {
	for name := range strings.FieldsSeq(names) {
		if name == "copy" {
			m.copy = new(copyOfLog)
		} else {
			w.check(os.RemoveAll(filepath.Join(filepath.Dir(m.conf.Tiles), name)))
		}
	}
}

// history lets all members sign 600 values.
func (w *world) history() {
	w.start(w.members...)
	for range 3 {
		w.decide(200)
		w.expect(3*time.Second, all, w.members...)
	}
}

// Whatever is lost, the follower goes on with the same tree, and signs no smaller one on its way there.
func TestLosses(t *testing.T) {
	tier.Slow(t)
	for _, lost := range []string{
		"", "tlog", "tlog/signed", "tlog/sizes", "www", "www/tile", "www/checkpoint", "www/tile/1", "www/tile/entries/001", "www/tile/0/000", "www/tile/entries/002.p", "tlog www",
		"copy", "copy www", "copy tlog",
	} {
		t.Run(lost, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				m := w.members[0]
				w.history()
				w.check(w.stop(m))
				w.lose(m, lost)
				m.copy.read, m.copy.reading = 0, 2*pause // so the builder could sign after each block
				w.start(m)
				for range 10 {
					if got := w.ask(m, request(w.members[1], 0, w.values[:200]).Bytes()); got != "503" && got != "409 600" {
						w.Fatal(got)
					}
					if h := m.copy.Height(); h < 3 {
						m.copy.add(w.blocks[h])
					}
					time.Sleep(pause)
				}
				w.decide(1)
				w.expect(20*time.Second, all, w.members...)
				w.proves(m)
				if resumes := lost == "" || lost == "copy" || lost == "www/checkpoint" || lost == "www/tile/1"; resumes != (m.copy.read == 1) {
					w.Errorf("%d blocks were read", m.copy.read)
				}
			})
		})
	}
}

// After a log was reopened without signed values, or with the key of another cluster, nothing is signed.
func TestOtherLog(t *testing.T) {
	for lost, want := range map[string]error{"": ErrOtherLog, "tlog": tiles.ErrDiffers, "www": ErrOtherLog, "tlog www/tile": ErrOtherLog} {
		t.Run(lost, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				m := w.members[0]
				w.history()
				w.check(w.stop(m))
				w.lose(m, "copy "+lost)
				m.copy.add(w.blocks[0], w.blocks[1], slices.Repeat([]string{"other"}, 200), []string{"more"})
				w.start(m)
				if head := m.log.cosigner.head.get(); head != nil {
					w.Errorf("it signs %s", head)
				}
				if err := w.stop(m); !errors.Is(err, want) {
					w.Error(err)
				}
				if _, err := os.Stat(filepath.Join(m.conf.Tiles, "tile")); lost == "www" && err == nil {
					w.Error("it has written tiles")
				}
			})
		})
	}
}

// Nothing is signed that is not on the disk.
func TestDiskFails(t *testing.T) {
	for _, blocked := range []string{"www/tile/0/003.p", "tlog/signed"} {
		t.Run(blocked, func(t *testing.T) {
			simulate(t, 4, func(w *world) {
				m := w.members[0]
				w.history()
				w.lose(m, blocked)
				path := filepath.Join(filepath.Dir(m.conf.Tiles), blocked)
				if strings.HasPrefix(blocked, "www") {
					w.check(os.WriteFile(path, nil, 0o644))
				} else {
					w.check(os.Mkdir(path, 0o755))
				}
				w.decide(200)
				w.expect(10*time.Second, "m1 m2 m3", w.members[1])
				if size := m.log.cosigner.head.get().N; size != 600 || w.stop(m) == nil {
					w.Errorf("it goes on, and has signed %d values", size)
				}
				w.lose(m, blocked)
				w.start(m)
				w.expect(20*time.Second, all, w.members...)
			})
		})
	}
}

func TestFilesOfTheState(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m := w.members[0]
		w.start(m)
		w.check(w.stop(m))
		path := filepath.Join(m.conf.State, signedFile)
		good := must(os.ReadFile(path))
		w.check(os.WriteFile(path, append([]byte("format 99\n"), good...), 0o600))
		if _, err := Open(m.conf); !errors.As(err, new(*release.NewerError)) {
			w.Error(err)
		}
	})
}

func FuzzMark(f *testing.F) {
	f.Add(mark{Checkpoint: c2sp.Checkpoint{Origin: origin}, height: 7}.String())
	f.Fuzz(func(t *testing.T, text string) {
		if m, err := parseMark(text); err == nil && *must(parseMark(m.String())) != *m {
			t.Errorf("%q", text)
		}
	})
}

// late gives m0 a copy that lacks the values of the first two blocks, and nothing else.
func (w *world) late() *member {
	m := w.members[0]
	w.history()
	w.check(w.stop(m))
	w.lose(m, "www tlog")
	m.copy.pruned = 2
	return m
}

func TestPruned(t *testing.T) {
	tier.Slow(t)
	t.Run("tiles come from the members, past those who lie", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			m := w.late()
			w.members[1].behave(func(out http.ResponseWriter, r *http.Request) {
				honest := httptest.NewRecorder()
				serve(w.members[1].log, honest, r)
				out.WriteHeader(honest.Code)
				out.Write(bytes.Replace(honest.Body.Bytes(), []byte("value 300"), []byte("value 301"), 1))
			})
			w.members[2].behave(silent)
			w.start(m)
			w.decide(1)
			w.expect(40*time.Second, "m0 m1 m3", m)
			w.proves(m)
			if m.logged("m1 at http://m1, m2 at http://m2, m3 at http://m3") != 1 || m.logged("value 300 in tile/entries/001 is not the one") != 1 {
				w.Error("the log does not say from whom")
			}
		})
	})
	t.Run("a slow member has only one turn", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			w.start(w.members[1:]...)
			for range 10 {
				w.decide(tiles.Width)
			}
			w.expect(5*time.Second, "m1 m2 m3", w.members[1])
			w.members[1].behave(func(out http.ResponseWriter, r *http.Request) {
				if strings.Contains(r.URL.Path, "entries") {
					_ = pace.Sleep(r.Context(), turn*2/3)
				}
				serve(w.members[1].log, out, r)
			})
			w.members[0].copy.pruned = 10
			w.start(w.members[0])
			w.expect(turn+5*time.Second, all, w.members[0])
		})
	})
	t.Run("a web server has only the full tiles", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			m, source := w.late(), w.members[1]
			old := must(source.log.File(CheckpointFile))
			for range 3 {
				w.decide(200)
				w.expect(3*time.Second, "m1 m2 m3", source)
			}
			if _, err := os.Stat(source.log.dir.File("tile/0/002.p")); !errors.Is(err, fs.ErrNotExist) {
				w.Fatal(err)
			}
			w.check(source.log.dir.Replace(CheckpointFile, old))
			w.start(m)
			if time.Sleep(5 * time.Second); m.logged(`copied and checked" values=600`) != 1 {
				w.Error("nothing is copied")
			}
		})
	})
	t.Run("somebody has copied the directory", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			m := w.late()
			for _, other := range w.members[1:] {
				w.check(w.stop(other))
			}
			w.check(os.CopyFS(m.conf.Tiles, os.DirFS(w.members[1].conf.Tiles)))
			w.start(m)
			w.expect(time.Second, all, m)
			w.proves(m)
		})
	})
	t.Run("one member cannot vouch, whatever the policy needs", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			weak := must(c2sp.ParsePolicy([]byte(strings.Replace(w.policy.String(), "members 2", "members any", 1))))
			m, liar := w.members[0], w.members[1]
			m.conf.Policy, liar.conf.Policy = weak, weak
			liar.copy.add([]string{"forged"})
			m.copy.add([]string{"true"})
			m.copy.pruned = 1
			w.start(liar, m)
			time.Sleep(time.Minute)
			if m.log.cosigner.head.get() != nil || m.logged("cosigned by 1 of the group members, 2 required") == 0 || m.logged("needs too few") != 1 {
				w.Error("it believes him")
			}
		})
	})
	t.Run("the members have another start", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			m := w.members[0]
			m.copy.add([]string{"ours"})
			w.start(m)
			w.check(w.stop(m))
			m.copy.add([]string{"second"})
			m.copy.pruned = 2
			for _, other := range w.members[1:] {
				other.copy.add([]string{"theirs"}, []string{"second"})
			}
			w.start(w.members[1:]...)
			time.Sleep(5 * time.Second)
			w.start(m)
			time.Sleep(5 * time.Second)
			if err := w.stop(m); !errors.Is(err, ErrOtherLog) {
				w.Error(err)
			}
		})
	})
	t.Run("a follower alone has only its own tiles", func(t *testing.T) {
		simulate(t, 4, func(w *world) {
			m := w.members[0]
			m.conf.Policy, m.conf.Origin = nil, origin
			w.decide(300)
			w.start(m)
			w.check(w.stop(m))
			m.copy.pruned = 1
			w.lose(m, "tlog")
			w.start(m)
			w.check(w.stop(m))
			w.lose(m, "www")
			w.start(m)
			if err := w.stop(m); !errors.Is(err, ErrPruned) {
				w.Error(err)
			}
		})
	})
}

// A follower may prune up to Height. So a restart must not need these blocks.
func TestSignedBlocksAreNotNeeded(t *testing.T) {
	simulate(t, 4, func(w *world) {
		m := w.members[0]
		w.history()
		signed := m.log.Height()
		if signed != m.copy.Height() {
			w.Errorf("%d of %d blocks are signed", signed, m.copy.Height())
		}
		w.check(w.stop(m))
		m.copy.pruned = signed
		w.start(m)
		w.decide(1)
		w.expect(20*time.Second, all, w.members...)
		if m.logged("copying tiles") > 0 {
			w.Error("it needs the tiles of others")
		}
	})
}
