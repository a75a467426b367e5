package cli_test

import (
	"crypto/ed25519"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"abad/internal/testing/tier"
)

// Programs of others read and cosign the transparency log. They are in a module of their own, and share no code with it
// but golang.org/x/mod.
func TestStrangers(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	bin := t.TempDir()
	if out, err := exec.Command("go", "build", "-C", "../../tools/tlog", "-ldflags", "-s -w", "-o", bin, "./reader", "./witness", "tool").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	scripts := scriptsIn("testdata/strangers")
	scripts.Setup = func(env *testscript.Env) error {
		env.Setenv("PATH", bin+string(os.PathListSeparator)+env.Getenv("PATH"))
		return nil
	}
	scripts.Cmds["agent"], scripts.Cmds["flip"] = startAgent, flip
	testscript.Run(t, scripts)
}

// agent starts an SSH agent with a new key, which is where litewitness wants it. It sets AGENT and FINGERPRINT.
func startAgent(ts *testscript.TestScript, _ bool, _ []string) {
	public, private, err := ed25519.GenerateKey(nil)
	ts.Check(err)
	keys := agent.NewKeyring()
	ts.Check(keys.Add(agent.AddedKey{PrivateKey: private}))
	dir, err := os.MkdirTemp("", "agent") // the path of a socket has to be short
	ts.Check(err)
	listener, err := net.Listen("unix", filepath.Join(dir, "socket"))
	ts.Check(err)
	ts.Defer(func() { listener.Close(); os.RemoveAll(dir) })
	go func() {
		if conn, err := listener.Accept(); err == nil {
			defer conn.Close()
			_ = agent.ServeAgent(keys, conn) // until litewitness ends
		}
	}()
	key, err := ssh.NewPublicKey(public)
	ts.Check(err)
	ts.Setenv("AGENT", listener.Addr().String())
	ts.Setenv("FINGERPRINT", ssh.FingerprintSHA256(key))
}

// flip FILE OFFSET changes a byte. The new one is a digit of base64.
func flip(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: flip FILE OFFSET")
	}
	const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
	at, err := strconv.Atoi(args[1])
	ts.Check(err)
	data := []byte(ts.ReadFile(args[0]))
	data[at] = digits[(strings.IndexByte(digits, data[at])+1)%len(digits)]
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), data, 0o644))
}
