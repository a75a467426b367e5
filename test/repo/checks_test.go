package repo_test

import (
	"regexp"
	"strings"
	"testing"
)

// namedTest matches a test that the docs name with its package, like `node.TestLostStore`.
var namedTest = regexp.MustCompile("`[a-z/]+\\.Test\\w+`")

// TestMentionsInDocs in test/docs fails if a test that the docs name does not exist.
func TestEachPromiseNamesItsChecks(t *testing.T) {
	t.Chdir(root)
	_, table, _ := strings.Cut(readFile(t, "docs/security.md"), "| guarantee | meaning | checked by |\n|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := strings.Split(table, "\n")
	if len(rows) < 13 {
		t.Fatalf("docs/security.md has %d guarantees", len(rows))
	}
	for _, row := range rows {
		if cells := strings.Split(row, " | "); len(cells) != 3 || !namedTest.MatchString(cells[2]) {
			t.Errorf("no test is named for %.40s", row)
		}
	}
}
