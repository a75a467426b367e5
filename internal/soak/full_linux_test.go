package soak

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/home"
	"abad/internal/tier"
	"abad/store"
)

// A node on a full disk serves readers and refuses values, and goes on by itself when there is room. So does one that is
// started on a disk without a byte left, except that it has nothing to serve.
func TestAFullDisk(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	c := newCluster(t, 4)
	data := filepath.Join(c.nodes[0].home, home.DataDir)
	if err := errors.Join(os.MkdirAll(data, 0o700), syscall.Mount("none", data, "tmpfs", 0, "size=400m,mode=700")); err != nil {
		tier.Lacks(t, fmt.Sprintf("a file system of its own (%v)", err))
	}
	t.Cleanup(func() { c.kill(0); syscall.Unmount(data, syscall.MNT_DETACH) })
	other := filepath.Join(data, "other")
	leave := func(free int64) {
		var disk syscall.Statfs_t
		f, err := os.Create(other)
		if err == nil {
			err = errors.Join(syscall.Statfs(data, &disk), syscall.Fallocate(int(f.Fd()), 0, 0, int64(disk.Bavail)*disk.Bsize-free), f.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	refuses := func() {
		c.poll("507", func() error {
			resp, err := http.Post(c.nodes[0].url+"/v1/values", "application/octet-stream", strings.NewReader(noise(100_000)))
			if err == nil && resp.Body.Close() == nil && resp.StatusCode != http.StatusInsufficientStorage {
				err = errors.New(resp.Status)
			}
			return err
		})
	}
	goesOn := func() client.Receipt {
		if err := os.Remove(other); err != nil {
			t.Fatal(err)
		}
		c.ready(0)
		return c.submit(0, "there is room")
	}
	c.startAll()
	c.ready(c.all()...)
	r := c.submit(0, "before")
	for _, free := range []int64{200 << 20, 20 << 20} {
		leave(free)
		refuses()
		c.submit(1, noise(100_000))
		c.poll("a halted node that serves readers", func() error {
			if status, body := get(c.nodes[0].url + "/v1/values/" + r.ID.String()); status != http.StatusOK || c.status(0).Halted != api.HaltDiskFull {
				return fmt.Errorf("%d %s", status, body)
			}
			return nil
		})
		r = goesOn()
	}
	c.kill(0)
	leave(0)
	c.start(0)
	refuses()
	goesOn()
	c.oneLog()
	c.noFaults()
}

// A store cannot be closed on a full disk. The process must get it back when there is room: the journal of a membership
// change is closed and opened again after each error.
func TestAStoreThatWasClosedOnAFullDisk(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	disk := t.TempDir()
	if err := syscall.Mount("none", disk, "tmpfs", 0, "size=1g,mode=700"); err != nil {
		tier.Lacks(t, fmt.Sprintf("a file system of its own (%v)", err))
	}
	t.Cleanup(func() { syscall.Unmount(disk, syscall.MNT_DETACH) })
	resize := func(size string) error { return syscall.Mount("none", disk, "tmpfs", syscall.MS_REMOUNT, "size="+size) }
	dir := filepath.Join(disk, "store")
	s, err := store.Open(dir, store.Options{})
	if err == nil {
		err = errors.Join(s.SetMeta("name", []byte("data")), resize("60m"))
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("close on a full disk: %v", err)
	}
	if _, err := store.Open(dir, store.Options{}); !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("open on a full disk: %v", err)
	}
	if err = resize("1g"); err == nil {
		s, err = store.Open(dir, store.Options{})
	}
	if err != nil {
		t.Fatal(err)
	}
	data, err := s.Meta("name")
	if err = errors.Join(err, s.Close()); err != nil || string(data) != "data" {
		t.Errorf("%q, %v", data, err)
	}
}
