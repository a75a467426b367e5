package faults

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/topic"
)

// The retention is lowered on full disks. The node has pruned before, so it has copied the current values.
// The follower has not, and takes the room from its spare file.
func TestAFullDiskWithTopicsIsPruned(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	const values, size = 40, 200_000
	m := &members{cluster: newCluster(t, 1)}
	f := m.follower()
	if err := retain(m.nodes[0].home, home.MinRetain+3*values); err != nil {
		t.Fatal(err)
	}
	both := []*cluster{m.cluster, f}
	var disks []testDisk
	for _, c := range both {
		disks = append(disks, mountDisk(t, filepath.Join(c.nodes[0].home, home.DataDir), 1000))
		c.start(0)
	}
	m.ready(0)
	s := m.scribe()
	s.write(m.nodes[0])
	early := s.lastReceipt()
	for range values {
		m.submit(0, "a block")
	}
	for i := range 10 { // they take more room than a start frees by chance
		s.sign(writerKeys[0], topic.Entry{Topic: fmt.Sprint("large/", i), Value: []byte(noise(topic.MaxCurrent / 2))})
	}
	s.resend(m.nodes[0])
	for range values {
		m.submit(0, noise(size))
	}
	var last client.Receipt
	for range home.MinRetain + values + 10 {
		last = m.submit(0, "a block")
	}
	s.write(m.nodes[0])
	m.poll("the pruning of the first entries", func() error {
		if first := m.status(0).First; first <= early {
			return fmt.Errorf("it has the blocks from %d on", first)
		}
		return nil
	})
	f.logUpTo(0, last.Block)
	for i, c := range slices.Backward(both) {
		c.poll("the spare file", func() error {
			info, err := os.Stat(filepath.Join(c.nodes[0].home, home.DataDir, valuesDir+".spare"))
			if err == nil && info.Size() < 8<<20 {
				err = fmt.Errorf("it has %d bytes", info.Size())
			}
			return err
		})
		c.stop(0)
		disks[i].leaveBytes(0)
		if err := retainLeast(c.nodes[0].home); err != nil {
			t.Fatal(err)
		}
	}
	for i, c := range slices.Backward(both) {
		c.start(0)
		c.poll("the space of pruned values", func() error {
			if free := disks[i].freeBytes(); free < values*size*3/4 || c.status(0).First <= last.Block-home.MinRetain-values {
				return fmt.Errorf("%d bytes are free: %+v", free, c.status(0).Topics)
			}
			return nil
		})
		disks[i].enlarge()
	}
	for _, c := range both {
		for _, name := range append(s.someTopics(), "large/9") {
			c.poll("the current value of "+name, func() error {
				page, err := c.nodes[0].client.TopicPage(within(t), api.TopicQuery{Topic: name, Last: 1})
				if err == nil && len(page.Entries) > 0 && page.Entries[0].Pruned {
					t.Errorf("the current value of %s is gone", name)
				}
				return err
			})
		}
	}
}
