package disks

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

var number = regexp.MustCompile(`[0-9a-f]*[0-9][0-9a-f]*`)

// kinds returns the newest file of each kind that has bytes. What was set aside is left out.
func (s *subject) kinds() map[string]string {
	kinds := map[string]string{}
	dirs := []string{s.data}
	if s.role == "publisher" { // its store is a follower's
		dirs = []string{filepath.Join(s.dir, "tiles"), filepath.Join(s.dir, "tlog")}
	}
	for _, dir := range dirs {
		check(s.t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
			if name := strings.TrimPrefix(path, dir+"/"); err == nil && info.Mode().IsRegular() && info.Size() > 0 && !strings.Contains(name, "damaged") {
				kinds[number.ReplaceAllString(name, "N")] = path
			}
			return err
		}))
	}
	return kinds
}

// On btrfs a changed byte makes its page unreadable. The subject overcomes that in each kind of file, by itself.
func TestAChangedByteOnBtrfs(t *testing.T) {
	tier.Release(t)
	eachRole(t, "btrfs", 4, func(t *testing.T, s *subject) {
		restart := func(meanwhile func()) {
			check(t, s.process.Stop())
			meanwhile()
			s.start()
			s.works()
		}
		s.blocks(300, 2000)
		restart(func() {}) // that turns journals into tables
		check(t, s.process.Stop())
		for _, kind := range slices.Sorted(maps.Keys(s.kinds())) {
			for _, last := range []bool{false, true} {
				t.Logf("%s, last page: %t", kind, last)
				if check(t, s.process.Stop()); s.kinds()[kind] == "" { // a rebuilt database has no table yet
					s.start()
					s.works()
				}
				restart(func() {
					if path := s.kinds()[kind]; path != "" {
						pages := s.disk.pages(path)
						if last {
							slices.Reverse(pages)
						}
						s.disk.changeBytes(path, pages[:min(1, len(pages))])
					}
				})
			}
		}
		s.blocks(300, 2000) // enough for a fold
		restart(func() {})
	})
}

// What peers have too comes back from them, also beside the store. Any other file there is named.
func TestAChangedByteInTheHome(t *testing.T) {
	tier.Release(t)
	s := newSubject(t, "node", newDisk(t, "btrfs"), 4)
	for _, home := range s.homes {
		run(t, program, "member", "renew", "--home", home)
	}
	s.until("the next era", func() bool { return strings.Contains(s.get("/v1/eras"), `"era":2`) })
	run(t, program, "token", "issue", "--home", s.dir, "client")
	lists := filepath.Join(s.dir, "token-lists")
	s.frozen(func() { s.disk.changeBytes(lists, s.disk.pages(lists)) })
	run(t, program, "token", "remove", "--home", s.dir, "client")
	for name, repaired := range map[string]bool{"token-lists": true, "eras": true, "config.toml": false, "cluster.toml": false, "node.key": false, "coin.key": false} {
		t.Log(name)
		check(t, s.process.Stop())
		path := filepath.Join(s.dir, name)
		whole, err := os.ReadFile(path)
		check(t, err)
		s.disk.changeBytes(path, s.disk.pages(path)[:1])
		if out, _ := exec.Command(program, "doctor", "--home", s.dir).CombinedOutput(); !strings.Contains(string(out), path) {
			t.Errorf("doctor does not name %s:\n%s", name, out)
		}
		if name == "coin.key" { // the store can be read without it
			run(t, program, "inspect", "--home", s.dir)
		}
		if s.start(); repaired {
			s.until("the repair of "+name, func() bool { now, _ := os.ReadFile(path); return bytes.Equal(now, whole) })
			s.works()
		} else {
			s.until("its end", s.ended)
			check(t, errors.Join(os.Remove(path), os.WriteFile(path, whole, 0o600)))
		}
		if !strings.Contains(s.said(), path) {
			t.Errorf("the node does not name %s:\n%s", name, s.said())
		}
		if !repaired {
			s.start()
			s.works()
		}
	}
}

// The last page of each file of topics, ids and tiles goes bad while they are in use. An append has to read that page.
func TestBadPagesBesideARunningStore(t *testing.T) {
	tier.Release(t)
	for _, role := range []string{"node", "follower", "publisher"} {
		t.Run(role, func(t *testing.T) {
			s := newSubject(t, role, newDisk(t, "btrfs"), 1)
			restart := func() {
				check(t, s.process.Stop())
				s.start()
				s.works()
			}
			s.blocks(300, 2000)
			restart()
			s.blocks(300, 1) // the topics write their journal
			s.works()
			s.frozen(func() {
				for kind, path := range s.kinds() {
					if role == "publisher" || strings.HasPrefix(kind, "topic") || strings.HasPrefix(kind, "ids") {
						pages := s.disk.pages(path)
						s.disk.changeBytes(path, pages[max(0, len(pages)-1):])
					}
				}
			})
			s.works()
			s.blocks(300, 1)
			s.works()
			restart()
		})
	}
}

// A page goes bad under a host that runs. The host names the file and exits, and its next start repairs the state.
func TestABadPageUnderARunningHost(t *testing.T) {
	tier.Release(t)
	s := newSubject(t, "host", newDisk(t, "btrfs"), 1)
	s.blocks(300, 100)
	s.works()
	check(t, s.process.Stop())
	s.start()
	s.works()
	table := s.kinds()["records/N.ldb"]
	s.frozen(func() { s.disk.changeBytes(table, s.disk.pages(table)) }) // any one may be in the host's cache
	s.until("its end", func() bool {
		for block := range 300 {
			s.get(fmt.Sprint("/blocks/", block+1))
		}
		return s.ended()
	})
	s.exitsWith("the state is damaged", filepath.Base(table))
	s.start()
	s.works()
}

