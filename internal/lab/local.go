package lab

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"regexp"
	"sync"

	"abad/api"
	"abad/internal/base/text"
)

// localPatience is how long the nodes of a new cluster wait for one that does not start. They all
// start now, on this machine.
const localPatience = "5s"

// Local is a cluster that runs for as long as somebody wants it. It goes on if a node ends.
type Local struct {
	Homes   []Home
	Free    []Home    // those whose ports are free; nobody waits for the others
	Out     io.Writer // gets the URLs of the APIs
	Errs    io.Writer // gets the warnings of the nodes, and what happens to them
	Verbose bool      // Errs gets all that the nodes log
	// Banner returns what to say once the nodes run. ready is false if they cannot be asked whether they are.
	Banner func(ready bool) string
}

// Run runs the nodes until ctx ends, or fails when all of them have ended.
func (l Local) Run(ctx context.Context) error {
	var lock sync.Mutex // protects Errs
	say := func(format string, args ...any) {
		lock.Lock()
		defer lock.Unlock()
		fmt.Fprintf(l.Errs, "abad: "+format+"\n", args...)
	}
	ctx, cancel := context.WithCancel(ctx)
	f := &fleet{homes: l.Homes}
	f.output = func(node int) (io.WriteCloser, error) {
		return &prefixer{prefix: fmt.Sprintf("node%d | ", node), lock: &lock, out: l.Errs, brief: !l.Verbose}, nil
	}
	f.lost = func(p *process) {
		if ctx.Err() == nil { // on some systems, ctrl-C reaches the nodes too
			say("node %d exited (%s); abad start --home %s restarts it", p.node, p.ending(), text.Word(l.Homes[p.node].Dir))
		}
	}
	var announcing sync.WaitGroup
	defer func() {
		cancel()
		f.stop()
		announcing.Wait()
	}()
	if err := f.start(len(l.Homes), "--patience", localPatience); err != nil {
		return err
	}
	for i, h := range l.Homes {
		fmt.Fprintf(l.Out, "node%d %s\n", i, h.API)
	}
	announcing.Go(func() {
		if err := allReady(ctx, l.Free); ctx.Err() == nil {
			say("%s", l.Banner(err == nil))
		}
	})
	for _, p := range f.nodes {
		select {
		case <-p.ended:
		case <-ctx.Done():
		}
	}
	if ctx.Err() == nil {
		return fmt.Errorf("all %d nodes have exited", len(f.nodes))
	}
	say("stopping %d nodes", len(f.nodes))
	return nil
}

// allReady waits until all nodes are ready. It returns an error if a node requires a token, or if
// somebody else answers for it.
func allReady(ctx context.Context, homes []Home) error {
	for _, h := range homes {
		node, err := h.client()
		if err != nil {
			return err
		}
		status, err := awaitStatus(ctx, node, func(st api.Status) bool { return st.Ready })
		node.Close()
		if err == nil {
			err = h.target().Check(status)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// longestLine limits the length of a line. A child that never ends its line must not
// fill the memory.
const longestLine = 64 << 10

// prefixer writes the lines of one source with a prefix. Several of them share an
// output and its lock.
type prefixer struct {
	prefix string
	lock   *sync.Mutex
	out    io.Writer
	line   []byte // the current line, without the prefix
	brief  bool   // drop lines with the levels INFO and DEBUG
}

// Write adds output of the source. It ignores errors of the shared output, so the
// source can continue.
func (p *prefixer) Write(data []byte) (int, error) {
	written := len(data)
	for len(data) > 0 {
		end := bytes.IndexByte(data, '\n') + 1
		if end == 0 {
			end = len(data)
		}
		p.line = append(p.line, data[:end]...)
		data = data[end:]
		if p.line[len(p.line)-1] == '\n' || len(p.line) >= longestLine {
			p.flush()
		}
	}
	return written, nil
}

// routine matches log lines with the levels INFO and DEBUG, in both formats.
var routine = regexp.MustCompile(`^(time=\S+ level=|\{"time":"[^"]*","level":")(INFO|DEBUG)\b`)

func (p *prefixer) flush() {
	if p.brief && routine.Match(p.line) {
		p.line = p.line[:0]
		return
	}
	text := append([]byte(p.prefix), bytes.TrimSuffix(p.line, []byte{'\n'})...)
	p.line = p.line[:0]
	p.lock.Lock()
	defer p.lock.Unlock()
	p.out.Write(append(text, '\n'))
}

// Close writes the last line if it has no line feed.
func (p *prefixer) Close() error {
	if len(p.line) > 0 {
		p.flush()
	}
	return nil
}
