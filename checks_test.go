package abad_test

import (
	"go/ast"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// namedTest matches a test that the docs name with its package, like `node.TestLostStore`.
var namedTest = regexp.MustCompile("`(?:[a-z/]+/)?([a-z0-9]+\\.Test\\w+)`")

func TestEachPromiseNamesItsChecks(t *testing.T) {
	_, table, _ := strings.Cut(readFile(t, "docs/security.md"), "| promise | what it means | checked by |\n|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := strings.Split(table, "\n")
	if len(rows) < 13 {
		t.Fatalf("docs/security.md has %d promises", len(rows))
	}
	for _, row := range rows {
		if cells := strings.Split(row, " | "); len(cells) != 3 || !namedTest.MatchString(cells[2]) {
			t.Errorf("no test is named for %.40s", row)
		}
	}
}

// TestEveryCheckIsInATarget sees to it that they are run.
func TestNamedTestsExist(t *testing.T) {
	exists := map[string]bool{}
	for _, s := range sources(t) {
		for _, d := range s.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && s.isTest() && f.Recv == nil {
				exists[path.Base(s.dir)+"."+f.Name.Name] = true
			}
		}
	}
	pages, _ := filepath.Glob("docs/*.md")
	for _, page := range pages {
		for _, found := range namedTest.FindAllStringSubmatch(readFile(t, page), -1) {
			if !exists[found[1]] {
				t.Errorf("%s names %s, and there is no such test", page, found[1])
			}
		}
	}
}
