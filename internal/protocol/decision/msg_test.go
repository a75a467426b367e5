package decision

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"
	"unicode"
	"unicode/utf8"
)

// The sum is that of the characters that the releases accept, which were built with Unicode 15.0.
func TestCharactersOfNamesAreFrozen(t *testing.T) {
	sum, count := sha256.New(), 0
	for r := range rune(unicode.MaxRune + 1) {
		if utf8.ValidRune(r) && CheckName(string(r)) == nil {
			fmt.Fprintf(sum, "%X\n", r)
			count++
		}
	}
	const want = "148998 722cd5f19291ebee94fa41f0cf4a14597a9d7abb790ae37fdc230a792d12d7ea"
	if got := fmt.Sprintf("%d %x", count, sum.Sum(nil)); got != want {
		t.Errorf("names can have other characters than in the releases: %s, want %s", got, want)
	}
	if err := CheckName("tired \U0001FAE9"); !errors.Is(err, ErrName) {
		t.Errorf("an emoji of Unicode 16.0: %v", err)
	}
}
