// Package cli is the command line, the top layer. It parses arguments, prints help, handles signals, and runs the commands, which
// are in a package for each audience:
//
//	data   submitting, reading and verifying: values, topics, votes and proofs
//	admin  setting up, running and repairing nodes and followers
//	demo   local clusters, benchmarks and simulations
//
// These share two packages without commands: command has errors, output and argument checks, and connect has the flags that select nodes.
//
// A new command goes into the package of its audience and into [Groups], with a transcript in test/cli/testdata/script.
// CONTRIBUTING.md has the conventions, and the steps that document it.
//
// Its packages may import every other layer.
package cli
