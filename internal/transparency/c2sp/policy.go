package c2sp

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"abad/internal/base/text"
)

const (
	// MaxPolicy limits the file, in bytes. It has room for all keys, if they are ML-DSA-44, with long names and addresses.
	MaxPolicy = 1 << 20
	// maxParties limits logs, witnesses and groups, each. Package note reads no more than 100 signatures.
	maxParties = 96
	// none is the quorum that needs no witness.
	none = "none"
)

// Policy says whose signatures make a checkpoint valid: that of any log, and those of a quorum of witnesses.
type Policy struct {
	Logs, Witnesses []Party
	Groups          []Group // each refers only to witnesses and to groups before it
	Quorum          string  // the name of a witness or a group, or "none"
}

// Party is a log or a witness.
type Party struct {
	Name string // of a witness, within the policy
	Key  Key
	URL  string // "": unknown
}

// Group counts as a witness if Needed of its members do.
type Group struct {
	Name    string
	Needed  int
	Members []string
}

// ParsePolicy reads a policy, as people save it.
func ParsePolicy(data []byte) (*Policy, error) {
	p := new(Policy)
	if err := p.Add(data); err != nil {
		return nil, err
	}
	switch {
	case len(p.Logs) == 0:
		return nil, errors.New("the policy has no line that begins with log")
	case p.Quorum == "":
		return nil, errors.New("the policy has no line that begins with quorum")
	}
	return p, nil
}

// Add reads more lines of a policy.
func (p *Policy) Add(data []byte) error {
	for number, line := range text.Lines(data) {
		if err := p.addLine(strings.Fields(line)); err != nil {
			return fmt.Errorf("line %d: %w%s", number, err, text.Oddity(line))
		}
		if max(len(p.Logs), len(p.Witnesses), len(p.Groups)) > maxParties {
			return fmt.Errorf("line %d: a policy has at most %d logs, witnesses or groups", number, maxParties)
		}
	}
	return nil
}

func (p *Policy) addLine(words []string) error {
	switch keyword, rest := words[0], words[1:]; keyword {
	case "log":
		if len(rest) < 1 || len(rest) > 2 {
			return errors.New("write log KEY, and perhaps a URL")
		}
		return p.addParty(&p.Logs, "", LogKey, rest)
	case "witness":
		if len(rest) < 2 || len(rest) > 3 {
			return errors.New("write witness NAME KEY, and perhaps a URL")
		}
		if err := p.checkNew(rest[0]); err != nil {
			return err
		}
		return p.addParty(&p.Witnesses, rest[0], CosignerKey, rest[1:])
	case "group":
		if len(rest) < 3 {
			return errors.New("write group NAME NUMBER, and the names of its members")
		}
		return p.addGroup(rest[0], rest[1], rest[2:])
	case "quorum":
		switch {
		case len(rest) != 1:
			return errors.New("write quorum NAME")
		case p.Quorum != "":
			return errors.New("the quorum is already defined")
		case rest[0] != none && !p.defined(rest[0]):
			return fmt.Errorf("no earlier line has a witness or a group %.60q", rest[0])
		}
		p.Quorum = rest[0]
		return nil
	default:
		return fmt.Errorf("%.60q is not one of log, witness, group and quorum", keyword)
	}
}

func (p *Policy) addParty(list *[]Party, name string, kind Kind, words []string) error {
	key, err := ParseKey(words[0], kind)
	if err != nil {
		return err
	}
	// Under two names, one signature would count twice.
	if slices.ContainsFunc(*list, func(o Party) bool { return o.Key.public == key.public }) ||
		slices.ContainsFunc(slices.Concat(p.Logs, p.Witnesses), func(o Party) bool { return o.Key.name == key.name && o.Key.id == key.id }) {
		return fmt.Errorf("the key of %s %q is already listed", kind, key.name)
	}
	*list = append(*list, Party{Name: name, Key: key, URL: strings.Join(words[1:], "")})
	return nil
}

func (p *Policy) addGroup(name, needed string, members []string) error {
	if err := p.checkNew(name); err != nil {
		return err
	}
	g := Group{Name: name}
	switch needed {
	case "any":
		g.Needed = 1
	case "all":
		g.Needed = len(members)
	default:
		g.Needed, _ = strconv.Atoi(needed) // what is no number is out of range
	}
	if g.Needed < 1 || g.Needed > len(members) {
		return fmt.Errorf("%.60q is not any, all, or a number from 1 to %d", needed, len(members))
	}
	for _, m := range members {
		has := func(g Group) bool { return slices.Contains(g.Members, m) }
		switch {
		case !p.defined(m):
			return fmt.Errorf("no earlier line has a witness or a group %.60q", m)
		case has(g) || slices.ContainsFunc(p.Groups, has):
			return fmt.Errorf("%.60q is in a group already, and would count twice", m)
		}
		g.Members = append(g.Members, m)
	}
	p.Groups = append(p.Groups, g)
	return nil
}

