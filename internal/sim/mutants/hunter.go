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

// Program has several bugs, and runs with one of them, or with none.
type Program struct {
	binary string
	bugs   []Bug
}

// Hunter is a program that runs seeds of the simulator.
type Hunter struct{ Program }

// Build compiles a hunter into dir. The bugs may change only the bodies of functions.
func Build(ctx context.Context, root, dir string, bugs []Bug) (Hunter, error) {
	p, err := compile(ctx, root, dir, bugs, "./internal/sim/mutants/hunt", "build")
	return Hunter{p}, err
}

// BuildTests compiles the tests of a package, like "./spec", into dir. The bugs may change only the bodies of functions.
func BuildTests(ctx context.Context, dir, pkg string, bugs []Bug) (Program, error) {
	root, err := Root(ctx)
	if err != nil {
		return Program{}, err
	}
	return compile(ctx, root, dir, bugs, pkg, "test", "-c", "-vet=off")
}

// Command returns a command that runs the program. A bug is planted if the program has one of that name.
func (p Program) Command(ctx context.Context, bug string, args ...string) *exec.Cmd {
	number := 1 + slices.IndexFunc(p.bugs, func(has Bug) bool { return has.Name == bug })
	cmd := exec.CommandContext(ctx, p.binary, args...)
	cmd.Env = append(os.Environ(), "PLANTED_BUG="+strconv.Itoa(number))
	return cmd
}

// compile builds a package with all the bugs. args are the first arguments of the go command.
func compile(ctx context.Context, root, dir string, bugs []Bug, pkg string, args ...string) (Program, error) {
	p := Program{filepath.Join(dir, "planted"), bugs}
	texts, err := switched(root, bugs)
	if err != nil {
		return p, err
	}
	list, err := writeOverlay(dir, "planted", texts)
	if err != nil {
		return p, err
	}
	args = append(args, "-overlay", list, "-ldflags", "-s -w", "-o", p.binary, pkg)
	build := exec.CommandContext(ctx, "go", args...)
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		return p, fmt.Errorf("the planted bugs do not compile: %w\n%s", err, out)
	}
	return p, nil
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
		if slices.ContainsFunc(bugs[:number], func(other Bug) bool { return other.Name == b.Name }) {
			return nil, fmt.Errorf("two bugs are named %s, so only the first could be planted", b.Name)
		}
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
	hunt := h.Command(ctx, b.Name, "-seed", strconv.FormatUint(first, 10), "-seeds", strconv.Itoa(seeds), "-eras", strconv.Itoa(b.Eras), "-plan", b.Plan)
	var stderr bytes.Buffer
	hunt.Stderr = &stderr
	out, err := hunt.Output()
	if err != nil {
		return f, fmt.Errorf("hunt: %w: %s", err, stderr.Bytes())
	}
	return f, json.Unmarshal(out, &f)
}
