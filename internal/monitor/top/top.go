// Package top shows a cluster live in a terminal: nodes, links, throughput, latency and
// open epochs. It is updated every second.
//
// A [Sample] has the state of the cluster at one time. A [Model] shows the newest
// sample (charm.land/bubbletea). Without a terminal, [Sample.Print] writes a single one
// as text.
package top

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"sync"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/term"

	"abad/api"
	"abad/internal/monitor/survey"
)

// Run shows the view until the user presses q or ctrl-C, or ctx ends. If in or out is
// not a terminal, it prints one sample and returns.
func Run(ctx context.Context, targets []survey.Target, in io.Reader, out io.Writer) error {
	if !terminal(in) || !terminal(out) {
		s := NewSample(ctx, targets)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return s.Print(out)
	}
	asking, cancel := context.WithCancel(ctx)
	defer cancel()
	_, err := tea.NewProgram(NewModel(func() Sample { return NewSample(asking, targets) }), tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out),
		tea.WithoutSignalHandler()).Run()
	if ctx.Err() != nil || errors.Is(err, tea.ErrInterrupted) {
		return nil // this is a normal end
	}
	return err
}

func terminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}

// Sample is the state of the cluster at one time. Throughput and epochs come from a
// single node, because all correct nodes have the same blocks.
type Sample struct {
	Survey   survey.Survey
	Reporter int // node that Activity and Epochs come from; -1: none
	Activity api.Activity
	Epochs   api.Epochs
}

// NewSample asks all nodes for their status, and one that is ready for its activity.
func NewSample(ctx context.Context, targets []survey.Target) Sample {
	s := Sample{Survey: survey.Ask(ctx, targets), Reporter: -1}
	best := s.best()
	if best < 0 {
		return s
	}
	limited, cancel := context.WithTimeout(ctx, survey.Patience)
	defer cancel()
	api := targets[best].Client
	var errs [2]error
	var asking sync.WaitGroup
	asking.Go(func() { s.Activity, errs[0] = api.Activity(limited) })
	asking.Go(func() { s.Epochs, errs[1] = api.Epochs(limited) })
	asking.Wait()
	if errs[0] == nil && errs[1] == nil {
		s.Reporter = s.Survey.Answers[best].Node
	}
	return s
}

// best returns the index of the first ready node. If there is none, it returns the
// first one that answers, or -1.
func (s Sample) best() int {
	ready := slices.IndexFunc(s.Survey.Answers, func(a survey.Answer) bool { return a.Err == nil && a.Status.Ready })
	if ready >= 0 {
		return ready
	}
	return slices.IndexFunc(s.Survey.Answers, func(a survey.Answer) bool { return a.Err == nil })
}

// window is the length of the plots in seconds.
const window = 60

// series returns the number of values, and the mean and the largest latency in
// milliseconds, for each second of the window. It leaves out the current second.
func (s Sample) series() (values, mean, most []float64) {
	values, mean, most = make([]float64, window), make([]float64, window), make([]float64, window)
	end := s.Activity.Time.Unix()
	for _, sec := range s.Activity.Seconds {
		if i := window - int(min(max(end-sec.Second, 0), window+1)); i >= 0 && i < window {
			values[i], mean[i], most[i] = float64(sec.Values), sec.Mean, sec.Most
		}
	}
	return values, mean, most
}

// recent is how many seconds the text beside the plots covers.
const recent = 10

// speed returns the mean number of values per second.
func speed(values []float64) float64 {
	sum := 0.0
	for _, v := range values[len(values)-recent:] {
		sum += v
	}
	return sum / recent
}

// latency returns the mean and the largest latency. ok is false if there was no block.
func latency(mean, most []float64) (m, worst float64, ok bool) {
	count := 0
	for i := len(mean) - recent; i < len(mean); i++ {
		if most[i] > 0 {
			m, worst, count = m+mean[i], max(worst, most[i]), count+1
		}
	}
	return m / float64(max(count, 1)), worst, count > 0
}

// epochs returns the last finished epoch and the open ones.
func (s Sample) epochs() []api.EpochView {
	open := slices.SortedFunc(slices.Values(s.Epochs.Open), func(a, b api.EpochView) int { return cmp.Compare(a.Epoch, b.Epoch) })
	if last := s.Epochs.Last; last != nil {
		open = append([]api.EpochView{*last}, open...)
	}
	return open
}
