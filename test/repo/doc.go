// Package repo has the tests of the repository itself: its layers, its targets, its versions, and its use by other modules.
package repo
