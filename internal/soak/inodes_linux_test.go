package soak

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/api"
	"abad/internal/home"
	"abad/internal/tier"
	"abad/net/nettest"
	"abad/store"
)

// inodeDisk is the directory of a file system whose inodes a test controls.
type inodeDisk struct {
	t   *testing.T
	dir string
}

// mountInodes mounts a file system with so many inodes. With 0 it counts none.
func mountInodes(t *testing.T, dir string, inodes int) inodeDisk {
	t.Helper()
	if err := errors.Join(os.MkdirAll(dir, 0o700), syscall.Mount("none", dir, "tmpfs", 0, fmt.Sprint("size=2g,mode=700,nr_inodes=", inodes))); err != nil {
		tier.Lacks(t, fmt.Sprintf("a file system of its own (%v)", err))
	}
	t.Cleanup(func() { syscall.Unmount(dir, syscall.MNT_DETACH) })
	return inodeDisk{t, dir}
}

// leave changes the number of inodes, so that this many are free.
func (d inodeDisk) leave(free uint64) {
	d.t.Helper()
	var disk syscall.Statfs_t
	err := syscall.Statfs(d.dir, &disk)
	if err == nil {
		err = syscall.Mount("none", d.dir, "", syscall.MS_REMOUNT, fmt.Sprint("nr_inodes=", disk.Files-disk.Ffree+free))
	}
	if err != nil {
		d.t.Fatal(err)
	}
}

// With few inodes, a node and a follower halt as on a full disk, and go on by themselves. A host exits. A file system that counts
// no inodes halts nobody.
func TestFewInodes(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	const plenty, few, tooFewToOpen = 2000, 450, 100
	m := &members{cluster: newCluster(t, 4)}
	f := m.follower()
	disk := mountInodes(t, filepath.Join(m.nodes[0].home, home.DataDir), plenty)
	mountInodes(t, filepath.Join(m.nodes[1].home, home.DataDir), 0)
	copyDisk := mountInodes(t, f.nodes[0].home, plenty)
	m.startAll()
	m.ready(m.all()...)
	f.start(0)
	before := m.submit(0, "before")
	f.logUpTo(0, before.Block)
	refuses := func() {
		m.poll("507", func() error {
			resp, err := http.Post(m.nodes[0].url+"/v1/values", "application/octet-stream", strings.NewReader("refused"))
			if err == nil && resp.Body.Close() == nil && resp.StatusCode != http.StatusInsufficientStorage {
				err = errors.New(resp.Status)
			}
			return err
		})
	}
	halts := func(c *cluster) {
		c.poll("a halt", func() error {
			m.submit(1, "meanwhile") // a follower looks at its disk between blocks
			if status, body := get(c.nodes[0].url + "/v1/values/" + before.ID.String()); status != http.StatusOK || c.status(0).Halted != api.HaltDiskFull {
				return fmt.Errorf("%d %s", status, body)
			}
			return nil
		})
	}
	goesOn := func() {
		disk.leave(plenty)
		m.ready(0)
		m.submit(0, "there are inodes")
	}

	disk.leave(few)
	copyDisk.leave(few)
	halts(m.cluster)
	halts(f)
	refuses()
	if _, metrics := get(m.nodes[0].url + "/metrics"); !strings.Contains(metrics, "\nabad_store_free_inodes 4") {
		t.Errorf("the metrics do not show about %d free inodes", few)
	}
	if out, _ := exec.Command(program, "doctor", "--home", m.nodes[0].home).CombinedOutput(); !bytes.Contains(out, []byte("inodes are free: the node does not vote")) {
		t.Errorf("abad doctor says:\n%s", out)
	}
	copyDisk.leave(plenty)
	goesOn()

	m.kill(0)
	disk.leave(tooFewToOpen)
	m.start(0)
	refuses()
	m.said(0, "inodes are free, and 320 must stay free")
	goesOn()
	(&cluster{t: t, nodes: append(f.nodes[:1:1], m.nodes...)}).oneLog()
	m.noFaults()

	state := mountInodes(t, filepath.Join(t.TempDir(), "host"), plenty)
	h := &hosts{cluster: &cluster{t: t}}
	h.add(counterBeside(program), m.nodes[1].url, nettest.FreePorts(t, 1), state.dir)
	h.start(0)
	defer h.end()
	h.get(0, fmt.Sprint("/ask/total?at=", before.Block), new(any))
	state.leave(few)
	h.said(0, "free inodes, and needs 512")
	h.kill(0)
	state.leave(0)
	if out, _ := exec.CommandContext(within(t), h.nodes[0].host[0], h.nodes[0].host[1:]...).CombinedOutput(); !bytes.Contains(out, []byte("has 0 free inodes")) {
		t.Errorf("a host starts without inodes:\n%s", out)
	}
}

// A store that grows on a disk with few inodes fails before a merge can, and has all its blocks afterwards.
func TestAStoreOutgrowsItsInodes(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	disk, o := mountInodes(t, t.TempDir(), 1000), store.Options{Log: slog.New(slog.DiscardHandler)}
	disk.leave(319)
	if _, err := store.Open(disk.dir, o); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("with 319 inodes: %v", err)
	}
	disk.leave(320)
	s, err := store.Open(disk.dir, o)
	must(err)
	for free, want := range map[uint64]store.Room{383: store.RoomNone, 384: store.RoomLow, 511: store.RoomLow, 512: store.RoomEnough, 639: store.RoomEnough, 640: store.RoomAmple} {
		disk.leave(free)
		if got, err := s.Room(); got != want || err != nil {
			t.Errorf("%d inodes are room %d, want %d: %v", free, got, want, err)
		}
	}

	disk.leave(256 + 30) // enough for a merge or two before the store fails
	record := func(height uint64) []byte { return bytes.Repeat(binary.BigEndian.AppendUint64(nil, height), 100) }
	var acknowledged uint64
	for err == nil {
		acknowledged = s.Height()
		blocks := make([]store.Block, 500)
		for i := range blocks {
			height := acknowledged + uint64(i) + 1
			blocks[i] = store.Block{Height: height, Record: record(height)}
		}
		err = s.Commit(blocks, nil)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("the store fails with %v", err)
	}
	disk.leave(1000)
	must(s.Close())
	s, err = store.Open(disk.dir, o)
	must(err)
	defer s.Close()
	for height := uint64(1); height <= acknowledged; height++ {
		if got, err := s.Block(height); err != nil || !bytes.Equal(got, record(height)) {
			t.Fatalf("block %d of %d is lost: %v", height, acknowledged, err)
		}
	}
	t.Logf("%d blocks", acknowledged)
}
