package openapitest

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

var (
	// prose is for readers, and may change freely.
	prose = []string{"info", "summary", "description", "examples", "deprecated"}
	// collections have members with names of the author's choice, and may get more of them.
	collections = []string{"paths", "responses", "headers", "content", "properties", "schemas", "securitySchemes"}
	// methods may be added to a path.
	methods = []string{"get", "put", "post", "patch", "delete"}
	// constraints may be added to a response, which then promises more, but not to a request.
	constraints = []string{"required", "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern"}
)

// Breaks returns the changes that can break a program written against the earlier description, one line for each.
// Every change counts, unless it is known to be harmless.
func Breaks(earlier, later *Description) []string {
	c := comparison{earlier: earlier, later: later, sent: map[string]bool{}, followed: map[[2]any]bool{}}
	walk(earlier.root["paths"], func(o object) {
		c.markSent(o["parameters"])
		c.markSent(o["requestBody"])
	})
	c.objects(nil, earlier.root, later.root)
	slices.Sort(c.breaks)
	return c.breaks
}

type comparison struct {
	earlier, later *Description
	sent           map[string]bool // references to the components that occur in requests
	followed       map[[2]any]bool // pairs of references under comparison, because a schema may contain itself
	breaks         []string
}

// place has the names that lead to a part of a description.
type place []string

func (p place) with(name string) place { return append(slices.Clone(p), name) }

func (c *comparison) report(at place, format string, args ...any) {
	c.breaks = append(c.breaks, strings.Join(at, " ")+": "+fmt.Sprintf(format, args...))
}

func (c *comparison) markSent(v any) {
	walk(v, func(o object) {
		if ref, ok := o["$ref"].(string); ok && !c.sent[ref] {
			c.sent[ref] = true
			c.markSent(c.earlier.target(ref))
		}
	})
}

func (c *comparison) inRequest(at place) bool {
	if len(at) >= 3 && at[0] == "components" {
		return c.sent["#/"+strings.Join(at[:3], "/")]
	}
	return slices.Contains(at, "parameters") || slices.Contains(at, "requestBody")
}

// objects compares two objects whose members are keywords.
func (c *comparison) objects(at place, then, now object) {
	// The target of an unchanged reference is compared only once, among the components.
	if refs := [2]any{then["$ref"], now["$ref"]}; refs[0] != refs[1] {
		if c.followed[refs] {
			return
		}
		c.followed[refs] = refs[0] != nil && refs[1] != nil
		defer delete(c.followed, refs)
		then, now = c.earlier.resolve(then), c.later.resolve(now)
	}
	both := object{}
	maps.Copy(both, then)
	maps.Copy(both, now)
	for keyword := range both {
		c.values(at.with(keyword), then[keyword], now[keyword])
	}
}

// values compares the values of a keyword. An absent one is nil.
func (c *comparison) values(at place, then, now any) {
	keyword := at[len(at)-1]
	switch {
	case slices.Contains(prose, keyword) || reflect.DeepEqual(then, now):
	case keyword == "parameters" && at[0] == "paths":
		c.parameters(at, c.earlier.byName(then), c.later.byName(now))
	case keyword == "parameters" || slices.Contains(collections, keyword):
		c.members(at, child(then), child(now))
	case then == nil:
		promisesMore := slices.Contains(constraints, keyword) && !c.inRequest(at)
		if !promisesMore && !slices.Contains(methods, keyword) {
			c.report(at, "added %v", now)
		}
	case now == nil:
		c.report(at, "removed")
	case child(then) != nil:
		c.objects(at, child(then), child(now))
	case len(at) == 1 && (keyword == "tags" || keyword == "servers"):
		c.members(at, c.earlier.byName(then), c.later.byName(now))
	case items(then) != nil && slices.Contains([]string{"required", "enum", "tags"}, keyword):
		if gone := without(then, now); len(gone) > 0 {
			c.report(at, "removed %v", gone)
		}
		if added := without(now, then); len(added) > 0 && keyword == "required" && c.inRequest(at) {
			c.report(at, "added %v", added)
		}
	default:
		c.report(at, "changed from %v to %v", then, now)
	}
}

// members compares two collections.
func (c *comparison) members(at place, then, now object) {
	for name := range then {
		if now[name] == nil {
			c.report(at.with(name), "removed")
		} else {
			c.objects(at.with(name), child(then, name), child(now, name))
		}
	}
}

func (c *comparison) parameters(at place, then, now object) {
	c.members(at, then, now)
	for name, parameter := range now {
		if then[name] == nil && c.later.resolve(parameter)["required"] == true {
			c.report(at.with(name), "new and required")
		}
	}
}

// byName turns an array of parameters, tags or servers into a collection, because their order means nothing.
func (d *Description) byName(array any) object {
	named := object{}
	for _, item := range items(array) {
		var name []string
		for _, keyword := range []string{"in", "name", "url"} {
			if part, ok := d.resolve(item)[keyword].(string); ok {
				name = append(name, part)
			}
		}
		named[strings.Join(name, " ")] = item
	}
	return named
}

// without returns the items of an array that another one lacks.
func without(array, other any) (rest []any) {
	for _, item := range items(array) {
		if !slices.ContainsFunc(items(other), func(o any) bool { return reflect.DeepEqual(item, o) }) {
			rest = append(rest, item)
		}
	}
	return rest
}
