package repo_test

import (
	"bufio"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"abad"
	"abad/internal/testing/tier"
)

// Whoever owns the module chooses its path. A script changes it everywhere.
func TestModuleCanBeRenamed(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	const path = "example.com/you/abad"
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(".")); err != nil {
		t.Fatal(err)
	}
	rename := exec.Command(dir+"/scripts/module", path) // the script fails if an import does not exist
	if out, err := rename.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	list := exec.Command("go", "list", "./...")
	list.Dir = dir
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.Lines(string(out)) {
		if name = strings.TrimSpace(name); name != path && !strings.HasPrefix(name, path+"/") {
			t.Errorf("a package is still called %s", name)
		}
	}
	if page, err := os.ReadFile(dir + "/docs/go.md"); err != nil || !strings.Contains(string(page), "\t\""+path+"\"\n") {
		t.Errorf("docs/go.md imports something else: %v", err)
	}
}

// A program of another module, outside of any clone, uses this one with the commands in docs/go.md.
// A git server has what is in this directory, and no tag.
func TestOtherModulesCanUseIt(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("docs/go.md")
	if err != nil {
		t.Fatal(err)
	}
	lines := regexp.MustCompile(`(?m)^go (?:mod|get) .*`).FindAllString(string(page), -1)
	if len(lines) < 2 {
		t.Fatalf("docs/go.md does not say how other modules use this one: %q", lines)
	}
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Path}}").Output()
	if err != nil {
		t.Fatal(err)
	}
	path := strings.TrimSpace(string(out))
	out, err = exec.Command("go", "env", "GOMODCACHE", "GOPROXY").Output()
	if err != nil {
		t.Fatal(err)
	}
	cache, proxy, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	dir, server := t.TempDir(), t.TempDir()
	program := "package main\n\nimport _ \"" + path + "/client\"\n\nfunc main() {}\n"
	if err := os.WriteFile(dir+"/main.go", []byte(program), 0o600); err != nil {
		t.Fatal(err)
	}
	// Modules come from the user's cache, which stays as it is. "go mod tidy" also wants what the tests of dependencies
	// import; no build downloads that, so it comes from the user's proxy. -trimpath lets runs share the build cache.
	env := append(os.Environ(), "GOMODCACHE="+t.TempDir(), "GOFLAGS=-modcacherw -trimpath "+os.Getenv("GOFLAGS"), "GONOPROXY=example.com", "GONOSUMDB=*",
		"GOPROXY=file://"+cache+"/cache/download,"+proxy,
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+server+".insteadOf", "GIT_CONFIG_VALUE_0=https://example.com/you/abad")
	git := "git --git-dir=" + server + " --work-tree=" + here + " -c user.name=you -c user.email=you@example.com "
	commands := []string{git + "init -q", git + "add .", git + "commit -q -m all", "go mod init example.com/mine"}
	for _, line := range append(append(commands, lines...), "go vet .") {
		args := strings.Fields(strings.ReplaceAll(line, "/path/to/abad", here))
		command := exec.Command(args[0], args[1:]...)
		command.Dir, command.Env = dir, env
		if out, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", line, err, out)
		}
	}
}

// The programs in docs/go.md compile. The node says what is wrong while another program has its port, and then it works.
func TestProgramInDocs(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	page, err := os.ReadFile("docs/go.md")
	if err != nil {
		t.Fatal(err)
	}
	programs := regexp.MustCompile("(?s)```go\n(package main\n.*?)```").FindAllSubmatch(page, -1)
	if len(programs) != 2 {
		t.Fatalf("docs/go.md has %d programs, want a client and a node", len(programs))
	}
	dir := t.TempDir()
	for i, name := range []string{"remote", "mine"} {
		if err := os.WriteFile(dir+"/main.go", programs[i][1], 0o600); err != nil {
			t.Fatal(err)
		}
		if out, err := exec.Command("go", "build", "-o", dir+"/"+name, dir+"/main.go").CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	homes, err := abad.NewCluster(dir+"/cluster", 1)
	if err != nil {
		t.Fatal(err)
	}
	config, err := os.ReadFile(homes[0] + "/config.toml")
	if err != nil {
		t.Fatal(err)
	}
	port := regexp.MustCompile(`(?m)^api = "(.*)"`).FindSubmatch(config)
	if port == nil {
		t.Fatalf("no address of the API:\n%s", config)
	}
	other, err := net.Listen("tcp", string(port[1]))
	if err != nil {
		t.Fatal(err)
	}
	busy := exec.Command(dir + "/mine")
	busy.Dir = dir
	out, err := busy.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "address already in use") || strings.Contains(string(out), "goroutine") {
		t.Errorf("with a port that is taken: %v\n%s", err, out)
	}
	other.Close()

	run := exec.Command(dir + "/mine")
	run.Dir, run.Stderr = dir, t.Output()
	printed, err := run.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Start(); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(printed).ReadString('\n'); line != "1 0 attack at dawn\n" {
		t.Errorf("the program prints %q, %v", line, err)
	}
	run.Process.Signal(os.Interrupt)
	if err := run.Wait(); err != nil {
		t.Errorf("ctrl-C: %v", err)
	}
}
