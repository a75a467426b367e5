package play

import (
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"
	"testing"
)

const echoMoves = "tell:3:0:A tell:3:1:B tell:3:2:B end run"

// sealed gives a text the check of its own, and one of some run.
func sealed(text string) string { return text + "," + textCheck(text) + "000000" }

// A trace is read however it was sent or saved.
func TestTraceOnItsWay(t *testing.T) {
	g := played(t, copyOf("echo"), 7, echoMoves)
	trace := g.Trace()
	if !strings.HasPrefix(trace, "v1,echo,7,tell:3:0:A,tell:3:1:B,tell:3:2:B,end,7xstep,") {
		t.Fatal(trace)
	}
	link := "http://127.0.0.1:7650/#" + trace
	for _, text := range []string{
		trace, "#" + trace, link, "<" + link + ">", "“" + link + "”.", "`" + trace + "`\r\n", "\ufeff" + trace,
		link[:40] + "\r\n  " + link[40:], link[:40] + "\r\n> " + link[40:], "https://example.org/a%20b/#" + url.QueryEscape(trace),
		"[my game](" + link + ")", "100% of it, in v2, is: " + link, link + "\n# a comment, too\n", "abad sim replay " + trace, "[" + link + "](" + link + ")",
	} {
		again, err := Replay(t.Context(), text, nil)
		if err != nil || !slices.Equal(again.Logs(), g.Logs()) || *again.Verdict() != *g.Verdict() {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestBadTraces(t *testing.T) {
	trace := played(t, copyOf("echo"), 7, echoMoves).Trace()
	for cut := len("v1,"); cut < len(trace); cut++ {
		if _, err := Replay(t.Context(), trace[:cut], nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: %v", trace[:cut], err)
		}
	}
	for _, c := range []struct {
		text string
		is   error
		says string
	}{
		{"", ErrTrace, "begins with"},
		{"http://127.0.0.1:7650/#echo", ErrTrace, "begins with"},
		{"1,echo", ErrTrace, "begins with"},
		{strings.Repeat(" ", MaxTrace) + trace, ErrTrace, "more than"},
		{strings.Replace(trace, "3:0:A", "3:0:B", 1), ErrDamaged, ""},
		{trace + "\n" + played(t, copyOf("stop"), 1, "step").Trace(), ErrTrace, "more than one"},
		{sealed("v1,echo"), ErrDamaged, ""},
		{"v2,whatever comes then", ErrVersion, "format v2"},
		{sealed("v1,maze,7"), ErrVersion, `no level "maze"`},
		{sealed("v1,echo,7,step,fly:3"), ErrVersion, `move 2: there is no move "fly"`},
		{sealed("v1,echo,7,pass:77"), ErrVersion, "not in flight"},
		{sealed("v1,echo,7,step"), ErrVersion, "another run"},
		{sealed("v1,echo,-7"), ErrTrace, "no seed"},
		{sealed("v1,echo,7,9223372036854775807xstep"), ErrTrace, "at most"},
		{sealed("v1,echo,7,3001xstep,step"), ErrTrace, "at most"},
		{sealed("v1,echo,7,0xstep"), ErrTrace, "at most"},
	} {
		if _, err := Replay(t.Context(), c.text, nil); !errors.Is(err, c.is) || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%.60q: %v, want %v and %q", c.text, err, c.is, c.says)
		}
	}
}

// The longest trace that a game can have is not too long to be read.
func TestLongestTrace(t *testing.T) {
	longest := len("say:6:5:DECIDE:6:999:both,")
	if most := 200 + maxMoves*longest*3/2; most > MaxTrace { // escapes make it half as long again
		t.Errorf("a trace can have %d bytes", most)
	}
}

func TestReplayEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	lines := 0
	_, err := Replay(ctx, played(t, copyOf("flp"), 1, "run:split").Trace(), func(l Line) {
		if strings.HasPrefix(l.Text, "Round") {
			lines++
			cancel()
		}
	})
	if !errors.Is(err, context.Canceled) || lines != 1 {
		t.Errorf("%d rounds were played: %v", lines, err)
	}
}

func asks(t *testing.T, e *Engine, r Request) (a Answer) {
	t.Helper()
	request, _ := json.Marshal(r)
	if err := json.Unmarshal(e.Answer(t.Context(), request), &a); err != nil {
		t.Fatal(err)
	}
	return a
}

// Two pages share an engine, and each has its own game.
func TestEngine(t *testing.T) {
	var e Engine
	if a := asks(t, &e, Request{}); len(a.Levels) != len(levels) {
		t.Errorf("%d levels", len(a.Levels))
	}
	first := asks(t, &e, Request{Level: "echo", Seed: 7}).View.Trace
	for _, move := range []string{"kill:0", "kill:1", "cut:0:1"} {
		if got, want := asks(t, &e, Request{Trace: first, Move: move}).View.Trace, played(t, copyOf("echo"), 7, move).Trace(); got != want {
			t.Errorf("%s leads to %s, want %s", move, got, want)
		}
	}
	for _, r := range []Request{{Level: "maze"}, {Trace: "v1,"}, {Trace: first, Move: "fly"}, {Move: "step"}} {
		if a := asks(t, &e, r); a.Error == "" || a.View != nil {
			t.Errorf("%+v is answered with %+v", r, a)
		}
	}
	if answer := string(e.Answer(t.Context(), []byte("["))); !strings.Contains(answer, "no request") {
		t.Error(answer)
	}
}

func TestUndo(t *testing.T) {
	for moves, left := range map[string]string{
		"": "", "kill:0": "", "twice:1 twice:1": "twice:1", "kill:0 step step": "kill:0", "step kill:0": "step",
		"step step:random step:random": "step", "step end": "step", "step end run": "step",
	} {
		trace := played(t, copyOf("stop"), 1, moves).Trace()
		if got, want := asks(t, new(Engine), Request{Trace: trace, Move: "undo"}).View.Trace, played(t, copyOf("stop"), 1, left).Trace(); got != want {
			t.Errorf("%q is taken back to %s, want %s", moves, got, want)
		}
	}
}

// Whatever a trace has, it is refused, or it is played without a panic and finds no bug.
func FuzzReplay(f *testing.F) {
	for _, s := range scripts(f) {
		trace := played(f, copyOf(s.level), 1, s.moves).Trace()
		f.Add(trace[:strings.LastIndexByte(trace, ',')])
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := read(sealed(text))
		if err != nil || len(s.moves) > 200 {
			return
		}
		if g, err := s.run(t.Context(), nil); err == nil && g.View().Verdict != nil && g.Verdict().Outcome == Found {
			t.Errorf("%s: %s", g.Trace(), g.Verdict().Text)
		}
	})
}
