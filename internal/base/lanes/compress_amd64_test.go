//go:build !purego

package lanes

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

func TestSHAIsOff(t *testing.T) {
	for godebug, want := range map[string]bool{
		"": false, "cpu.sha=off": true, "gctrace=1,cpu.sha=off,cpu.aes=off": true, "cpu.sha512=off": false,
		"cpu.all=off": true, "cpu.all=off,cpu.sha=on": false, "cpu.sha=off,cpu.all=on": false,
	} {
		if got := shaIsOff(godebug); got != want {
			t.Errorf("%q: %v", godebug, got)
		}
	}
}

// The settings count when a process starts, so the test starts itself.
func TestGODEBUG(t *testing.T) {
	p := detect()
	if os.Getenv("PRINT_PROCESSOR") != "" {
		fmt.Printf("%+v\n", p)
		return
	}
	for setting, want := range map[string]processor{
		"cpu.sha=off":     {avx2: p.avx2, avx512: p.avx512},
		"cpu.avx512f=off": {avx2: p.avx2, sha: p.sha},
		"cpu.avx2=off":    {sha: p.sha},
		"cpu.all=off":     {},
	} {
		self := exec.Command(os.Args[0], "-test.run=^TestGODEBUG$")
		self.Env = append(os.Environ(), "PRINT_PROCESSOR=1", "GODEBUG="+os.Getenv("GODEBUG")+","+setting)
		if out, err := self.Output(); err != nil || !bytes.HasPrefix(out, fmt.Appendf(nil, "%+v\n", want)) {
			t.Errorf("%s: %q, %v; want %+v", setting, out, err, want)
		}
	}
}
