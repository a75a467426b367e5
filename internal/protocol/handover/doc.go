// Package handover carries open votes from protocol versions 0 and 1 into later eras.
//
// Under those versions a vote is final as soon as it is decided. So when an era ends, a single slow node may know an
// outcome that the others have only helped to reach. It must not get a rival. The method is that of PBFT's view change
// without signatures (Castro and Liskov, TOCS 20(4), 2002, section 4.5).
//
// A node locks a value in a round if it sends a message that can help to decide it there: AUX for the round's constant
// coin, or CONF for that value alone in a random round (see package aba). It supports a value in a round if it sends
// BVAL for it. Then:
//
//   - If v is decided in round r, f+1 correct nodes have locked it there. No correct node locks 1-v in that round, and
//     none supports 1-v in a later one.
//   - If v is decided because all nodes have voted for it, no correct node ever supports 1-v.
//   - If a correct node locks v in round r, f+1 correct nodes support it there, and no correct one locks 1-v there.
//
// When its era ends, a node reads its [Stance] from its journal ([Era.Read]). In later eras it tells its peers that, as a
// [Claim], and weighs theirs in a [Poll]:
//
//	v is ruled out    for some round r, a correct node supports 1-v in r or later (or r is 0),
//	                  and the last locks of n-f members are not on v in r or later
//	v is unopposed    1-v is ruled out, a correct node supports v, and n-f members have voted
//
// An operator can only repeat the earlier vote, and a node with a lock casts it only when that value is ruled out
// ([Stance.MayVote]). If v was decided, f+1 correct nodes therefore stay out, which leaves too few to decide anew. Instead
// the nodes endorse an unopposed value for the log ([Stance.Endorses], and package outcome).
//
// With at most f members that are faulty, have lost their stores or are replaced:
//
//	agreement    a value that was decided is never ruled out, so the other one never enters the log
//	validity     a correct node has voted for an unopposed value
//	termination  the claims of the others make the value of their highest lock unopposed, or rule out both values
package handover
