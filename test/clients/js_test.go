package clients

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/testing/proctest"
)

func init() { installers["js"] = installJS }

func installJS(t *testing.T) library {
	need(t, "node", "npm", "openssl")
	project := t.TempDir()
	in := func(dir string, args ...string) *exec.Cmd {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir = dir
		return cmd
	}
	packed := strings.TrimSpace(proctest.Output(t, in("../../js", "npm", "pack", "--silent", "--pack-destination", project)))
	proctest.Output(t, in(project, "npm", "install", "--prefix", ".", "--offline", "--no-audit", "--no-fund", "./"+packed))
	must(t, os.WriteFile(filepath.Join(project, "driver.mjs"), []byte(read(t, "../../js/test/driver.js")), 0o600))
	program := func(dir, text string) *exec.Cmd {
		file := filepath.Join(project, filepath.Base(filepath.Dir(dir))+".mjs")
		must(t, os.WriteFile(file, []byte(text), 0o600))
		return in(dir, "node", file)
	}
	return library{driver: in(project, "node", "driver.mjs"), language: "js", program: program, platform: func(t *testing.T, c *cluster) {
		if out := proctest.Output(t, program(t.TempDir(), fmt.Sprintf(severalAddresses, c.urls[1]))); out != "hello\n" {
			t.Errorf("it prints %q", out)
		}
		calls := program(t.TempDir(), read(t, "../../js/test/calls.js"))
		calls.Args = append(calls.Args, c.urls[1], filepath.Join(c.homes[1], "cluster.toml"))
		if out, err := calls.CombinedOutput(); err != nil {
			t.Errorf("js/test/calls.js: %v\n%s", err, out)
		}
	}}
}

// severalAddresses gives localhost three addresses: the first hangs up, the second refuses, and the node has the third.
// It also ends a call with a signal.
const severalAddresses = `
import dns from "node:dns";
import net from "node:net";
import { Client } from "abad-proof";

const { port } = new URL(%q), broken = net.createServer((socket) => socket.destroy());
await new Promise((listening) => broken.listen(port, "127.0.0.2", listening));
dns.lookup = (host, options, done) => setImmediate(done, null, ["127.0.0.2", "127.0.0.3", "127.0.0.1"].map((address) => ({ address, family: 4 })));
const client = new Client({ urls: ["localhost:" + port] });
console.log(new TextDecoder().decode((await client.get(await client.submit("hello"))).value));
broken.close();
const stopped = await client.topic("none").entries({ follow: true, signal: AbortSignal.timeout(100) }).next().catch((error) => error.name);
if (stopped !== "TimeoutError") throw new Error("a signal ends a call with " + stopped);
`
