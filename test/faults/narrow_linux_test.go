package faults

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// The path MTU between real nodes drops to the minimum while links are up, as when a VPN starts.
// The test runs in a network namespace of its own. If the system does not allow that, the test of
// the same name in package net still covers a path that loses large packets.
func TestNarrowPath(t *testing.T) {
	tier.Slow(t)
	if os.Getenv(programEnv) == "" {
		inOwnNetwork(t)
		return
	}
	setLoopback(t, 65536)
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	large := strings.Repeat("value", 60_000)
	c.submit(0, large)
	c.packetsOf("14[345].")
	setLoopback(t, 1280)
	for i := range c.nodes {
		c.submit(i, large+string(rune('a'+i)))
	}
}

// packetsOf waits until the packet size of all links matches a pattern.
func (c *cluster) packetsOf(size string) {
	c.t.Helper()
	line := regexp.MustCompile(`(?m)^abad_peer_packet_size_bytes\{.*\} ` + size + `$`)
	for i, d := range c.nodes {
		c.poll("packets of "+size+" bytes", func() error {
			answer, err := http.Get(d.url + "/metrics")
			if err != nil {
				return err
			}
			defer answer.Body.Close()
			text, err := io.ReadAll(answer.Body)
			if links := len(line.FindAll(text, -1)); err == nil && links != len(c.nodes)-1 {
				err = fmt.Errorf("node %d has them on %d links", i, links)
			}
			return err
		})
	}
}

// inOwnNetwork runs the test again as root of a new network namespace.
func inOwnNetwork(t *testing.T) { inOwn(t, program, syscall.CLONE_NEWNET, "a network") }

// inOwn runs the test again as root of a new namespace.
func inOwn(t *testing.T, program string, namespace uintptr, what string) {
	cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v")
	cmd.Env = append(os.Environ(), programEnv+"="+program)
	cmd.SysProcAttr = proctest.ChildAttributes()
	cmd.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER | namespace
	cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}}
	cmd.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}}
	out, err := cmd.CombinedOutput()
	var failed *exec.ExitError
	if err != nil && !errors.As(err, &failed) {
		tier.Lacks(t, fmt.Sprintf("%s of its own (%v)", what, err))
	}
	if err != nil {
		t.Error(err)
	}
	t.Logf("%s", out)
}

// setLoopback enables the loopback interface with this MTU.
func setLoopback(t *testing.T, mtu uint32) {
	t.Helper()
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(socket)
	lo, err := unix.NewIfreq("lo")
	if err != nil {
		t.Fatal(err)
	}
	lo.SetUint16(unix.IFF_UP)
	if err := unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, lo); err != nil {
		t.Fatal(err)
	}
	lo.SetUint32(mtu)
	if err := unix.IoctlIfreq(socket, unix.SIOCSIFMTU, lo); err != nil {
		t.Fatal(err)
	}
}
