package app

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"abad/client"
	"abad/internal/access"
	"abad/internal/pace"
	"abad/internal/release"
	"abad/internal/text"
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
		fmt.Fprintf(p.errs, "%s: error: it had not ended %v after the request to stop, and was cut off\n", name, stopLimit)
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
	err := run(ctx, args)
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return 0
	case errors.Is(err, errUsage):
		return 2
	}
	fmt.Fprintf(p.errs, "%s: error: %v\n", p.name, err)
	var refused *Refused
	hint := client.Hint(err)
	if errors.As(err, &refused) {
		hint = refused.Hint
	}
	if errors.Is(err, ErrDiffers) {
		hint = "if the program no longer has the rules of old blocks, let it begin with the state of a host that goes on: -restore URL"
	}
	if hint != "" {
		fmt.Fprintf(p.errs, "%s: hint: %s\n", p.name, hint)
	}
	return 1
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
	restore := f.String("restore", "", "`URL` of another host; if there is no state yet, begin with its state")
	inspect := f.Bool("inspect", false, "go on with another state than the cluster has, to find out since when")
	if err := parseFlags(f, args, 0); err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(p.errs, nil))
	conf := client.Config{URL: *node, Token: os.Getenv("ABAD_TOKEN")}
	if *ca != "" {
		var err error
		if conf.RootCAs, err = access.Trusted(*ca); err != nil {
			return err
		}
	}
	h, err := NewHost(p.app, Options{Name: p.name, Dir: *dir, Node: conf, Restore: *restore, Inspect: *inspect, Log: log})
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

const hostsUsage = "`URL` of a host, or several with commas: if one fails, the next is used (ABAD_HOST)"

// patience is how long do and ask try to reach a host.
const patience = time.Minute

func (p *program) do(ctx context.Context, args []string) error {
	f := p.flags(`do [flags] COMMAND        sends a command, like '{"add":1}'`)
	hosts := f.String("host", cmp.Or(os.Getenv("ABAD_HOST"), defaultListen), hostsUsage)
	file := f.String("key", p.name+".key", "`FILE` with the user's private key; it is made if there is none; - is standard input")
	if err := parseFlags(f, args, 1); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if *file != text.Dash {
		unlock, err := lockFile(ctx, *file) // two commands at once could have the same number, or make two keys
		if err != nil {
			return err
		}
		defer unlock()
	}
	key, err := userKey(*file)
	if err != nil {
		return err
	}
	s := NewSession(key, hostsOf(*hosts)...)
	s.app = p.name
	done, err := s.Do(ctx, []byte(f.Arg(0)))
	if err == nil {
		fmt.Fprintf(p.out, "%s\n", done.Result)
	}
	p.warn(ctx, s)
	return err
}

// hostsOf returns the URLs in a flag. If it has none, an error will show the flag.
func hostsOf(flag string) []string {
	if list := text.List(flag); len(list) > 0 {
		return list
	}
	return []string{flag}
}

// warn tells a user whose host has another state than others.
func (p *program) warn(ctx context.Context, s *Session) {
	var status HostStatus
	host := s.hosts[int(s.at.Load())%len(s.hosts)]
	if s.callOne(ctx, http.MethodGet, host+"/status", nil, &status) != nil || status.Differs == nil {
		return
	}
	fmt.Fprintf(p.errs, "%s: warning: after block %d, node %s attests another state than %s has, and too few say who is right\n",
		p.name, status.Differs.Block, strings.Trim(strings.ReplaceAll(fmt.Sprint(status.Differs.Nodes), " ", ", "), "[]"), host)
	fmt.Fprintf(p.errs, "%s: hint: %s\n", p.name, differHint)
}

// userKey reads a private key: the seed of RFC 8032 in hexadecimal.
func userKey(file string) (ed25519.PrivateKey, error) {
	data, err := text.Read(file, 4<<10) // more than any key has
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(data) == 0 && file != text.Dash {
		seed := make([]byte, ed25519.SeedSize)
		rand.Read(seed) // never fails
		data = fmt.Appendf(nil, "%x\n", seed)
		err = os.WriteFile(file, data, 0o600)
	}
	if err == nil {
		data, err = release.Text(file, data)
	}
	if err != nil {
		return nil, err
	}
	seed, err := hex.DecodeString(text.Trim(string(data)))
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, fmt.Errorf("%s has no key, which is %d hexadecimal digits", text.FileName(file), 2*ed25519.SeedSize)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

func (p *program) ask(ctx context.Context, args []string) error {
	f := p.flags("ask [flags] QUESTION        prints the answer to a question, like 'total'")
	hosts := f.String("host", cmp.Or(os.Getenv("ABAD_HOST"), defaultListen), hostsUsage)
	if err := parseFlags(f, args, 1); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var answer json.RawMessage
	s := NewSession(nil, hostsOf(*hosts)...)
	if err := s.Ask(ctx, f.Arg(0), &answer); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "%s\n", answer)
	p.warn(ctx, s)
	return nil
}
