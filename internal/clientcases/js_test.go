package clientcases

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/proctest"
)

func init() { installers["js"] = installJS }

func installJS(t *testing.T) library {
	need(t, "node", "npm")
	project := t.TempDir()
	in := func(dir string, args ...string) *exec.Cmd {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir = dir
		return cmd
	}
	packed := strings.TrimSpace(proctest.Output(t, in("../../js", "npm", "pack", "--silent", "--pack-destination", project)))
	proctest.Output(t, in(project, "npm", "install", "--prefix", ".", "--offline", "--no-audit", "--no-fund", "./"+packed))
	must(t, os.WriteFile(filepath.Join(project, "driver.mjs"), []byte(read(t, "../../js/test/driver.js")), 0o600))
	return library{driver: in(project, "node", "driver.mjs"), language: "js", program: func(dir, text string) *exec.Cmd {
		file := filepath.Join(project, filepath.Base(filepath.Dir(dir))+".mjs")
		must(t, os.WriteFile(file, []byte(text), 0o600))
		return in(dir, "node", file)
	}}
}
