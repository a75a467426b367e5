// Package acs is one epoch: the nodes agree on a common subset of their proposals (the
// ACS of HoneyBadgerBFT, Miller et al., CCS'16, after Ben-Or, Kelmer and Rabin,
// PODC'94). An epoch has n slots, one per proposer. A slot is the reliable broadcast
// (package rbc) of the proposer's header, and a binary agreement (package aba) on
// whether the header is in.
//
// The messages are those of rbc and aba, each with its slot, and the two are fused:
//
//	READY(h, first)  is also BVAL(0,1) of the slot's agreement
//
// where first says that the sender has not sent BVAL(0,0). A node's first READY counts
// as its vote, whatever the hash, and the agreement never sends BVAL(0,1) itself. So a
// node inputs 1 by sending READY. It inputs 0 by rejecting the slot, which it never
// does after READY. It may still send READY after a 0 (re-propose).
//
// What a node says of all slots at once travels as one [Set].
//
// A header that is in can be delivered: 1 joins bin in round 0 only if f+1 correct
// nodes have sent READY. Correct nodes send READY for one hash only, so everybody will
// accept it.
//
// When to reject a slot:
//
//   - Slots that were out in earlier epochs are suspected ([Config].Bench): their agreements
//     have bias 0. The owner may [Reject] them from the start.
//   - A slot is settled when it is decided 1, or suspected and decided 0. Once Wait slots are
//     settled, a node rejects every slot for which it has not sent READY: the suspected ones
//     at once, the others after the timeout, see [StartTimeout].
//
// The timeout can have any length, as if [TimedOut] were a message. Its length can
// change how many message delays an epoch takes, and nothing else.
//
// Guarantees: at least n-2f slots are in, and n-f if none is suspected. Every epoch
// ends: until a correct node has counted Wait settled slots, no correct node rejects a
// slot that is not suspected, so the slots of correct proposers get settled.
//
// Message delays until all slots are decided (tested):
//
//	3    all nodes are up, or n <= 6 and one suspected node is down
//	4    f > 1 suspected nodes are down
//	+4   nodes are down that nobody suspected
//
// A suspected slot that everybody rejects from the start is out after 2.
//
// If f = 1, AUX(0,1) goes out with READY, because 1 is then sure to join every bin. The
// first correct node that sends READY(h) has an Echo quorum for h. If the proposer is
// faulty, all other nodes in the quorum are correct, so everybody hears from the same
// quorum. If the proposer is correct, everybody gets its header and echoes it. So the owner
// must say [Held] even for a slot that this node has rejected.
//
// Departures from HoneyBadgerBFT: the broadcast carries a header that lists batches by
// their hashes, instead of erasure-coded payload; broadcast and agreement are fused;
// agreements are biased, as in PACE (Zhang and Duan, CCS'22); there is no threshold
// encryption.
package acs
