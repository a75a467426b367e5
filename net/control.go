package net

import (
	"io"
	"time"
)

// readFrames reads frames from the control stream until it ends. It stops while the inbox has
// no room for this peer, and then QUIC stops the peer.
func (l *link) readFrames() error {
	var body []byte
	for {
		var err error
		body, err = readFrame(l.in, body, maxFrame)
		if err == io.EOF {
			return errEnded
		}
		if err != nil {
			return err
		}
		at, msgs, err := decodeFrame(body)
		if err != nil {
			return err
		}
		l.peer.count.control.countIn(lengthSize+len(body), len(msgs))
		l.outbox.setPeerPosition(l.peer.id, at)
		// A large frame is delivered in parts, so that other peers get their turn in
		// between.
		left := footprint(body, msgs)
		for first := true; first || len(msgs) > 0; first = false {
			part := msgs[:min(len(msgs), eventMessages)]
			msgs = msgs[len(part):]
			size := left / (1 + len(msgs)/eventMessages)
			left -= size
			if err := l.inbox.put(l.conn.Context(), Event{From: l.peer.id, Kind: Frame, Position: at, Msgs: part}, size); err != nil {
				return err
			}
		}
		if cap(body) > keepBuffer {
			body = nil
		}
	}
}

// eventMessages limits the messages in one event. The driver handles this many in a
// millisecond.
const eventMessages = 256

// keepBuffer is the largest buffer that is kept from one frame to the next.
const keepBuffer = 1 << 20

// footprint returns the approximate memory of a decoded frame. Messages are copied from
// the body, and even an empty message takes 40 bytes for the slice and the allocation.
func footprint(body []byte, msgs [][]byte) int { return len(body) + 40*len(msgs) }

// writeFrames sends the messages that wait in the outbox, as many as fit into each frame. If
// the connection breaks, the next one sends again whatever may have been lost. While there
// are no messages, it sends empty frames (see Timing.KeepAlive), unless the peer does so: its
// packets, and the acknowledgements of ours, show the same.
func (l *link) writeFrames() error {
	var msgs [][]byte
	var buf []byte
	var received uint64
	ctx := l.conn.Context()
	wake := l.outbox.peers[l.peer.id].wake
	for {
		taken, at, some := l.outbox.nextFrame(l.peer.id, msgs[:0])
		if !some {
			select {
			case <-wake:
				continue
			case <-time.After(l.conf.Timing.KeepAlive):
				if now := l.conn.ConnectionStats().PacketsReceived; now != received {
					received = now
					continue
				}
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		buf = appendFrame(buf[:0], encodeFrame(at, taken))
		l.peer.count.control.countOut(len(buf), len(taken))
		if _, err := l.ctrl.Write(buf); err != nil {
			return err
		}
		clear(taken) // so that released messages can be freed
		msgs = taken
		if cap(buf) > keepBuffer {
			buf = nil
		}
	}
}
