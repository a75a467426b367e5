// Package exhaust tries every order of deliveries in tiny cases, with the real code of
// packages rbc and aba. There are four nodes, three of them correct. The faulty one may
// send any message of its alphabet to any node at any time, and different ones to
// different nodes. If the search finds no violation, there is none in these cases. The
// results are in the tests.
//
// Three nodes have some 10^12 states together, too many to visit one by one:
//
//  1. [Explore] finds all states of a single node, whatever arrives in whatever order. The
//     node is a black box: it is copied and hashed through its memory.
//  2. [Minimize] merges states that cannot be told apart from outside.
//  3. [Search] combines the nodes. A message arrives only after its sender has sent it. The
//     search moves in strides: a node silently receives what it needs, and then it sends
//     something. Silent arrivals at different nodes commute, so no order is missed.
//
// None of the three knows the rules of the protocols. They assume that a repeated
// message has no effect, which a test checks, and that machines are deterministic. They
// also rely on what a model says about the letters of correct nodes ([OneOf],
// [Event].After), and check it. Another test compares them with a naive search of small
// random systems.
//
// The table has the size of each search. States are those of single nodes, and classes
// are what remains of them after merging. Strides are the states of three nodes
// together. The time is for one core, with all nodes explored.
//
//	                                      states  classes  strides  time
//	broadcast without retrieval            10981     1542     1895   1 s
//	broadcast with retrieval               66569     3456     4583   4 s
//	random round up to the coin           151488    11548     3022  12 s
//	random round, own and one more share  302976    22632     5872  25 s
//	random round, all correct shares      610112    36650     8877  90 s
//
// make test searches broadcasts. The three searches of the random round take turns in make test-slow.
package exhaust
