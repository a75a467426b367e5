package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// insideVariable is set for the copy of this program that has a network namespace of its own.
const insideVariable = "COMPARE_INSIDE"

func isInside() bool { return os.Getenv(insideVariable) != "" }

// runInside runs this program again, in new namespaces. So it needs no privileges, and its routes touch nothing else.
func runInside(ctx context.Context) error {
	cmd := exec.CommandContext(ctx, "/proc/self/exe", os.Args[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), insideVariable+"=1"), os.Stdout, os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGTERM,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}}, GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("-delay needs user and network namespaces: %w", err)
	}
	if err := cmd.Wait(); err != nil {
		return errReported
	}
	return nil
}

// routes sends packets with a peer port to the device. When they come back from it, they are delivered.
// TCP saves no metrics, or a connection would inherit the losses and delays of an earlier run.
const routes = `ip link set lo up
ip link set line up txqueuelen 10000
for d in all line; do c=/proc/sys/net/ipv4/conf/$d; echo 1 >$c/accept_local; echo 1 >$c/route_localnet; echo 0 >$c/rp_filter; done
echo 1 >/proc/sys/net/ipv4/tcp_no_metrics_save
ip route add default dev line table 100 src 127.0.0.1
ip rule add pref 100 lookup local
ip rule del pref 0
for p in tcp udp; do for side in sport dport; do ip rule add pref 10 iif lo ipproto $p $side %d-%d lookup 100; done; done`

// useBBR fails if the kernel has no BBR. It sets the route, because a namespace's default can only be one that the host allows.
const useBBR = "ip route change default dev line table 100 src 127.0.0.1 congctl bbr"

func shell(ctx context.Context, script string) error {
	_, err := output(exec.CommandContext(ctx, "sh", "-ec", "PATH=$PATH:/usr/sbin:/sbin\n"+script))
	return err
}

// openLine must be called inside.
func openLine(ctx context.Context) (*line, error) {
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("-delay needs /dev/net/tun: %w", err)
	}
	request, _ := unix.NewIfreq("line") // the name is short enough
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, request); err != nil {
		return nil, errors.Join(fmt.Errorf("-delay needs a TUN device: %w", err), unix.Close(fd))
	}
	if err := shell(ctx, fmt.Sprintf(routes, firstPort, lastPeerPort)); err != nil {
		return nil, errors.Join(fmt.Errorf("-delay needs ip from iproute2: %w", err), unix.Close(fd))
	}
	l := &line{bbr: shell(ctx, useBBR) == nil}
	go func() { _ = l.run(os.NewFile(uintptr(fd), "line")) }() // then no value gets a receipt
	return l, nil
}

// holder returns the index of the process that has the socket open, or -1.
func (s socket) holder(processes []*process) int {
	name := "/proc/net/udp"
	if s.tcp {
		name = "/proc/net/tcp"
	}
	links := map[string]bool{}
	for _, file := range []string{name, name + "6"} { // an IPv6 socket can speak IPv4
		table, _ := os.ReadFile(file)
		for entry := range strings.Lines(string(table)) {
			if fields := strings.Fields(entry); len(fields) > 9 && strings.HasSuffix(fields[1], fmt.Sprintf(":%04X", s.port)) {
				links["socket:["+fields[9]+"]"] = true
			}
		}
	}
	return slices.IndexFunc(processes, func(p *process) bool {
		files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", p.Pid))
		return slices.ContainsFunc(files, func(file string) bool {
			target, _ := os.Readlink(file)
			return links[target]
		})
	})
}
