package app

import "testing"

// CommitAfterEach has machines write to the database after each command.
func CommitAfterEach(t *testing.T) {
	before := commitAfter
	commitAfter = 0
	t.Cleanup(func() { commitAfter = before })
}
