// Package exhaust tries every order of deliveries in tiny cases, with the real code of
// packages rbc, aba and acs. There are four nodes, three of them correct. The faulty one may
// send any message of its alphabet to any node at any time, and different ones to
// different nodes. If the search finds no violation, there is none in these cases. The
// results are in the tests. A search that reaches one of its [Limits] fails.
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
// message has no effect, which a test samples, and that machines are deterministic. They
// also rely on what a model says about letters and memory ([OneOf], [Event].After,
// [Event].Until, [Node].Shared), and check it. Another test compares them with a naive search of small
// random systems.
//
// # The slot
//
// Each correct node is an acs.Machine that hears of one slot. Its owner may say Reject and
// Held at any time. The slot is too large for one search, so it is cut into the broadcast
// and the constant rounds 0, 1 and 2. Each round is searched with both biases.
//
// The search of the broadcast has a proposer that is faulty and has two headers, or one
// that is correct. The agreement may halt at any time. It shows:
//
//	B1  All correct nodes send READY for the same header, and deliver no other.
//	B2  If one correct node sends READY, in the end all do, and deliver the header.
//
// "In the end" is when all messages of correct nodes have arrived. The search of round 0
// assumes B1 and B2, and lets an Echo quorum appear at any node at any time. It establishes
// the invariant. The searches of rounds 1 and 2 assume the invariant of the round before, and
// preserve it:
//
//	I1  If a correct node has decided v, no correct node decides 1-v or leaves the round with it.
//	I2  A correct node decides v, or leaves the round with it, only if one came into the round with
//	    v. Into round 0, a node comes with 1 by sending READY, and with 0 by rejecting.
//	I3  If all correct nodes have come into the round, in the end all have left it or all have decided.
//
// I1 and I2 give agreement and validity. A slot that is in had a READY by I2, so by B2 its header
// is delivered. By I3 nobody is stuck before the random round. The searches also show that
// a round decides if all correct nodes come with the value of its coin, that a node halts only
// when f+1 correct ones have decided, that all halt in the end if so many have, that a
// slot called unanimous is never out, and that no correct node blames another.
//
// B2 and I3 need one thing of the owners: if the proposer is correct, each says Held in the
// end, even after Reject. Otherwise one node's AUX(0,1) may never count. If the proposer
// is faulty, Held may never come.
//
// Under protocol version 3 the owner says TimedOut instead of Reject, and NOTHING and PASS arrive.
// The node has accepted all other headers, and the last other slot that it needs may be decided at
// any time. The search of the broadcast then shows these instead of B2:
//
//	B3  If two correct nodes send READY, in the end all do, and deliver the header.
//	B4  If one correct node skips the slot, none sends READY.
//
// The searches of the rounds assume B4, and let a skip appear at any node at any time.
//
// # What the cuts assume
//
// Tests sample these two:
//
//   - Nodes in the same role do the same, so one of them is explored.
//   - What a node does in a round depends on earlier rounds only through its estimate and its
//     decision. A node comes into the round by forged votes, at any time, and votes of the round may
//     arrive before that. Unanimity may still decide afterwards.
//
// These follow from reading the code, and are not checked:
//
//   - The broadcast does not depend on votes of the agreement, and the agreement depends on the
//     broadcast only through READY. The searches named broadcast+round0 do without this cut, for one header,
//     but only for versions 0 to 2. Under version 3 they need more than 5 GB.
//   - Votes of later rounds only wait, or let a node that has decided start its next round.
//   - DECIDE has the same effect if its sender decided in a later round than the one searched.
//   - The two headers are alike, so the first READY of a correct node is for x. A third header,
//     and malformed messages, give the faulty node nothing more.
//
// # What is not searched
//
//   - More than four nodes. So f is 1, and under versions 0 to 2 the slot always has the shortcut for AUX.
//   - The rules of the epoch, which decide when to reject; several slots at once; a restart.
//   - The slot from round 3 on. The random round is searched in aba alone, from one state: estimates
//     0, 0 and 1, and no node has decided. No DECIDE and no share of the faulty node arrives there.
//   - Options together that no line of the table has together. In particular, own messages are
//     late only where no DECIDE arrives, and sets have one message each.
//   - A faulty node that has another id than 3, or sends FETCH.
//
// # Sizes
//
// A search of the slot has these options in its name:
//
//	correct    the proposer is node 0, and not the faulty node
//	fetch      FETCH and FOUND arrive
//	plain      without the flag First of BVAL(0,0), and without the faulty node's READY for y
//	decide     DECIDE arrives
//	late       a node's own messages take any time; otherwise they arrive at once
//	suspected  the bias is 0; otherwise it is 1
//	v3         protocol version 3; otherwise 0 to 2
//
// The searches named random and tossed are of the random round, with a common coin and so many
// shares of other nodes, and with local coins.
//
// States are those of a single node, the largest if they differ, and classes are what remains of
// them after merging. Strides are the states of three nodes together. The time is CPU time on a
// busy machine, with all nodes explored. No search takes more than 1.4 GB.
//
//	                                           states  classes  strides   time
//	rbc without retrieval                       11915     1418     1575    1 s
//	rbc with retrieval                          70363     3178     4095    3 s
//	broadcast                                   50379      892    13632    1 s
//	round0,plain                                48584     2467     6747    2 s
//	round0,plain,suspected                      48738     2458     6747    2 s
//	round1                                      19992     2481    69047    1 s
//	broadcast,correct,v3                        71970     3002     5680    2 s
//	round0,plain,v3                            114100     3911    65882    4 s
//
//	broadcast,fetch                            180933     3592   122560    5 s
//	broadcast,correct,fetch                     71868     1616    72896    3 s
//	broadcast,fetch,late                       403534     6324   128704   11 s
//	broadcast,correct,fetch,late               185401     2680   413440   10 s
//	round0                                     437138     9001    51722   18 s
//	round0,suspected                           437894     8992    51722   20 s
//	round0,plain,late                          260210    15560    19240   11 s
//	round0,plain,late,suspected                260466    15539    19240   11 s
//	round1,decide                              292825    26432   260920   28 s
//	round1,late                                 73479     7724   271997    4 s
//	round1,late,suspected                       74029     9870  1434834   10 s
//	round2,late                                 73299     9802  1040574    8 s
//	round2,late,suspected                       74189     9870  1440474   10 s
//	broadcast,v3                                85544     2136     9560    4 s
//	broadcast,fetch,v3                         255896     5504    36816   13 s
//	broadcast,correct,fetch,v3                 264826     4648    26248   15 s
//	broadcast,correct,late,v3                  179692     5478    11552   11 s
//	round0,v3                                  942435    13957   355647   51 s
//	round0,plain,late,v3                       608647    17696   351775   21 s
//	round1,v3                                   24336     2888   328050    2 s
//	round2,v3                                   25040     2890   346143    2 s
//	random,0shares                             151488    11548     3022    9 s
//	random,1shares                             351744    22632     5591   27 s
//	tossed                                     151488     9170     2396   14 s
//
//	broadcast+round0,plain                    1327992    11562    91609   50 s
//	broadcast+round0,plain,suspected          1332766    11535    91609   49 s
//	broadcast+round0,correct,plain            1332936    16602   133994  112 s
//	broadcast+round0,correct,plain,suspected  1337710    16575   133994  103 s
//	round0,plain,decide                        737222    25140    16873   36 s
//	round0,plain,decide,suspected              743418    24980    20029   34 s
//	round1,decide,suspected                    325284    32137  1189893   51 s
//	round2,decide                              305657    31661   923415   43 s
//	round2,decide,suspected                    325272    32137  1195524   46 s
//	random,2shares                            1050048    36650     8139  132 s
//
// That group also has broadcast,late, and the three rounds with decide, under version 3.
//
// make test runs the first group. make test-slow runs the second, and finds all planted bugs.
// make hunt runs all three. So does
//
//	ABAD_HUNT=1s go test ./internal/sim/exhaust -v -timeout 2h -run .
package exhaust
