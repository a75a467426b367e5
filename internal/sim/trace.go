package sim

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/rbc"
)

// Record is one line of a trace, in JSON. The first line has the plan of the run.
type Record struct {
	Step int    `json:"t"`
	Do   string `json:"do"` // one of the words below

	Node int `json:"node"`           // where it happens
	From int `json:"from,omitempty"` // the sender, in "hears" and "blames"
	Sent int `json:"sent,omitempty"` // when it was sent, in "hears"

	Epoch uint64 `json:"epoch,omitempty"` // 0 in a one-shot decision
	Slot  int    `json:"slot"`            // or the number of that decision
	Kind  string `json:"kind,omitempty"`  // of the message, in "hears" and "says"
	Round uint32 `json:"round,omitempty"`
	Value string `json:"value,omitempty"` // a set of bits, or the start of a hash
	First bool   `json:"first,omitempty"`

	Text string `json:"text,omitempty"` // in "does", "blames" and "note"
	Plan *Cast  `json:"plan,omitempty"`

	header bft.Hash // all of Value, in ECHO and READY
}

// Kinds of records.
const (
	doPlan   = "plan"   // what the run is
	doHears  = "hears"  // a node handles a peer's message
	doSays   = "says"   // a correct node sends to all
	doDoes   = "does"   // a node's own event
	doBlames = "blames" // a correct node has proof that a peer lies
	doNote   = "note"   // about the cluster
	doEnds   = "ends"   // the last line
)

// Cast describes the nodes of a traced run.
type Cast struct {
	Command string `json:"command"`
	Text    string `json:"text"`
	Nodes   int    `json:"nodes"`
	Faulty  []int  `json:"faulty"`
}

// tracer writes the trace.
type tracer struct {
	w    *world
	keep func(Record)
	out  *bufio.Writer
	err  error
}

func newTracer(w *world, o Options) *tracer {
	if o.Trace == nil {
		return nil
	}
	t := &tracer{w: w, out: bufio.NewWriter(o.Trace)}
	enc := json.NewEncoder(t.out)
	t.keep = func(r Record) {
		if err := enc.Encode(r); err != nil {
			t.err = errors.Join(t.err, err)
		}
	}
	cast := &Cast{Command: o.Command(), Text: w.plan.String(), Nodes: w.n, Faulty: []int{}}
	for id, names := range w.plan.liars {
		if names != nil {
			cast.Faulty = append(cast.Faulty, id)
		}
	}
	t.write(Record{Do: doPlan, Plan: cast})
	return t
}

func (t *tracer) write(r Record) {
	r.Step = t.w.step
	t.keep(r)
}

// event records what a node is about to handle.
func (t *tracer) event(e *event, msgs []*ledger.Msg) {
	if e.from == e.to {
		t.write(Record{Do: doDoes, Node: int(e.to), Text: e.kind.String(), Epoch: uint64(e.epoch)})
		return
	}
	for _, r := range t.w.carried(e, msgs) {
		t.write(r)
	}
}

// carried describes an event on a link. Each message has a record.
func (w *world) carried(e *event, msgs []*ledger.Msg) []Record {
	r := Record{Do: doHears, Node: int(e.to), From: int(e.from), Sent: int(e.sent), Kind: e.kind.String()}
	if e.kind == evDecision {
		w.describeDecision(&r, &w.words[e.ref])
	}
	list := slices.Repeat([]Record{r}, max(1, len(msgs)))
	for i, msg := range msgs {
		describe(&list[i], msg)
	}
	return list
}

func (t *tracer) said(n *node, msg *ledger.Msg) {
	r := Record{Do: doSays, Node: int(n.id)}
	describe(&r, msg)
	t.write(r)
}

func (t *tracer) remark(format string, args ...any) {
	t.write(Record{Do: doNote, Text: fmt.Sprintf(format, args...)})
}

// close ends the trace and returns any error since it began.
func (t *tracer) close() error {
	text := "clean"
	if t.w.failure != nil {
		text = t.w.failure.Error()
	}
	t.write(Record{Do: doEnds, Text: text})
	return errors.Join(t.err, t.out.Flush())
}

// describe fills in the fields for a message.
func describe(r *Record, msg *ledger.Msg) {
	m := &msg.ACS
	r.Epoch, r.Slot, r.Kind, r.First = msg.Epoch, int(m.Slot), msg.Kind(), m.First
	switch {
	case !msg.Cert.IsZero():
	case m.RBC.Kind == rbc.Val || m.RBC.Kind == rbc.Found:
		r.Value = bft.Sum(m.RBC.Payload).Short()
	case m.RBC.Kind == rbc.Nothing || m.RBC.Kind == rbc.Pass:
	case m.RBC.Kind != 0:
		r.Value, r.header = m.RBC.Hash.Short(), m.RBC.Hash
	default:
		r.Round, r.First = m.ABA.Round, m.ABA.First
		if m.ABA.Kind != aba.Share {
			r.Value = m.ABA.Values.String()
		}
	}
}

// describeDecision does the same for a message of a one-shot decision.
func (w *world) describeDecision(r *Record, msg *decision.Msg) {
	describe(r, &ledger.Msg{ACS: acs.Msg{Slot: bft.ID(w.question(msg.Name)), ABA: msg.ABA}, Cert: ledger.Cert{Block: msg.Cert}})
}

// ErrTrace marks a file that is not a trace.
var ErrTrace = errors.New("sim: not a trace")

// ReadTrace reads a trace.
func ReadTrace(in io.Reader) ([]Record, error) {
	var list []Record
	dec := json.NewDecoder(in)
	for {
		var line json.RawMessage
		err := dec.Decode(&line)
		if errors.Is(err, io.EOF) {
			break
		}
		var r Record
		if err == nil {
			err = text.JSON(line, &r)
		}
		if err == nil && r.Plan != nil && len(list) > 0 {
			err = errors.New("a second trace begins")
		}
		if err != nil {
			return nil, fmt.Errorf("%w: line %d: %w", ErrTrace, len(list)+1, err)
		}
		list = append(list, r)
	}
	if len(list) == 0 || list[0].Plan == nil {
		return nil, fmt.Errorf("%w: it does not begin with a plan", ErrTrace)
	}
	n := list[0].Plan.Nodes
	if n < 1 || n > bft.MaxNodes {
		return nil, fmt.Errorf("%w: of %d nodes", ErrTrace, n)
	}
	for i, r := range list {
		if r.Node < 0 || r.Node >= n || r.From < 0 || r.From >= n {
			return nil, fmt.Errorf("%w: line %d is about node %d and node %d of %d", ErrTrace, i+1, r.Node, r.From, n)
		}
	}
	return list, nil
}
