// Package dkg is distributed key generation: the members of a new cluster make its threshold
// key, and nobody ever knows the key. It is one epoch (package acs) in which the members agree
// on dealers. The key is the sum of what these have dealt (package coin, Sharing).
//
// The messages, in order, and what they say:
//
//	ROW(row)        a dealer, to one node: this is your row of my secret
//	VAL(C)          a dealer, to all: the commitments to my secret
//	ECHO(h)         I hold a row that fits the commitments with hash h
//	POINT(i, p)     to one node, with ECHO: this is what I know of your row of dealer i's secret
//	READY, votes    as in package acs
//	SHARED(M, p)    to one node: the key has the commitments M. I hold my row of it, and this is
//	                what I know of yours
//
// The rules, with the thresholds of [bft.Quorum]:
//
//	all dealers decided                   -> the row of the key is the sum of the rows of those
//	                                         that are in, and M that of their commitments
//	    a row is missing or does not fit  -> make it from Amplify POINTs that fit
//	Amplify SHARED(M), as many fit        -> make the row of the key from them
//	the row of the key is here            -> send SHARED
//	Deliver SHARED(M)                     -> the end: this node may leave
//
// Everybody gets its row. A dealer is in only if f+1 correct nodes have sent ECHO for its
// commitments, and their points fit. A node leaves only after f+1 correct nodes have their rows
// of the key. They give everybody else a SHARED, even long after they have left ([Answer]).
//
// Nobody knows the key: of the n-f dealers or more that are in, one at least is correct, and f
// rows say nothing about its secret. Nobody can choose the key either. But the last f dealers
// know the others' commitments and can stay out, so they can choose among 2^f keys (Gennaro,
// Jarecki, Krawczyk and Rabin, EUROCRYPT'99). That does no harm to BLS signatures (Gurkan et
// al., EUROCRYPT'21). Nothing else may rely on the key being uniformly random.
//
// A key can also stay while its holders change ([Keep]). Then each holder deals its share in place of
// a fresh secret, and gets no ECHO from a holder unless the commitments begin with the public key of
// that share. The rows of the holders that are in, weighted by Lagrange over their old places, are rows
// of the old key. A member that joins deals too, so that its slot ends like any other, but its secret does
// not count. It need not know the old key: it takes its row from SHARED. With f faulty among the old
// members, and f' among the new ones, this needs
//
//	at most f' that join, if f' > 0   so each Echo quorum has a correct holder
//	f+f'+1 holders                    so f+1 of them are in
//
// Any f+1 old shares can still sign, and so can any f'+1 of an attempt that was given up.
//
// There is no common coin before there is a key, so each node tosses for itself (aba.Config,
// Toss). That matters only if a member is missing or lies, and the network is the adversary's:
// then the vote on that member takes 2^(2f+1) random rounds on average.
package dkg
