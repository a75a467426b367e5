// Command compare loads abad, etcd and CometBFT with one client, under the same faults, by turns.
// Run it in the root of the repository, as make compare does. bench/README.md describes the method.
//
// The directories etcd and cometbft are modules that only pin a program, each with the dependencies of its release.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"
)

// plan is what the command line asks for.
type plan struct {
	systems      []*system
	rows         []row
	timeouts     []string // nil: those that can matter in each row
	rounds       int
	warmUp       int // seconds; 0: the usual one of each row
	delay        time.Duration
	line         *line // nil: loopback
	doc, picture string
	keep         bool
}

// errReported ends the program without a word, because its copy has said why.
var errReported = errors.New("reported")

func main() {
	p, err := parse(os.Args[1:], os.Stderr)
	if errors.Is(err, flag.ErrHelp) {
		return
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "compare: error:", err)
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // a reader that goes away must not leave stores behind
	if err := p.run(ctx, os.Stdout, os.Stderr); err != nil {
		reported := errors.Is(err, errReported)
		if ctx.Err() != nil {
			err = errors.New("interrupted; nothing was written")
		}
		if !reported {
			fmt.Fprintln(os.Stderr, "compare: error:", err)
		}
		os.Exit(1)
	}
}

const (
	nearRows = "10,200,1000,clients,kill,freeze"
	farRows  = "200,one,distant,200/1%,200/8kB/1%,100/32kB/0.1%,kill,freeze,cut,clients,tripled"
	maxDelay = 300 * time.Millisecond // a receipt must come within calmPatience
)

func parse(args []string, help io.Writer) (*plan, error) {
	var p plan
	var programs, changes []string
	f := flag.NewFlagSet("compare", flag.ContinueOnError)
	systems := f.String("systems", "abad,etcd,cometbft", "the `systems` to run")
	rows := f.String("rows", "", "the `rows` to measure; a number is values/s without a fault, and /SIZE and /LOSS may follow any row\n(default "+nearRows+"; with -delay "+farRows+")")
	seconds := f.Int("seconds", 8, "length of each run, after its warm-up")
	f.IntVar(&p.warmUp, "warmup", 0, "`seconds` of load before each run (default 1; with loss or a distant node 8)")
	period := f.Duration("period", 0, "how long a node stays frozen or cut off (default 1s; with -delay 2s frozen, and 3s cut off)")
	patience := f.Duration("patience", 0, "under a fault, how long the client waits before it also asks another node (default 100ms, or 20 delays)")
	f.DurationVar(&p.delay, "delay", 0, "delay all packets between nodes by this `time`, one way")
	f.IntVar(&p.rounds, "rounds", 3, "runs of each system in each row; the table has their medians")
	f.StringVar(&p.doc, "doc", "", "write the table between the marks in this Markdown `file`")
	f.BoolVar(&p.keep, "keep", false, "with -doc, keep the table's lines for other rows and systems")
	f.StringVar(&p.picture, "picture", "", "draw latency under the moving freeze into this SVG `file`")
	f.Func("abad", "`path` of abad (default bin/abad); repeat it to compare builds", func(s string) error { programs = append(programs, s); return nil })
	f.Func("set", "change a `setting`, like etcd.election-timeout=1000 or cometbft.consensus.timeout_propose=3s; may be repeated",
		func(s string) error { changes = append(changes, s); return nil })
	f.Func("timeouts", "try these `choices` for the peers in every row: default, medium, short (default: those that can matter)", func(s string) error {
		p.timeouts = strings.Split(s, ",")
		if slices.ContainsFunc(p.timeouts, func(c string) bool { return c != defaults && c != medium && c != short }) {
			return errors.New("there are default, medium and short")
		}
		return nil
	})
	f.SetOutput(io.Discard)
	if err := f.Parse(args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			fmt.Fprint(help, "compare loads abad, etcd and CometBFT with one client, under the same faults, by turns.\n\n"+
				"Example:\n  bin/compare -systems abad -abad old/abad -abad bin/abad -rows 200,freeze\n\nOptions:\n")
			f.SetOutput(help)
			f.PrintDefaults()
		}
		return nil, err
	}
	given := map[string]bool{}
	f.Visit(func(option *flag.Flag) { given[option.Name] = true })
	switch {
	case f.NArg() > 0:
		return nil, fmt.Errorf("unexpected argument %q", f.Arg(0))
	case p.keep && p.doc == "":
		return nil, errors.New("-keep needs -doc")
	case p.rounds < 1:
		return nil, errors.New("-rounds must be at least 1")
	case *seconds < 1 || *seconds > maxSeconds:
		return nil, fmt.Errorf("-seconds must be from 1 to %d", maxSeconds)
	case given["warmup"] && (p.warmUp < 1 || p.warmUp > maxSeconds):
		return nil, fmt.Errorf("-warmup must be from 1 to %d", maxSeconds)
	case p.delay < 0 || p.delay > maxDelay:
		return nil, fmt.Errorf("-delay must be from 0 to %s", maxDelay)
	case given["period"] && *period < time.Millisecond || given["patience"] && *patience < time.Millisecond:
		return nil, errors.New("-period and -patience must be at least 1ms")
	}
	if *rows == "" && p.delay > 0 {
		*rows = farRows
	}
	times := row{
		warmUp: time.Duration(p.warmUp) * time.Second, length: time.Duration(*seconds) * time.Second,
		period: *period, patience: cmp.Or(*patience, max(100*time.Millisecond, 20*p.delay)), delay: p.delay,
	}
	for text := range strings.SplitSeq(cmp.Or(*rows, nearRows), ",") {
		r, err := newRow(text, times)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(p.rows, func(other row) bool { return other.title == r.title }) {
			return nil, fmt.Errorf("row %s is given twice", text)
		}
		p.rows = append(p.rows, r)
	}
	if p.picture != "" && p.freezeRow() < 0 {
		return nil, errors.New("-picture needs freeze in -rows")
	}
	var err error
	p.systems, err = newSystems(strings.Split(*systems, ","), programs, changes)
	return &p, err
}

