// Package tier says when a test runs, and how far it goes. It is the only way to skip a test.
//
//   - make test runs every test that does not call [Slow] or [Long].
//   - make test-slow runs those that call [Slow], and make test-long those that call [Long].
//   - make hunt lets open-ended searches go on with new seeds: see [Hunt].
package tier

import (
	"flag"
	"os"
	"strconv"
	"testing"
	"time"
)

// Slow puts a test into the slow tier. It must be the test's first statement, where scripts/tests looks for it.
// Such a test runs only if -run selects it.
func Slow(t testing.TB) {
	if flag.Lookup("test.run").Value.String() == "" {
		t.Skip("make test-slow or make test-long runs this test, and so does -run")
	}
}

// Long is [Slow] for a test that takes half a minute or more. CI runs it when something that it depends on has changed.
func Long(t testing.TB) { Slow(t) }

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
