// Package protocol is the layer of rules around the public core (rbc, coin, aba, acs and ledger): what a replica says and when, key
// generation, one-shot votes, agreements and attestations. They are state machines without goroutines, clocks, randomness or I/O, so
// a daemon and the simulator run the same code. Package replica is the place to begin. Package topictree has the Merkle hashes of topics.
//
// Its packages may import api, the public core and the layers below it.
package protocol
