package deck

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Whoever adds a function to this list has made sure that its scalars are public.
func TestOnlyPublicScalarsTakeVariableTime(t *testing.T) {
	names, _ := filepath.Glob("*.go")
	var users []string
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		var in string
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				in = n.Name.Name
			case *ast.Ident:
				if strings.HasSuffix(n.Name, "Public") || strings.HasPrefix(n.Name, "VarTime") {
					users = append(users, in)
				}
			}
			return true
		})
	}
	if want := []string{"CheckEscrow", "combinePublic", "verify", "shuffling"}; !slices.Equal(slices.Compact(users), want) {
		t.Errorf("%q multiply in variable time, and not only %q", slices.Compact(users), want)
	}
}
