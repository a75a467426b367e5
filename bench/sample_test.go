package bench

import (
	"testing"
	"time"

	"abad/client"
)

// A node that restarts, or goes on with other members, counts from zero again.
func TestCountersBeginAgain(t *testing.T) {
	s := newSampler(make([]*client.Client, 1))
	begin := time.Now()
	for i, c := range []struct{ height, sent uint64 }{{10, 1000}, {12, 1200}, {14, 50}, {20, 350}} {
		st := client.Stats{Time: begin.Add(time.Duration(i) * time.Second), Height: c.height, MessagesOut: c.sent, CPU: int64(i)}
		st.Wire.Out = c.sent
		s.spans[0] = extend(s.spans[0], st)
	}
	got := s.total()
	if got.messages != 500 || got.blocks != 10 || got.seconds != 2 || got.cpu != 2 || got.nodes != 1 {
		t.Errorf("got %+v", got)
	}
	soon := client.Stats{Time: begin.Add(4 * time.Second), Height: 20, MessagesOut: 7, CPU: 9}
	soon.Wire.Out = 400 // more than before this restart
	if s.spans[0] = extend(s.spans[0], soon); s.total().messages != 500 {
		t.Errorf("after a short life: %+v", s.total())
	}
}

// The bench says what other programs have used, without the nodes and itself.
func TestOthers(t *testing.T) {
	before, err := parseProcessors("cpu  100 10 20 500 30 0 5 5 99 9\ncpu0 1 1 1 1", "7 (a (b) c) S 1 2 3 4 5 6 7 8 9 10 40 2 0 0 20")
	if want := (processors{all: 670, used: 140, own: 42}); err != nil || before != want {
		t.Fatalf("%+v, %v, want %+v", before, err, want)
	}
	after, err := parseProcessors("cpu  150 30 40 550 50 0 15 35 99 9", "7 (a (b) c) S 1 2 3 4 5 6 7 8 9 10 60 12 0 0 20")
	if err != nil {
		t.Fatal(err)
	}
	// Of 200 hundredths, 130 were used: 30 by the bench, 40 by the nodes.
	if got := after.others(before, 400e6); got != 0.3 {
		t.Errorf("others had %v, want 0.3", got)
	}
	if _, err := parseProcessors("cpu 1 2", "7 (a) S"); err == nil {
		t.Error("times out of nothing")
	}
}
