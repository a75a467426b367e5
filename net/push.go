package net

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/pace"
)

// MaxHead is the maximum size of a push's head, in bytes. It is enough for a name and a
// few numbers.
const MaxHead = 1 << 10

// push is a push in the queue. It is small, because the body is loaded only when the
// push is sent.
type push struct {
	head []byte
	body func() ([]byte, error)
	done func(error)
}

// Push queues a push to a peer. It returns false if the peer is down or its queue is
// full, and then the push is dropped. It panics if head has more than [MaxHead] bytes.
// body is called in another goroutine when the push is sent. If it returns an error,
// the push is dropped. The bytes that it returns must not change.
func (t *Transport) Push(to bft.ID, head []byte, body func() ([]byte, error)) bool {
	return t.PushThen(to, head, body, func(error) {})
}

// PushThen is [Transport.Push]. If it returns true, done is called once in another goroutine: with nil when the
// last byte is about to leave, or with the reason why the push was dropped: [ErrDown] if the link has ended. done must be fast.
func (t *Transport) PushThen(to bft.ID, head []byte, body func() ([]byte, error), done func(error)) bool {
	if len(head) > MaxHead {
		panic(fmt.Sprintf("net: internal error: push with a head of %d bytes, limit %d", len(head), MaxHead))
	}
	p := t.peers[to]
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.link != nil {
		select {
		case p.link.pushes <- push{head, body, done}:
			return true
		default:
		}
	}
	p.count.push.dropped.Add(1)
	return false
}

// sendPushes sends pushes from the queue. Several goroutines run it.
func (l *link) sendPushes() error {
	ctx := l.conn.Context()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case next := <-l.pushes:
			err := l.sendPush(ctx, next)
			if next.done(err); err != nil {
				l.peer.count.push.dropped.Add(1)
				l.log.Debug("push not sent", "peer", int(l.peer.id), "err", err)
			}
		}
	}
}

// sendPush sends one push. An error does not affect the link, because the peer can
// fetch the batch.
func (l *link) sendPush(ctx context.Context, p push) error {
	stream, err := l.conn.OpenUniStreamSync(ctx)
	if err != nil {
		return orDown(err)
	}
	// Load the body only now, so that a peer that accepts no pushes costs no memory.
	body, err := p.body()
	if err == nil && int64(len(body)) > l.conf.Limits.MaxBody {
		err = fmt.Errorf("%d bytes: %w", len(body), ErrTooLarge)
	}
	if err != nil {
		stream.CancelWrite(streamGone)
		return fmt.Errorf("load the body: %w", err)
	}
	// Incremental means taking turns with other pushes. Without it the first push would
	// be complete sooner. But a stream that waits for its window would then block all
	// others in quic-go.
	stream.SetPriority(urgencyPush, true)
	head := binary.BigEndian.AppendUint16(make([]byte, 0, len(p.head)+6), uint16(len(p.head)))
	head = append(head, p.head...)
	head = binary.BigEndian.AppendUint32(head, uint32(len(body)))
	pace.Wake(l.wrote)
	for _, part := range [][]byte{head, body} {
		if _, err := stream.Write(part); err != nil {
			stream.CancelWrite(streamGone)
			return orDown(err)
		}
	}
	if err := stream.Close(); err != nil {
		return err
	}
	l.peer.count.push.countOut(len(head)+len(body), 1)
	return nil
}

// orDown adds [ErrDown] to the error of a stream, unless the peer has cancelled only that stream.
func orDown(err error) error {
	if _, cancelled := errors.AsType[*quic.StreamError](err); cancelled {
		return err
	}
	return fmt.Errorf("%w: %w", ErrDown, err)
}

// receivePush gives one push to its handler. It returns an error only for a violation.
// An error of the handler ends only the stream.
func (l *link) receivePush(stream *quic.ReceiveStream) error {
	defer stream.ReleaseStreamCredit()
	defer stream.CancelRead(streamUnwanted) // no effect after the stream was read to its end
	head, size, err := readPushHead(stream, l.conf.Limits.MaxBody)
	if err != nil {
		return onlyViolation(err)
	}
	if l.conf.OnPush == nil {
		l.peer.count.push.refused.Add(1)
		return nil
	}
	if l.conf.OnPushBegins != nil {
		defer l.conf.OnPushBegins(l.peer.id, head)()
	}
	if wait := l.peer.pushes.charge(time.Now(), 0); wait > 0 {
		l.peer.count.push.delayed.Add(1)
		if pace.Sleep(l.conn.Context(), wait) != nil {
			return nil
		}
	}
	select {
	case l.slots <- struct{}{}:
		defer func() { <-l.slots }()
	case <-l.conn.Context().Done():
		return nil
	}
	body := &exactly{r: stream, left: size}
	err = l.conf.OnPush(l.conn.Context(), l.peer.id, head, size, body)
	l.peer.count.push.countIn(int(size-body.left), 1)
	if err == nil && body.left == 0 && !body.ended {
		body.end() // a handler that reads exactly size bytes has not checked the end
	}
	if body.broken != nil {
		return body.broken
	}
	if err != nil {
		l.peer.count.push.refused.Add(1)
		l.log.Debug("push refused", "peer", int(l.peer.id), "err", err)
	}
	return nil
}

func readPushHead(r io.Reader, limit int64) (head []byte, size int64, err error) {
	var n [4]byte
	if _, err := io.ReadFull(r, n[:2]); err != nil {
		return nil, 0, midway("push head", err)
	}
	length := binary.BigEndian.Uint16(n[:2])
	if length > MaxHead {
		return nil, 0, violationf("push head of %d bytes, limit %d", length, MaxHead)
	}
	head = make([]byte, length)
	if _, err := io.ReadFull(r, head); err != nil {
		return nil, 0, midway("push head", err)
	}
	if _, err := io.ReadFull(r, n[:]); err != nil {
		return nil, 0, midway("push size", err)
	}
	size = int64(binary.BigEndian.Uint32(n[:]))
	if size > limit {
		return nil, 0, violationf("push of %d bytes, limit %d", size, limit)
	}
	return head, size, nil
}

// midway is like cutOff, but an end before the first byte is a violation too.
func midway(what string, err error) error {
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return cutOff(what, err)
}

func onlyViolation(err error) error {
	var bad *violation
	if errors.As(err, &bad) {
		return err
	}
	return nil // the peer has reset the stream, or the connection has ended
}
