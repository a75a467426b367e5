package faults

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"abad/api"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
)

// A node on a full disk serves readers and refuses values, and goes on by itself when there is room. So does one that is
// started on a disk without a byte left.
func TestAFullDisk(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	c := newCluster(t, 4)
	disk := mountDisk(t, filepath.Join(c.nodes[0].home, home.DataDir), 1000)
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
		disk.enlarge()
		c.ready(0)
		return c.submit(0, "there is room")
	}
	c.startAll()
	c.ready(c.all()...)
	r := c.submit(0, "before")
	for _, free := range []int64{200 << 20, 20 << 20} {
		disk.leaveBytes(free)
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
	disk.leaveBytes(0)
	c.start(0)
	refuses()
	c.logUpTo(0, r.Block)
	goesOn()
	c.oneLog()
	c.noFaults()
}

// A node and a follower that start on disks without a free byte get the space of the values that they prune.
func TestPruningNeedsNoFreeByte(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	const values, small, large = 40, 50_000, 200_000 // these are in segments, and in batch files
	m := &members{cluster: newCluster(t, 1)}
	f := m.follower()
	both := []*cluster{m.cluster, f}
	var disks []testDisk
	for _, c := range both {
		disks = append(disks, mountDisk(t, filepath.Join(c.nodes[0].home, home.DataDir), 1000))
		c.start(0)
	}
	m.ready(0)
	for range values {
		m.submit(0, noise(small))
		m.submit(0, noise(large))
	}
	var last client.Receipt
	for range home.MinRetain + 10 {
		last = m.submit(0, "a block")
	}
	f.logUpTo(0, last.Block)
	for i, c := range both {
		c.kill(0)
		disks[i].leaveBytes(0)
		if err := retainLeast(c.nodes[0].home); err != nil {
			t.Fatal(err)
		}
	}
	for i, c := range slices.Backward(both) { // the follower does not need its node for it
		c.start(0)
		c.poll("the space of pruned values", func() error {
			if free := disks[i].freeBytes(); free < values*(small+large)*9/10 {
				return fmt.Errorf("%d bytes are free", free)
			}
			return nil
		})
		if status, body := get(fmt.Sprint(c.nodes[0].url, "/v1/log/", last.Block, ".0")); status != http.StatusOK || c.status(0).Halted != api.HaltDiskFull {
			t.Errorf("after pruning: %d %s, %+v", status, body, c.status(0))
		}
		disks[i].enlarge()
	}
	m.ready(0)
	last = m.submit(0, "there is room")
	f.poll("the follower goes on", func() error {
		if height := f.height(0); height < last.Block {
			return fmt.Errorf("it is at block %d", height)
		}
		return nil
	})
}

// retainLeast makes a home keep as few values as it can.
func retainLeast(dir string) error { return retain(dir, home.MinRetain) }

func retain(dir string, blocks int) error {
	path := filepath.Join(dir, "config.toml")
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return os.WriteFile(path, regexp.MustCompile(`(?m)^#? ?retain = .*$`).ReplaceAll(data, fmt.Append(nil, "retain = ", blocks)), 0o600)
}

// Under load, all nodes and a follower run out of file descriptors, inodes or bytes at once. None exits, they say why, and they
// go on by themselves with every value that has a receipt.
func TestShortages(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	const inodes = 2000
	m := &members{cluster: newCluster(t, 4)}
	all := &cluster{t: t, nodes: append(m.follower().nodes[:1:1], m.nodes...)}
	var disks []testDisk
	for i, d := range all.nodes {
		disks = append(disks, mountDisk(t, filepath.Join(d.home, home.DataDir), inodes))
		all.start(i)
	}
	all.ready(all.all()...)

	var mu sync.Mutex
	var receipts []client.Receipt
	count := func() int {
		mu.Lock()
		defer mu.Unlock()
		return len(receipts)
	}
	ctx, stop := context.WithCancel(t.Context())
	var load sync.WaitGroup
	defer load.Wait()
	defer stop()
	for i, d := range m.nodes {
		load.Go(func() {
			for ctx.Err() == nil {
				r, err := d.client.Submit(ctx, []byte(noise(100<<(i*10/3)))) // up to one for a batch file
				if err != nil {
					_ = pace.Sleep(ctx, 20*time.Millisecond)
					continue
				}
				mu.Lock()
				receipts = append(receipts, r)
				mu.Unlock()
			}
		})
	}

	random := rand.New(rand.NewPCG(seed(t), 0))
	limit := func(i int, files uint64) {
		var limit unix.Rlimit
		err := unix.Prlimit(all.nodes[i].proc.Pid, unix.RLIMIT_NOFILE, nil, &limit)
		if limit.Cur = min(files, limit.Max); err == nil {
			err = unix.Prlimit(all.nodes[i].proc.Pid, unix.RLIMIT_NOFILE, &limit, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	noFiles, haveFiles := func(i int) { limit(i, random.Uint64N(12)) }, func(i int) { limit(i, math.MaxUint64) }
	shortages := []struct {
		who        []int
		says       string
		begin, end func(i int)
	}{
		{all.all()[:1], "open files", noFiles, haveFiles}, // the follower alone, so that it gets blocks
		{all.all(), "out of file descriptors", noFiles, haveFiles},
		{all.all(), "low on inodes", func(i int) { disks[i].leaveInodes(0) }, func(i int) { disks[i].leaveInodes(inodes) }},
		{all.all(), "disk is full", func(i int) { disks[i].leaveBytes(0) }, func(i int) { disks[i].enlarge() }},
	}
	for round, end := 0, time.Now().Add(length(t, 0)); round < len(shortages) || time.Now().Before(end); round++ {
		s := shortages[round%len(shortages)]
		said := func() (times int) {
			for _, i := range s.who {
				log, _ := os.ReadFile(all.nodes[i].log)
				times += bytes.Count(log, []byte(s.says))
			}
			return times
		}
		waitFor := func(what string, count func() int, enough int) {
			all.poll(what, func() error {
				if now := count(); now < enough {
					return fmt.Errorf("round %d: %d of %d", round, now, enough)
				}
				return nil
			})
		}
		waitFor("receipts", count, count()+1+random.IntN(100))
		before := said()
		for _, i := range s.who {
			s.begin(i)
		}
		waitFor(s.says, said, before+1)
		for _, i := range s.who {
			s.end(i)
		}
		all.ready(all.all()...)
	}
	stop()
	load.Wait()
	m.submit(0, "all is back")
	places := all.oneLog()
	for _, r := range receipts {
		if e := places[r.ID]; e.Block != r.Block || e.Index != r.Index {
			t.Errorf("value %s has a receipt for %d.%d, and is at %d.%d", r.ID, r.Block, r.Index, e.Block, e.Index)
		}
	}
	m.noFaults()
}
