package app

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math"
	"net/http"
	"os"
	"strings"
	"time"

	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// patience is how long do and ask try to reach a host.
const patience = time.Minute

// sessionFlags describes the hosts, and returns what makes a session of them.
func (p *program) sessionFlags(f *flag.FlagSet) func(ed25519.PrivateKey) *Session {
	hosts := f.String("host", cmp.Or(os.Getenv("ABAD_HOST"), defaultListen), "`URL` of a host, or several separated by commas; four tolerate one Byzantine host (ABAD_HOST)")
	needed := f.Uint("needed", 0, "require this `NUMBER` of hosts to agree (default: f+1 of 3f+1; of two or three hosts, two if they respond)")
	return func(key ed25519.PrivateKey) *Session {
		s := NewSession(key, hostsOf(*hosts)...)
		s.App, s.Needed = p.name, int(min(*needed, math.MaxInt32))
		return s
	}
}

// hostsOf returns the URLs in a flag. If it has none, an error will show the flag.
func hostsOf(flag string) []string {
	if list := text.List(flag); len(list) > 0 {
		return list
	}
	return []string{flag}
}

func (p *program) do(ctx context.Context, args []string) error {
	f := p.flags(`do [flags] COMMAND        sends a command, like '{"add":1}'`)
	session := p.sessionFlags(f)
	file := f.String("key", p.name+".key", "`FILE` with the user's private key, created if missing; - is standard input")
	cluster := f.String("cluster", "", "sign only for the cluster with this `ID`, whatever hosts report")
	number := f.Uint64("number", 0, "send the command with this `NUMBER` again, to find out what became of it")
	preview := f.Bool("preview", false, "only print what the command would do")
	sealed := f.Bool("sealed", false, "let no host or node read the command before its place in the log is final")
	if err := parseFlags(f, args, 1); err != nil {
		return err
	}
	if *sealed && *preview {
		p.say("error", "a preview shows the command to the hosts, so -preview cannot be combined with -sealed")
		return errUsage
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if _, err := os.Stat(*file); *number > 0 && *file != text.Dash && err != nil { // a new key would make it a new command
		return fmt.Errorf("-number needs the key that has signed the command: %w", err)
	}
	if *file != text.Dash {
		unlock, err := system.LockFile(ctx, *file) // two commands at once could have the same number, or make two keys
		if err != nil {
			return err
		}
		defer unlock()
	}
	key, err := userKey(*file)
	if err != nil {
		return err
	}
	s, body := session(key), []byte(f.Arg(0))
	s.Cluster = strings.ToLower(text.Trim(*cluster))
	var done Done
	switch {
	case *preview:
		done.Result, err = s.Preview(ctx, body)
	case *number > 0:
		done, err = s.Redo(ctx, &Unknown{Number: *number, Body: body, Sealed: *sealed})
	default:
		done, err = s.do(ctx, body, *sealed)
	}
	if unknown, ok := errors.AsType[*Unknown](err); ok {
		return hinted{err, fmt.Sprintf("a new command could be executed twice; to find out, run the same with -number %d", unknown.Number)}
	}
	if refused, ok := errors.AsType[*Refused](err); ok {
		err = hinted{err, strings.TrimSuffix("the command was refused, and has changed nothing; "+refused.Hint, "; ")}
		done.Hosts = refused.Hosts
	}
	if err == nil {
		p.print(done.Result)
	}
	p.warn(ctx, s, done.Hosts)
	return err
}

func (p *program) ask(ctx context.Context, args []string) error {
	f := p.flags("ask [flags] QUESTION        prints the answer to a question, like 'total'")
	session := p.sessionFlags(f)
	if err := parseFlags(f, args, 1); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var answer json.RawMessage
	s := session(nil)
	hosts, err := s.ask(ctx, f.Arg(0), &answer)
	if refused, ok := errors.AsType[*Refused](err); ok {
		err = hinted{err, refused.Hint}
	}
	if err == nil {
		p.print(answer)
	}
	p.warn(ctx, s, hosts)
	return err
}

// print writes JSON as one line.
func (p *program) print(document json.RawMessage) {
	var line bytes.Buffer
	json.Compact(&line, document) // the session has read it as JSON
	fmt.Fprintln(p.out, text.Printable(line.String()))
}

// warn tells a user what speaks against an answer that so many hosts have given.
func (p *program) warn(ctx context.Context, s *Session, voices int) {
	hosts := s.panel.hosts()
	if voices == 0 {
		return
	}
	if voices == 1 && len(hosts) > 1 && s.Needed == 0 {
		p.say("warning", "only one host confirms this: the other hosts do not respond, or disagree")
	}
	ctx, cancel := context.WithTimeout(ctx, turnWait)
	defer cancel()
	var status HostStatus
	v, err := s.panel.ask(ctx, hosts[0], s.request(http.MethodGet, "/status", maxBrief, func(*voice) (string, error) { return "", nil }))
	if err != nil || json.Unmarshal(v.body, &status) != nil || status.Differs == nil {
		return
	}
	p.say("warning", fmt.Sprintf("after block %d, node %.200s attests another state than %s has, and too few attest either to tell which is correct",
		status.Differs.Block, strings.Trim(strings.ReplaceAll(fmt.Sprint(status.Differs.Nodes), " ", ", "), "[]"), hosts[0]))
	p.say("hint", differHint)
}

// userKey reads a private key: the seed of RFC 8032 in hexadecimal.
func userKey(file string) (ed25519.PrivateKey, error) {
	data, err := text.Read(file, 4<<10) // more than any key has
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(data) == 0 && file != text.Dash {
		seed := make([]byte, ed25519.SeedSize)
		rand.Read(seed) // never fails
		data = fmt.Appendf(nil, "%x\n", seed)
		err = system.Replace(file, data, 0o600, nil)
	}
	if err == nil {
		data, err = release.Text(file, data)
	}
	if err != nil {
		return nil, err
	}
	seed, err := text.Hex(string(data))
	if err == nil && len(seed) != ed25519.SeedSize {
		err = fmt.Errorf("it has %d", 2*len(seed))
	}
	if err != nil {
		return nil, fmt.Errorf("%s has no key, which is %d hexadecimal digits: %w", text.FileName(file), 2*ed25519.SeedSize, err)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}
