package repo_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"abad"
)

// README.md says which version this is.
func TestVersionInReadme(t *testing.T) {
	t.Chdir(root)
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	if want := "This is version " + abad.Version + "."; !strings.Contains(string(readme), want) {
		t.Errorf("README.md does not say %q", want)
	}
}

// The libraries are released with the daemon, and carry its version.
func TestVersionOfLibraries(t *testing.T) {
	t.Chdir(root)
	for file, line := range map[string]string{
		"js/package.json":             `  "version": "%s"`,
		"js/package-lock.json":        `  "version": "%s"`,
		"js/src/client/version.js":    `export const version = "%s"`,
		"python/pyproject.toml":       `version = "%s"`,
		"python/src/abad/__init__.py": `__version__ = "%s"`,
	} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if want := fmt.Sprintf(line, abad.Version); !strings.Contains(string(text), "\n"+want) {
			t.Errorf("no line of %s begins with %q", file, want)
		}
	}
}
