// Package doctor finds problems that keep a node from running well. It checks the files
// and keys of the node, its ports, the clock, limits and disk of the machine, and the
// connections to peers.
//
// It changes nothing. To time the disk, it uses a file that has no name and is in no
// directory. It connects to peers only if the node is stopped.
// Otherwise it asks the node about them.
package doctor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/release"
	"abad/internal/base/text"
	"abad/internal/member/home"
	"abad/store"
)

// Patient is the node to check.
type Patient struct {
	Dir string // home of the node
	// Client returns a client for the API of the node.
	Client func(*home.Home) (*client.Client, error)
	// Store reads the whole store, while the node is stopped. It returns a summary. If
	// there is an error, do says what the operator can do.
	Store func(*home.Home) (found, do string, err error)
}

// examination has what the checks share.
type examination struct {
	Patient
	Report
	home    *home.Home
	status  api.Status
	running bool // the API of this node answers
	locked  bool // an API answers, but requires a token
	bound   bool // a process uses the UDP port
}

// Examine runs all checks. It ends early if ctx ends.
func Examine(ctx context.Context, p Patient) Report {
	e := &examination{Patient: p}
	e.secrets()
	if home.IsFollower(e.Dir) {
		return e.follower(ctx)
	}
	if !e.files() {
		return e.machine()
	}
	e.access()
	e.askNode(ctx)
	e.ports()
	e.store()
	e.peers(ctx)
	e.accusations(ctx)
	return e.machine()
}

// machine runs the checks that do not need a complete home.
func (e *examination) machine() Report {
	e.clock()
	e.buffers()
	e.descriptors()
	e.disk()
	return e.Report
}

// secrets checks that other users cannot read or replace the keys.
func (e *examination) secrets() {
	if runtime.GOOS == "windows" {
		return // permission bits mean nothing there
	}
	bad, there := false, false
	for _, f := range []struct {
		name  string
		allow os.FileMode
	}{{".", 0o755}, {home.NodeKeyFile, 0o700}, {home.CoinKeyFile, 0o700}, {home.TokensFile, 0o700}, {home.DataDir, 0o700},
		{home.LogKeyFile, 0o700}, {home.CosignerKeyFile, 0o700}} {
		path := filepath.Join(e.Dir, f.name)
		info, err := os.Stat(path)
		if err != nil {
			continue // the check of files reports missing files
		}
		there = there || f.name == home.NodeKeyFile
		mode := info.Mode().Perm()
		if mode&^f.allow == 0 {
			continue
		}
		bad = true
		if f.name == "." {
			e.fail("secrets", "chmod go-w "+text.Word(e.Dir), "%s is writable by other users (mode %04o): they could replace the keys", e.Dir, mode)
		} else {
			e.fail("secrets", "chmod go= "+text.Word(path), "%s is accessible to other users (mode %04o)", path, mode)
		}
	}
	if !bad && there {
		e.ok("secrets", "the keys and the store are accessible only to their owner")
	}
}

// files loads the home. This checks that its parts belong together.
func (e *examination) files() bool {
	h, err := home.Load(e.Dir)
	if errors.Is(err, home.ErrUnfounded) {
		e.ok("home", "%v", err)
		return false
	}
	if err != nil {
		do := "specify the directory from which abad start runs the node; if a file in it is damaged, restore it from your copy of the home"
		if _, newer := errors.AsType[*release.NewerError](err); newer {
			do = "abad version shows which release this is"
		}
		e.fail("home", do, "%v", err)
		return false
	}
	e.home = h
	name := h.Roster.Nodes[h.Self].Name
	if name != "" {
		name += ", "
	}
	e.ok("home", "%snode %d of %d, %v; node.key and coin.key match the membership file", name, h.Self, len(h.Roster.Nodes), h.Roster)
	_, eras := h.Introduction()
	_, lists := home.ReadTokenLists(e.Dir)
	for _, err := range []error{eras, lists} {
		if err != nil {
			e.warn("home", "check the disk; a running node gets the file from its peers", "%v", err)
		}
	}
	if _, err := os.Stat(h.Data()); errors.Is(err, fs.ErrNotExist) && h.First {
		e.ok("home", "the first start will create the store's directory")
	} else if err != nil {
		e.fail("home", "mkdir -m 700 "+text.Word(h.Data()), "the store's directory is missing: %v", err)
	}
	return true
}