// exitsWith checks that the subject has exited by itself, with these words in its last line.
func (s *subject) exitsWith(words ...string) {
	s.t.Helper()
	exit, ok := errors.AsType[*exec.ExitError](s.process.Wait())
	_, last, _ := strings.Cut(s.said(), "counter: error: ")
	if !ok || exit.ExitCode() != 1 || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(last, w) }) {
		s.t.Fatalf("it ends with %v and %q, want %q", exit, last, words)
	}
}

var noRoom = regexp.MustCompile(`(?i)quota|no space|disk.*full|free space`)

// halts adds values until the subject says that it has no room. A host then exits, and the others go on serving readers.
func (s *subject) halts() {
	s.t.Helper()
	s.until("the halt", func() bool {
		s.post(40_000)
		return noRoom.MatchString(s.said())
	})
	if s.role == "host" {
		s.until("its end", s.ended)
		s.exitsWith("the disk is nearly full")
		return
	}
	s.until("its status", func() bool { return s.get("/v1/status") != "" })
}

// resumes checks that the subject goes on, now that there is room.
func (s *subject) resumes() {
	s.t.Helper()
	if s.role == "host" {
		s.start()
	}
	s.works()
}

// A quota does not show in the free space. That of btrfs needs no option in the kernel, and a write fails as at a user's.
// What happens depends on the bytes that are left, so there are several rounds.
func TestAQuota(t *testing.T) {
	tier.Release(t)
	eachRole(t, "btrfs", 1, func(t *testing.T, s *subject) {
		limit := s.disk.quota()
		for round := range int64(6) {
			s.disk.sync()
			check(t, os.Truncate(s.file("log"), 0))
			limit(used(s.dir) + round*340_000)
			s.halts()
			if round%2 == 1 { // it also starts at its quota
				s.process.Kill()
				s.start()
				s.halts()
			}
			limit("none")
			s.resumes()
		}
	})
}

// Where writes are copied, even one in place needs room. XFS copies blocks that a file shares with its copy.
func TestAFullDiskThatCopiesOnWrite(t *testing.T) {
	tier.Release(t)
	for _, kind := range []string{"btrfs", "xfs"} {
		t.Run(kind, func(t *testing.T) {
			eachRole(t, kind, 1, func(t *testing.T, s *subject) {
				s.blocks(300, 2000)
				s.works()
				check(t, s.process.Stop())
				s.share()
				s.start()
				s.works()
				free := s.disk.fill()
				s.halts()
				s.process.Stop()
				s.disk.fill()
				s.start()
				s.halts()
				free()
				s.resumes()
			})
		})
	}
}

// share copies the files that are written in place, as cp -a does.
func (s *subject) share() {
	files := []string{s.data}
	if s.role != "host" {
		files = []string{filepath.Join(s.data, "REDO"), filepath.Join(s.data, "HEAD")}
	}
	copies := filepath.Join(s.disk.dir, "copies")
	check(s.t, os.Mkdir(copies, 0o700))
	run(s.t, "cp", append([]string{"-a", "--reflink=always", "-t", copies}, files...)...)
}

func TestPruningWithoutRoom(t *testing.T) {
	tier.Release(t)
	for _, role := range []string{"node", "follower", "publisher"} {
		for _, kind := range []string{"btrfs", "xfs"} {
			t.Run(role+" on a full "+kind, func(t *testing.T) {
				s := newSubject(t, role, newDisk(t, kind), 1)
				s.prunes(func() { s.disk.fill() })
			})
		}
		t.Run(role+" at a quota", func(t *testing.T) {
			s := newSubject(t, role, newDisk(t, "btrfs"), 1)
			limit := s.disk.quota()
			s.prunes(func() { s.disk.sync(); limit(used(s.dir)) })
		})
	}
}

// prunes checks that the subject starts and prunes when fill has left no room.
func (s *subject) prunes(fill func()) {
	t := s.t
	s.blocks(100, 1_000_000)
	s.blocks(1000, 1)
	s.works()
	check(t, s.process.Stop())
	s.share()
	config := filepath.Join(s.dir, "config.toml")
	run(t, "mv", config, s.scratch) // so that it can be edited
	check(t, os.Symlink(s.file("config.toml"), config))
	fill()
	s.start() // the first start may live on what it deletes
	s.halts()
	s.process.Stop()
	fill()
	text, err := os.ReadFile(config)
	check(t, err)
	before, rest, _ := strings.Cut(string(text), "\n[store]\n")
	check(t, os.WriteFile(config, []byte(before+"\n[store]\nretain_bytes = \"1MB\"\n"+rest), 0o600))
	had := used(s.data)
	s.start()
	s.until("pruning", func() bool { return used(s.data) < had-50<<20 })
}

// Ramfs reports no size, like some network and FUSE file systems. It is not full.
func TestAFileSystemWithoutASize(t *testing.T) {
	tier.Release(t)
	eachRole(t, "ramfs", 1, func(t *testing.T, s *subject) {
		check(t, s.process.Stop())
		s.start()
		s.works()
	})
}
