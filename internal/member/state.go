// Package member owns the life of a member: it founds a cluster or joins one, runs its node, goes from
// era to era, gets a lost share back, and leaves.
//
//	a founder       carded -> founding -> running
//	a new member    carded -> joining -> joined -> entering -> running
//	one that stays  running -> over -> entering -> running
//	one that goes   running -> over -> left, or running -> left if the others are faster
//	one that was offline, or did not help to make the key
//	                running -> entering -> shareless -> running
//	one whose store is damaged
//	                running -> damaged -> running
//
// [transitions] is the whole table, and [life.run] the one loop around it. A member that was away has
// missed the end of its era, and maybe of several. So in every state that waits for others, a [lookout]
// asks them whether they are in a later era, and the member enters that one, or leaves if it is not in it.
//
// The members of a cluster, and its key, change in four steps:
//
//  1. The operators of n-f members want the same new list ([Want]). Each node finds it in its home.
//  2. The new members make a key, or share the old one anew, beside the running cluster ([Node.prepare]).
//     Only a node whose operator wants the list takes part, so the others see who does.
//  3. When the new members have their shares, their nodes say so in the log, which ends the era.
//  4. Every node moves its home to the next era ([life.enter]), and opens it again.
//
// A node that has its share enters alone, and can then prove the end of the era to all others. A node without
// one stays and helps the others until somebody has gone. So does a node that leaves: it may be the only one
// with the last certificate.
//
// The state is never stored. After a crash, the files of the home say where to begin again ([life.load]).
//
// Package home has the files of a member. This layer may import the node, the follower, the server and the layers below them.
// Within the daemon, only package abad is above it.
package member

import "fmt"

// state is where a member is in its life.
type state string

const (
	// carded has a home and a card, and waits for its operator to name the other members.
	carded state = "carded"
	// founding makes the first key of a cluster, together with the other founders.
	founding state = "founding"
	// joining makes the key of the next era, together with the members of a running cluster.
	joining state = "joining"
	// joined has its share of that key, and waits for the era to begin.
	joined state = "joined"
	// shareless is in an era without a share of its key, and asks the others for one.
	shareless state = "shareless"
	// running has a node that votes. It prepares the next era if its operator wants one.
	running state = "running"
	// damaged has a store that cannot be opened, and waits until the others can replace it.
	damaged state = "damaged"
	// over has the last block of its era, and helps the others until it can go on or is out.
	over state = "over"
	// entering knows a later era, stops what runs, and moves its home there.
	entering state = "entering"
	// left is not a member of the era that the others are in, and deletes its share.
	left state = "left"
)

// event is what ends a state.
type event string

const (
	listed           event = "abad bootstrap has listed the initial members"
	invited          event = "abad join has listed the next members"
	gotShare         event = "it has its share"
	storeRefused     event = "its store is damaged"
	replaced         event = "it has set its store aside"
	eraEnded         event = "the last block of the era has its certificate"
	laterEra         event = "there is a later era"
	dismissed        event = "f+1 members have entered a later era without it"
	entered          event = "the home is in the era, with a share"
	enteredShareless event = "the home is in the era, without a share"
)

// transitions has everything that can happen to a member.
var transitions = map[state]map[event]state{
	carded:    {listed: founding, invited: joining},
	founding:  {gotShare: running, laterEra: entering},
	joining:   {gotShare: joined, laterEra: entering},
	joined:    {laterEra: entering},
	shareless: {gotShare: running, laterEra: entering, dismissed: left},
	running:   {eraEnded: over, laterEra: entering, dismissed: left, storeRefused: damaged},
	damaged:   {replaced: running, laterEra: entering, dismissed: left},
	over:      {laterEra: entering, dismissed: left},
	entering:  {entered: running, enteredShareless: shareless},
	left:      {},
}

// next returns the state after an event. Peers cannot cause one that the table lacks, so that is a bug.
func next(s state, e event) state {
	after, known := transitions[s][e]
	if !known {
		panic(fmt.Sprintf("member: internal error: in state %s, %s", s, e))
	}
	return after
}