// access checks the files of the API. A node does not start if it cannot read them, nor with a certificate that
// clients would refuse.
func (e *examination) access() {
	a := e.home.Config.Access
	broken := func(err error, do string) {
		if errors.Is(err, fs.ErrPermission) {
			do = "give all files of the home to the user who runs the node: chown -R"
		}
		e.fail("api", do, "%v", err)
	}
	if _, err := home.ReadTokens(a.Tokens); err != nil && !errors.Is(err, fs.ErrNotExist) {
		broken(err, "fix it, or restore it from your copy of the home")
	}
	if a.Certificate == "" {
		return
	}
	c, err := access.LoadCertificate(a.Certificate, a.Key)
	if err != nil {
		broken(err, "abad access --home "+text.Word(e.Dir)+" generates a new one; if you supplied your own, get it again from its issuer")
		return
	}
	e.ok("api", "its TLS certificate is valid until %s", c.Leaf.NotAfter.UTC().Format(time.DateOnly))
}

// inUse reports whether a node runs in this home. One that answers with a status may run in the original of a copy.
func (e *examination) inUse() bool { return e.locked || e.running && store.Free(e.home.Data()) != nil }

// store reads the whole store if no process uses it.
func (e *examination) store() {
	if e.inUse() {
		e.ok("store", "in use by the node, which scrubs and repairs it; abad inspect checks all of it while the node is stopped")
		return
	}
	found, do, err := e.Store(e.home)
	if err != nil {
		e.fail("store", do, "%v", err)
		return
	}
	e.ok("store", "%s", found)
}

// Level is the severity of a finding.
type Level string

// Levels. With a Warn the node runs, but not as well as it could.
const (
	OK   Level = "ok"
	Warn Level = "warn"
	Fail Level = "fail"
)

// Finding is the result of one check.
type Finding struct {
	Level Level  `json:"level"`
	Check string `json:"check"`        // what was checked, in one word
	Text  string `json:"text"`         // the result
	Do    string `json:"do,omitempty"` // what the operator can do
}

// Report is a list of findings, in the order of the checks.
type Report []Finding

func (r *Report) ok(check, format string, args ...any) {
	*r = append(*r, Finding{OK, check, fmt.Sprintf(format, args...), ""})
}

func (r *Report) warn(check, do, format string, args ...any) {
	*r = append(*r, Finding{Warn, check, fmt.Sprintf(format, args...), do})
}

func (r *Report) fail(check, do, format string, args ...any) {
	*r = append(*r, Finding{Fail, check, fmt.Sprintf(format, args...), do})
}

// Count returns the number of findings with this level.
func (r Report) Count(l Level) (n int) {
	for _, f := range r {
		if f.Level == l {
			n++
		}
	}
	return n
}

// Print writes one line per finding, followed by what the operator can do.
func (r Report) Print(out io.Writer) error {
	wide := 0
	for _, f := range r {
		wide = max(wide, len(f.Check))
	}
	for _, f := range r {
		if _, err := fmt.Fprintf(out, "%-4s  %-*s  %s\n", f.Level, wide, f.Check, text.OneLine(f.Text)); err != nil {
			return err
		}
		if f.Do != "" {
			if _, err := fmt.Fprintf(out, "%s> %s\n", strings.Repeat(" ", 4+2+wide+2), text.OneLine(f.Do)); err != nil {
				return err
			}
		}
	}
	return nil
}
