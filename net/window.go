package net

import (
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/qlog"
	"github.com/quic-go/quic-go/qlogwriter"
)

// quic-go has no way to replace or adjust its congestion control. So this file, and no other, writes two of its private fields:
//
//   - the congestion window, to keep it above the [floor];
//   - the qlog recorder of loss recovery, to hear of each acknowledgement on the goroutine that owns that window.
//     [quic.Config].Tracer would do that too, but it costs allocations for every frame, also on links that need no floor.
//
// The file can go when quic-go lets programs supply a congestion controller, or has one that tolerates loss, such as BBR.

// checkedQUIC is the version of quic-go whose source shows that only the connection's goroutine uses those fields, and that it also
// calls the limiter of WriteWithLimit. Check that again before you change it. With any other version, links have no floor.
const checkedQUIC = "v0.67.0"

// nearby is the round trip below which NewReno recovers quickly enough by itself.
const nearby = 5 * time.Millisecond

// canSetWindow reports whether the program was built with checkedQUIC. One that embeds this package can choose another.
var canSetWindow = sync.OnceValue(func() bool {
	var modules []*debug.Module
	if info, ok := debug.ReadBuildInfo(); ok {
		modules = info.Deps
	}
	dial := reflect.ValueOf(quic.Dial).Pointer()
	source, _ := runtime.FuncForPC(dial).FileLine(dial)
	return isCheckedQUIC(modules, source)
})

// isCheckedQUIC goes by a program's modules. Test programs list none, so there it goes by the path of a source file of quic-go.
func isCheckedQUIC(modules []*debug.Module, source string) bool {
	const path = "github.com/quic-go/quic-go"
	for _, m := range modules {
		if m.Path == path {
			return m.Version == checkedQUIC && m.Replace == nil
		}
	}
	return strings.Contains(source, path+"@"+checkedQUIC+"/")
}

// window keeps the congestion window of a connection above its floor.
type window struct {
	conn  *quic.Conn   // nil: it has no floor
	held  atomic.Bool  // quic-go calls RecordEvent
	least atomic.Int64 // the floor, for metrics

	// Only the connection's goroutine uses the rest.
	size     *int64 // quic-go's congestion window
	floor    floor
	left     int    // the window after the last event
	inFlight int    // at the last event
	lost     uint64 // bytes until then
}

func newWindow(conn *quic.Conn, conf *Config) *window {
	if conf.NoWindowFloor || !canSetWindow() {
		return &window{}
	}
	return &window{conn: conn}
}

// write writes to a stream of the connection. On a distant link, the first write takes hold of the window.
func (w *window) write(stream *quic.Stream, data []byte) (int, error) {
	if w.conn == nil || w.held.Load() || w.conn.ConnectionStats().MinRTT < nearby {
		return stream.Write(data)
	}
	return stream.WriteWithLimit(data, func(allowed int) int { // it must neither block nor call quic-go
		if !w.held.Swap(true) {
			*private[qlogwriter.Recorder](w.conn, "sentPacketHandler", "qlogger") = w
		}
		return allowed
	})
}

// RecordEvent hears what loss recovery does.
func (w *window) RecordEvent(event qlogwriter.Event) {
	switch event := event.(type) {
	case qlog.RecoveryParametersSet:
		if event.InitialCongestionWindow > 0 { // a new path has a new controller
			w.size = nil
		}
	case qlog.MetricsUpdated:
		w.update(event)
	}
}

func (w *window) update(m qlog.MetricsUpdated) {
	before := w.inFlight
	w.inFlight = m.BytesInFlight
	if w.size == nil {
		w.size = private[int64](w.conn, "sentPacketHandler", "congestion", "congestionWindow")
		w.floor, w.left, w.lost = floor{}, m.CongestionWindow, w.conn.ConnectionStats().BytesLost
		return
	}
	if m.BytesInFlight >= before || m.SmoothedRTT == 0 { // a packet was sent
		return
	}
	total := w.conn.ConnectionStats().BytesLost
	lost := min(int(total-min(total, w.lost)), before-m.BytesInFlight) // late packets reduce the total
	w.left = w.floor.update(time.Now(), ack{
		inFlight: before, acked: before - m.BytesInFlight - lost, lost: lost,
		marked: m.CongestionWindow < w.left && total == w.lost, // nothing else shrinks the window
		window: m.CongestionWindow, trip: m.LatestRTT, smoothed: m.SmoothedRTT,
	})
	*w.size, w.lost = int64(w.left), total
	w.least.Store(int64(w.floor.bytes))
}

// Close is part of [qlogwriter.Recorder].
func (*window) Close() error { return nil }

// private returns the address of a private field, which is found through pointers and interfaces.
func private[T any](conn *quic.Conn, path ...string) *T {
	v := reflect.ValueOf(conn)
	for _, name := range path {
		for v.Kind() != reflect.Struct {
			v = v.Elem()
		}
		v = v.FieldByName(name)
	}
	return (*T)(v.Addr().UnsafePointer())
}