func (p *Policy) checkNew(name string) error {
	if name == none || p.defined(name) {
		return fmt.Errorf("the name %.60q is taken", name)
	}
	return nil
}

func (p *Policy) defined(name string) bool {
	_, group := p.Group(name)
	return group || slices.ContainsFunc(p.Witnesses, func(w Party) bool { return w.Name == name })
}

// Group returns the group of this name.
func (p *Policy) Group(name string) (Group, bool) {
	i := slices.IndexFunc(p.Groups, func(g Group) bool { return g.Name == name })
	if i < 0 {
		return Group{}, false
	}
	return p.Groups[i], true
}

// String returns the policy as the specification wants it.
func (p *Policy) String() string {
	var b strings.Builder
	line := func(words ...string) { b.WriteString(strings.TrimSpace(strings.Join(words, " ")) + "\n") }
	for _, l := range p.Logs {
		line("log", l.Key.String(), l.URL)
	}
	for _, w := range p.Witnesses {
		line("witness", w.Name, w.Key.String(), w.URL)
	}
	for _, g := range p.Groups {
		line("group", g.Name, strconv.Itoa(g.Needed), strings.Join(g.Members, " "))
	}
	if p.Quorum != "" {
		line("quorum", p.Quorum)
	}
	return b.String()
}

// ErrOrigin says that a checkpoint is of a log that the policy does not have.
var ErrOrigin = errors.New("the policy has no log of this name")

// OpenLog checks that a log of the policy has signed a note, and returns the first that has. It also checks the
// cosignatures of some witnesses, and drops all others.
func (p *Policy) OpenLog(data []byte, witnesses ...Party) (Signed, Party, error) {
	c, err := Unsigned(data)
	if err != nil {
		return Signed{}, Party{}, err
	}
	logs := slices.DeleteFunc(slices.Clone(p.Logs), func(l Party) bool { return l.Key.name != c.Origin })
	if len(logs) == 0 {
		return Signed{}, Party{}, fmt.Errorf("%w: %.60q", ErrOrigin, c.Origin)
	}
	var keys []Key
	for _, party := range slices.Concat(logs, witnesses) {
		keys = append(keys, party.Key)
	}
	s, err := Open(data, keys...)
	if err != nil {
		return Signed{}, Party{}, err
	}
	for _, l := range logs {
		if _, signed := s.By(l.Key); signed {
			return s, l, nil
		}
	}
	return Signed{}, Party{}, fmt.Errorf("%w by a log of the policy", ErrSignature)
}

// Open checks that a note is a valid checkpoint.
func (p *Policy) Open(data []byte) (Signed, error) {
	s, _, err := p.OpenLog(data, p.Witnesses...)
	if err != nil {
		return Signed{}, err
	}
	return s, p.CheckQuorum(s)
}

// Cosigners returns the names of the witnesses that have signed.
func (p *Policy) Cosigners(s Signed) (names []string) {
	for _, w := range p.Witnesses {
		if _, signed := s.By(w.Key); signed {
			names = append(names, w.Name)
		}
	}
	return names
}

// CheckQuorum checks that enough witnesses have signed. Those with the names in assumed count as if they had.
func (p *Policy) CheckQuorum(s Signed, assumed ...string) error {
	cosigners := p.Cosigners(s)
	counts := slices.Concat([]string{none}, cosigners, assumed)
	needed := p.Quorum
	for _, g := range p.Groups {
		if g.Count(counts) >= g.Needed {
			counts = append(counts, g.Name)
		} else if g.Name == p.Quorum {
			needed = fmt.Sprintf("%d of %s", g.Needed, strings.Join(g.Members, ", "))
		}
	}
	if slices.Contains(counts, p.Quorum) {
		return nil
	}
	if len(cosigners) == 0 {
		cosigners = []string{"nobody"}
	}
	return fmt.Errorf("the checkpoint is cosigned by %s, and the policy needs %s", strings.Join(cosigners, ", "), needed)
}

// Count returns how many of these names are members.
func (g Group) Count(names []string) (n int) {
	for _, m := range g.Members {
		if slices.Contains(names, m) {
			n++
		}
	}
	return n
}
