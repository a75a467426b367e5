// Package ledger implements atomic broadcast. It runs a sequence of asynchronous common subsets ([abad/acs]), called
// epochs, and turns each into a block of the log. It opens epochs when there is something to agree on, and runs up to K
// of them at once.
//
// Programs that verify proofs meet only [BlockHeader]. The rest is for those who study the protocol or build a node.
// [New] returns one node's [Machine], a [bft.Machine] that does no IO. Its caller, the driver, provides the network,
// the disk and the clock.
//
// The ledger never sees payloads. The driver tells it which batches of values the local store holds ([Hold]). The
// ledger lists their names (hashes) in its proposals, called headers, and asks for missing batches that other nodes
// list ([Want]).
//
// Below, f of the n nodes may be faulty, and Amplify is f+1. An era is a stretch of the log with one membership. A
// silent node is one that has lost its store, and may not vote yet. Rules are protocol versions.
//
// # When to open an epoch
//
// To open an epoch is to propose a header in it. A peer has opened an epoch if the VAL
// of its own slot has arrived.
//
// A batch is covered while a slot of an open epoch lists it or still may: the slot is
// not voted out, and either its header lists the batch, or its header has not arrived
// and the batch is from its proposer.
//
// Epoch e can be opened once block e-K is committed here. It is opened if
//
//   - some held batch is in no block and not covered, and the driver has said [MayOpen] since
//     this node last opened an epoch. Some time before, the driver lets this node follow a
//     peer that has opened epoch e or a later one. So the fastest node sets the pace, within
//     limits;
//   - or two open epochs list batches that are in no block, under the same conditions, if the driver is eager ([MayOpen]);
//   - or a silent node waits for block e ([Grow]), under the same conditions, and block e-1 is
//     committed here;
//   - or Amplify peers have opened epoch e or later ones, so one of them is correct.
//
// A node that is further behind can vote ahead, see [Join].
//
// So if a correct node has pushed a batch, every correct node opens epochs until the
// batch is in a block. A single node can make the others open empty epochs in two ways: with a batch that
// it does not list, until they do, and by saying that it is silent, which the driver limits. Otherwise
// an idle cluster says nothing. Votes do not count for the second rule, because correct nodes
// echo any header: a single faulty proposer could collect votes for an empty epoch.
//
// # What a header lists
//
// A header lists this node's own batches that are in no block, unless an earlier header
// of this node still may bring them in. One that has waited until its ids may soon expire is in every
// header. A header also lists orphans: batches of other nodes
// that [OrphanAge] blocks have left out. So a batch survives a slow author. If the author is
// linked, only a few epochs list its orphans ([AbsentAge], [PresentAge]). Orphans with sealed values
// come a few at a time ([MaxSealedOrphans]). A batch that the driver has shelved is no orphan, and
// opens no epoch. A stale one is never listed ([Hold]). Urgent batches come first in a header, then the node's other ones, then orphans.
//
// # Shares
//
// A flood must not fill the log's memory, or the values of others would wait until they expire. So a header lists only what fits into
// its proposer's share of the memory, orphans included, and peers delay their echo of one that lists more. If the log cannot go on
// without such a header, they give in ([Stalled]). share.go has the rule.
//
// # What a block contains
//
// A block is a function of the log and of the accepted headers. It takes the batches
// that these list, slot by slot. The hash of the previous block decides which slot
// comes first. It skips batches and values that the log has already, or may have had:
// the log remembers only the latest blocks ([Limits]), and refuses values that it may have
// forgotten, by the height or the time in their ids. It also skips values whose height or
// time has not come ([EarlyValue]).
//
// The time of a block is the median of the clocks in the accepted headers. If f wrong
// clocks could set the median, it is the highest time that they cannot set. It is
// always later than the time of the previous block.
//
// Under rules 0 to 2 a block may have n-2f headers. f of these clocks can be stopped, and then its time stands still.
// So the log forgets only by the time of full blocks, which have 2f+1 headers. If K
// blocks were not full, an epoch without suspects makes the next one.
//
// Everything that the rules know of earlier blocks is one state. Nodes with the same
// last block have the same state ([Machine.StateDigest]).
//
// # The end of an era
//
// The members and the key can change. The next era is prepared outside of this package, and has a
// name ([NextEra]). Then:
//
//   - A node that is ready for it names it in its headers ([Succeed]). So does a node that sees f+1
//     peers name it.
//   - The first block with f+1 accepted headers that name it, block h, has the name in its own header.
//     One of these nodes is correct.
//   - The last block of the era is h+K. Nobody can have opened a later epoch: that takes block
//     h+1. Its header has the name too, and says that it is the last one. So its certificate, by the
//     old key, leads to the new one.
//
// The epochs up to the last one are opened even if no batch waits. Then a new ledger continues, with
// the new members ([Config].Ended).
//
// # Certificates
//
// Nodes sign one block in [MilestoneBlocks]. If a certificate is needed sooner, they sign
// another milestone, or a block that no other follows for a while. f+1 shares make a certificate. It also proves all earlier
// blocks, so nodes can forget their epochs. To sign every block would cost small blocks
// a fifth of their latency.
//
// # Crash safety
//
// The ledger outputs every call of an epoch's machine as an [Entry]. The driver must
// make the entries durable before it sends the messages of the same step. After a
// restart, [Machine.Replay] repeats the calls epoch by epoch. Each call comes at the
// same place among the messages that the node had heard from itself ([Entry].Heard).
// Nothing else decides what a node says within an epoch, so a restarted node never
// contradicts itself.
package ledger