func (p *plan) freezeRow() int {
	return slices.IndexFunc(p.rows, func(r row) bool { return r.fault == freeze })
}

func (p *plan) run(ctx context.Context, out, progress io.Writer) error {
	if p.doc != "" { // before the minutes of measuring
		if _, _, _, err := p.readDoc(); err != nil {
			return err
		}
	}
	for _, s := range p.systems {
		if err := s.prepare(ctx, progress); err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
	}
	if p.delay > 0 && !isInside() { // only now, because building a peer may need the network
		return runInside(ctx)
	} else if p.delay > 0 {
		var err error
		if p.line, err = openLine(ctx); err != nil {
			return err
		}
	}
	var t table
	if p.keep {
		var err error
		if t, err = p.readTable(); err != nil {
			return err
		}
	}
	before := readUsage()
	all, err := p.measure(ctx, progress)
	if err != nil {
		return err
	}
	t.update(p.table(all, crowded(before, readUsage())))
	text := t.String()
	fmt.Fprint(out, text)
	if p.doc != "" {
		if err := p.writeDoc(text); err != nil {
			return err
		}
	}
	if p.picture != "" {
		return os.WriteFile(p.picture, p.draw(all), 0o644)
	}
	return nil
}

// cell names the rounds of one variant in one row.
type cell struct {
	row     int // its index in the plan
	variant string
}

func (p *plan) measure(ctx context.Context, progress io.Writer) (map[cell][]result, error) {
	all := map[cell][]result{}
	variants := make([][]variant, len(p.rows))
	done, total, began := 0, 0, time.Now()
	for i, r := range p.rows {
		for _, s := range p.systems {
			variants[i] = append(variants[i], p.variants(s, r)...)
		}
		total += p.rounds * len(variants[i])
	}
	for round := range p.rounds {
		for i, r := range p.rows {
			for turn := range variants[i] {
				v := variants[i][(round+turn)%len(variants[i])] // no system is always the first
				fmt.Fprintf(progress, "[%d/%d] %s, %s: ", done+1, total, v.name, r.title)
				before := readUsage()
				got, err := r.measure(ctx, v.tuned(r), p.line)
				if err != nil {
					fmt.Fprintln(progress, "stopped")
					return nil, fmt.Errorf("%s, %s: %w", v.name, r.title, err)
				}
				all[cell{i, v.name}] = append(all[cell{i, v.name}], got)
				done++
				left := time.Since(began) / time.Duration(done) * time.Duration(total-done)
				fmt.Fprintf(progress, "%s%s (%s left)\n", got, crowded(before, readUsage()), left.Round(time.Second))
			}
		}
	}
	return all, nil
}
