package fresh

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"abad/internal/base/pace"
)

// source answers each question with what the test sends it. A negative number is a failure.
type source struct {
	*Poll[int]
	says  chan int
	grown pace.Broadcast
}

func newSource(t *testing.T) *source {
	s := &source{Poll: NewPoll[int](1), says: make(chan int)}
	go func() {
		for s.Await(t.Context(), 0) {
			_ = s.Ask(0, func() (int, error) {
				select {
				case answer := <-s.says:
					if answer >= 0 {
						return answer, nil
					}
				case <-t.Context().Done():
				}
				return 0, errors.New("no answer")
			})
		}
	}()
	return s
}

// read begins a read that ends with an answer that it likes.
func (s *source) read(ctx context.Context, likes func(int) bool) (got *int) {
	got = new(int)
	go s.Read(ctx, &s.grown, func(replies []Reply[int]) bool {
		if a := replies[0].Answer; a != nil && likes(*a) {
			*got = *a
		}
		return *got > 0
	})
	synctest.Wait()
	return got
}

// say answers a question, and reports whether there was one.
func (s *source) say(answer int) bool {
	defer synctest.Wait()
	select {
	case s.says <- answer:
		return true
	default:
		return false
	}
}

func anything(int) bool { return true }

func TestReadsShareOnlyLaterQuestions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSource(t)
		first := s.read(t.Context(), anything)
		second, third := s.read(t.Context(), anything), s.read(t.Context(), anything)
		if s.say(1); *first != 1 || *second+*third != 0 {
			t.Errorf("after one answer the reads have %d, %d and %d", *first, *second, *third)
		}
		if s.say(2); *second != 2 || *third != 2 {
			t.Errorf("after two answers the later reads have %d and %d", *second, *third)
		}
		if s.say(3) {
			t.Error("the source is asked without a read")
		}
	})
}

func TestTheFirstAnswerStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, height := newSource(t), 0
		behind := s.read(t.Context(), func(answer int) bool { return answer <= height })
		if s.say(5); s.say(6) {
			t.Error("the source is asked twice for one read")
		}
		s.read(t.Context(), anything)
		s.say(9)
		height = 5
		s.grown.Signal()
		if synctest.Wait(); *behind != 5 {
			t.Errorf("the read has %d", *behind)
		}
	})
}

func TestASourceThatFailsIsAskedWhileReadsWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSource(t)
		got := s.read(t.Context(), anything)
		if !s.say(-1) || !s.say(4) || *got != 4 {
			t.Errorf("the read has %d", *got)
		}
		ctx, cancel := context.WithCancel(t.Context())
		s.read(ctx, anything)
		cancel()
		if synctest.Wait(); !s.say(-1) || s.say(-1) {
			t.Error("the source is asked again for a read that has ended")
		}
	})
}
