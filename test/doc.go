// Package test has no code. Its folders have the tests of the whole system and of the repository:
//
//	cli      the program as users run it: transcripts, signals and local clusters
//	clients  the Go, JavaScript and Python clients, against the same cases
//	disks    daemons on real file systems
//	docs     the manual's commands and links, its generated pages, and what releases promise
//	faults   real daemons under injected faults, and beside older releases
//	repo     the layers, the make targets, and the module
//
// A test of one package is beside that package. Helpers that several share are in internal/testing.
package test
