package store

import (
	"errors"
	"os"
	"runtime"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"abad/internal/testing/tier"
)

// withoutSyncs runs a call on a thread of its own, in which each fsync fails with EIO.
func withoutSyncs(t *testing.T, call func() error) error {
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the system call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FSYNC, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EIO)},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	var refused, err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		runtime.LockOSThread() // the thread ends with the goroutine, and its filter too
		if refused = unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); refused != nil {
			return
		}
		if _, _, errno := unix.Syscall(unix.SYS_PRCTL, unix.PR_SET_SECCOMP, unix.SECCOMP_MODE_FILTER, uintptr(unsafe.Pointer(&program))); errno != 0 {
			refused = errno
			return
		}
		err = call()
	}()
	if <-done; refused != nil {
		tier.Lacks(t, "seccomp filters: "+refused.Error())
	}
	return err
}

// An append ends at its first sync. The disk may take what it has written until then in any order, so that must not include a slot.
func TestNoSlotIsWrittenBeforeItsFrameIsSynced(t *testing.T) {
	r := &series{disk: disk{dir: t.TempDir(), sync: true}, name: "blocks", kinds: "b", scanned: map[uint64]bool{}}
	must(t, r.append([]item{{'b', 1, []byte("first")}}))
	if err := withoutSyncs(t, func() error { return r.append([]item{{'b', 2, []byte("second")}}) }); !errors.Is(err, unix.EIO) {
		t.Fatalf("the append did not end at a sync: %v", err)
	}
	f, err := r.open(r.fileName(0), os.O_RDONLY)
	must(t, err)
	defer f.Close()
	table, err := r.readTable(f)
	must(t, err)
	slot := r.slotOf('b', 2)
	if to := f.decodeSlot(slot, table[slot:]); to != 0 {
		t.Errorf("the slot points to offset %d, which is not synced", to)
	}
}
