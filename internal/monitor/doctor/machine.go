package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"slices"
	"syscall"
	"time"

	"abad/internal/base/badgerdir"
	"abad/internal/base/system"
	"abad/net"
)

// Limits for warnings. The protocol does not depend on them.
const (
	// manyFiles is enough for the 10240 connections of the API, the store and the
	// links.
	manyFiles = 16384
	// slowSync is a disk sync that makes blocks noticeably slower. Votes wait for a
	// sync in each step of the protocol.
	slowSync = 10 * time.Millisecond
	// The store stops writing below leastFree. Below littleFree the operator should
	// act.
	leastFree  = 256 << 20
	littleFree = 4 << 30
	// fewInodes is where the alert AbadInodesLow fires.
	fewInodes = 2 * badgerdir.MinInodes
)

// clock shows the time. A running node compares its clock with the time of the log.
func (e *examination) clock() {
	const do = "run chrony or another NTP client; the protocol reads no clock, but people read logs"
	now := time.Now().UTC()
	skew := time.Duration(e.status.Skew * float64(time.Second)).Round(time.Second)
	switch {
	case now.Year() < 2025:
		e.warn("clock", do, "the system time is %s", now.Format(time.RFC3339))
	case skew != 0:
		e.warn("clock", do, "it is %v ahead of the other nodes' clocks", skew)
	default:
		e.ok("clock", "%s", now.Format(time.RFC3339))
	}
}

func (e *examination) buffers() {
	receive, send, wanted, err := net.Buffers()
	switch {
	case err != nil:
		e.warn("buffers", "", "the sizes of UDP buffers are unknown: %v", err)
	case min(receive, send) < wanted:
		e.warn("buffers", fmt.Sprintf("sysctl -w net.core.rmem_max=%d net.core.wmem_max=%d, and add them to /etc/sysctl.d to persist", wanted, wanted),
			"UDP buffers of %d KiB in and %d KiB out, below the recommended %d KiB: packets get lost under load", receive>>10, send>>10, wanted>>10)
	default:
		e.ok("buffers", "UDP buffers of %d KiB in and %d KiB out", receive>>10, send>>10)
	}
}

func (e *examination) descriptors() {
	limit := system.OpenFiles()
	if limit < manyFiles {
		e.warn("limits", fmt.Sprintf("LimitNOFILE=%d in the unit, or ulimit -n %d", manyFiles, manyFiles),
			"the open file limit is %d: many concurrent clients will be refused", limit)
	} else if limit < math.MaxUint64 {
		e.ok("limits", "the open file limit is %d", limit)
	}
}

// disk measures the time of a sync, the free space and the free inodes.
func (e *examination) disk() {
	dir := e.Dir
	if e.home != nil {
		if _, err := os.Stat(e.home.Data()); err == nil || !e.home.First {
			dir = e.home.Data()
		}
	}
	took, err := timeSync(dir)
	const mount = "run abad doctor as the node's user, and check the mount"
	switch readOnly := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS); {
	case readOnly && !e.inUse():
		e.warn("disk", "unless this is a copy, "+mount, "%s is read-only: no node can run there", dir)
		return
	case errors.Is(err, errors.ErrUnsupported):
		e.ok("disk", "an fsync cannot be timed here without changing the home; see the metric abad_store_sync_seconds")
	case err != nil:
		e.fail("disk", mount, "cannot write there: %v", err)
	case took > slowSync:
		e.warn("disk", "put the store on a dedicated SSD; every vote waits for an fsync", "an fsync takes %v", took.Round(10*time.Microsecond))
	default:
		e.ok("disk", "an fsync takes %v", took.Round(10*time.Microsecond))
	}
	free, err := system.FreeSpace(dir)
	switch {
	case err != nil:
		e.warn("disk", "", "the free space is unknown: %v", err)
	case free < leastFree:
		e.fail("disk", "free up disk space, or set retain in config.toml", "%d MiB are free: the node does not vote below %d", free>>20, leastFree>>20)
	case free < littleFree:
		e.warn("disk", "free up disk space, or set retain in config.toml", "%d MiB are free", free>>20)
	case free < math.MaxUint64:
		e.ok("disk", "%d GiB are free", free>>30)
	}
	const do = "delete other files from this file system, or enlarge it"
	switch inodes, err := system.FreeInodes(dir); {
	case err != nil: // reported with the free space
	case inodes < badgerdir.MinInodes:
		e.fail("disk", do, "%d inodes are free: the node does not vote below %d", inodes, badgerdir.MinInodes)
	case inodes < fewInodes:
		e.warn("disk", do, "%d inodes are free", inodes)
	}
}

// syncs is the number of timed writes. It is enough for a median, and takes a second on
// the slowest usable disk.
const syncs = 15

// timeSync returns the median time of a small write with a sync.
func timeSync(dir string) (median time.Duration, err error) {
	f, err := unnamedFile(dir)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	block := make([]byte, 4<<10)
	var times []time.Duration
	for range syncs {
		began := time.Now()
		if _, err := f.Write(block); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		times = append(times, time.Since(began))
	}
	slices.Sort(times)
	return times[len(times)/2], nil
}
