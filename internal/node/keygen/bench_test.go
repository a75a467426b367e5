package keygen

import (
	"fmt"
	"net"
	"sync/atomic"
	"testing"
)

// counting counts what a member sends, with QUIC's own bytes.
type counting struct {
	net.PacketConn
	bytes *atomic.Int64
}

func (c counting) WriteTo(p []byte, to net.Addr) (int, error) {
	c.bytes.Add(int64(len(p)))
	return c.PacketConn.WriteTo(p, to)
}

// BenchmarkFounding founds clusters whose members are all on this machine. The table in
// README.md is from here.
func BenchmarkFounding(b *testing.B) {
	for _, n := range []int{4, 7, 16, 32} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			var sent atomic.Int64
			for b.Loop() {
				b.StopTimer()
				list := members(b, n)
				for i := range list {
					list[i].Wrap = func(socket net.PacketConn) net.PacketConn { return counting{socket, &sent} }
				}
				b.StartTimer()
				check(b, found(b, list, 0))
			}
			b.ReportMetric(float64(sent.Load())/float64(b.N*n), "bytes/member")
		})
	}
}
