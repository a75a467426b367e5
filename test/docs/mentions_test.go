package docs_test

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	abadcli "abad/internal/cli"
	"abad/internal/testing/clitest"
)

// docs returns the manual and every README.md, by their paths.
func docs(t *testing.T) map[string]string {
	t.Helper()
	root, text := os.DirFS("../.."), map[string]string{}
	err := fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{".git", "dist", "node_modules", "testdata"}, d.Name()):
			return fs.SkipDir
		case d.Name() == "README.md" || strings.HasPrefix(name, "docs/") && path.Ext(name) == ".md":
			data, err := fs.ReadFile(root, name)
			text[name] = string(data)
			return err
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return text
}

var (
	mentioned = regexp.MustCompile("`abad\\s([a-z][^`]*)`")
	made      = regexp.MustCompile("(?m)(?:`|^)make ([a-z-]+)")
	tested    = regexp.MustCompile("go test (\\./[a-z][^`#\n]*)")
	named     = regexp.MustCompile(`-(run|bench) (\w+)`)
	listed    = regexp.MustCompile("`([a-z/]+)\\.Test(\\w+)`") // like `store.TestKill`
)

// TestDocs does not run what the docs mention in a sentence, or leave to make and go test. But all
// of it exists: commands, options, targets and tests.
func TestMentionsInDocs(t *testing.T) {
	makefile, err := os.ReadFile("../../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for page, text := range docs(t) {
		for _, m := range mentioned.FindAllStringSubmatch(text, -1) {
			found++
			if unknown := clitest.UnknownWord(abadcli.NewApp().Commands, strings.Fields(m[1])); unknown != "" {
				t.Errorf("%s: %s: there is no %s", page, m[0], unknown)
			}
		}
		for _, m := range made.FindAllStringSubmatch(text, -1) {
			found++
			if !strings.Contains(string(makefile), "\n"+m[1]+":") {
				t.Errorf("%s: there is no make %s", page, m[1])
			}
		}
		for _, m := range tested.FindAllStringSubmatch(text, -1) {
			found++
			for _, name := range named.FindAllStringSubmatch(m[1], -1) {
				if !hasTest(t, strings.Fields(m[1])[0], name[1], name[2]) {
					t.Errorf("%s: go test %s finds nothing", page, m[1])
				}
			}
		}
		for _, m := range listed.FindAllStringSubmatch(text, -1) {
			found++
			defines := func(parent string) bool { return hasTest(t, parent+m[1], "run", " Test"+m[2]+"(") }
			if !slices.ContainsFunc([]string{"", "internal/", "internal/*/", "test/"}, defines) {
				t.Errorf("%s: there is no test %s", page, m[0])
			}
		}
	}
	if found < 80 {
		t.Errorf("found %d mentions only", found)
	}
}

var (
	heading = regexp.MustCompile("(?m)^#+ (.*)$")
	anchor  = regexp.MustCompile(`<a id="([^"]+)">`)
	target  = regexp.MustCompile(`\]\(([^)#\s]*)(?:#([^)\s]*))?\)|(?:src|srcset)="([^"]*)"`)
	unnamed = regexp.MustCompile(`[^\p{L}\p{N} _-]`) // what GitHub leaves out of a heading's anchor
)

// anchorsOf returns the places to which a link can lead, as PAGE#ANCHOR.
func anchorsOf(pages map[string]string) map[string]bool {
	anchors := map[string]bool{}
	for name, text := range pages {
		text = fenced.ReplaceAllString(text, "")
		for _, m := range heading.FindAllStringSubmatch(text, -1) {
			anchors[name+"#"+strings.ReplaceAll(unnamed.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-")] = true
		}
		for _, m := range anchor.FindAllStringSubmatch(text, -1) {
			anchors[name+"#"+m[1]] = true
		}
	}
	return anchors
}

// The pages and headings to which programs and alerts send their users stay, in every later manual.
func TestReleasedLinks(t *testing.T) {
	list, err := os.ReadFile("../../testdata/links.txt")
	if err != nil {
		t.Fatal(err)
	}
	pages := docs(t)
	anchors := anchorsOf(pages)
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		page, names, _ := strings.Cut(strings.TrimSpace(line), " ")
		if page != "" && pages[page] == "" {
			t.Errorf("there is no %s", page)
		}
		for name := range strings.FieldsSeq(names) {
			if !anchors[page+"#"+name] {
				t.Errorf("%s has no #%s", page, name)
			}
		}
	}
}

// A new user knows no commits. One table says which version each release is.
func TestOnlyOnePageNamesCommits(t *testing.T) {
	commit := regexp.MustCompile("fb49bce|112e69c|34f4a9c|9eec08b|c2a98e9")
	for name, text := range docs(t) {
		if (name == "README.md" || strings.HasPrefix(name, "docs/")) && commit.MatchString(text) != (name == "docs/upgrading.md") {
			t.Errorf("%s names the commits %q: only docs/upgrading.md does", name, commit.FindAllString(text, -1))
		}
	}
}

// Links from one page to another, and to files, lead somewhere.
func TestLinksInDocs(t *testing.T) {
	pages := docs(t)
	for _, name := range []string{"CHANGELOG.md", "CONTRIBUTING.md"} {
		data, err := os.ReadFile("../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		pages[name] = string(data)
	}
	for name := range pages {
		if page, ok := strings.CutPrefix(name, "docs/"); ok && page != "README.md" && !strings.Contains(pages["docs/README.md"], "]("+page+")") {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
	anchors, found := anchorsOf(pages), 0
	for name, text := range pages {
		for _, m := range target.FindAllStringSubmatch(fenced.ReplaceAllString(text, ""), -1) {
			if strings.Contains(m[1], ":") {
				continue
			}
			found++
			to := name
			if file := m[1] + m[3]; file != "" {
				to = path.Join(path.Dir(name), file)
			}
			if _, err := os.Stat("../../" + to); err != nil {
				t.Errorf("%s: %s: %v", name, m[0], err)
			}
			if m[2] != "" && !anchors[to+"#"+m[2]] {
				t.Errorf("%s: %s: there is no such heading", name, m[0])
			}
		}
	}
	if found < 100 {
		t.Errorf("found %d links only", found)
	}
}

func hasTest(t *testing.T, dir, kind, name string) bool {
	t.Helper()
	files, err := filepath.Glob("../../" + dir + "/*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	prefix := map[string]string{"run": "Test", "bench": "Benchmark"}[kind]
	function := regexp.MustCompile(`(?m)^func ` + prefix + `\w*\(`)
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(function.FindAllString(string(data), -1), func(f string) bool { return strings.Contains(f, name) }) {
			return true
		}
	}
	return false
}
