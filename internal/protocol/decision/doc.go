// Package decision is binary agreement by itself: the operators of the
// nodes vote yes or no on a name, and the cluster decides one bit.
//
// Each decision is one [aba.Machine], with bias yes and without re-propose. Its
// messages carry the name:
//
//	ABA     a message of the agreement; a node says nothing before its operator has voted
//	ENDORSE this value was decided: here is my share of its record for the log
//	CERT    this value is final: here is my share of its certificate
//
// With at most f faulty nodes:
//
//	agreement    no two correct nodes decide differently
//	validity     if all correct nodes vote alike, that is the decision
//	termination  a decision is made once n-f correct nodes have voted and their messages arrive
//
// Nothing is decided before n-f nodes have voted. A decision takes 1 message delay if
// all n nodes vote alike, and 2 if n-f vote yes and nobody votes no.
//
// Since rules 2 of the log, a decision is final only when the log has its record, see
// [UseLog] and package outcome. Before, it is final at once, and there is no ENDORSE.
//
// Certificates. f+1 shares make a certificate, as for a block. Then the nodes forget
// the votes, and a node that comes later gets the value and its certificate on request.
//
// Limits. Any node can start a decision, and an open one costs about 20 KB of memory. A
// correct node has at most [MaxVotes] votes of its own in open decisions. It speaks of
// other names only to pass on a decision. That takes the votes of n-2f correct nodes, so
// there are fewer than 2*[MaxVotes] such names. [MaxNames] leaves some room above the
// sum, for names that other nodes know to be certified. If a peer speaks of more, the
// others ignore the rest.
//
// A decided name must be remembered: to forget it would allow a second, different
// decision. So the driver stores each result, and of a pruned one the name. The newest
// [MaxKept] results are listed. They are also in memory, or after a restart only their names.
package decision
