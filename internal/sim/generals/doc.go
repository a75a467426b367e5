// Package generals plays the Byzantine generals (Lamport, Shostak, Pease, ACM TOPLAS 4(3), 1982)
// with the real agreement protocol. Every loyal general is a [decision.Machine], the same code that
// a daemon runs. A seed determines how long messengers ride, which ones the enemy captures, and
// what traitors say.
//
//	orders     the order of general i, attack or retreat, is his vote
//	agreement  no two loyal generals decide differently
//	validity   if all loyal generals have the same order, they decide on it
//
// This holds with t traitors while n > 3t, however late messengers arrive. The sender of a captured
// messenger notices that he is missing, and sends another one. So losses cause delays but no harm.
// No general looks at a clock. The hours in the story belong to the scheduler. With too many
// traitors, the result is what the same code does in that case.
//
// A traitor knows the protocol, and learns from letters how far each loyal general is. He answers
// at once, and his messengers are never captured:
//
//	split      tells half of the loyal generals attack, the others retreat, in every message
//	silent     sends nothing
//	random     sends something random in each letter
//	commander  gives different orders as the commander, then behaves like split
//
// With a threshold, the army attacks only if enough generals do, and all must agree on who that is.
// Each general announces whether he will attack. Then there is one decision per general: "will
// general i attack?"
//
//	on i's letter              vote what it says
//	n-f of the n are decided   vote no on all others, because they were not heard in time
//	all n are decided          count; attack if the threshold is reached
//
// All loyal generals get the same count. A loyal general who is counted does attack, because
// otherwise no loyal general would have voted yes. So if c generals are counted, at least c-f are
// loyal and attack. Before the first loyal general stops waiting, letters alone have brought n-f
// decisions. So at most f generals are left out because of slow messengers. This is the common
// subset of Ben-Or, Kelmer and Rabin (PODC'94), with orders as values. The epochs of the log use it
// too.
package generals
