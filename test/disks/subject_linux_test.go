package disks

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
	"abad/net/nettest"
)

var program, counter string

func TestMain(m *testing.M) {
	os.Exit(proctest.Main(func(path string) int {
		program, counter = path, filepath.Join(filepath.Dir(path), "counter")
		return m.Run()
	}, "../../cmd/abad", "../../examples/counter"))
}

// subject is a node, a follower, one that publishes tiles, or a host. It has a disk of its own, and a cluster beside it.
type subject struct {
	t         *testing.T
	role      string
	disk      *disk
	dir, data string   // its home, and where in that it stores
	url, node string   // its own, and that of the node that takes values
	scratch   string   // not on the disk
	homes     []string // of the nodes
	command   []string
	process   *proctest.Process
	added     int // entries of the topic, or commands
}

// eachRole runs a test with a subject of each role.
func eachRole(t *testing.T, kind string, nodes int, test func(*testing.T, *subject)) {
	for _, role := range []string{"node", "follower", "publisher", "host"} {
		t.Run(role, func(t *testing.T) {
			if role != "node" {
				nodes = 1
			}
			test(t, newSubject(t, role, newDisk(t, kind), nodes))
		})
	}
}

func newSubject(t *testing.T, role string, d *disk, nodes int) *subject {
	homes, first := proctest.Init(t, program, nodes)
	port := fmt.Sprint(nettest.FreePorts(t, 1))
	s := &subject{t: t, role: role, disk: d, dir: filepath.Join(d.dir, role), scratch: t.TempDir()}
	s.data, s.url, s.node = filepath.Join(s.dir, "data"), "http://127.0.0.1:"+port, fmt.Sprint("http://127.0.0.1:", first)
	for i := range nodes {
		home := filepath.Join(homes, fmt.Sprint("node", i))
		if i == 0 && role == "node" {
			run(t, "cp", "-a", home, s.dir)
			home = s.dir
		} else {
			t.Cleanup(proctest.Start(t, exec.Command(program, "start", "--home", home)).Kill)
		}
		s.homes = append(s.homes, home)
	}
	check(t, os.MkdirAll(s.dir, 0o700))
	switch role {
	case "node":
		s.url, s.command = s.node, []string{program, "start", "--home", s.dir}
	case "follower", "publisher":
		s.command = []string{program, "follow", "--home", s.dir, "--key", filepath.Join(homes, "node0", "cluster.toml"), "--api", s.node, "--port", port}
		if role == "publisher" {
			s.command = append(s.command, "--tiles", filepath.Join(s.dir, "tiles"), "--origin", "log.example/test")
		}
	case "host":
		s.data, s.command = s.dir, []string{counter, "--dir", s.dir, "--api", s.node, "--listen", "127.0.0.1:" + port}
	}
	run(t, program, "topic", "keygen", s.file("topic.key"))
	s.start()
	t.Cleanup(func() {
		if s.process.Kill(); t.Failed() {
			said := s.said()
			t.Logf("the %s says:\n%s", role, said[max(0, len(said)-4000):])
		}
	})
	s.works()
	return s
}

func (s *subject) file(name string) string { return filepath.Join(s.scratch, name) }

