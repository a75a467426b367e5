// Package names checks, finds and shows the names of members. Members choose their own, and may be faulty, so no name
// can pass for another one, or for a number.
package names

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"abad/bft"
	"abad/internal/base/text"
)

// MaxLength keeps a table of members within a terminal's width.
const MaxLength = 32

var (
	form = regexp.MustCompile(`^[A-Za-z]([A-Za-z0-9-]*[A-Za-z0-9])?$`)
	// digits also has the letters that many fonts draw like 0 and 1.
	digits = regexp.MustCompile(`^[0-9OIl]+$`)
	// numbered is the shape of what a member without a name is called.
	numbered = regexp.MustCompile(`^` + shape("node") + `[0-9]+$`)
	strokes  = strings.NewReplacer("-", "", "o", "0", "i", "1", "l", "1", "m", "rn", "w", "vv", "d", "c1")
)

// shape is the same for names that look alike.
func shape(name string) string { return strokes.Replace(strings.ToLower(name)) }

// Check returns an error unless a member can have this name.
func Check(name string) error {
	switch {
	case len(name) > MaxLength:
		return fmt.Errorf("the name %.60q is longer than %d bytes", name, MaxLength)
	case digits.MatchString(name) || numbered.MatchString(shape(name)):
		return fmt.Errorf("the name %q looks like a member's number", name)
	case !form.MatchString(name):
		return fmt.Errorf("the name %+q must consist of ASCII letters, digits and inner hyphens, and begin with a letter%s", name, text.Oddity(name))
	}
	return nil
}

// List has the names of members in the order of their numbers. A member without a name has "", or is beyond the end.
type List []string

// Add appends the name of the next member, which can be "", unless it is invalid or too close to an earlier one.
func (l *List) Add(name string) error {
	if name != "" {
		if err := Check(name); err != nil {
			return err
		}
		for _, other := range *l {
			if other == name {
				return fmt.Errorf("two members have the name %q", name)
			}
			if shape(other) == shape(name) {
				return fmt.Errorf("the names %q and %q look alike", other, name)
			}
		}
	}
	*l = append(*l, name)
	return nil
}

// Any reports whether some member has a name.
func (l List) Any() bool { return slices.ContainsFunc(l, func(name string) bool { return name != "" }) }

// Of returns the name of a member, or "". The list may come from a faulty node, so an invalid name counts as none.
func (l List) Of(id bft.ID) string {
	if id < 0 || int(id) >= len(l) || l[id] == "" || Check(l[id]) != nil {
		return ""
	}
	return l[id]
}

// Label returns what a sentence calls a member: "alice", or else "node 2".
func (l List) Label(id bft.ID) string {
	if name := l.Of(id); name != "" {
		return name
	}
	return fmt.Sprintf("node %d", id)
}

// Cell returns how a table shows a member: "2 carol", or else "2".
func (l List) Cell(id bft.ID) string { return strings.TrimSpace(fmt.Sprint(int(id), " ", l.Of(id))) }

// Find returns the member whose number or name somebody has typed. The list must be complete.
func (l List) Find(typed string) (bft.ID, error) {
	word := text.Unquote(typed)
	if i, err := strconv.Atoi(word); err == nil && i >= 0 && i < len(l) {
		return bft.ID(i), nil
	} else if err == nil {
		return 0, fmt.Errorf("invalid node number %.60q: must be 0 to %d", typed, len(l)-1)
	}
	var known []string
	for i, name := range l {
		if name != "" && strings.EqualFold(name, word) {
			return bft.ID(i), nil
		}
		known = append(known, cmp.Or(name, strconv.Itoa(i)))
	}
	return 0, fmt.Errorf("no member has the name %+.60q: the members are %s", word, strings.Join(known, ", "))
}
