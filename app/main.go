package app

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"syscall"
	"time"

	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// Main is the main function of a program with one application:
//
//	func main() { app.Main("counter", counter{}) }
//
// The program is the host of the application, and also a client for it:
//
//	counter                   runs the host
//	counter do '{"add":1}'    sends a command, and prints the result
//	counter ask total         prints an answer
//
// Each has -help.
func Main(name string, a App) {
	text.Environment("ABAD_")
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second ctrl-C ends a host whose application loops
	p := program{name: name, app: a, out: os.Stdout, errs: os.Stderr}
	ended := make(chan int, 1)
	err := pace.Within(ctx.Done(), stopLimit, func() error { ended <- p.main(ctx, os.Args[1:]); return nil })
	if err != nil {
		fmt.Fprintf(p.errs, "%s: error: it had not exited %v after the request to stop, and was terminated\n", name, stopLimit)
		os.Exit(1)
	}
	os.Exit(<-ended)
}

// stopLimit is how long the program has to end after a signal. Then the process ends anyway, within
// the ten seconds that service managers give it. What it had not written is in the log.
const stopLimit = 9 * time.Second

type program struct {
	name      string
	app       App
	out, errs io.Writer
}

// errUsage means that the command line is wrong, and the user has been told.
var errUsage = errors.New("usage")

func (p *program) main(ctx context.Context, args []string) (code int) {
	run := p.host
	if len(args) > 0 {
		switch args[0] {
		case "do":
			run, args = p.do, args[1:]
		case "ask":
			run, args = p.ask, args[1:]
		}
	}
	var lost error
	p.out = text.NewResultScreen(p.out, func(err error) { lost = err })
	err := run(ctx, args)
	if err == nil {
		err = lost
	}
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return 0
	case errors.Is(err, errUsage):
		return 2
	}
	p.say("error", err.Error())
	hint := client.Hint(err)
	if hinted, ok := errors.AsType[hinted](err); ok {
		hint = hinted.hint
	}
	if errors.Is(err, ErrDiffers) {
		hint = "if the program no longer has the application version of old blocks, start it from the state of a running host: -restore URL. " +
			"If other hosts have -rules-from, this one needs the same; if they run abad 0.1.1, it needs one far ahead"
	}
	if hint != "" {
		p.say("hint", hint)
	}
	return 1
}

// hinted is an error with what to do about it.
type hinted struct {
	error
	hint string
}

func (h hinted) Unwrap() error { return h.error }

// say writes one line, which can have the words of a stranger.
func (p *program) say(kind, line string) {
	fmt.Fprintf(p.errs, "%s: %s: %s\n", p.name, kind, text.Redact(text.OneLine(line)))
}

// flags begins the description of a command. parse checks that so many arguments follow.
func (p *program) flags(usage string) *flag.FlagSet {
	f := flag.NewFlagSet(p.name, flag.ContinueOnError)
	f.SetOutput(p.errs)
	f.Usage = func() {
		fmt.Fprintf(p.errs, "usage: %s %s\n", p.name, usage)
		f.PrintDefaults()
	}
	return f
}

func parseFlags(f *flag.FlagSet, args []string, most int) error {
	err := f.Parse(args)
	if err == nil && f.NArg() != most {
		f.Usage()
		err = errUsage
	}
	if err != nil && !errors.Is(err, flag.ErrHelp) {
		return errUsage
	}
	return err
}

const defaultListen = "127.0.0.1:7600"

func (p *program) host(ctx context.Context, args []string) error {
	f := p.flags("[flags]        runs the host; see also: do -help, ask -help")
	node := f.String("api", cmp.Or(os.Getenv("ABAD_API"), "http://127.0.0.1:7500"), "`URL` of your node's API (ABAD_API); its token is in ABAD_TOKEN")
	ca := f.String("ca", os.Getenv("ABAD_CA"), "`FILE` with certificates to trust for https, besides the system's (ABAD_CA)")
	listen := f.String("listen", defaultListen, "`ADDRESS` for users")
	dir := f.String("dir", p.name+".state", "`DIRECTORY` of the state")
	restore := f.String("restore", "", "`URL` of another host, or several separated by commas; if there is no state yet, start from its state")
	rulesFrom := f.Uint64("rules-from", 0, "for an application that began under abad 0.1.1: the `BLOCK` from which all its hosts use the current application version")
	inspect := f.Bool("inspect", false, "keep running with a state that differs from the cluster's, to find where it diverged")
	if err := parseFlags(f, args, 0); err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(text.NewMessageScreen(p.errs), nil))
	conf := client.Config{URL: *node, Token: os.Getenv("ABAD_TOKEN")}
	if *ca != "" {
		var err error
		if conf.RootCAs, err = access.Trusted(*ca); err != nil {
			return err
		}
	}
	h, err := NewHost(p.app, Options{Name: p.name, Dir: *dir, Node: conf, Restore: *restore, RulesFrom: *rulesFrom, Inspect: *inspect, Log: log})
	if err != nil {
		return err
	}
	ln, err := net.Listen("tcp", *listen)
	if err != nil {
		return errors.Join(err, h.machine.Close())
	}
	log.Info("host started", "app", p.name, "url", "http://"+ln.Addr().String(), "block", h.machine.Height())
	server := NewServer(h)
	server.ErrorLog = slog.NewLogLogger(log.Handler(), slog.LevelDebug)
	go server.Serve(ln) // returns when it is closed
	return errors.Join(h.Run(ctx), server.Close())
}
