package app

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/internal/testing/tier"
)

// alarms asks for the wake-ups that a test wants, and tells it of those that come.
type alarms struct {
	tally
	apply func(*Tx, Command)
}

func (a alarms) Apply(tx *Tx, c Command) (any, error) { a.apply(tx, c); return nil, nil }

func blockOf(height uint64, now time.Time, commands uint64) Block {
	b := Block{Height: height, Time: now, Values: commands}
	for i := range commands {
		b.Commands = append(b.Commands, Command{From: "alice", Number: height*10_000 + i, At: api.Position{Block: height, Index: i}})
	}
	return b
}

// Each wake-up comes once, in order, with the first later block that is late enough. No search begins among those that
// have come, also if the application asks for times long past.
func TestAgenda(t *testing.T) {
	tier.Slow(t)
	type alarm struct {
		due time.Time
		id  string
	}
	var waiting []alarm // in the order in which they were asked for
	var came []string
	random := rand.New(rand.NewPCG(7, 8))
	a := alarms{apply: func(tx *Tx, c Command) {
		most := MaxWakes
		if c.From == "" {
			came, most = append(came, string(c.Body)), 2
		}
		for i := range random.IntN(most) {
			due := []time.Time{time.Unix(0, 0), c.Time, c.Time.Add(time.Duration(random.IntN(40)-10) * time.Second)}[random.IntN(3)]
			waiting = append(waiting, alarm{due, fmt.Sprintf("%05d %05d %02d", c.At.Block, c.At.Index, i)})
			tx.Wake(due, []byte(waiting[len(waiting)-1].id))
		}
	}}
	conf := Config{Dir: t.TempDir()}
	m, now := open(t, a, conf), time.Unix(1000, 0)
	for height := uint64(1); height <= 60; height++ {
		now = now.Add(time.Duration(random.IntN(5)*random.IntN(5)) * time.Second)
		slices.SortFunc(waiting, func(a, b alarm) int { return cmp.Or(a.due.Compare(b.due), cmp.Compare(a.id, b.id)) })
		if due, any := m.nextWake(); any != (len(waiting) > 0) || any && !due.Equal(waiting[0].due) {
			t.Fatalf("before block %d: the next is at %v", height, due)
		}
		var want []string
		for len(waiting) > 0 && !waiting[0].due.After(now) {
			want, waiting = append(want, waiting[0].id), waiting[1:]
		}
		came = nil
		if err := m.Apply(t.Context(), blockOf(height, now, uint64(random.IntN(30)))); err != nil || !slices.Equal(came, want) {
			t.Fatalf("block %d: %d have come, want %d: %v", height, len(came), len(want), err)
		}
		if m.agenda.next <= numbered(ofWakes, uint64(now.UnixMilli())+1) {
			t.Fatalf("after block %d: a search would begin in the past", height)
		}
		if height%20 == 0 {
			m.Close()
			m = open(t, a, conf)
		}
	}
}

// The time for each wake-up does not grow with their number.
func BenchmarkWakeUps(b *testing.B) {
	for _, due := range []uint64{1280, 128_000} {
		b.Run(fmt.Sprint("due=", due), func(b *testing.B) {
			m, err := Open(alarms{apply: func(tx *Tx, c Command) {
				for i := 0; c.From != "" && i < MaxWakes; i++ {
					tx.Wake(c.Time, nil)
				}
			}}, Config{Name: "tally", Dir: b.TempDir(), Log: slog.New(slog.DiscardHandler)})
			if err != nil {
				b.Fatal(err)
			}
			defer m.Close()
			b.ReportAllocs()
			for height := uint64(1); b.Loop(); height += 2 {
				for i, commands := range []uint64{due / MaxWakes, 0} {
					if err := m.Apply(context.Background(), blockOf(height+uint64(i), time.Unix(int64(height), 0), commands)); err != nil {
						b.Fatal(err)
					}
				}
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(uint64(b.N)*due), "µs/wake-up")
		})
	}
}