func (s *subject) start() {
	log, err := os.OpenFile(s.file("log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND|os.O_TRUNC, 0o600)
	check(s.t, err)
	defer log.Close()
	cmd := exec.Command(s.command[0], s.command[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.Dir = log, log, s.scratch
	s.process = proctest.Start(s.t, cmd)
}

// said returns what the subject has logged since its start.
func (s *subject) said() string {
	data, _ := os.ReadFile(s.file("log"))
	return string(data)
}

func (s *subject) ended() bool {
	select {
	case <-s.process.Ended:
		return true
	default:
		return false
	}
}

// frozen holds the subject still during a change to its disk. On btrfs each of its writes would move the pages that are to be hit.
func (s *subject) frozen(change func()) {
	check(s.t, s.process.Signal(unix.SIGSTOP))
	var info unix.Siginfo
	check(s.t, unix.Waitid(unix.P_PID, s.process.Pid, &info, unix.WSTOPPED|unix.WEXITED|unix.WNOWAIT, nil))
	change()
	check(s.t, s.process.Signal(unix.SIGCONT))
}

// until waits for something, and fails if the subject ends first.
func (s *subject) until(what string, holds func() bool) {
	s.t.Helper()
	if !testnet.Poll(time.Minute, 20*time.Millisecond, func() bool {
		ended := s.ended()
		if holds() {
			return true
		}
		if ended {
			s.t.Fatalf("the %s has ended while waiting for %s: %v", s.role, what, s.process.Wait())
		}
		return false
	}) {
		s.t.Fatal("timed out waiting for ", what)
	}
}

// try runs a command, and returns its output if it succeeds. It ends one that falls silent, but not one that is slow: on a busy
// machine printing a long log can take arbitrarily long.
func (s *subject) try(name string, args ...string) (out string, ok bool) {
	ctx, cancel := context.WithCancel(s.t.Context())
	defer cancel()
	output := watchedOutput{watchdog: time.AfterFunc(longestSilence, cancel)}
	defer output.watchdog.Stop()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Stdout = &output
	err := cmd.Run()
	return output.text.String(), err == nil
}

const longestSilence = 10 * time.Second

// watchedOutput puts off its watchdog with each write.
type watchedOutput struct {
	text     strings.Builder
	watchdog *time.Timer
}

func (w *watchedOutput) Write(data []byte) (int, error) {
	w.watchdog.Reset(longestSilence)
	return w.text.Write(data)
}

// works adds an entry or a command, and reads it at the subject with all earlier ones.
func (s *subject) works() {
	s.t.Helper()
	s.added++
	if s.role == "host" {
		s.until("the earlier commands", func() bool { return s.get("/ask/total") == fmt.Sprintln(s.added-1) })
		if got := run(s.t, counter, "do", "--host", s.url, "--key", s.file("user.key"), `{"add":1}`); got != fmt.Sprintln(s.added) {
			s.t.Fatalf("the total is %q, want %d", got, s.added)
		}
		return
	}
	s.until("a new entry", func() bool {
		_, ok := s.try(program, "submit", "--api", s.node, "--topic", "audit", "--sign", s.file("topic.key"), fmt.Sprintf("entry-%d.", s.added))
		return ok
	})
	s.until("all entries", func() bool {
		out, ok := s.try(program, "log", "--api", s.url, "--topic", "audit")
		for i := range s.added {
			ok = ok && strings.Contains(out, fmt.Sprintf("entry-%d.", i+1))
		}
		return ok
	})
	s.until("the whole log", func() bool { _, ok := s.try(program, "log", "--api", s.url); return ok })
	if s.role == "publisher" {
		s.until("all tiles", s.hasTiles)
	}
}

// hasTiles reports whether the subject serves a checkpoint of the whole log, and the tiles of its leaves.
func (s *subject) hasTiles() bool {
	var status struct{ Values int }
	var size int
	_, rest, _ := strings.Cut(s.get("/tlog/checkpoint"), "\n")
	fmt.Sscan(rest, &size)
	ok := json.Unmarshal([]byte(s.get("/v1/status")), &status) == nil && size > 0 && size >= status.Values
	for n := 0; ok && n*256 < size; n++ {
		tile := fmt.Sprintf("%03d", n)
		if width := size - n*256; width < 256 {
			tile += fmt.Sprint(".p/", width)
		}
		ok = s.get("/tlog/tile/0/"+tile) != "" && s.get("/tlog/tile/entries/"+tile) != ""
	}
	return ok
}

var impatient = &http.Client{Timeout: 3 * time.Second}

func answer(resp *http.Response, err error) string {
	if err != nil {
		return ""
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode >= 300 {
		return ""
	}
	return string(body)
}

// get returns the subject's answer, or "".
func (s *subject) get(path string) string { return answer(impatient.Get(s.url + path)) }

// post tries to add a block with a value of this size.
func (s *subject) post(size int) bool {
	value := make([]byte, size)
	rand.Read(value)
	return answer(impatient.Post(s.node+"/v1/values", "application/octet-stream", bytes.NewReader(value))) != ""
}

func (s *subject) blocks(count, size int) {
	s.t.Helper()
	for range count {
		s.until("a block", func() bool { return s.post(size) })
	}
}
