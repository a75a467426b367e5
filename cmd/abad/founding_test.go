package main

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"abad/internal/freeport"
	"abad/internal/tier"
)

// TestFoundingPage runs the commands of docs/founding.md for four members on this machine.
func TestFoundingPage(t *testing.T) {
	tier.Slow(t)
	page, err := os.ReadFile("../../docs/founding.md")
	if err != nil {
		t.Fatal(err)
	}
	commands := regexp.MustCompile(`(?m)^ +(abad (?:identity|bootstrap|start) .*)$`).FindAllStringSubmatch(string(page), -1)
	if len(commands) != 3 {
		t.Fatalf("the page has %d commands, not identity, bootstrap and start", len(commands))
	}
	shell, err := exec.LookPath("bash")
	if err != nil {
		tier.Lacks(t, "bash")
	}
	p := reserve(t, 4)
	script := "set -e -m\ntrap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n"
	for i, then := range []string{" --api-port %d >> identities.txt", " >> fingerprints", " 2>> nodes.log &"} {
		for member, name := range []string{"alice", "bob", "carol", "dave"} {
			own := strings.NewReplacer("alice.example:7400", freeport.Addr(p.Peer+member), "alice", name).Replace(commands[i][1])
			if strings.Contains(then, "%d") {
				script += own + fmt.Sprintf(then, p.API+member) + "\n"
			} else {
				script += own + then + "\n"
			}
		}
	}
	script += "test $(sort -u fingerprints | wc -l) = 1\n"
	for member := range 4 {
		script += "abad status --wait 60s --api http://" + freeport.Addr(p.API+member) + "\n"
	}
	cmd := exec.Command(shell, "-c", script+"abad submit --api http://"+freeport.Addr(p.API)+" 'nobody knows our key'\n")
	cmd.Dir = t.TempDir()
	if out, err := cmd.CombinedOutput(); err != nil {
		log, _ := os.ReadFile(cmd.Dir + "/nodes.log")
		t.Fatalf("%v\n%s\n%s\n%s", err, script, out, log)
	}
}
