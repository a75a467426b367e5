// Package data has the commands for users of a cluster, who submit, read and verify: submit, log, get, proof, topic, vote and the like.
package data
