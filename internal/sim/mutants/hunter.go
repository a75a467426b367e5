package mutants

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"abad/internal/sim/mutants/found"
)

// To compile each bug would take far longer than to find it. So one program has them all: a function that a bug
// changes begins with the changed body, behind a switch.

// switchFile is added to each patched package. Bugs count from 1.
const switchFile = `package %s

import (
	"os"
	"strconv"
)

var plantedBug, _ = strconv.Atoi(os.Getenv("PLANTED_BUG"))
`

// Hunter is a program that runs seeds with one of its bugs, or with none.
type Hunter struct {
	binary string
	bugs   []Bug
}

// Build compiles a hunter into dir. The bugs may change only the bodies of functions.
func Build(ctx context.Context, root, dir string, bugs []Bug) (Hunter, error) {
	h := Hunter{filepath.Join(dir, "hunt"), bugs}
	texts, err := switched(root, bugs)
	if err != nil {
		return h, err
	}
	list, err := writeOverlay(dir, "hunt", texts)
	if err != nil {
		return h, err
	}
	build := exec.CommandContext(ctx, "go", "build", "-overlay", list, "-ldflags", "-s -w", "-o", h.binary, "./internal/sim/mutants/hunt")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		return h, fmt.Errorf("the planted bugs do not compile: %w\n%s", err, out)
	}
	return h, nil
}

// source is a file, cut at the braces of its functions.
type source struct {
	pkg     string
	around  []string // what precedes each body, and what follows the last one
	bodies  []string
	returns []bool // whether each function has results
}

func parse(path, text string) (s source, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, text, parser.SkipObjectResolution)
	if err != nil {
		return s, err
	}
	at := 0
	for _, decl := range file.Decls {
		if f, is := decl.(*ast.FuncDecl); is && f.Body != nil {
			begin, end := int(f.Body.Lbrace-file.FileStart)+1, int(f.Body.Rbrace-file.FileStart)
			s.around, s.bodies, at = append(s.around, text[at:begin]), append(s.bodies, text[begin:end]), end
			s.returns = append(s.returns, f.Type.Results != nil)
		}
	}
	s.pkg, s.around = file.Name.Name, append(s.around, text[at:])
	return s, nil
}

// switched returns the files that differ in a program with all these bugs.
func switched(root string, bugs []Bug) (map[string]string, error) {
	sources := map[string]source{}
	cases := map[string][]string{} // by file and function
	for number, b := range bugs {
		texts, err := b.apply(root)
		if err != nil {
			return nil, err
		}
		for path, text := range texts {
			if _, known := sources[path]; !known {
				data, err := os.ReadFile(path)
				if err == nil {
					sources[path], err = parse(path, string(data))
				}
				if err != nil {
					return nil, err
				}
				cases[path] = make([]string, len(sources[path].bodies))
			}
			patched, err := parse(path, text)
			if err != nil {
				return nil, fmt.Errorf("bug %s: %w", b.Name, err)
			}
			if !slices.Equal(patched.around, sources[path].around) {
				return nil, fmt.Errorf("bug %s changes %s outside the body of a function", b.Name, path)
			}
			for i, body := range patched.bodies {
				if body == sources[path].bodies[i] {
					continue
				}
				if !patched.returns[i] {
					body += "\nreturn"
				}
				cases[path][i] += fmt.Sprintf("\nif plantedBug == %d { // %s\n%s\n}\n", number+1, b.Name, body)
			}
		}
	}
	texts := map[string]string{}
	for path, s := range sources {
		var text strings.Builder
		for i, body := range s.bodies {
			text.WriteString(s.around[i] + cases[path][i] + body)
		}
		texts[path] = text.String() + s.around[len(s.bodies)]
		texts[filepath.Join(filepath.Dir(path), "planted_bug.go")] = fmt.Sprintf(switchFile, s.pkg)
	}
	return texts, nil
}

// Hunt runs so many seeds of a bug's plan, or until one fails. The bug is planted if the hunter has one of that name.
func (h Hunter) Hunt(ctx context.Context, b Bug, first uint64, seeds int) (found.Found, error) {
	var f found.Found
	hunt := exec.CommandContext(ctx, h.binary, "-seed", strconv.FormatUint(first, 10), "-seeds", strconv.Itoa(seeds), "-eras", strconv.Itoa(b.Eras), "-plan", b.Plan)
	number := 1 + slices.IndexFunc(h.bugs, func(has Bug) bool { return has.Name == b.Name })
	hunt.Env = append(os.Environ(), "PLANTED_BUG="+strconv.Itoa(number))
	var stderr bytes.Buffer
	hunt.Stderr = &stderr
	out, err := hunt.Output()
	if err != nil {
		return f, fmt.Errorf("hunt: %w: %s", err, stderr.Bytes())
	}
	return f, json.Unmarshal(out, &f)
}
