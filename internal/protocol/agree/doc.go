// Package agree lets the operators of the nodes agree on one of many values. Each
// operator proposes a value through the log. The outcome is a function of the log, so
// it is the same at all nodes:
//
//	Take the first proposals of n-f different nodes, in the order of the log. The value with the
//	most of them wins. If several have equally many, the one proposed first wins.
//
// With at most f faulty nodes, n > 3f:
//
//	agreement    all correct nodes have the same outcome, because they have the same log
//	validity     if all correct nodes propose v, the outcome is v: at least n-2f > f of the n-f
//	             proposals are for v, and at most f for another value
//	termination  there is an outcome once n-f correct nodes have proposed, because the log takes
//	             every value of a correct node
//
// What is not guaranteed: if correct nodes propose different values, the outcome may be
// a value that only faulty nodes proposed. f equal proposals can outnumber correct ones
// that all differ. If f+1 nodes proposed the outcome, one of them is correct;
// [Agreement].For lists them. An adversary also has some influence on the order of the
// log, and so on whose proposals come first.
//
// Proposals are ordinary values of the log, so anybody can write one. A signature with
// the node's share of the threshold key proves which node it is from:
//
//	payload = "abad/proposal/v2" | CBOR {0: name, 1: node, 2: value, 3: signature, 4: reached}
//	signed  = "abad/proposal/v2" | cluster 32 | node 2 | reached 8 | SHA-256(name) 32 | SHA-256(value) 32
//
// Integers are big-endian, and the numbers are sizes in bytes. The shares of the
// threshold key change only at the end of an era, and then the book begins anew: open
// names are void. So all nodes judge a signature alike.
// Link keys would not do: they can change, on one node after the other. No two nodes sign
// the same text, so these shares never combine to a signature of the cluster. A value
// that is no well-formed proposal is an ordinary value.
//
// Under rules 0 and 1 of the log the book has the outcomes, and they end with it. Since
// rules 2 it only nominates them, and package outcome makes them final for good.
//
// Limits. Only a node's first proposal on a name counts. Open names cost memory, so
// only proposals on [MaxOpen] open names count per node. The book keeps the last [MaxKept]
// outcomes; before rules 2 a name can then be used again. Old proposals on it cannot:
// anybody could put them into the log once more, so each proposal says how many
// agreements its node knew of, and it expires after [MaxKept] more.
//
// To verify a signature takes more than a millisecond, and a faulty node can put
// thousands of forged proposals into a batch. Correct nodes never do, so the first one
// ends the reading of its batch.
package agree
