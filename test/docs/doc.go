// Package docs has the tests that check the manual against the program: they run its commands, follow its links, and generate its reference
// pages. TestPromises checks that all names in testdata/api.txt still exist.
package docs
