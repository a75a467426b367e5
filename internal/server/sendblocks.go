package server

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"
)

// maxFollowers is how many followers can be sent blocks at once. Each answer has a batch in memory,
// which has up to 8 MiB. Those that wait for the next block do not count.
const maxFollowers = 16

// getBlocks sends a follower the next blocks with everything in them, see package follow. It
// verifies all of it.
func (s *Server) getBlocks(w *reply, r *http.Request) error {
	q, err := query(r, "from", "values", "wait")
	if err != nil {
		return err
	}
	from, err := parseHeight(q, "from", 1)
	if err != nil {
		return err
	}
	values, err := parseHeight(q, "values", from)
	if err != nil {
		return err
	}
	wait, err := parseWait(q)
	if err != nil {
		return err
	}
	if err := s.waitAtMost(w, r, wait, func(ctx context.Context) error { return s.source.WaitCertificate(ctx, from) }); err != nil {
		return err
	}
	reserved := s.followers.reserve(w)
	if !reserved.acquire(1) {
		return s.followers.full("too many followers are on this node's log")
	}
	defer reserved.release()
	setStreamHeaders(w, "application/octet-stream")
	turn := func() (end func(), err error) { return s.reader.awaitTurn(r.Context()) }
	end, err := turn()
	if err != nil {
		return err
	}
	polite := &politeWriter{to: deadlineWriter{w}, turn: turn, end: end}
	defer func() { polite.end() }()
	out := bufio.NewWriterSize(polite, pieceBytes)
	if err := s.source.Send(out, from, values); err != nil {
		return err
	}
	return out.Flush()
}

// politeWriter lets others read the log while it sends.
type politeWriter struct {
	to   io.Writer
	turn func() (end func(), err error)
	end  func() // of the present turn
}

func (p *politeWriter) Write(data []byte) (n int, err error) {
	p.end()
	p.end = func() {}
	if n, err = p.to.Write(data); err != nil {
		return n, err
	}
	end, err := p.turn()
	if err == nil {
		p.end = end
	}
	return n, err
}

func parseHeight(q url.Values, name string, otherwise uint64) (uint64, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	height, err := strconv.ParseUint(q.Get(name), 10, 64)
	if err != nil || height == 0 {
		return 0, problemf(http.StatusBadRequest, "%s=%s: is not a height", name, short(q.Get(name))).withHint("the first block is 1")
	}
	return height, nil
}
