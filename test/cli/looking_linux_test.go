package cli_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// treeOf describes each file and directory. Any change of one shows at least in its ctime.
func treeOf(t *testing.T, dir string) map[string]string {
	t.Helper()
	tree := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		var st syscall.Stat_t
		if err := errors.Join(err, syscall.Lstat(path, &st)); err != nil {
			return err
		}
		data, _ := os.ReadFile(path) // a directory has none
		tree[path] = fmt.Sprintf("%o %d:%d %v %v %x", st.Mode, st.Uid, st.Gid, st.Mtim, st.Ctim, sha256.Sum256(data))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

// The node that answers is not that of a copy. So doctor reads the copy's store, and does not mind that it cannot be written.
func TestDoctorOnACopyOfARunningNode(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	homes, _, err := lab.Create(filepath.Join(dir, "c"), 1, lab.Dealt, reserve(t, 1))
	if err != nil {
		t.Fatal(err)
	}
	start := func() *proctest.Process {
		d := proctest.Start(t, program(t, "start", "--home", homes[0].Dir))
		t.Cleanup(d.Kill)
		abad(t, "status", "--wait", "60s", "--api", homes[0].API)
		return d
	}
	d, copied := start(), filepath.Join(dir, "copy")
	abad(t, "submit", "--api", homes[0].API, "one")
	d.Kill()
	proctest.Output(t, exec.Command("cp", "-a", homes[0].Dir, copied))
	proctest.Output(t, exec.Command("chmod", "-R", "a-w", copied))
	defer exec.Command("chmod", "-R", "u+w", copied).Run()
	start()
	for home, says := range map[string]string{homes[0].Dir: "in use by the node", copied: "1 values, all intact"} {
		if out := proctest.Output(t, program(t, "doctor", "--home", home)); !strings.Contains(out, says) {
			t.Errorf("%s:\n%s", home, out)
		}
	}
}

// Commands that only look leave a home as it is, and work on one that cannot be written.
func TestLookingWritesNothing(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
		t.Run(signal.String(), func(t *testing.T) {
			t.Parallel()
			dir, err := os.MkdirTemp("/tmp", "abad-test-") // which another user can reach
			if err != nil {
				t.Fatal(err)
			}
			defer os.RemoveAll(dir)
			cluster := filepath.Join(dir, "c")
			homes, _, err := lab.Create(cluster, 1, lab.Dealt, reserve(t, 1))
			if err != nil {
				t.Fatal(err)
			}
			node, api := homes[0].Dir, homes[0].API
			d := proctest.Start(t, program(t, "start", "--home", node))
			defer d.Kill()
			abad(t, "status", "--wait", "60s", "--api", api)
			abad(t, "submit", "--api", api, "one")
			abad(t, "submit", "--api", api, strings.Repeat("large", 20_000))
			abad(t, "token", "new", "--home", node, "--role", "read", "reader")
			d.Signal(signal)
			d.Wait()

			var user *syscall.Credential
			look := func(state string) {
				before := treeOf(t, cluster)
				for _, c := range []struct {
					args string
					says string // "": it needs a node that runs
				}{
					{"inspect --home " + node, "certified"},
					{"doctor --home " + node, "2 values, all intact"},
					{"reopen --cluster " + cluster, ""},
					{"token list --home " + node, "reader"},
					{"member list --home " + node, ""},
					{"member accusations --home " + node, ""},
					{"health --home " + node, ""},
					{"status --home " + node, ""},
					{"status --cluster " + cluster, ""},
				} {
					cmd := program(t, strings.Fields(c.args)...)
					if user != nil { // who may not reach the program's directory
						self, err := os.Open(cmd.Path)
						if err != nil {
							t.Fatal(err)
						}
						defer self.Close()
						cmd.Path, cmd.ExtraFiles, cmd.Dir, cmd.SysProcAttr = "/proc/self/fd/3", []*os.File{self}, dir, &syscall.SysProcAttr{Credential: user}
					}
					out, err := cmd.CombinedOutput()
					refused := strings.Contains(string(out), "permission denied") || strings.Contains(string(out), "flag")
					if c.says == "" && refused || c.says != "" && (err != nil || !strings.Contains(string(out), c.says)) {
						t.Errorf("%s, %s: %v\n%s", state, c.args, err, out)
					}
					after := treeOf(t, cluster)
					for path := range after {
						if before[path] != after[path] { // a missing name shows in its directory
							t.Errorf("%s, %s has changed %s", state, c.args, path)
						}
					}
					before = after
				}
			}
			look("writable")
			if err := os.RemoveAll(filepath.Join(node, home.DataDir, "MANIFEST")); err != nil {
				t.Fatal(err)
			}
			look("with an index to rebuild")
			if os.Geteuid() == 0 { // permissions do not hold root back
				proctest.Output(t, exec.Command("chown", "-R", "54321:54321", dir))
				proctest.Output(t, exec.Command("chown", "0:0", filepath.Join(node, home.DataDir, "HEAD")))
				look("of another user")
				proctest.Output(t, exec.Command("chown", "-R", "54321:54321", cluster))
				user = &syscall.Credential{Uid: 54321, Gid: 54321}
			}
			proctest.Output(t, exec.Command("chmod", "-R", "a-w", cluster))
			defer exec.Command("chmod", "-R", "u+w", cluster).Run()
			look("read-only")
		})
	}
}
