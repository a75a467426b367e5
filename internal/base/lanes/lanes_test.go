package lanes

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"testing"

	"abad/internal/testing/tier"
)

// engines returns all that this processor can run, and some that hand over to crypto/sha256 never or early.
func engines() []engine {
	list, p := []engine{{}}, detect()
	if p.avx2 {
		list = append(list, processor{avx2: true}.engine(), engine{8, 1}, engine{8, 8})
	}
	if p.avx512 {
		list = append(list, processor{avx512: true}.engine(), processor{avx512: true, sha: true}.engine(), engine{16, 1})
	}
	return list
}

// random returns messages with these lengths.
func random(seed byte, lengths ...int) (messages [][]byte) {
	source := rand.NewChaCha8([32]byte{seed})
	for _, n := range lengths {
		message := make([]byte, n)
		source.Read(message)
		messages = append(messages, message)
	}
	return messages
}

func times(n int, lengths ...int) []int { return slices.Repeat(lengths, n) }

// compare checks every engine against crypto/sha256.
func compare(t *testing.T, messages [][]byte) {
	t.Helper()
	var want [][sha256.Size]byte
	for _, m := range messages {
		want = append(want, sha256.Sum256(m))
	}
	for _, e := range engines() {
		asked, done := 0, make([]bool, len(messages))
		e.sum(len(messages), func(i int) []byte {
			if i != asked {
				t.Fatalf("%v asks for message %d, want %d", e, i, asked)
			}
			asked++
			return messages[i]
		}, func(i int, digest [sha256.Size]byte) {
			if digest != want[i] || done[i] {
				t.Fatalf("%v: message %d of %d bytes: %x, want %x once", e, i, len(messages[i]), digest, want[i])
			}
			done[i] = true
		})
		if i := slices.Index(done, false); i >= 0 {
			t.Fatalf("%v: message %d has no digest", e, i)
		}
	}
}

func TestEveryLengthAndCount(t *testing.T) {
	var rising []int
	for length := range 5 * blockSize {
		compare(t, random(1, times(maxLanes+1, length)...))
		rising = append(rising, length)
	}
	for n := range 3 * maxLanes {
		compare(t, random(2, times(n, 266)...))
		compare(t, random(3, rising[50:50+n]...))
	}
	compare(t, random(4, rising...))
	slices.Reverse(rising)
	compare(t, random(5, rising...))
}

func TestLongMessages(t *testing.T) {
	const run = maxRun * blockSize
	compare(t, random(1, times(4, run-1, run, run+1, 2*run, 3*run+56)...))
	compare(t, random(2, slices.Concat(times(20, 17), []int{8 << 20}, times(100, 266))...))
}

// Each two bytes of the input are a length: mostly of a few blocks, and sometimes of hundreds.
func FuzzSum256(f *testing.F) {
	for i, seed := range random(1, 0, 2, 8, 16, 30, 32, 34, 100, 400) {
		f.Add(byte(i), seed)
	}
	f.Fuzz(func(t *testing.T, seed byte, input []byte) {
		var lengths []int
		for ; len(input) >= 2 && len(lengths) < 200; input = input[2:] {
			n := int(binary.BigEndian.Uint16(input))
			if n < 0xf000 {
				n %= 512
			}
			lengths = append(lengths, n)
		}
		compare(t, random(seed, lengths...))
	})
}

func TestChoice(t *testing.T) {
	for p, want := range map[processor]int{
		{}:                                    0,
		{sha: true}:                           0,
		{avx2: true}:                          8,
		{avx2: true, sha: true}:               0,
		{avx2: true, avx512: true}:            16,
		{avx2: true, avx512: true, sha: true}: 16,
	} {
		if e := p.engine(); e.lanes != want || e.least > e.lanes || e.lanes > 0 && e.least < 4 {
			t.Errorf("%+v: %+v, want %d lanes", p, e, want)
		}
	}
}

func hashAll(e engine, messages [][]byte) {
	e.sum(len(messages), func(i int) []byte { return messages[i] }, func(int, [sha256.Size]byte) {})
}

func TestNoAllocations(t *testing.T) {
	for _, n := range []int{1, 3, 4, 17, 100} {
		messages := random(1, times(n, 266)...)
		for _, e := range engines() {
			if got := testing.AllocsPerRun(10, func() { hashAll(e, messages) }); got != 0 {
				t.Errorf("%v, %d messages: %v allocations", e, n, got)
			}
		}
	}
}

func TestAssemblyIsGenerated(t *testing.T) {
	tier.Slow(t)
	generate := exec.Command("go", "run", "-C", "../../../tools/lanes", ".")
	generate.Stderr = t.Output()
	want, err := generate.Output()
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile("compress_amd64.s")
	if err != nil {
		t.Fatal(err)
	}
	_, got, _ = bytes.Cut(got, []byte("\n")) // the first line has the arguments
	if _, want, _ = bytes.Cut(want, []byte("\n")); !bytes.Equal(got, want) {
		t.Error("compress_amd64.s is not what the generator writes: run go generate ./internal/base/lanes")
	}
}

func BenchmarkSum256(b *testing.B) {
	var mixed []int
	for source := rand.New(rand.NewPCG(1, 2)); len(mixed) < 1000; {
		mixed = append(mixed, 17+source.IntN(500))
	}
	for _, load := range []struct {
		name    string
		lengths []int
	}{
		{"1x266", times(1, 266)},
		{"4x266", times(4, 266)},
		{"1000x17", times(1000, 17)},
		{"1000x266", times(1000, 266)},
		{"mixed", mixed},
		{"one huge", append([]int{1 << 20}, times(100, 17)...)},
		{"four huge", []int{1 << 17, 1 << 18, 1 << 18, 1 << 18}},
	} {
		messages := random(1, load.lengths...)
		for _, e := range engines() {
			if e.lanes > 0 && e.least != 4 {
				continue
			}
			b.Run(fmt.Sprintf("%s/lanes=%d", load.name, e.lanes), func(b *testing.B) {
				b.SetBytes(int64(len(slices.Concat(messages...))))
				b.ReportAllocs()
				for b.Loop() {
					hashAll(e, messages)
				}
			})
		}
	}
}
