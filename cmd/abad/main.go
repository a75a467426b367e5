// Command abad runs a node of a cluster. The nodes agree on one log of values, even if
// up to a third of them are faulty, and even if the network delays messages for any
// time. The command also creates clusters, submits values and reads the log.
//
// Results go to standard output, and everything else to standard error. The exit code
// is 0 after success, 1 after a failure and 2 after a wrong command line. `abad sim`
// has more.
package main

import "abad/internal/cli"

func main() { cli.Main() }
