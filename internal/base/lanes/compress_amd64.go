//go:build !purego

package lanes

import (
	"os"
	"strings"

	"github.com/klauspost/cpuid/v2"
	"golang.org/x/sys/cpu"
)

// detect honours GODEBUG=cpu.NAME=off. Package cpu does that by itself, but does not know the SHA instructions.
func detect() processor {
	return processor{
		avx2:   cpu.X86.HasAVX2,
		avx512: cpu.X86.HasAVX2 && cpu.X86.HasAVX512F && cpu.X86.HasAVX512BW,
		sha:    cpuid.CPU.Has(cpuid.SHA) && !shaIsOff(os.Getenv("GODEBUG")),
	}
}

// shaIsOff reports whether these settings keep crypto/sha256 from using the SHA instructions. The last one counts.
func shaIsOff(godebug string) (off bool) {
	for setting := range strings.SplitSeq(godebug, ",") {
		switch setting {
		case "cpu.sha=off", "cpu.all=off":
			off = true
		case "cpu.sha=on", "cpu.all=on":
			off = false
		}
	}
	return off
}

// compress hashes this many blocks, at least one, from each of the first 8 or 16 pointers.
func compress(lanes int, words *state, data *[maxLanes]*byte, blocks int) {
	if lanes == 16 {
		compressAVX512(words, data, blocks)
	} else {
		compressAVX2(words, data, blocks)
	}
}

//go:noescape
func compressAVX512(state *[8][16]uint32, data *[16]*byte, blocks int)

//go:noescape
func compressAVX2(state *[8][16]uint32, data *[16]*byte, blocks int)
