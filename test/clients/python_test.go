package clients

import (
	"os/exec"
	"path/filepath"
	"testing"

	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

func init() { installers["python"] = installPython }

func installPython(t *testing.T) library {
	need(t, "micromamba")
	venv := t.TempDir()
	proctest.Output(t, exec.Command("../../scripts/python", "install", venv))
	program := func(dir, text string) *exec.Cmd {
		cmd := exec.Command(filepath.Join(venv, "bin", "python"), "-I", "-c", text)
		cmd.Dir = dir
		return cmd
	}
	return library{driver: program(venv, read(t, "../../python/tests/driver.py")), language: "python", program: program}
}

func TestPythonLibrary(t *testing.T) {
	tier.Slow(t)
	withProgram(t, func(program string) {
		cmd := installPython(t).program("../../python/tests", `import sys, unittest
sys.dont_write_bytecode = True
unittest.main(None, argv=["unittest", "discover"])`)
		cmd.Env = append(cmd.Environ(), "ABAD_TEST_URL="+startCluster(t, program, 1).urls[0])
		proctest.Output(t, cmd)
	})
}
