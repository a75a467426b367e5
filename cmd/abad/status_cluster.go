package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/pace"
	"abad/internal/survey"
)

// clusterDocument is the output of `abad status --cluster --json`.
type clusterDocument struct {
	Healthy  bool           `json:"healthy"`
	Verdict  string         `json:"verdict"`
	Spare    int            `json:"spare"` // how many more nodes can fail
	Problems []string       `json:"problems"`
	Nodes    []nodeDocument `json:"nodes"`
}

type nodeDocument struct {
	Node   int         `json:"node"` // -1 if unknown
	API    string      `json:"api"`
	Error  string      `json:"error,omitempty"`
	Status *api.Status `json:"status,omitempty"`
}

// showCluster shows all nodes. It returns an error if there is any problem.
func showCluster(c *cli.Context) error {
	targets, err := clusterTargets(c)
	if err != nil {
		return err
	}
	defer closeTargets(targets)
	s, err := surveyWithin(c.Context, targets, c.Duration("wait"))
	if err != nil {
		return err
	}
	if c.Bool("json") {
		err = json.NewEncoder(c.App.Writer).Encode(surveyDocument(s))
	} else {
		err = printSurvey(c.App.Writer, s)
	}
	if err == nil && len(s.Problems()) > 0 {
		err = whyNot(s)
	}
	return err
}

// whyNot returns the error for a cluster with problems.
func whyNot(s survey.Survey) error {
	barred := slices.IndexFunc(s.Answers, survey.Answer.Barred)
	if barred >= 0 { // this comes first, because it may be the only reason
		return apiError(s.Answers[barred].Name, s.Answers[barred].Err)
	}
	err := errors.New("the cluster is " + s.State())
	if slices.ContainsFunc(s.Answers, func(a survey.Answer) bool { return errors.Is(a.Err, survey.ErrStranger) }) {
		return hintf(err, strangerHint)
	}
	if n := s.Nodes(); n > 0 && len(s.Answers) > n {
		return hintf(err, "it has %d members, and %d addresses were given. abad access --home DIR, with the home of a member, updates those in the directory operator", n, len(s.Answers))
	}
	if first := s.Answers[0].Err; s.Nodes() == 0 && !errors.Is(first, syscall.ECONNREFUSED) && client.Hint(first) != "" {
		return hintf(err, "%s", client.Hint(first)) // the cause may be here
	}
	return hintf(err, "abad doctor --home DIR, on the machine of a node, looks for the cause")
}

// surveyWithin asks all nodes. It repeats this until there are no problems, or the time
// is over.
func surveyWithin(ctx context.Context, targets []survey.Target, wait time.Duration) (survey.Survey, error) {
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for {
		s := survey.Ask(ctx, targets)
		s.Compare(ctx, targets)
		if ctx.Err() != nil {
			return s, context.Cause(ctx)
		}
		if len(s.Problems()) == 0 || slices.ContainsFunc(s.Answers, survey.Answer.Barred) || wait == 0 || pace.Sleep(waiting, readyPoll) != nil {
			return s, nil
		}
	}
}

func printSurvey(out io.Writer, s survey.Survey) error {
	if err := s.Print(out); err != nil {
		return err
	}
	fmt.Fprintln(out)
	for _, p := range s.Problems() {
		fmt.Fprintf(out, "problem: %s\n", p.Text)
	}
	_, err := fmt.Fprintln(out, s.Verdict())
	if asked, of := len(s.Answers), s.Nodes(); err == nil && asked < of {
		_, err = fmt.Fprintf(out, "%d of %d nodes were asked\n", asked, of)
	}
	return err
}

func surveyDocument(s survey.Survey) clusterDocument {
	d := clusterDocument{Verdict: s.Verdict(), Spare: s.Spare(), Problems: []string{}}
	for _, p := range s.Problems() {
		d.Problems = append(d.Problems, p.Text)
	}
	d.Healthy = len(d.Problems) == 0
	for _, a := range s.Answers {
		n := nodeDocument{Node: a.Node, API: a.Name}
		if a.Err != nil {
			n.Error = a.Err.Error()
		} else {
			n.Status = &a.Status
		}
		d.Nodes = append(d.Nodes, n)
	}
	return d
}
