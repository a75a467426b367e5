// Package keygen runs the members' part in the making of their cluster's key (package dkg) on real
// links and disks, before the node itself can run. The members of a running cluster make the key of its
// next era in the same way, beside their nodes.
//
// Everything that a member hears is on its disk before it answers. After a crash it reads that again,
// and says the same. The journal has secrets, so it is in a store of its own, and is deleted when the
// node has its share.
//
// A member that comes when the others already work in their new cluster asks them for its row of the
// key (wire.AskKey). The command abad recover does the same for a member that has lost its share.
package keygen
