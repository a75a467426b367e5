package faults

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/api"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/net/nettest"
)

// With few inodes, a node and a follower halt as on a full disk, and go on by themselves. A host exits. A file system that counts
// no inodes halts nobody.
func TestFewInodes(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwn(t, program, syscall.CLONE_NEWNS, "file systems")
		return
	}
	const plenty, few = 2000, 450
	m := &members{cluster: newCluster(t, 4)}
	f := m.follower()
	disk := mountDisk(t, filepath.Join(m.nodes[0].home, home.DataDir), plenty)
	mountDisk(t, filepath.Join(m.nodes[1].home, home.DataDir), 0)
	copyDisk := mountDisk(t, f.nodes[0].home, plenty)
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
		disk.leaveInodes(plenty)
		m.ready(0)
		m.submit(0, "there are inodes")
	}

	disk.leaveInodes(few)
	copyDisk.leaveInodes(few)
	halts(m.cluster)
	halts(f)
	refuses()
	if _, metrics := get(m.nodes[0].url + "/metrics"); !strings.Contains(metrics, "\nabad_store_free_inodes 4") {
		t.Errorf("the metrics do not show about %d free inodes", few)
	}
	if out, _ := exec.Command(program, "doctor", "--home", m.nodes[0].home).CombinedOutput(); !bytes.Contains(out, []byte("inodes are free: the node does not vote")) {
		t.Errorf("abad doctor says:\n%s", out)
	}
	copyDisk.leaveInodes(plenty)
	goesOn()

	m.kill(0)
	disk.leaveInodes(0)
	m.start(0)
	refuses()
	halts(m.cluster)
	goesOn()
	(&cluster{t: t, nodes: append(f.nodes[:1:1], m.nodes...)}).oneLog()
	m.noFaults()

	state := mountDisk(t, filepath.Join(t.TempDir(), "host"), plenty)
	h := &hosts{cluster: &cluster{t: t}}
	h.add(counterBeside(program), m.nodes[1].url, nettest.FreePorts(t, 1), state.dir)
	h.start(0)
	defer h.end()
	h.get(0, fmt.Sprint("/ask/total?at=", before.Block), new(any))
	state.leaveInodes(few)
	h.said(0, "free inodes, and needs 512")
	h.kill(0)
	state.leaveInodes(0)
	if out, _ := exec.CommandContext(within(t), h.nodes[0].host[0], h.nodes[0].host[1:]...).CombinedOutput(); !bytes.Contains(out, []byte("has 0 free inodes")) {
		t.Errorf("a host starts without inodes:\n%s", out)
	}
}
