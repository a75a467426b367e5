package lab

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/lab/attack"
	"abad/internal/member/home"
	"abad/internal/protocol/decision"
	"abad/internal/sim/generals"
	"abad/proof"
)

const (
	// realTime limits a run with processes. It needs a few seconds.
	realTime = 5 * time.Minute
	// givenUp is how long to wait for a decision that the protocol does not promise.
	// Otherwise a decision takes a tenth of a second.
	givenUp = 5 * time.Second
)

// army is a cluster with a process for each loyal general. This program lies for the traitors.
type army struct {
	*fleet
	o      generals.Options
	t      *Teller
	report *generals.Report
	key    *coin.PublicKey
}

// Generals plays on a temporary cluster of processes, and returns what happened.
func Generals(ctx context.Context, o generals.Options, t *Teller) (*generals.Report, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, realTime, fmt.Errorf("timed out after %v", realTime))
	defer cancel()
	q, err := bft.NewQuorum(o.Generals)
	if err != nil {
		return nil, err
	}
	report := &generals.Report{Options: o, Quorum: q, Orders: o.Draw(), Actions: make([]generals.Action, o.Generals-o.Traitors)}
	return report, withFleet(ctx, "generals", o.Generals, Dealt, io.Discard, func(ctx context.Context, f *fleet) error {
		return (&army{fleet: f, o: o, t: t, report: report}).campaign(ctx)
	})
}

// campaign is the whole story.
func (a *army) campaign(ctx context.Context) error {
	if err := a.muster(ctx); err != nil {
		return err
	}
	if err := a.parade(ctx); err != nil {
		return err
	}
	if err := a.t.Tell(ctx, append(a.o.Opening(a.report.Orders), generals.Line{})); err != nil {
		return err
	}
	fight := a.fight
	if (a.o.Threshold != generals.Fraction{}) {
		fight = a.council
	}
	if err := fight(ctx); err != nil {
		return err
	}
	return a.t.Tell(ctx, append([]generals.Line{{}}, a.report.Ending()...))
}

// muster speaks for the traitors, and starts the processes of the others.
func (a *army) muster(ctx context.Context) error {
	first, err := home.Load(a.homes[0].Dir)
	if err != nil {
		return err
	}
	a.key = first.Roster.Group.PublicKey()
	loyal := len(a.report.Actions)
	for _, h := range a.homes[loyal:] {
		t, err := newTraitor(h.Dir, a.o)
		if err != nil {
			return err
		}
		a.hostile.Go(func() { t.Run(ctx) }) // if he cannot, no link comes up
	}
	return a.start(loyal)
}

// parade waits until all processes are ready, and names them.
func (a *army) parade(ctx context.Context) error {
	if err := a.connect(ctx, ""); err != nil {
		return err
	}
	lines := []generals.Line{{Tone: generals.Title, Text: "every loyal general is a separate process"}}
	for i, p := range a.nodes {
		lines = append(lines, generals.Line{Text: fmt.Sprintf("  general %d: pid %d, %s", i+1, p.pid(), a.homes[i].API)})
	}
	return a.t.Tell(ctx, append(lines, generals.Line{}))
}

func (a *army) loyal(i int) bool { return i < len(a.report.Actions) }

// mute reports whether a general is silent.
func (a *army) mute(i int) bool { return !a.loyal(i) && a.o.Lie == generals.Silent }

// fight makes one decision for all generals.
func (a *army) fight(ctx context.Context) error {
	const name = "attack"
	for i := range a.apis {
		if err := a.vote(ctx, i, name, a.report.Orders[i]); err != nil {
			return err
		}
	}
	for i := range a.report.Actions {
		d, err := a.decided(ctx, i, name)
		if err != nil {
			return err
		}
		if d.Value == nil {
			if err := a.t.say(ctx, generals.Bad, "  general %d has not decided after %v", i+1, givenUp); err != nil {
				return err
			}
			continue
		}
		a.report.Actions[i] = generals.Action{Known: true, Attack: *d.Value}
		err = a.t.say(ctx, generals.Plain, "  general %d decides to %s: %d votes heard, %d rounds entered, %s, certificate %s... checked",
			i+1, map[bool]string{true: "attack", false: "retreat"}[*d.Value], d.Votes, d.Rounds, generals.Coins(d.Coins), d.Proof.Certificate[:shownHash])
		if err != nil {
			return err
		}
	}
	return nil
}

// vote casts the vote of a node. If there are too many traitors, it may come too late,
// which is not an error.
func (a *army) vote(ctx context.Context, node int, name string, v bool) error {
	_, err := a.apis[node].Vote(ctx, name, v)
	if refused, ok := errors.AsType[*client.Error](err); ok && refused.Status == http.StatusConflict {
		return nil
	}
	if err != nil {
		return fmt.Errorf("general %d votes: %w", node+1, err)
	}
	return nil
}

