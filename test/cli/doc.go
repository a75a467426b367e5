// Package cli has the tests that run abad as a process. Most are the transcripts in testdata/script. Tests that run a command in the
// test's own process are in internal/cli.
package cli
