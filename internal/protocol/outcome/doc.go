// Package outcome makes the outcomes of votes and agreements final. Since rules 2, the outcome of a name is the first
// valid record of it in the log. So it is the same at all nodes, and stays so whoever the members are.
//
//  1. A node endorses what it has found, with its share of the era's key: the bit that the binary agreement has
//     decided (package decision), the value that n-f proposals have chosen (package agree), or an outcome that it
//     has stored before rules 2.
//  2. f+1 endorsements combine to the signature of a [Record], which any node submits. One of them is a correct node's.
//  3. Each node reads the records in the log ([Config.Read]). Only then does it tell the outcome, and sign the
//     certificate of a vote.
//
// The form of a record is:
//
//	payload = "abad/outcome/v1" | CBOR {0: outcome, 1: era, 2: signature}
//	signed  = "abad/outcome/v1" | cluster 32 | era 8 | SHA-256(CBOR outcome) 32
//
// A record counts only in a block of its own era. So a retired key decides nothing, and what has not reached the log
// when its era ends is void. Nobody has been told of it. A record has one signature in place of f+1 shares, because
// later members know only the public key of an era, and must come to the same outcomes.
//
// Limits. The driver stores outcomes for ever, and nothing is in memory. To verify a signature takes more than a
// millisecond, and a faulty node can fill a block with forged records and proposals. So the first forged record ends
// the reading of its batch, and of a block with very many such batches only the first ones and some others are read.
// A node submits its record again until the log has the outcome. A copy that was not read does not use it up: see [Rereads].
package outcome