// decided waits for a decision, and checks its certificate. If the protocol does not
// promise a decision, it may time out, and returns one without a value.
func (a *army) decided(ctx context.Context, node int, name string) (client.Decision, error) {
	waiting, cancel := ctx, context.CancelFunc(func() {})
	if !a.report.Protected() {
		waiting, cancel = context.WithTimeout(ctx, givenUp)
	}
	defer cancel()
	d, err := a.apis[node].WaitDecision(waiting, name)
	if err != nil && ctx.Err() == nil && waiting.Err() != nil {
		return client.Decision{}, nil
	}
	if err == nil {
		err = proof.CheckDecision(a.key, d)
	}
	if err != nil {
		return d, fmt.Errorf("general %d decides on %q: %w", node+1, name, err)
	}
	return d, nil
}

// council makes one decision for each general, on whether he attacks. Then each general
// counts, see package generals. Here the operators carry the letters, and none is lost.
func (a *army) council(ctx context.Context) error {
	names := make([]string, a.o.Generals)
	for i := range names {
		names[i] = fmt.Sprintf("general %d attacks", i+1)
		for node := range a.apis {
			// From a silent general no letter arrives.
			if err := a.vote(ctx, node, names[i], !a.mute(i) && a.promise(i, node)); err != nil {
				return err
			}
		}
	}
	for node := range a.report.Actions {
		if err := a.count(ctx, node, names); err != nil {
			return err
		}
	}
	return nil
}

// promise returns what general i told a node that he will do.
func (a *army) promise(i, node int) bool {
	if a.loyal(i) {
		return a.report.Orders[i]
	}
	return a.o.Half(bft.ID(node))
}

// count waits for all decisions at a node, and derives its action.
func (a *army) count(ctx context.Context, node int, names []string) error {
	action := generals.Action{Known: true}
	for _, name := range names {
		d, err := a.decided(ctx, node, name)
		if err != nil {
			return err
		}
		if d.Value == nil {
			return a.t.say(ctx, generals.Bad, "  general %d has not decided whether %s after %v", node+1, name, givenUp)
		}
		if *d.Value {
			action.Count++
		}
	}
	action.Attack = action.Count >= a.o.Threshold.Of(a.o.Generals)
	a.report.Actions[node] = action
	return a.t.say(ctx, generals.Plain, "  general %d counts on %d, where %d are needed", node+1, action.Count, a.o.Threshold.Of(a.o.Generals))
}

// traitor lies with the keys of a node. Like the one in package generals, he has no machine: he
// writes the messages that the others expect, with false contents.
type traitor struct {
	*attack.Member
	home *home.Home
	o    generals.Options
	lied map[string]uint32 // by decision: the number of rounds that he has lied about
}

func newTraitor(dir string, o generals.Options) (*traitor, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	member, err := attack.NewMember(dir)
	if err != nil {
		return nil, err
	}
	t := &traitor{Member: member, home: h, o: o, lied: map[string]uint32{}}
	if o.Lie != generals.Silent {
		member.Decisions(t.hear)
	}
	return t, nil
}

// hear lies about a round when the first message of it arrives.
func (t *traitor) hear(msg decision.Msg) {
	if len(msg.Cert) > 0 {
		return
	}
	for ; t.lied[msg.Name] <= msg.ABA.Round; t.lied[msg.Name]++ {
		round := t.lied[msg.Name]
		drawn := coin.DecisionMessage(t.home.Roster.Cluster, t.home.Roster.Ended.Era(), msg.Name, round)
		for to := range bft.ID(t.o.Generals - t.o.Traitors) {
			for _, lie := range generals.FalseRound(t.home.CoinKey, drawn, round, func() aba.Set { return t.told(to) }) {
				t.Decide(to, decision.Msg{Name: msg.Name, ABA: lie})
			}
		}
	}
}

func (t *traitor) told(to bft.ID) aba.Set {
	if t.o.Lie == generals.Random {
		return aba.Set(rand.IntN(int(aba.Both) + 1))
	}
	return aba.Of(t.o.Half(to))
}

// Teller prints the lines of a story.
type Teller struct {
	Out     io.Writer
	Colours bool
	Pause   time.Duration // after each line
}

// tones are the colours of lines (ECMA-48, section 8.3.117).
var tones = map[generals.Tone]string{
	generals.Title: "1", generals.Treason: "31", generals.Good: "32", generals.Bad: "1;31",
}

// Tell prints lines. It ends early if ctx does.
func (t *Teller) Tell(ctx context.Context, lines []generals.Line) error {
	for _, line := range lines {
		text := line.Text
		if colour := tones[line.Tone]; t.Colours && colour != "" {
			text = "\x1b[" + colour + "m" + text + "\x1b[0m"
		}
		if _, err := fmt.Fprintln(t.Out, text); err != nil {
			return err
		}
		if t.Pause > 0 {
			if err := pace.Sleep(ctx, t.Pause); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t *Teller) say(ctx context.Context, tone generals.Tone, format string, args ...any) error {
	return t.Tell(ctx, []generals.Line{{Tone: tone, Text: fmt.Sprintf(format, args...)}})
}
