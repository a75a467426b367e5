package abad_test

import (
	"go/ast"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"abad/internal/tier"
)

// words runs a command in a directory, and returns the words that it prints.
func words(t *testing.T, dir string, command ...string) []string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	// In a hook of git, these name the repository of the hook.
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "GIT_") })
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, &stderr)
	}
	return strings.Fields(string(out))
}

func TestEveryCheckHasARow(t *testing.T) {
	tier.Slow(t)
	all := words(t, ".", ".ci/select", "go.mod")
	rows := map[string][]string{}
	for line := range strings.Lines(readFile(t, ".ci/checks")) {
		if row := strings.Fields(line); len(row) > 0 && row[0] != "#" {
			rows[row[0]] = row[1:]
			for _, name := range row {
				if _, err := os.Stat(strings.TrimSuffix(name, ".test")); err != nil && !slices.Contains(all, name) {
					t.Errorf(".ci/checks: %v", err)
				}
			}
		}
	}

	// What .ci/run can run, it runs for every commit or by a row.
	run := readFile(t, ".ci/run")
	_, cases, _ := strings.Cut(run, "\ncheck() {")
	cases, _, _ = strings.Cut(cases, "esac")
	var steps []string
	for _, m := range regexp.MustCompile(`(?m)^\t([a-z |-]+)\)`).FindAllStringSubmatch(cases, -1) {
		steps = append(steps, strings.Split(m[1], " | ")...)
	}
	always := strings.Fields(regexp.MustCompile(`every_commit=\((.*)\)`).FindStringSubmatch(run)[1] + " install build race-slow")
	for _, step := range steps {
		if !slices.Contains(always, step) && rows[step] == nil {
			t.Errorf("%s has no row in .ci/checks", step)
		}
	}
	for _, check := range all {
		if !strings.Contains(check, ":") && !slices.Contains(steps, check) {
			t.Errorf(".ci/run does not know %s", check)
		}
	}
	scripts, _ := filepath.Glob(".ci/*")
	for _, script := range scripts {
		info, err := os.Stat(script)
		called := slices.ContainsFunc(scripts, func(other string) bool { return other != script && strings.Contains(readFile(t, other), script) })
		if err == nil && info.Mode()&0o100 != 0 && !called && !slices.Contains(steps, path.Base(script)) {
			t.Errorf("nothing runs %s", script)
		}
	}

	// go list does not see the programs that tests build.
	for _, s := range sources(t) {
		long := slices.Contains(all, "long:"+s.dir)
		if !s.isTest() || !long {
			if s.isTest() && slices.Contains(calls(s.File), "tier.Long") {
				t.Errorf("%s: nothing selects its long tests", s)
			}
			continue
		}
		for n := range ast.Preorder(s.File) {
			literal, ok := n.(*ast.BasicLit)
			if !ok {
				continue
			}
			name, _ := strconv.Unquote(literal.Value)
			dir := path.Join(s.dir, name)
			code, _ := filepath.Glob(dir + "/*.go")
			module, _ := filepath.Glob(dir + "/go.mod")
			if strings.HasPrefix(name, "../") && dir != "." && len(code)+len(module) > 0 &&
				!slices.Contains(rows[s.dir], "./"+dir) && !slices.Contains(rows[s.dir], dir) {
				t.Errorf("%s uses %s, which its row in .ci/checks lacks", s, dir)
			}
		}
	}
}

func TestAFileSelectsItsChecks(t *testing.T) {
	tier.Slow(t)
	all := words(t, ".", ".ci/select", "go.mod")
	for _, c := range []struct{ files, selected, not string }{
		{"README.md docs/api.md docs/img/poker.png internal/node/README.md .ci/passed", "", strings.Join(all, " ")},
		{"internal/node/node.go", "deploy rehearsal clients compare hunt long:./internal/node long:./internal/soak long:./examples/play fuzz:./internal/node",
			"lint-tools long:./internal/sim/exhaust long:./spec fuzz:./aba"},
		{"aba/settle.go", "long:./internal/sim/exhaust long:./internal/sim/mutants long:./spec benchmark:./aba", "fuzz:./internal/text"},
		{"store/store_test.go", "long:./store", "deploy long:./internal/node"},
		{"internal/page/assets/style.css", "deploy", "long:./store"},
		{"spec/epoch.qnt", "long:./spec", "deploy"},
		{"docs/kubernetes.md", "deploy", "hunt"},
		{"js/src/index.js", "long:./proof", "deploy"},
		{"python/src/abad/_client.py", "long:./proof long:./internal/clientcases", "deploy"},
		{".ci/run", strings.Join(all, " "), ""},
		{"unheard/of", strings.Join(all, " "), ""},
	} {
		got := words(t, ".", append([]string{".ci/select"}, strings.Fields(c.files)...)...)
		for _, check := range strings.Fields(c.selected) {
			if !slices.Contains(got, check) {
				t.Errorf("%s does not select %s", c.files, check)
			}
		}
		for _, check := range strings.Fields(c.not) {
			if slices.Contains(got, check) || !slices.Contains(all, check) {
				t.Errorf("%s selects %s, or there is no such check", c.files, check)
			}
		}
	}
}

func TestChangesCountFromTheCommitThatPassed(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	write := func(name, text string) {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	git := func(args ...string) []string {
		return words(t, dir, append([]string{"git", "-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "commit.gpgsign=false"}, args...)...)
	}
	commit := func() string {
		git("add", ".")
		git("commit", "-m", "a change")
		return git("rev-parse", "HEAD")[0]
	}
	want := func(when, checks string) {
		t.Helper()
		if got := strings.Join(words(t, dir, ".ci/select"), " "); got != checks {
			t.Errorf("%s: selected %q, want %q", when, got, checks)
		}
	}
	const all = "deploy long:./a fuzz:./b benchmark:./b"
	write(".ci/select", readFile(t, ".ci/select"))
	write("scripts/tests", readFile(t, "scripts/tests"))
	write(".ci/checks", "deploy chart\n")
	write("go.mod", "module example.com/m\n")
	write("chart/values.yaml", "nodes: 4\n")
	write("a/a_test.go", "package a\nimport \"testing\"\nfunc TestA(t *testing.T) {\n\ttier.Long(t)\n}\n")
	write("b/b_test.go", "package b\nimport \"testing\"\nfunc FuzzB(f *testing.F) {}\nfunc BenchmarkB(b *testing.B) {}\n")
	want("without a record", all)
	write(".ci/passed", strings.Repeat("1", 40))
	want("without a history", all)

	git("init")
	passed := commit()
	for _, record := range []string{strings.Repeat("1", 40), "HEAD", "", passed + " or so", git("rev-parse", "HEAD^{tree}")[0]} {
		write(".ci/passed", record+"\n")
		want("with the record "+record, all)
	}
	write(".ci/passed", passed+"\n")
	write("README.md", "Hello.\n")
	commit()
	want("after a change of the docs and the record", "")

	write("a/testdata/input", "new\n")
	want("with an untracked file", "long:./a")
	commit()
	write("README.md", "Hello again.\n")
	commit()
	want("two commits later", "long:./a")
	git("mv", "chart/values.yaml", "a/testdata")
	want("with a file that has moved", "deploy long:./a")
	write("go.mod", "module example.com/m\n\ngo 1.24\n")
	want("with another go.mod in the working tree", all)
}
