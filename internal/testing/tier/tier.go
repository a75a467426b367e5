// Package tier says when a test runs, and how far it goes. It is the only way to skip a test.
//
//   - make test runs every test that does not call [Slow] or [Release].
//   - make test-slow adds those that call [Slow], and make release-check those that call [Release].
//   - make hunt lets open-ended searches go on with new seeds: see [Hunt].
package tier

import (
	"flag"
	"os"
	"strconv"
	"testing"
	"time"
)

// Slow marks a test that costs more than half a second. CI runs it for every commit.
func Slow(t testing.TB) { only(t, "slow", "make test-slow") }

// Release marks a test of older releases' nodes, of other projects' tools, of a whole game in browsers, or of real file systems.
func Release(t testing.TB) { only(t, "release", "make release-check") }

// only skips a test unless ABAD_TESTS is its tier or "all". Without that variable, -run selects from all tiers.
func only(t testing.TB, tier, target string) {
	switch chosen := os.Getenv("ABAD_TESTS"); chosen {
	case tier, "all":
	case "", "slow", "release":
		if chosen != "" || flag.Lookup("test.run").Value.String() == "" {
			t.Skipf("%s runs this test, and so does -run", target)
		}
	default:
		t.Fatalf("ABAD_TESTS is %q, want slow, release or all", chosen)
	}
}

// Lacks skips a test for which this machine lacks something. In CI the test fails.
func Lacks(t testing.TB, what string) {
	t.Helper()
	if os.Getenv("CI") != "" {
		t.Fatalf("CI runs every check, and this one needs %s", what)
	}
	t.Skipf("this test needs %s", what)
}

// Hunt returns how long an open-ended search goes on: ABAD_HUNT, or 0 if that is not set.
func Hunt(t testing.TB) time.Duration {
	t.Helper()
	return setting(t, "ABAD_HUNT", 0, time.ParseDuration)
}

// Seed returns the first seed of a search: the usual one, but in a hunt ABAD_HUNT_SEED or a new one.
func Seed(t testing.TB, usual uint64) uint64 {
	t.Helper()
	if Hunt(t) == 0 {
		return usual
	}
	seed := setting(t, "ABAD_HUNT_SEED", uint64(time.Now().UnixNano()), number)
	t.Logf("ABAD_HUNT_SEED=%d", seed)
	return seed
}

func number(text string) (uint64, error) { return strconv.ParseUint(text, 10, 64) }

func setting[T any](t testing.TB, name string, unset T, parse func(string) (T, error)) T {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return unset
	}
	value, err := parse(text)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return value
}
