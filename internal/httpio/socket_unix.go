//go:build linux || darwin

package httpio

import (
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// limitUnsent keeps the kernel from queueing more than two pieces besides those in flight. Otherwise each stalled
// reader holds megabytes there, and a slow one looks stalled until it has taken a third of them.
func limitUnsent(c net.Conn) {
	socket, is := c.(syscall.Conn)
	if !is {
		return
	}
	if raw, err := socket.SyscallConn(); err == nil { // the connection works without the option
		_ = raw.Control(func(fd uintptr) {
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, 2*PieceBytes)
		})
	}
}
