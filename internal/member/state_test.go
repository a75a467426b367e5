package member

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"testing"
)

// Each of these lives goes through the table, and together they use all of it.
func TestLives(t *testing.T) {
	type step struct {
		event event
		to    state
	}
	used := map[state]map[event]state{left: {}}
	for name, c := range map[string]struct {
		from  state
		steps []step
	}{
		"a founder":                 {carded, []step{{listed, founding}, {gotShare, running}}},
		"a founder who is too late": {carded, []step{{listed, founding}, {laterEra, entering}, {enteredShareless, shareless}, {gotShare, running}}},
		"a new member":              {carded, []step{{invited, joining}, {gotShare, joined}, {laterEra, entering}, {entered, running}}},
		"a copy of its home":        {joining, []step{{laterEra, entering}, {enteredShareless, shareless}}},
		"a member that stays":       {running, []step{{eraEnded, over}, {laterEra, entering}, {entered, running}}},
		"one that was offline":      {running, []step{{laterEra, entering}, {enteredShareless, shareless}, {gotShare, running}}},
		"and misses another change": {shareless, []step{{laterEra, entering}, {enteredShareless, shareless}}},
		"a member that is removed":  {running, []step{{eraEnded, over}, {dismissed, left}}},
		"and has missed the end":    {running, []step{{dismissed, left}}},
		"one with a damaged store":  {running, []step{{storeRefused, damaged}, {replaced, running}}},
		"during a change":           {damaged, []step{{laterEra, entering}}},
		"that removes it":           {damaged, []step{{dismissed, left}}},
		"or has no share":           {shareless, []step{{dismissed, left}}},
	} {
		s := c.from
		for _, step := range c.steps {
			if got := next(s, step.event); got != step.to {
				t.Errorf("%s is %s, %s, and then it is %s, not %s", name, s, step.event, got, step.to)
			}
			if used[s] == nil {
				used[s] = map[event]state{}
			}
			used[s][step.event], s = step.to, step.to
		}
	}
	if !maps.EqualFunc(used, transitions, maps.Equal) {
		t.Errorf("the lives use %v, and the table has %v", used, transitions)
	}
}

// Whoever waits for others may wait in vain, because they have gone on.
func TestEveryWaitEndsWithALaterEra(t *testing.T) {
	for s, row := range transitions {
		if s != carded && s != entering && s != left && row[laterEra] != entering {
			t.Errorf("a member that is %s does not follow the others", s)
		}
		if (s == running || s == over || s == shareless || s == damaged) && row[dismissed] != left {
			t.Errorf("a member that is %s does not notice that it is out", s)
		}
	}
}

// The table in README.md is this one.
func TestStatesInDocs(t *testing.T) {
	page, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	for s, row := range transitions {
		line := regexp.MustCompile("(?m)^\\| \\*\\*" + string(s) + "\\*\\* \\|.*$").Find(page)
		var named []state
		for _, m := range regexp.MustCompile(`\*\*(\w+)\*\*`).FindAllSubmatch(line, -1) {
			named = append(named, state(m[1]))
		}
		want := append(slices.Collect(maps.Values(row)), s)
		slices.Sort(named)
		if slices.Sort(want); !slices.Equal(named, want) {
			t.Errorf("the row of %s names %v, not %v", s, named, want)
		}
	}
}
